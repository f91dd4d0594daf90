"""What makes the console an installable app: its service worker and its offline page."""

from fastapi import APIRouter
from starlette.responses import FileResponse, Response

from commerce_agent.domain.value_objects.tenants.locale import Language
from gateway.interface.http.route_access import PUBLIC
from gateway.interface.i18n.translations import use_language
from gateway.interface.pages import POLICY, STATIC, page

router = APIRouter(prefix="/console", include_in_schema=False, dependencies=PUBLIC)


@router.get("/service-worker.js")
async def service_worker() -> Response:
    """Serve the worker from here, because it controls only the pages below its own address."""
    return FileResponse(
        STATIC / "console/app/service-worker.js",
        media_type="text/javascript",
        headers={"cache-control": "no-cache", "content-security-policy": POLICY},
    )


@router.get("/offline")
async def offline_page(language: Language = Language.ENGLISH) -> Response:
    with use_language(language):
        return page("console/offline.html")
