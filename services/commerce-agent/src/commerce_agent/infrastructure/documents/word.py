"""Reads a Word file's XML: the body with its text boxes and notes, the headers and the footers.

mammoth would not do: it reads hidden and doubly struck prices as valid, moves the cells of a row
that starts late into other columns, and drops headers and footers.
"""

import io
import re
from collections.abc import Iterator
from typing import Final
from xml.etree import ElementTree
from xml.etree.ElementTree import Element
from zipfile import ZipFile

from commerce_agent.domain.entities.knowledge import ReadWarning
from commerce_agent.domain.services.knowledge.plain_text import spaced_superscript, with_tables
from commerce_agent.domain.services.knowledge.tables import (
    cell_text,
    is_amount,
    is_layout_table,
    table_text,
)
from commerce_agent.infrastructure.documents.links import with_address

_CHARACTERS: Final = {"tab": "\t", "ptab": "\t", "br": "\n", "cr": "\n", "noBreakHyphen": "-"}
_SYMBOLS: Final = {"F0FC": "✓", "F0FE": "✓", "F050": "✓", "F0FB": "✗", "F0FD": "✗", "F04F": "✗"}
"""The ticks and crosses of Wingdings."""
_NOT_READ: Final = frozenset({"blip", "imagedata", "chart", "relIds", "OLEObject", "altChunk"})
_LINK_FIELD: Final = re.compile(r'HYPERLINK\s+"?([^"\s\\]+)')
_MAX_COLUMNS: Final = 64


def read_word(content: bytes, warnings: set[ReadWarning]) -> str:
    """Read a .docx whose unpacked size has been checked."""
    archive = ZipFile(io.BytesIO(content))

    def parts(pattern: str) -> Iterator[str]:
        names = (each for each in archive.namelist() if re.fullmatch(f"word/{pattern}.xml", each))
        return (_Part(archive, name, warnings).text() for name in sorted(names))

    body = "\n".join(parts(r"document\d*"))
    margins = dict.fromkeys(each.strip() for each in parts(r"(?:header|footer)\d*"))
    return "\n\n".join([*(each for each in margins if not each.isdigit()), body])


