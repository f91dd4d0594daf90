"""Upload and public download of product images, validated by content."""

import hashlib
from dataclasses import dataclass

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.value_objects.ids import ProductId
from shared.kernel.errors import Invalid, NotFound
from shared.kernel.ids import TenantId
from shared.media.dimensions import oversize_reason
from shared.media.folder import MediaStore
from shared.media.kinds import extension_of, image_type
from shared.media.shop import ShopMedia, find_public_image

MAX_IMAGE_BYTES = 5_000_000
"""WhatsApp does not display larger images."""
IMAGE_TYPES = ("image/jpeg", "image/png", "image/webp")


class InvalidProductImage(Invalid):
    code = "bad_picture"
    message = "An image must be JPEG, PNG or WebP, and at most 5 MB."


class ImageNotFound(NotFound):
    code = "no_such_picture"
    message = "There is no such image."


@dataclass(frozen=True, slots=True)
class ProductImage:
    data: bytes
    mimetype: str


@dataclass(frozen=True, slots=True)
class ProductImageService:
    """Product image storage. URLs are public, because WhatsApp's servers have no API key.

    They contain a hash of the image, so they cannot be guessed.
    """

    store: MediaStore
    products: ProductService

    async def add(self, tenant_id: TenantId, product_id: ProductId, data: bytes) -> Product:
        """Append an image to a product. Adding the same image again has no effect.

        Raises:
            ProductNotFound, InvalidProductImage: the product is unknown or the image is invalid.
            BadProduct: the product already has the maximum number of images.
            Unavailable: the image could not be stored.
        """
        await self.products.get(tenant_id, product_id)  # check access before the image
        return await self.products.add_image(
            tenant_id, product_id, await self.save(tenant_id, data)
        )

    async def save(self, tenant_id: TenantId, data: bytes) -> str:
        """Store an image and return its path. Raises `InvalidProductImage`, `Unavailable`."""
        mimetype = image_type(data)
        if mimetype not in IMAGE_TYPES or len(data) > MAX_IMAGE_BYTES:
            raise InvalidProductImage
        if reason := oversize_reason(data):
            raise InvalidProductImage(reason)
        path = f"{tenant_id}/{hashlib.sha256(data).hexdigest()[:40]}.{extension_of(mimetype)}"
        await ShopMedia(self.store, tenant_id).put(path, data)
        return path

    async def get(self, path: str) -> ProductImage:
        """Load an image. Raises `ImageNotFound`, also for private files and other file types."""
        data = await find_public_image(self.store, path)
        mimetype = image_type(data) if data else None
        if data is None or mimetype not in IMAGE_TYPES:
            raise ImageNotFound
        return ProductImage(data, mimetype)
