"""Splits a PDF into its text, and pictures of the pages that have none."""

import io
import re
from base64 import b64encode
from typing import Any, Final

import pypdfium2
from pypdfium2.raw import FPDF_PAGEOBJ_IMAGE, FPDF_PAGEOBJ_PATH

from commerce_agent.domain.value_objects.knowledge import (
    MAX_PDF_PAGES,
    ReadFailure,
    UnreadableDocument,
)
from commerce_agent.infrastructure.documents.extract import extract
from shared.kernel import limits

_SIDE: Final = 2048
_MIN_CHARACTERS: Final = 24
_MIN_LINES_WITH_NUMBERS: Final = 4
"""A scan may carry some real text, such as a date, a page number or the scanner app's name."""


def split_pdf(content: bytes) -> dict[str, Any]:
    """Return the fields of a `PdfContent` as JSON values. Raises `UnreadableDocument`."""
    try:
        pdf = pypdfium2.PdfDocument(content)
    except pypdfium2.PdfiumError:  # the text reader names the cause
        return {"text": extract(content).text, "pictures": [], "pages_skipped": 0}
    if len(pdf) > MAX_PDF_PAGES:
        raise UnreadableDocument(ReadFailure.TOO_LONG)

    scans = [index for index, page in enumerate(pdf) if _is_image(page)]
    images = [_jpeg(pdf[index]) for index in scans[: limits.LIST_IMAGES]]
    text = _text_without(pdf, scans) if scans else extract(content).text
    return {"text": text, "pictures": images, "pages_skipped": len(scans) - len(images)}


def _is_image(page: Any) -> bool:
    text = page.get_textpage().get_text_bounded()
    if sum(map(str.isalnum, text)) < _MIN_CHARACTERS:
        return any(True for _ in page.get_objects([FPDF_PAGEOBJ_IMAGE, FPDF_PAGEOBJ_PATH]))
    if len(re.findall(r"\d.*", text)) >= _MIN_LINES_WITH_NUMBERS:
        return False

    bounds = (image.get_bounds() for image in page.get_objects([FPDF_PAGEOBJ_IMAGE]))
    covered = sum((right - left) * (top - bottom) for left, bottom, right, top in bounds)
    return bool(covered > page.get_width() * page.get_height() / 3)


def _jpeg(page: Any) -> str:
    image = page.render(scale=_SIDE / max(page.get_size())).to_pil()
    output = io.BytesIO()
    image.convert("RGB").save(output, "JPEG", quality=85)
    return b64encode(output.getvalue()).decode()


def _text_without(pdf: Any, pages: list[int]) -> str:
    if len(pages) == len(pdf):
        return ""
    for index in reversed(pages):
        pdf.del_page(index)
    rest = io.BytesIO()
    pdf.save(rest)

    try:
        return extract(rest.getvalue()).text
    except UnreadableDocument as error:
        if error.reason is not ReadFailure.EMPTY:
            raise
        return ""
