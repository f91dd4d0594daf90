"""Upload and download of public images: product photos, posters and QRIS codes."""

import asyncio
import hashlib
from dataclasses import dataclass, field

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.value_objects.ids import ProductId
from shared.kernel.errors import NotFound
from shared.kernel.ids import TenantId
from shared.media.conversion import may_have_metadata, normalize_image, normalized_copy
from shared.media.folder import MediaStore
from shared.media.kinds import image_extension, image_type
from shared.media.shop import ShopMedia, find_public_image

IMAGE_TYPES = ("image/jpeg", "image/png", "image/webp", "image/gif")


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
    _converting: asyncio.Lock = field(default_factory=asyncio.Lock, init=False)

    async def add(self, tenant_id: TenantId, product_id: ProductId, data: bytes) -> Product:
        """Append an image to a product. Adding the same image again has no effect.

        Raises:
            ProductNotFound, BadImage: the product is unknown or the image is invalid.
            BadProduct: the product already has the maximum number of images.
            Unavailable: the image could not be stored.
        """
        await self.products.get(tenant_id, product_id)  # check access before the image
        return await self.products.add_image(
            tenant_id, product_id, await self.save(tenant_id, data)
        )

    async def save(self, tenant_id: TenantId, data: bytes) -> str:
        """Store an image and return its path. Raises `BadImage`, `Unavailable`."""
        data = await asyncio.to_thread(normalize_image, data)
        path = f"{tenant_id}/{hashlib.sha256(data).hexdigest()[:40]}.{image_extension(data)}"
        await ShopMedia(self.store, tenant_id).put(path, data)
        return path

    async def get(self, path: str) -> ProductImage:
        """Load an image. Raises `ImageNotFound`, also for private files and other file types."""
        data = await find_public_image(self.store, path)
        if data and may_have_metadata(data):
            data = await normalized_copy(self.store, path, data, converting=self._converting)
        if data is None or (mimetype := image_type(data)) is None:
            raise ImageNotFound
        return ProductImage(data, mimetype)
