"""The media store as one shop sees it. Services reach files only through this module."""

from dataclasses import dataclass
from uuid import UUID

from shared.media.folder import MediaStore
from shared.media.kinds import image_type
from shared.media.ownership import is_own, is_public, may_read


@dataclass(frozen=True, slots=True)
class ShopMedia:
    """A `MediaStore` limited to one shop, for which other shops' files do not exist.

    Row-level security does not cover files, and a path in one of the shop's rows may be foreign.
    """

    _store: MediaStore
    tenant_id: UUID

    async def put(self, path: str, data: bytes) -> None:
        """Store a file. Raises `Unavailable`, and `ValueError` outside the shop's folder."""
        if not is_own(self.tenant_id, path):
            raise ValueError("a shop's file must be in the shop's folder")
        await self._store.put(path, data)

    async def find(self, path: str) -> bytes | None:
        """Return a file of the shop or an image of the installation. Raises `Unavailable`."""
        if is_own(self.tenant_id, path):
            return await self._store.find(path)
        if may_read(self.tenant_id, path):
            return await find_public_image(self._store, path)
        return None

    async def remove(self, path: str) -> None:
        """Delete a file if the shop has it. Raises `Unavailable`."""
        if is_own(self.tenant_id, path):
            await self._store.remove(path)


async def find_public_image(store: MediaStore, path: str) -> bytes | None:
    """Return an image that anyone with its URL may see. Raises `Unavailable`."""
    data = await store.find(path) if is_public(path) else None
    return data if data and image_type(data) else None
