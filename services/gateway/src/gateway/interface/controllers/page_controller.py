"""Routes for the landing page, the status page, the API reference and the favicon."""

from fastapi import APIRouter, Request
from starlette.responses import FileResponse, HTMLResponse, Response

from gateway.application.services.readiness import ReadinessService
from gateway.crm.dependencies import Service, get_container
from gateway.interface.http.route_access import PUBLIC
from gateway.interface.pages import STATIC, page

router = APIRouter(include_in_schema=False)


@router.get("/", dependencies=PUBLIC)
async def landing(request: Request) -> HTMLResponse:
    """Render the landing page, which links to this server's other pages."""
    return page("landing.html", simulator=get_container(request).settings.http.simulator_enabled)


@router.get("/docs", dependencies=PUBLIC)
async def docs() -> HTMLResponse:
    """Render the interactive API reference."""
    return page("docs.html")


@router.get("/favicon.ico", dependencies=PUBLIC)
@router.get("/favicon.svg", dependencies=PUBLIC)
async def favicon() -> Response:
    return FileResponse(
        STATIC / "favicon.svg",
        media_type="image/svg+xml",
        headers={"cache-control": "max-age=86400"},
    )


@router.get("/status", dependencies=PUBLIC)
async def status_page(readiness: Service[ReadinessService]) -> HTMLResponse:
    """Render what ``/ready`` reports, for people."""
    return page("status.html", checks=await readiness.checks())
