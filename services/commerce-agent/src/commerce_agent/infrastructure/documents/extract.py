"""Text extraction. Each format's reader, with its library, is imported only when it is needed."""

import re
import unicodedata
from typing import Final

from commerce_agent.application.ports.documents import Document
from commerce_agent.domain.entities.knowledge import ReadWarning
from commerce_agent.domain.services.knowledge.formats import DocumentFormat, format_of
from commerce_agent.domain.services.knowledge.plain_text import without_struck_text
from commerce_agent.domain.value_objects.knowledge import ReadFailure, UnreadableDocument
from commerce_agent.domain.value_objects.text import tidy_line
from shared.kernel import limits

_LIGATURES: Final = re.compile("[\ufb00-\ufb06]")
_INVISIBLE: Final = re.compile("[\u00ad\u200b\ufeff]")


def extract(content: bytes, *, charset: str = "", url: str = "", locale: str = "id") -> Document:
    """Extract a document's text. Raises `UnreadableDocument`, or a library's own error.

    ``charset`` and ``url`` are those of a download. ``locale`` formats a workbook's values.
    """
    warnings: set[ReadWarning] = set()
    try:
        document = _read(content, warnings, charset=charset, url=url, locale=locale)
    except RecursionError as error:
        raise UnreadableDocument(ReadFailure.TOO_COMPLEX) from error
    if (text := without_struck_text(document.text)) != document.text:
        warnings.add(ReadWarning.STRUCK_TEXT)
    text = _LIGATURES.sub(lambda match: unicodedata.normalize("NFKC", match[0]), text)
    lines = (
        tidy_line(line, max_length=len(line)) for line in _INVISIBLE.sub("", text).splitlines()
    )
    text = re.sub(r"\n{3,}", "\n\n", "\n".join(lines)).strip()
    if not text:
        raise UnreadableDocument(ReadFailure.EMPTY)
    if len(text) > limits.KNOWLEDGE_TEXT:
        raise UnreadableDocument(ReadFailure.TOO_LONG)
    if "\ufffd" in text:
        warnings.add(ReadWarning.UNCLEAR_CHARACTERS)
    return Document(text, tidy_line(document.title), tuple(sorted(warnings)))


def _read(
    content: bytes, warnings: set[ReadWarning], *, charset: str, url: str, locale: str
) -> Document:
    match format_of(content):
        case DocumentFormat.PDF:
            from commerce_agent.infrastructure.documents.pdf import read_pdf

            return Document(read_pdf(content, warnings))
        case DocumentFormat.WORD:
            from commerce_agent.infrastructure.documents.word import read_word

            return Document(read_word(content, warnings))
        case DocumentFormat.WORKBOOK:
            from commerce_agent.infrastructure.documents.workbook import read_workbook

            return Document(read_workbook(content, warnings, locale=locale))
        case form:
            from commerce_agent.infrastructure.documents.text import read_text

            is_html = form is DocumentFormat.HTML
            return read_text(content, warnings, is_html=is_html, charset=charset, url=url)
