"""Draws the financial summary as a PDF of one A4 page.

It uses the two Helvetica fonts that every reader has, so it embeds none. Letters that they lack,
such as emoji, are left out.
"""

import unicodedata
from collections.abc import Iterator, Sequence
from typing import Final

from pdfminer.fontmetrics import FONT_METRICS

from gateway.interface.console.summary.sheet import Line, Section, Sheet

_WIDTH: Final = 595
_HEIGHT: Final = 842
_MARGIN: Final = 40
_GAP: Final = 24
_COLUMN: Final = (_WIDTH - 2 * _MARGIN - _GAP) / 2
_TOP_OF_COLUMNS: Final = 690
_MAX_LINE_HEIGHT: Final = 17.0
_SIZE: Final = 9.5
_ENCODING: Final = "cp1252"


def sheet_pdf(sheet: Sheet, *, shop: str, title: str) -> bytes:
    inner = _WIDTH - 2 * _MARGIN
    drawn = [
        _text(_MARGIN, 790, _fitted(shop, inner, 17, is_bold=True), 17, is_bold=True),
        _text(_MARGIN, 771, f"{title}: {sheet.period}", 11.5),
        _text(_MARGIN, _MARGIN - 10, sheet.note, 8),
    ]
    for place, line in enumerate(sheet.headlines):
        x = _MARGIN + place * inner / len(sheet.headlines)
        drawn.append(_text(x, 740, line.label, _SIZE))
        drawn.append(_text(x, 723, sheet.amount_of(line), 13, is_bold=True))

    rows = max(sum(len(each.lines) + 2 for each in column) for column in sheet.columns)
    height = min(_MAX_LINE_HEIGHT, (_TOP_OF_COLUMNS - _MARGIN) / rows)
    for place, column in enumerate(sheet.columns):
        drawn += _column(sheet, column, _MARGIN + place * (_COLUMN + _GAP), height)
    return _document("\n".join(drawn))


def _column(sheet: Sheet, sections: Sequence[Section], x: float, height: float) -> Iterator[str]:
    y: float = _TOP_OF_COLUMNS
    for section in sections:
        yield _text(x, y, _fitted(section.title, _COLUMN, 11, is_bold=True), 11, is_bold=True)
        yield _rule(x, y - 4, 0.9)
        for line in section.lines:
            y -= height
            yield from _line(line, sheet.amount_of(line), x, y)
        y -= 2 * height


def _line(line: Line, amount: str, x: float, y: float) -> Iterator[str]:
    is_bold = line.kind == "sum"
    is_detail = line.kind == "detail"
    size = _SIZE - 1 if is_detail else _SIZE
    indent = 12 if is_detail else 0
    start = x + _COLUMN - 2 * indent - _width(amount, size, is_bold=is_bold)
    label = _fitted(line.label, start - x - indent - 6, size, is_bold=is_bold)
    if is_bold:
        yield _rule(x, y + size + 1, 0.3)
    yield _text(x + indent, y, label, size, is_bold=is_bold)
    yield _text(start, y, amount, size, is_bold=is_bold)


def _printable(text: str) -> str:
    plain = unicodedata.normalize("NFKC", text).replace("\N{MINUS SIGN}", "\N{EN DASH}")
    return " ".join(plain.encode(_ENCODING, "ignore").decode(_ENCODING).split()) or "?"


def _width(text: str, size: float, *, is_bold: bool) -> float:
    widths = FONT_METRICS["Helvetica-Bold" if is_bold else "Helvetica"][1]
    return sum(widths.get(letter, widths["0"]) for letter in _printable(text)) * size / 1000


def _fitted(text: str, width: float, size: float, *, is_bold: bool) -> str:
    shown = text
    while text and _width(shown, size, is_bold=is_bold) > width:
        text = text[:-1]
        shown = f"{text}..."
    return shown


def _text(x: float, y: float, text: str, size: float, *, is_bold: bool = False) -> str:
    letters = _printable(text).encode(_ENCODING).hex()
    return f"BT /F{int(is_bold)} {size} Tf {x:.1f} {y:.1f} Td <{letters}> Tj ET"


def _rule(x: float, y: float, thickness: float) -> str:
    return f"{thickness} w {x:.1f} {y:.1f} m {x + _COLUMN:.1f} {y:.1f} l S"


def _document(content: str) -> bytes:
    """Wrap the drawing commands. All is ASCII, so a length in letters is one in bytes."""
    font = "<< /Type /Font /Subtype /Type1 /BaseFont /{} /Encoding /WinAnsiEncoding >>"
    objects = [
        "<< /Type /Catalog /Pages 2 0 R >>",
        "<< /Type /Pages /Kids [3 0 R] /Count 1 >>",
        f"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 {_WIDTH} {_HEIGHT}] /Contents 4 0 R"
        " /Resources << /Font << /F0 5 0 R /F1 6 0 R >> >> >>",
        f"<< /Length {len(content)} >>\nstream\n{content}\nendstream",
        font.format("Helvetica"),
        font.format("Helvetica-Bold"),
    ]
    size = len(objects) + 1
    body = "%PDF-1.4\n"
    index = f"xref\n0 {size}\n0000000000 65535 f \n"
    for number, each in enumerate(objects, start=1):
        index += f"{len(body):010} 00000 n \n"
        body += f"{number} 0 obj\n{each}\nendobj\n"
    trailer = f"trailer\n<< /Size {size} /Root 1 0 R >>\nstartxref\n{len(body)}\n%%EOF\n"
    return (body + index + trailer).encode("ascii")
