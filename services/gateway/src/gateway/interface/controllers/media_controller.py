"""Pictures of products, for everybody who was given their address."""

from fastapi import APIRouter, Response

from gateway.crm.dependencies import ProductImages
from gateway.interface.http.route_access import PUBLIC
from shared.media.kinds import MEDIA_PREFIX

router = APIRouter(include_in_schema=False)


@router.get(MEDIA_PREFIX + "{path:path}", dependencies=PUBLIC)
async def get_product_image(path: str, pictures: ProductImages) -> Response:
    """Never anything but a picture, whatever its bytes would say to a browser that guesses."""
    picture = await pictures.get(path)
    return Response(
        picture.data,
        media_type=picture.mimetype,
        headers={
            "cache-control": "public, max-age=31536000, immutable",
            "content-security-policy": "default-src 'none'; sandbox",
            "cross-origin-resource-policy": "cross-origin",
        },
    )
