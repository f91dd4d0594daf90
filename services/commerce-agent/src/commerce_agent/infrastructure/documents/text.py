"""Decodes a text file, and reads it as HTML, CSV or plain text."""

import re
from collections import Counter
from typing import Final

from commerce_agent.application.ports.documents import Document
from commerce_agent.domain.entities.knowledge import ReadWarning
from commerce_agent.domain.services.knowledge.plain_text import with_tables
from commerce_agent.domain.services.knowledge.tables import has_digit, is_amount, table_text
from commerce_agent.domain.value_objects.knowledge import ReadFailure, UnreadableDocument
from commerce_agent.infrastructure.documents.html import read_html
from commerce_agent.infrastructure.imports.csv_reader import read_csv
from shared.kernel import limits
from shared.media.encoding import NotText, decode_text

_META_CHARSET: Final = re.compile(rb"<meta[^<>]{0,200}charset\s*=\s*[\"']?([\w-]+)", re.IGNORECASE)
_PAGE: Final = re.compile(r"<(?:html|body)[\s>]", re.IGNORECASE)
_HTML_TABLE: Final = re.compile(r"<table[\s>].*?(?:</table>|\Z)", re.IGNORECASE | re.DOTALL)
_MARKDOWN_RULE: Final = re.compile(r"^[|: ]*---[-: ]*\|[-|: ]*$", re.MULTILINE)


def read_text(
    content: bytes, warnings: set[ReadWarning], *, is_html: bool, charset: str, url: str
) -> Document:
    """Read HTML, CSV, Markdown or plain text. Raises `UnreadableDocument`."""
    text = re.sub(r"\r\n?", "\n", _decode(content, charset, warnings))
    if _PAGE.search(text) or (is_html and not _MARKDOWN_RULE.search(text)):
        return read_html(text, warnings, url=url)
    if len(text) > 4 * limits.KNOWLEDGE_TEXT:
        raise UnreadableDocument(ReadFailure.TOO_LONG)
    text = _HTML_TABLE.sub(lambda match: read_html(match[0], warnings, url=url).text, text)
    if re.search(r"!\[[^\[\]]*\]\(|<img\s", text):
        warnings.add(ReadWarning.PICTURES)
    return Document(_csv_table(text, warnings) or with_tables(text))


def _decode(content: bytes, charset: str, warnings: set[ReadWarning]) -> str:
    meta = _META_CHARSET.search(content)
    try:
        text, guess = decode_text(content, meta[1].decode() if meta and not charset else charset)
    except NotText as error:
        raise UnreadableDocument(ReadFailure.UNSUPPORTED) from error
    except UnicodeDecodeError as error:
        raise UnreadableDocument(ReadFailure.BROKEN) from error
    if guess:
        warnings.add(ReadWarning.UNCLEAR_CHARACTERS)
    return text


def _csv_table(text: str, warnings: set[ReadWarning]) -> str | None:
    """Write CSV as a table. Return ``None`` for other text, such as prose with commas."""
    table = read_csv(text)
    records = list(table.records())
    split = [each.cells for each in records if len(each.cells) > 1]
    if (
        table.separator in "|\t"
        or _MARKDOWN_RULE.search(text)
        or len(split) < max(2, len(records) / 2)
    ):
        return None
    [(width, count)] = Counter(map(len, split)).most_common(1)
    # in prose a space follows a comma, and in "Rp14,000" or "1,5 kg" a digit precedes it
    bare = re.compile(rf"^.*[^\d\n]{re.escape(table.separator)}(?! )", re.MULTILINE)
    has_prices = sum(any(is_amount(str(cell)) for cell in row) for row in split) >= len(split) / 2
    has_names = not has_digit(str(split[0][0]))
    is_even = count >= 0.8 * len(split)
    is_bare = len(bare.findall(text)) >= len(split) / 2
    if not ((is_even or has_prices) if is_bare else (is_even and has_prices and has_names)):
        return None
    header = next(row for row in split if len(row) >= width)
    if any(each.problem or any(each.cells[len(header) :]) for each in records):
        warnings.add(ReadWarning.UNCLEAR_LAYOUT)
    rows: list[list[str]] = [[] for _ in range(records[-1].number)]
    for each in records:
        rows[each.number - 1] = [str(cell or "") for cell in each.cells]
    return table_text(rows)
