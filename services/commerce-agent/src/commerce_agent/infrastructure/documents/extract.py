"""Text extraction with pypdf, mammoth and trafilatura. Each is imported only for its format."""

import io
import re
import unicodedata
from copy import deepcopy
from typing import Any, Final

from commerce_agent.application.ports.documents import Document
from commerce_agent.application.ports.imports.sheets import UnreadableFile
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.domain.entities.knowledge import MAX_TEXT_LENGTH
from commerce_agent.domain.services.knowledge.formats import DocumentFormat, format_of
from commerce_agent.domain.value_objects.knowledge import (
    MAX_PDF_PAGES,
    ReadFailure,
    UnreadableDocument,
)
from commerce_agent.domain.value_objects.text import tidy_line
from commerce_agent.infrastructure.imports.encoding import decode

_MIN_LETTERS_PER_PAGE: Final = 20
"""Scans often carry a little real text, such as the scanner app's name."""
_LIGATURES: Final = re.compile("[\ufb00-\ufb06]")
_HEADINGS: Final = ("h1", "h2", "h3", "h4", "h5", "h6", "summary", "dt")
_BLOCKS: Final = ("p", "div", "section", "li", "dd", "tr", "br", *_HEADINGS)
_NOT_CONTENT: Final = (
    "//head | //script | //style | //noscript | //template | //svg | //select | //nav | //footer"
)
_MIN_CONTENT_SHARE: Final = 0.9


def extract(content: bytes) -> Document:
    """Extract a document's text. Raises `UnreadableDocument`, or a library's own error."""
    document = _READERS[format_of(content)](content)
    text = _LIGATURES.sub(lambda match: unicodedata.normalize("NFKC", match[0]), document.text)
    lines = (tidy_line(line, longest=len(line)) for line in text.splitlines())
    text = re.sub(r"\n{3,}", "\n\n", "\n".join(lines)).strip()
    if not text:
        raise UnreadableDocument(ReadFailure.EMPTY)
    if len(text) > MAX_TEXT_LENGTH:
        raise UnreadableDocument(ReadFailure.TOO_LONG)
    return Document(text, tidy_line(document.title))


def _pdf(content: bytes) -> Document:
    from pypdf import PdfReader

    reader = PdfReader(io.BytesIO(content))
    # a PDF that only restricts printing or copying opens with an empty password
    if reader.is_encrypted and not reader.decrypt(""):
        raise UnreadableDocument(ReadFailure.ENCRYPTED)
    if len(reader.pages) > MAX_PDF_PAGES:
        raise UnreadableDocument(ReadFailure.TOO_LONG)
    pages = [page.extract_text() for page in reader.pages]
    has_text = any(_letters(page) >= _MIN_LETTERS_PER_PAGE for page in pages)
    if not has_text and any(page.images for page in reader.pages):
        raise UnreadableDocument(ReadFailure.SCANNED)
    return Document("\n\n".join(pages))


def _word(content: bytes) -> Document:
    import mammoth
    from lxml import html

    converted = mammoth.convert_to_html(
        io.BytesIO(content), convert_image=lambda image: [], include_embedded_style_map=False
    )
    return Document(_plain_text(html.fragment_fromstring(converted.value, create_parent=True)))


def _plain_text(root: Any) -> str:
    """Convert an HTML tree, in place, to lines: one for each block and table row."""
    for element in root.iter():  # line breaks in the source are only spaces
        element.text = element.text and element.text.replace("\n", " ")
        element.tail = element.tail and element.tail.replace("\n", " ")
    for row in reversed(root.xpath(".//tr")):
        cells = [" ".join(_text_of(cell).split()) for cell in row.xpath("td | th")]
        row.clear()
        row.text = " | ".join(cells)
    return _text_of(root)


def _text_of(element: Any) -> str:
    for block in element.iter(*_BLOCKS):
        block.text = f"\n{'# ' if block.tag in _HEADINGS else ''}{block.text or ''}"
        block.tail = ("" if block.tag == "br" else "\n") + (block.tail or "")
    return str(element.text_content())


def _html(content: bytes) -> Document:
    import trafilatura

    is_fragment = b"<html" not in content.lower()
    tree = trafilatura.load_html(b"<html><body>" + content if is_fragment else content)
    if tree is None:
        return Document("")
    title = tree.findtext(".//title") or ""
    for element in tree.xpath(_NOT_CONTENT):
        element.drop_tree()
    everything = _plain_text(deepcopy(tree))
    main = trafilatura.extract(
        tree, output_format="markdown", favor_recall=True, include_comments=False
    )
    # trafilatura looks for an article, and drops collapsed panels such as those of most FAQs
    is_whole = _letters(main or "") >= _MIN_CONTENT_SHARE * _letters(everything)
    return Document(main if main and is_whole else everything, title)


def _letters(text: str) -> int:
    return sum(map(str.isalpha, text))


def _text(content: bytes) -> Document:
    try:
        return Document(decode(content, None, Warnings()))
    except UnreadableFile as error:
        raise UnreadableDocument(ReadFailure.BROKEN) from error


_READERS: Final = {
    DocumentFormat.PDF: _pdf,
    DocumentFormat.WORD: _word,
    DocumentFormat.HTML: _html,
    DocumentFormat.TEXT: _text,
}
