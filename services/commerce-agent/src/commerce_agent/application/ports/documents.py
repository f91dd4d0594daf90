"""Ports that turn a file or a web page into text."""

from dataclasses import dataclass
from typing import Protocol


@dataclass(frozen=True, slots=True)
class Document:
    text: str
    """Plain text in which a line that starts with "# " is a heading."""
    title: str = ""


class DocumentReader(Protocol):
    """Both methods raise `UnreadableDocument`."""

    async def read_file(self, content: bytes) -> Document: ...

    async def read_page(self, url: str) -> Document: ...
