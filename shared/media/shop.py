"""The media store as one shop sees it. Services reach files only through this.

A shop's files are in the folder named by its id. Files in no shop's folder belong to the
installation: the demo's images, and any that an operator has put there.
"""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Final
from uuid import UUID

from shared.media.folder import MediaStore
from shared.media.kinds import image_type, is_private

DEMO_FOLDER: Final = "demo"

_SHOP_FOLDER: Final = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", re.IGNORECASE)


def is_own(tenant_id: UUID, path: str) -> bool:
    """Check whether a path is inside the shop's folder."""
    return _is_plain(path) and path.startswith(f"{tenant_id}/")


def owner_of(path: str) -> UUID | None:
    """Return the shop whose folder a path starts with."""
    folder = _SHOP_FOLDER.match(path)
    return UUID(folder[0]) if folder else None


def is_public(path: str) -> bool:
    """Check whether a path may be served without authentication."""
    return _is_plain(path) and not is_private(path)


def may_read(tenant_id: UUID, path: str) -> bool:
    """Check whether a path is the shop's own, or public and in no shop's folder."""
    return is_own(tenant_id, path) or (is_public(path) and not _SHOP_FOLDER.match(path))


def may_show(tenant_id: UUID, path: str) -> bool:
    """Check whether the shop may send a stored image to any customer."""
    return is_public(path) and may_read(tenant_id, path)


def may_choose(tenant_id: UUID, path: str) -> bool:
    """Check whether a path may be set as an image: the shop's own upload, or the demo's."""
    return is_public(path) and path.startswith((f"{tenant_id}/", f"{DEMO_FOLDER}/"))


def first_image(tenant_id: UUID, paths: Iterable[str]) -> str | None:
    """Return the first image that the shop may show. Earlier releases stored any path."""
    return next((path for path in paths if may_show(tenant_id, path)), None)


def _is_plain(path: str) -> bool:
    """Check that a path is relative and stays in the folder that it starts with."""
    return (
        path.isprintable()
        and not {"\\", ":"} & set(path)
        and not {"", ".", ".."} & set(path.split("/"))
    )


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
