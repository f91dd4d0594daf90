"""Small PDF, Word and Excel files, and a local website."""

import io
import zipfile
from contextlib import asynccontextmanager

from aiohttp import web
from aiohttp.test_utils import TestServer
from openpyxl import Workbook
from PIL import Image, ImageDraw
from pypdf import PdfWriter
from pypdf.generic import ContentStream, DictionaryObject, NameObject

_WORD = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"


def a_pdf(*pages, password=None):
    """Build a PDF. A page is a text, or a list of `at` and `stroke` in the order of drawing."""

    def names(**values):
        return DictionaryObject({NameObject(f"/{k}"): v for k, v in values.items()})

    writer = PdfWriter()
    font = names(
        Type=NameObject("/Font"), Subtype=NameObject("/Type1"), BaseFont=NameObject("/Helvetica")
    )
    for text in pages:
        page = writer.add_blank_page(595, 842)
        page[NameObject("/Resources")] = names(Font=names(F1=font))
        content = ContentStream(None, writer)
        drawn = text
        if isinstance(text, str):
            drawn = [at(50, 800 - 14 * n, line) for n, line in enumerate(text.splitlines())]
        content.set_data(" ".join(drawn).encode())
        page.replace_contents(content)
    if password is not None:
        writer.encrypt(password, "owner", algorithm="AES-128")
    writer.write(file := io.BytesIO())
    return file.getvalue()


def at(x, y, text, size=12):
    return f"BT /F1 {size} Tf {x} {y} Td ({text}) Tj ET"


def stroke(x0, y0, x1, y1):
    return f"{x0} {y0} m {x1} {y1} l S"


def a_picture(form):
    Image.new("L", (60, 60)).save(file := io.BytesIO(), form)
    return file.getvalue()


def paragraph(text, style=None):
    styled = f'<w:pPr><w:pStyle w:val="{style}"/></w:pPr>' if style else ""
    return f"<w:p>{styled}<w:r><w:t>{text}</w:t></w:r></w:p>"


def table(*rows):
    cells = ("".join(f"<w:tc>{paragraph(cell)}</w:tc>" for cell in row) for row in rows)
    return f"<w:tbl>{''.join(f'<w:tr>{row}</w:tr>' for row in cells)}</w:tbl>"


def a_docx(*blocks, links=None, **parts):
    """Build a Word file. ``parts`` are the contents of other parts, such as ``footer1``."""
    with zipfile.ZipFile(file := io.BytesIO(), "w", zipfile.ZIP_DEFLATED) as archive:
        for name, xml in {"document": f"<w:body>{''.join(blocks)}</w:body>", **parts}.items():
            archive.writestr(f"word/{name}.xml", f'<w:{name} xmlns:w="{_WORD}">{xml}</w:{name}>')
        targets = (f'<Relationship Id="{k}" Target="{v}"/>' for k, v in (links or {}).items())
        relationships = f"<Relationships>{''.join(targets)}</Relationships>"
        archive.writestr("word/_rels/document.xml.rels", relationships)
    return file.getvalue()


def a_workbook(rows, arrange=lambda sheet: None):
    """Build a workbook with the sheet "Harga", which ``arrange`` may change."""
    book = Workbook()
    book.active.title = "Harga"
    for row in rows:
        book.active.append(row)
    arrange(book.active)
    book.save(file := io.BytesIO())
    return file.getvalue()


@asynccontextmanager
async def local_site(handle):
    """Serve every request with ``handle``; yield the ``host:port``."""
    app = web.Application()
    app.router.add_route("*", "/{path:.*}", handle)
    async with TestServer(app, host="127.0.0.1") as server:
        yield f"127.0.0.1:{server.port}"


DISHES = [
    f"{dish} {kind}"
    for dish in ("Nasi Goreng", "Mi Goreng", "Mi Rebus", "Kwetiau", "Bihun")
    for kind in ("Ayam", "Sapi", "Udang", "Cumi", "Bakso", "Sosis")
]
MENU = {name: thousands for thousands, name in enumerate(DISHES, 12)}


def menu_picture(form="JPEG"):
    image = Image.new("RGB", (700, 1300), "ivory")
    draw = ImageDraw.Draw(image)
    for line, (name, price) in enumerate(MENU.items(), 1):
        draw.text((50, 40 * line), name, "black", font_size=28)
        draw.text((600, 40 * line), str(price), "black", font_size=28)
    output = io.BytesIO()
    image.save(output, form)
    return output.getvalue()
