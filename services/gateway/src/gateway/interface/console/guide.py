"""``/console/guide``: the owner's guide and its pictures."""

from fastapi import Response
from starlette.responses import FileResponse

from gateway.interface.console.guide_contents import CONTENTS, FOLDER, GUIDE_PATH, guide_pages
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from shared.kernel.errors import NotFound

router = console_router(GUIDE_PATH)


@router.get("")
async def contents_page(view: CurrentView) -> Response:
    return await guide_page(view, CONTENTS)


@router.get("/{name}")
async def guide_page(view: CurrentView, name: str) -> Response:
    if name not in guide_pages():
        raise NotFound
    return await view.page(
        "console/guide/page.html", guide=guide_pages()[name], is_contents=name == CONTENTS
    )


@router.get("/gambar/{name}")
async def guide_image(name: str) -> Response:
    images = {path.name: path for path in FOLDER.glob("gambar/*.webp")}
    if name not in images:
        raise NotFound
    return FileResponse(
        images[name], media_type="image/webp", headers={"cache-control": "private, max-age=3600"}
    )