class _Part:
    """One XML part that has text."""

    def __init__(self, archive: ZipFile, name: str, warnings: set[ReadWarning]) -> None:
        self._archive = archive
        self._warnings = warnings
        self._root = _parse(archive, name)
        relationships = _parse(archive, f"word/_rels/{name.removeprefix('word/')}.rels")
        self._targets = {each.get("Id"): each.get("Target", "") for each in relationships}
        styles = _parse(archive, "word/styles.xml").iterfind("style")
        self._styles = {each.get("styleId"): each for each in styles}
        self._notes: dict[str, _Part] = {}
        self._link = ""
        """The address of the field that is open."""

    def text(self) -> str:
        return with_tables(self._children(self._root, None))

    def _children(self, element: Element, paragraph: Element | None) -> str:
        return "".join([self._text(child, paragraph) for child in element])

    def _text(self, element: Element, paragraph: Element | None) -> str:
        match element.tag:
            case "t":
                return element.text or ""
            case "p":
                return self._paragraph(element)
            case "r":
                return self._run(element, paragraph)
            case "del" | "moveFrom":
                self._warnings.add(ReadWarning.STRUCK_TEXT)
                return ""
            case "pPr" | "rPr":
                return ""
            case "tbl":
                return self._table(element)
            case "txbxContent":
                return f"\n{self._children(element, None)}"
            case "AlternateContent":  # has the same content once for each version of Word
                return self._children(element[0], paragraph) if len(element) else ""
            case "hyperlink" | "fldSimple":
                return self._hyperlink(element, paragraph)

        mark = self._mark(element)
        return self._children(element, paragraph) if mark is None else mark

    def _paragraph(self, paragraph: Element) -> str:
        text = self._children(paragraph, paragraph)
        is_heading = self._is_heading(paragraph) and text.strip() and not is_amount(text)
        return f"# {text.strip()}\n" if is_heading else f"{text}\n"

    def _run(self, run: Element, paragraph: Element | None) -> str:
        if self._is_on("vanish", run, paragraph):
            return ""

        text = self._children(run, paragraph)
        is_struck = self._is_on("strike", run, paragraph) or self._is_on("dstrike", run, paragraph)
        if is_struck:
            if "".join(run.itertext()).strip():
                self._warnings.add(ReadWarning.STRUCK_TEXT)
            return re.sub(r"[^\t\n]+", " ", text)

        is_superscript = run.find("rPr/vertAlign[@val='superscript']") is not None
        return spaced_superscript(text) if is_superscript else text

    def _hyperlink(self, link: Element, paragraph: Element | None) -> str:
        field = _LINK_FIELD.search(link.get("instr", ""))
        target = field[1] if field else self._targets.get(link.get("id"), "")
        text = self._children(link, paragraph)
        return with_address(text, target) if text.strip() else text

    def _mark(self, element: Element) -> str | None:
        """Read a field code, a note or a special character. ``None`` means: read its children."""
        match element.tag:
            case "instrText":
                self._link += element.text or ""
            case "fldChar" if element.get("fldCharType") == "end":
                return self._close_field()
            case "footnoteReference" | "endnoteReference":
                return self._note(element.tag.removesuffix("Reference"), element.get("id"))
            case "sym":
                return _SYMBOLS.get(element.get("char", "").upper(), "•")
            case tag if tag in _NOT_READ:
                self._warnings.add(ReadWarning.PICTURES)
        return _CHARACTERS.get(element.tag)

    def _close_field(self) -> str:
        field = _LINK_FIELD.search(self._link)
        self._link = ""
        return with_address("", field[1]) if field else ""

    def _note(self, kind: str, number: str | None) -> str:
        """Put a note where it is referred to, so that both are in one passage."""
        if kind not in self._notes:
            self._notes[kind] = _Part(self._archive, f"word/{kind}s.xml", self._warnings)
        notes = self._notes[kind]
        texts = (notes._children(each, None) for each in notes._root if each.get("id") == number)
        text = " ".join(" ".join(texts).split())
        return f" ({text})" if text else ""

    def _table(self, table: Element) -> str:
        rows: list[list[str]] = []
        cells = []
        above = list[str]()
        for row in _within(table, "tr"):
            line = [""] * _count(row, "trPr/gridBefore", 0)
            for cell in _within(row, "tc"):
                cells.append(self._children(cell, None))
                text = cell_text(cells[-1])
                if not text and _continues(cell, "vMerge") and len(line) < len(above):
                    text = above[len(line)]
                elif not text and _continues(cell, "hMerge") and line:
                    text = line[-1]
                line += [text] * _count(cell, "tcPr/gridSpan", 1)
            above = line
            if row.find("trPr/del") is None:
                rows.append(line)
            else:
                self._warnings.add(ReadWarning.STRUCK_TEXT)
        return "".join(cells) if is_layout_table(rows, cells) else table_text(rows)

    def _formats(self, element: Element | None, kind: str) -> Iterator[Element]:
        """Yield a run or paragraph (``kind`` r or p), its style, and that style's bases."""
        if element is None:
            return
        yield element
        reference = element.find(f"{kind}Pr/{kind}Style")
        for _ in self._styles:  # bounds a cycle
            if reference is None or (style := self._styles.get(reference.get("val"))) is None:
                return
            yield style
            reference = style.find("basedOn")

    def _is_on(self, name: str, run: Element, paragraph: Element | None) -> bool:
        for each in (*self._formats(run, "r"), *self._formats(paragraph, "p")):
            if (switch := each.find(f"rPr/{name}")) is not None:
                return switch.get("val") not in ("0", "false", "off")
        return False

    def _is_heading(self, paragraph: Element) -> bool:
        return any(
            re.match(r"heading ?\d|title$", name.get("val", ""), re.IGNORECASE)
            for each in self._formats(paragraph, "p")
            for name in (*each.iterfind("pPr/pStyle"), *each.iterfind("name"))
        )


def _parse(archive: ZipFile, name: str) -> Element:
    """Parse a part without its namespaces, which differ between the variants of the format."""
    if name not in archive.namelist():
        return Element("missing")
    root = ElementTree.fromstring(archive.read(name))  # noqa: S314 - expat bounds entities
    for each in root.iter():
        each.tag = each.tag.rpartition("}")[2]
        if each.keys():
            each.attrib = {key.rpartition("}")[2]: value for key, value in each.items()}
    return root


def _within(parent: Element, tag: str) -> Iterator[Element]:
    """Yield the rows or cells, also those that a content control wraps."""
    for child in parent:
        yield from [child] if child.tag == tag else _within(child, tag)


def _count(element: Element, path: str, default: int) -> int:
    found = element.find(path)
    return default if found is None else min(int(found.get("val", default)), _MAX_COLUMNS)


def _continues(cell: Element, merge: str) -> bool:
    found = cell.find(f"tcPr/{merge}")
    return found is not None and found.get("val") != "restart"
