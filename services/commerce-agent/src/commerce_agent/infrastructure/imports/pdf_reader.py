"""Open a PDF, which may be locked, and read its words in rows."""

import io
import unicodedata
from collections.abc import Iterator
from typing import Any

import pdfplumber
from pdfminer.pdfdocument import PDFPasswordIncorrect
from pdfplumber.pdf import PDF
from pdfplumber.utils.clustering import cluster_objects
from pdfplumber.utils.exceptions import PdfminerException
from pdfplumber.utils.text import extract_words

from commerce_agent.application.ports.imports.sheets import UnreadableFile
from commerce_agent.application.services.imports.statements.errors import (
    PasswordRequired,
    WrongFilePassword,
)
from commerce_agent.application.services.imports.statements.pdf.rows import Row, Word
from commerce_agent.domain.value_objects.knowledge import MAX_PDF_PAGES
from shared.kernel.errors import Detail, Invalid


def read_pdf_rows(data: bytes, password: str) -> list[Row]:
    """Read every page. Raises `UnreadableFile`, `PasswordRequired`, `WrongFilePassword`."""
    try:
        return _read_pages(_open(data, password).pages)
    except Invalid, MemoryError:
        raise
    except Exception as error:  # the library has no one error for a damaged file
        if isinstance(error.__context__, MemoryError):
            raise MemoryError from error
        raise UnreadableFile("This PDF is damaged. Download the statement again.") from error


def _open(data: bytes, password: str) -> PDF:
    # the form may still hold the password of an earlier file
    for attempt in ("", password):
        try:
            return pdfplumber.open(io.BytesIO(data), password=attempt)
        except PdfminerException as error:
            if not isinstance(error.args[0], PDFPasswordIncorrect | UnicodeEncodeError):
                raise
    raise WrongFilePassword if password else PasswordRequired


def _read_pages(pages: list[Any]) -> list[Row]:
    if len(pages) > MAX_PDF_PAGES:
        raise UnreadableFile(
            Detail(
                "This PDF has more than %(limit)s pages. Download a shorter period.",
                limit=MAX_PDF_PAGES,
            )
        )
    rows: list[Row] = []
    for page in pages:
        rows += _read_page(page, first_number=len(rows) + 1)
        page.close()
    if len(rows) <= len(pages):  # a scanner app prints its name on each page
        raise UnreadableFile(
            "This PDF is a scan or a photo. Download the statement from your bank's app instead."
        )
    return rows


def _read_page(page: Any, *, first_number: int) -> Iterator[Row]:
    # a watermark is slanted, and some programs make text bold by drawing it twice
    chars = {
        (char["text"], round(char["x0"]), round(char["top"])): char
        for char in page.chars
        if abs(char["matrix"][1]) <= 0.1 * abs(char["matrix"][0])
    }
    words = extract_words(list(chars.values()), x_tolerance_ratio=0.2)
    for number, found in enumerate(cluster_objects(words, "bottom", 2), first_number):
        found.sort(key=lambda word: word["x0"])
        yield Row(
            number=number,
            page=page.page_number,
            top=found[0]["top"],
            height=found[0]["height"],
            words=[Word(_plain(word["text"]), word["x0"], word["x1"]) for word in found],
        )


def _plain(text: str) -> str:
    dashed = unicodedata.normalize("NFKC", text).replace("\u2212", "-").replace("\u2013", "-")
    return "".join(filter(str.isprintable, dashed))
