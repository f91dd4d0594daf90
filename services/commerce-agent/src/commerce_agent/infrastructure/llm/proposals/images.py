"""The pictures of a reading: which are shown, and what the model reports of them."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import Annotated, Any, Final
from uuid import UUID

from pydantic import Field

from commerce_agent.domain.services.proposals.transcript import Lines, TranscriptLine, UnreadReason
from commerce_agent.infrastructure.llm.conversation_messages import ImageDataUrls
from commerce_agent.infrastructure.llm.proposals.arguments import ProposeArguments
from commerce_agent.infrastructure.llm.tools.arguments import ToolArguments
from commerce_agent.infrastructure.llm.tools.knowledge_tools import Amount

MAX_IMAGES: Final = 6
IMAGES_HINT: Final = "If you read an amount in a picture of the shop, list it in `pictures`."


class PictureArguments(ToolArguments):
    message: int
    amounts: Annotated[list[Amount], Field(description="In full; only those written in it")] = []


class ProposeWithPictures(ProposeArguments):
    pictures: Annotated[
        list[PictureArguments],
        Field(description="Each picture of the shop from which you take a price, fee or total"),
    ] = []


class ReadingPictures:
    """The latest pictures of a chat. Each side gets half of the places if it needs them."""

    def __init__(self, transcript: Lines) -> None:
        files = [line.file for line in reversed(transcript) if line.file]
        shops = [file.picture for file in files if file.picture and not file.is_from_customer]
        customers = [file.picture for file in files if file.picture and file.is_from_customer]
        shops = shops[: max(MAX_IMAGES // 2, MAX_IMAGES - len(customers))]
        self._transcript = transcript
        self._shops = shops
        self.paths = [*shops, *customers][:MAX_IMAGES]
        self._seen: Collection[str] = ()
        self._reason = UnreadReason.NO_VISION

    @property
    def has_shops(self) -> bool:
        return bool(self._shops)

    def mark_seen(self, paths: Collection[str], *, others: UnreadReason) -> None:
        """Note the pictures that the last call showed, and why it lacked the other chosen ones."""
        self._seen = paths
        self._reason = others

    def with_amounts(self, reported: Sequence[PictureArguments]) -> Lines:
        """Return the transcript with the amounts of those pictures of the shop that were seen."""
        lines: dict[int, TranscriptLine] = dict(enumerate(self._transcript, 1))
        for picture in reported:
            line = lines.get(picture.message)
            path = line.file.picture if line and line.file else None
            if line and path in self._shops and path in self._seen:
                amounts = {Decimal(str(amount)) for amount in picture.amounts if amount}
                lines[picture.message] = replace(line, pictured=line.pictured | amounts)
        return list(lines.values())

    def unseen(self) -> dict[UUID, UnreadReason]:
        """Return the messages whose picture the model did not see."""
        is_blind = self._reason is UnreadReason.NO_VISION
        return {
            line.id: self._reason if is_blind or path in self.paths else UnreadReason.TOO_MANY
            for line in self._transcript
            if line.file and (path := line.file.picture) and path not in self._seen
        }


def image_parts(transcript: Lines, urls: ImageDataUrls) -> Iterator[dict[str, Any]]:
    """Yield each picture once for the prompt, after the number of its latest message."""
    files = {
        line.file.picture: (number, line.file)
        for number, line in enumerate(transcript, 1)
        if line.file and line.file.picture and line.file.picture in urls
    }
    for path, (number, file) in files.items():
        owner = "customer" if file.is_from_customer else "shop"
        yield {"type": "text", "text": f"\nThe {owner}'s picture in message {number}:"}
        yield {"type": "image_url", "image_url": {"url": urls[path]}}
