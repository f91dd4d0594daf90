"""Plain text from the HTML of a web shop's product description."""

import re
from html.parser import HTMLParser
from typing import Final

_BLOCKS: Final = re.compile(r"p|div|br|hr|h[1-6]|ul|ol|li|tr|table|blockquote|section")
_INVISIBLE: Final = frozenset({"script", "style", "head", "template"})
_TAG: Final = re.compile(r"</?[a-zA-Z][^<>]*>")


def html_to_text(html: str) -> str:
    """Drop the markup, keeping one line for each paragraph and list item."""
    parser = _TextParser()
    # Word pastes marked sections such as <![endif]>, and HTMLParser raises on unknown ones
    html = html.replace("<![", "<!")
    # line breaks are only white space in HTML, but many descriptions are plain text already
    parser.feed(" ".join(html.split()) if _TAG.search(html) else html.replace("<", "&lt;"))
    parser.close()
    lines = (" ".join(line.split()) for line in "".join(parser.parts).splitlines())
    return "\n".join(line for line in lines if line not in ("", "-"))


class _TextParser(HTMLParser):
    def __init__(self) -> None:
        super().__init__()
        self.parts: list[str] = []
        self._hidden = False

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self._hidden |= tag in _INVISIBLE
        if tag in ("td", "th"):
            self.parts.append(" ")
        elif _BLOCKS.fullmatch(tag):
            self.parts.append("\n- " if tag == "li" else "\n")

    def handle_endtag(self, tag: str) -> None:
        self._hidden &= tag not in _INVISIBLE
        if _BLOCKS.fullmatch(tag):
            self.parts.append("\n")

    def handle_data(self, data: str) -> None:
        if not self._hidden:
            self.parts.append(data)
