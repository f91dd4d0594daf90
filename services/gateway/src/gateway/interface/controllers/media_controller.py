"""Public route that serves product images to anyone who has the URL."""

from fastapi import APIRouter, Response

from gateway.application.services.product_images import ProductImageService
from gateway.crm.dependencies import Service
from gateway.interface.http.route_access import PUBLIC
from shared.media.kinds import MEDIA_PREFIX

router = APIRouter(include_in_schema=False)


@router.get(MEDIA_PREFIX + "{path:path}", dependencies=PUBLIC)
async def get_product_image(path: str, product_images: Service[ProductImageService]) -> Response:
    """Serve a product image, with headers that stop browsers from running it as a page."""
    image = await product_images.get(path)
    return Response(
        image.data,
        media_type=image.mimetype,
        headers={
            "cache-control": "public, max-age=31536000, immutable",
            "content-security-policy": "default-src 'none'; sandbox",
            "cross-origin-resource-policy": "cross-origin",
        },
    )
