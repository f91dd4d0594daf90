"""Ports for reading a price list that is no spreadsheet: the shop's model, and PDF files."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Protocol

from commerce_agent.application.services.imports.reading.models import ReadingModels
from commerce_agent.domain.services.imports.price_lines import ProposedRow
from shared.kernel.errors import Invalid


class ListNotRead(Invalid):
    code = "list_not_read"
    message = "The AI's answer could not be used. Try again."


class ListCutOff(ListNotRead):
    code = "list_cut_off"
    message = (
        "The AI's answer was cut off before the end of the list. "
        "Photograph or paste a smaller part at a time."
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposedChoice:
    name: str
    price: str = ""
    line: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposedGroup:
    id: str = ""
    name: str
    choices: tuple[ProposedChoice, ...]
    required: bool = False
    multiple: bool = False
    exactly: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposedList:
    """A model's unchecked answer for one picture, or one part of a text."""

    rows: tuple[ProposedRow, ...]
    groups: tuple[ProposedGroup, ...] = ()
    thousands: bool = False


@dataclass(frozen=True, slots=True)
class ListContext:
    category: str
    """That of the row before."""
    names: Sequence[tuple[str, str]]
    """The product's and the variant's name of what the shop sells."""


class ListReader(Protocol):
    """Asks the shop's model, within its budget. Each method raises `ListNotRead`."""

    async def read_text(
        self, models: ReadingModels, lines: Mapping[int, str], part: range, context: ListContext
    ) -> ProposedList:
        """Propose the rows of the lines in ``part``."""
        ...

    async def read_image(
        self, models: ReadingModels, image: bytes, context: ListContext
    ) -> ProposedList: ...

    async def read_columns(
        self, models: ReadingModels, cells: Mapping[str, Sequence[str]], known: Mapping[str, str]
    ) -> dict[str, str] | None:
        """Propose a field for each header that is not ``known``. ``None`` if it is no table."""
        ...


@dataclass(frozen=True, slots=True)
class PdfContent:
    text: str
    pictures: Sequence[bytes] = ()
    """The first pages without text, as JPEG."""
    pages_skipped: int = 0
    """The further pages without text."""


class PdfReader(Protocol):
    async def read_pdf(self, content: bytes) -> PdfContent:
        """Read an untrusted file. Raises `UnreadableDocument`."""
        ...
