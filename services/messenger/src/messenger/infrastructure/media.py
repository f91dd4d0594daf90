"""The media store as channels use it while they prepare a message."""

from dataclasses import dataclass

from shared.channels.errors import NotSent
from shared.kernel.errors import Unavailable
from shared.media.folder import MediaStore


@dataclass(frozen=True, slots=True)
class OutgoingMedia:
    """Reports an unreachable store as `NotSent`, so that the message is retried, not unknown."""

    store: MediaStore

    async def find(self, path: str) -> bytes | None:
        try:
            return await self.store.find(path)
        except Unavailable as error:
            raise NotSent(error.detail) from error

    async def put(self, path: str, data: bytes) -> None:
        await self.store.put(path, data)

    async def remove(self, path: str) -> None:
        await self.store.remove(path)
