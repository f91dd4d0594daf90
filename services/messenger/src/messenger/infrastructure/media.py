"""Reads the ``media`` field of an outgoing message, and its file from the media store."""

from collections.abc import Mapping
from dataclasses import dataclass
from mimetypes import guess_type
from typing import Any, Final

from messenger.domain import MEDIA_NOT_SUPPORTED, OutgoingMessage
from shared.channels.errors import NotSent, SendRefused
from shared.channels.json_fields import number
from shared.kernel.errors import Unavailable
from shared.media.folder import MediaStore
from shared.media.shop import may_read

JPEG: Final = "image/jpeg"


class MediaNotSupported(SendRefused):
    code = MEDIA_NOT_SUPPORTED
    message = "This kind of attachment cannot be sent."


def path_of(send: OutgoingMessage) -> str:
    """Return the attachment's path, or ``""``. Raises `MediaNotSupported` if it is foreign."""
    path = str((send.attachment or {}).get("path") or "")
    if path and not may_read(send.tenant_id, path):
        raise MediaNotSupported("the file does not belong to this shop")
    return path


def mimetype_of(media: Mapping[str, Any]) -> str:
    """Return the stated type, else the type of the path's extension, else JPEG."""
    named = str(media.get("mimetype") or guess_type(str(media.get("path")))[0] or "")
    return named or JPEG


def point_of(media: Mapping[str, Any]) -> tuple[float, float]:
    """Return a location's latitude and longitude. Raises `MediaNotSupported`."""
    latitude = number(media.get("latitude"))
    longitude = number(media.get("longitude"))
    if latitude is None or longitude is None:
        raise MediaNotSupported("a location needs latitude and longitude")
    return latitude, longitude


@dataclass(frozen=True, slots=True)
class OutgoingMedia:
    """Reports an unreachable store as `NotSent`, so that the message is retried, not unknown."""

    store: MediaStore

    async def find(self, path: str) -> bytes | None:
        try:
            return await self.store.find(path)
        except Unavailable as error:
            raise NotSent(error.detail, is_of_storage=True) from error

    async def put(self, path: str, data: bytes) -> None:
        await self.store.put(path, data)

    async def remove(self, path: str) -> None:
        await self.store.remove(path)
