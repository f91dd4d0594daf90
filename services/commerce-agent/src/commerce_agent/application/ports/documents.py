"""Ports that turn a file or a web page into text."""

from dataclasses import dataclass
from typing import Protocol

from commerce_agent.domain.entities.knowledge import ReadWarning


@dataclass(frozen=True, slots=True)
class Document:
    text: str
    """Plain text in which a line that starts with "# " is a heading."""
    title: str = ""
    warnings: tuple[ReadWarning, ...] = ()


class DocumentReader(Protocol):
    """Every method raises `UnreadableDocument`."""

    async def read_file(self, content: bytes) -> Document: ...

    async def read_workbook(self, content: bytes, *, locale: str) -> Document:
        """Read an .xlsx file, with numbers and dates written as in ``locale``."""
        ...

    async def read_page(self, url: str) -> Document: ...
