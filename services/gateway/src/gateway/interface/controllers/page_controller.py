"""The pages beside the API: where to go from here, and the API's documentation."""

from fastapi import APIRouter, Request
from starlette.responses import FileResponse, HTMLResponse, Response

from gateway.crm.dependencies import get_container
from gateway.interface.http.route_access import PUBLIC
from gateway.interface.pages import STATIC, page

router = APIRouter(include_in_schema=False)


@router.get("/", dependencies=PUBLIC)
async def landing(request: Request) -> HTMLResponse:
    """Links to what this server has."""
    return page("landing.html", simulator=get_container(request).settings.http.simulator_enabled)


@router.get("/docs", dependencies=PUBLIC)
async def docs() -> HTMLResponse:
    """The OpenAPI document, to read and to try out."""
    return page("docs.html")


@router.get("/favicon.ico", dependencies=PUBLIC)
@router.get("/favicon.svg", dependencies=PUBLIC)
async def favicon() -> Response:
    return FileResponse(
        STATIC / "favicon.svg",
        media_type="image/svg+xml",
        headers={"cache-control": "max-age=86400"},
    )
