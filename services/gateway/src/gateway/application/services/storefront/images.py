"""Product photos in the sizes of the public catalogue."""

import asyncio
import hashlib
from datetime import timedelta
from typing import Final

from gateway.application.services.product_images import ImageNotFound
from gateway.application.services.storefront.limits import Slots
from shared.kernel.ids import TenantId
from shared.media.conversion import to_jpeg
from shared.media.folder import MediaStore
from shared.media.shop import ShopMedia, may_show

SIDES: Final = {"small": 480, "large": 1000}
"""The longer side of each size, in pixels."""
_QUALITY: Final = 78
_FOLDER: Final = "storefront"


class StorefrontImages:
    """Resizes one photo at a time, and keeps the result in the shop's media folder."""

    def __init__(self, store: MediaStore) -> None:
        self._store = store
        self._resizing = Slots(1, wait=timedelta(seconds=20))

    async def get(self, tenant_id: TenantId, path: str, size: str) -> bytes:
        """Return a JPEG. Raises `ImageNotFound`, `StorefrontBusy`, `Unavailable`."""
        folder = f"{tenant_id}/{_FOLDER}/"
        # copies of copies would let a visitor fill the disk
        if size not in SIDES or not may_show(tenant_id, path) or path.startswith(folder):
            raise ImageNotFound
        files = ShopMedia(self._store, tenant_id)
        copy = f"{folder}{hashlib.sha256(path.encode()).hexdigest()[:40]}-{size}.jpg"
        if data := await files.find(copy):
            return data
        async with self._resizing.take():
            if data := await files.find(copy):  # made while this request waited
                return data
            if original := await files.find(path):
                data = await asyncio.to_thread(
                    to_jpeg, original, side=SIDES[size], quality=_QUALITY
                )
            if not data:
                raise ImageNotFound
            await files.put(copy, data)
        return data
