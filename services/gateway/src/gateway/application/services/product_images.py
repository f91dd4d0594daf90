"""Pictures of products: taken in by what they are, and shown to everybody."""

import hashlib
from dataclasses import dataclass

from commerce_agent.application.services.catalogue.product_service import ProductService
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.value_objects.ids import ProductId
from shared.kernel.errors import Invalid, NotFound
from shared.kernel.ids import TenantId
from shared.media.dimensions import oversize_reason
from shared.media.folder import MediaStore
from shared.media.kinds import extension_of, image_type, is_private

MAX_IMAGE_BYTES = 5_000_000
"""WhatsApp shows no larger ones."""
IMAGE_TYPES = ("image/jpeg", "image/png", "image/webp")


class InvalidProductImage(Invalid):
    """A picture is JPEG, PNG or WebP, and has at most 5 MB."""

    code = "bad_picture"
    message = "A picture is JPEG, PNG or WebP, and has at most 5 MB."


class ImageNotFound(NotFound):
    """There is no such picture."""

    code = "no_such_picture"
    message = "There is no such picture."


@dataclass(frozen=True, slots=True)
class ProductImage:
    data: bytes
    mimetype: str


@dataclass(frozen=True, slots=True)
class ProductImageService:
    """Who knows a picture's address may see it: WhatsApp's servers have no key. Addresses cannot be
    guessed: they are made from the picture itself."""

    store: MediaStore
    products: ProductService

    async def add(self, tenant_id: TenantId, product_id: ProductId, data: bytes) -> Product:
        """Put a picture behind the product's others; the same again changes nothing.

        Raises:
            ProductNotFound, InvalidProductImage: as they say.
            BadProduct: it has as many as it may.
            Unavailable: there is no place for it.
        """
        await self.products.get(tenant_id, product_id)  # before a word about the picture
        mimetype = image_type(data)
        if mimetype not in IMAGE_TYPES or len(data) > MAX_IMAGE_BYTES:
            raise InvalidProductImage
        if reason := oversize_reason(data):
            raise InvalidProductImage(reason)
        path = f"{tenant_id}/{hashlib.sha256(data).hexdigest()[:40]}.{extension_of(mimetype)}"
        await self.store.put(path, data)
        return await self.products.add_image(tenant_id, product_id, path)

    async def get(self, path: str) -> ProductImage:
        """Raises `ImageNotFound`, also for what is stored there and is none, or not for all."""
        data = None if is_private(path) else await self.store.find(path)
        mimetype = image_type(data) if data else None
        if data is None or mimetype not in IMAGE_TYPES:
            raise ImageNotFound
        return ProductImage(data, mimetype)
