"""The customer's images that a model is shown, within a fixed budget."""

import asyncio
from base64 import b64encode
from collections.abc import Sequence
from typing import Final

from commerce_agent.application.ports.turns.shop_agent import HistoryMessage, JournalStep
from commerce_agent.application.services.turns.journal_view import customer_messages
from shared.media.conversion import to_jpeg
from shared.media.shop import ShopMedia

MAX_IMAGES: Final = 4
IMAGE_SIDE: Final = 1024
"""An image then costs at most about 1,400 tokens, at 750 pixels for each."""
_MESSAGES_IN_VIEW: Final = 8
"""An image stays in view until this many messages of either side have followed it."""


async def data_url(image: bytes, side: int = IMAGE_SIDE) -> str | None:
    """Reduce an image to a JPEG that every provider accepts. ``None`` if it is damaged."""
    jpeg = await asyncio.to_thread(to_jpeg, image, side=side)
    return f"data:image/jpeg;base64,{b64encode(jpeg).decode()}" if jpeg else None


def images_in_view(history: Sequence[HistoryMessage], steps: Sequence[JournalStep]) -> list[str]:
    """Return the storage paths of the images that a model is shown, the latest first."""
    earlier = (each.picture for each in history[-_MESSAGES_IN_VIEW:])
    paths = filter(None, (*earlier, *(each.picture for each in customer_messages(steps))))
    return list(dict.fromkeys(reversed(list(paths))))[:MAX_IMAGES]


class InputImages:
    """Loads the images of one run of a turn, each only once."""

    def __init__(self, files: ShopMedia | None) -> None:
        self._files = files
        self._urls: dict[str, str | None] = {}

    async def load(
        self, history: Sequence[HistoryMessage], steps: Sequence[JournalStep]
    ) -> dict[str, str]:
        """Return the latest images as ``data:`` URLs, by storage path."""
        return await self.load_paths(images_in_view(history, steps))

    async def load_paths(self, paths: Sequence[str]) -> dict[str, str]:
        """Return these images as ``data:`` URLs, without those that are gone or damaged."""
        for path in paths:
            if path not in self._urls:
                image = await self._files.find(path) if self._files else None
                self._urls[path] = await data_url(image) if image else None
        return {path: url for path in paths if (url := self._urls[path])}
