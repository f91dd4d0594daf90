"""Map the columns of a header to fields."""

import re
import unicodedata
from collections.abc import Container, Sequence
from dataclasses import dataclass, replace
from functools import cache
from typing import Final

from commerce_agent.application.services.imports.layouts import (
    AXIS,
    GENERIC,
    OTHER_PRICE,
    PRODUCTS,
    PROGRAMS,
    UNIT_PRICE,
    Layout,
    split_aliases,
)
from commerce_agent.application.services.imports.options import IGNORE, ListKind, ParseRequest
from commerce_agent.application.services.imports.report import NotReadCause, Warnings
from commerce_agent.domain.services.imports.cells import bare_number

JOINED: Final = frozenset({"variant", AXIS, "attributes", "text", UNIT_PRICE})
"""Fields that join all of their columns, and that a caller may map several columns to."""
_NUMERIC: Final = frozenset({"price", OTHER_PRICE, "sale_price", "cost", "on_hand"})
_REPEATABLE: Final = frozenset({"phone", "images", "published", "status", OTHER_PRICE})
"""Fields that are read from all of their columns, unless the caller maps one."""
_METAFIELD: Final = re.compile(r"metafield|\([a-z_]{3,}\.[a-z_][\w.-]{2,}\)", re.IGNORECASE)
_SUFFIX: Final = re.compile(r"[ _]*(?:(?<!\d)#?1|(?<=[ _])edit)\W*$", re.IGNORECASE)
"""Tills number a product's units, "SKU Satuan #1", or mark what may be changed, "stok_edit"."""
_OPTION_HALVES: Final = {
    "option1_name": ("namavarian", "namavariasi", "namaopsi", "variantname", "optionname"),
    "option1_value": ("pilihanvarian", "pilihanvariasi", "nilaivarian", "nilaivariasi",
                      "nilaiopsi", "variantvalue", "optionvalue"),
}  # fmt: skip
"""Headers without a number that are an option's name and value if the file has both."""
_BRACKETS: Final = re.compile(r"[(\[]([^)\]]*)[)\]]")
_CHANGES_MEANING: Final = re.compile(
    r"\b(?:modal|beli|pokok|hpp|cost|grosir|wholesale|reseller|agen|member|lama|old|coret|promo"
    r"|diskon|discount|total|min\w*|ma[kx]\w*|masuk|keluar|terjual|sold|lusin|dus|karton"
    r"|k|rb|ribu\w*|jt|juta\w*|thousands?|usd|sgd|myr|eur|gbp|aud|idr|rp|rm)\b|000|[%$€£]",
    re.IGNORECASE,
)
"""In brackets after "price" or "stock": another figure, scale or currency than the one wanted."""
_ABBREVIATIONS: Final = {
    "^kd": "kode", "^nm": "nama", "brg": "barang", "hrg": "harga", "jmlh?": "jumlah",
    "stk": "stok", "jl$": "jual", "prod$|prdk?$": "produk", "^ktg": "kategori",
}  # fmt: skip
_EXPLICIT: Final = -1


@dataclass(frozen=True, slots=True)
class Column:
    """A column of the file."""

    index: int
    title: str
    field: str = ""
    """Empty if the column is not read."""
    rank: int = 0
    """Of two columns for one field, the lower rank is read."""
    reason: str = NotReadCause.UNKNOWN_HEADER
    """The reason for which it is not read."""
    is_axis: bool = False
    """It is a variant column whose header names an attribute."""
    is_suggested: bool = False
    """Its field was chosen by its cells. Without a field, another column was preferred."""

    @property
    def name(self) -> str:
        """The header, or the position of a column that has none."""
        return self.title or f"#{self.index + 1}"

    @property
    def is_mapped(self) -> bool:
        """Whether the caller chose its field."""
        return self.rank == _EXPLICIT

    @property
    def is_unread(self) -> bool:
        """Whether its header means nothing to the import, and the caller has not left it out."""
        is_unknown = self.reason in (NotReadCause.UNKNOWN_HEADER, NotReadCause.NO_HEADER)
        return is_unknown and not self.field

    @property
    def is_ignored(self) -> bool:
        return self.reason == NotReadCause.IGNORED

    def matches_key(self, header: str) -> bool:
        """Check whether the key of a column mapping refers to this column."""
        if re.fullmatch(r"#\d+", header):
            return header == f"#{self.index + 1}"
        return bool(self.title) and (_key(header) or header) == (_key(self.title) or self.title)


def detect_layout(titles: Sequence[str], kind: ListKind) -> Layout:
    """Detect the layout of the program that wrote this header, or return the generic one."""
    keys = set(map(_key, titles))
    for layout in PROGRAMS[kind]:
        if any(keys.issuperset(map(_key, split_aliases(each))) for each in layout.signatures):
            return layout
    return GENERIC[kind]


def match_columns(titles: Sequence[str], layout: Layout, request: ParseRequest) -> list[Column]:
    """Give each column its field. Several columns may still claim the same one."""
    columns = [_detect(Column(index, title), layout, request) for index, title in enumerate(titles)]
    halves = {
        column.index: field
        for field, keys in _OPTION_HALVES.items()
        for column in columns
        if _key(column.title) in keys and request.kind is ListKind.PRODUCTS
    }
    if len(set(halves.values())) > 1:
        columns = [replace(each, field=halves.get(each.index, each.field)) for each in columns]
    columns = [_as_requested(column, request) for column in columns]
    prices = [column for column in columns if column.field in ("price", OTHER_PRICE)]
    if prices and all(column.field == OTHER_PRICE for column in prices):
        columns[prices[0].index] = replace(prices[0], field="price")
    # "Sale price" is the selling price, unless the file has another
    if any(column.field == "price" and _key(column.title) != "saleprice" for column in prices):
        for column in prices:
            if _key(column.title) == "saleprice" and not column.is_mapped:
                columns[column.index] = replace(column, field="sale_price")
    return [replace(c, field="variant", is_axis=True) if c.field == AXIS else c for c in columns]


def is_header_of(text: str, column: Column, layout: Layout) -> bool:
    """Check whether a cell names its column's field again, as a second header row does."""
    aliases = _aliases(layout, *GENERIC.values())
    return aliases.get(_key(_BRACKETS.sub("", text)), ("", 0))[0] == column.field


def header_words(title: str) -> list[str]:
    """Split a header such as ``hrgJual_2`` into words, without abbreviations."""
    spaced = re.sub(r"(?<=[a-z])(?=[A-Z])", " ", unicodedata.normalize("NFKC", title))
    return [_spelled_out(word) for word in re.findall(r"[^\W\d_]+|\d+", spaced.casefold())]


def qualifiers(title: str, currency: str) -> set[str]:
    """Return a header's words that make it another figure than the usual price or stock."""
    words = (bare_number(word, currency) for word in header_words(title))
    signs = re.sub(r"\w", "", bare_number(title, currency))
    return set(_CHANGES_MEANING.findall(" ".join((*words, signs))))


def choose_columns(
    columns: Sequence[Column], filled: Container[int], warnings: Warnings
) -> list[Column]:
    """Leave one column for each field: the caller's choice, else the best alias with content."""
    best: dict[str, Column] = {}
    chosen = []
    for column in sorted(columns, key=lambda c: (not c.is_mapped, c.index not in filled, c.rank)):
        winner = best.setdefault(column.field, column)
        repeatable = column.field in _REPEATABLE and not winner.is_mapped
        if not column.field or winner is column or repeatable or column.field in JOINED:
            chosen.append(column)
            continue
        # the same header twice is told apart by position
        loser = f"{column.name} (#{column.index + 1})" if winner.title == column.title else ""
        reason = f"{winner.name!r} is read as {column.field}"
        chosen.append(replace(column, title=loser or column.title, field="", reason=reason))
        if column.index in filled and not winner.is_mapped:
            warnings.add(
                "duplicate_column",
                f"{winner.name!r} is read as {column.field} and {chosen[-1].name!r} is not; "
                "map the column yourself if that is wrong",
            )
    return chosen


def _as_requested(column: Column, request: ParseRequest) -> Column:
    for header, field in request.options.columns.items():
        if not column.matches_key(header):
            continue
        if field == IGNORE:
            return replace(column, field="", reason=NotReadCause.IGNORED)
        if field == "variant" and column.title:
            is_known = column.field == "variant" or column.field.startswith("option")
            return replace(column, field=column.field if is_known else AXIS, rank=_EXPLICIT)
        return replace(column, field=field, rank=_EXPLICIT)
    return column


def _detect(column: Column, layout: Layout, request: ParseRequest) -> Column:
    if not column.title:
        return replace(column, reason=NotReadCause.NO_HEADER)
    if _METAFIELD.search(column.title):
        return replace(column, reason="it is a metafield")
    title = unicodedata.normalize("NFKC", column.title)
    aliases = _aliases(layout, GENERIC[request.kind])
    # "Harga (Rp)", "Harga Rp" and "Stok pcs" are looked up again without their unit
    short = bare_number(_BRACKETS.sub(" ", title).replace("_", " "), request.currency)
    short = re.sub(r"[ /]+(?:pcs|unit)$", "", short, flags=re.IGNORECASE)
    bare = _SUFFIX.sub("", short) if request.kind is ListKind.PRODUCTS else short
    bare = _spelled_out(_key(bare))
    for cuts, key in enumerate(map(_key, (title, short, bare))):
        found = aliases.get(key) or next(
            (
                hit
                for alias, hit in aliases.items()
                if alias[-1] == "*" and key.startswith(alias[:-1])
            ),
            None,
        )
        if found is None:
            continue
        field, rank = found
        if field in _NUMERIC and title.endswith("?"):
            break
        if field == AXIS and layout is not PRODUCTS and "option1_name" in layout.aliases:
            break  # the program's options say what varies
        if field in _NUMERIC and cuts and _is_qualified(title, request.currency):
            return replace(column, reason=f"the words in brackets suggest it is not the {field}")
        return replace(column, field=field, rank=3 * rank + cuts)
    return column


def _spelled_out(key: str) -> str:
    for abbreviation, word in _ABBREVIATIONS.items():
        key = re.sub(abbreviation, word, key)
    return key


def _is_qualified(title: str, currency: str) -> bool:
    return any(
        _CHANGES_MEANING.search(bare_number(word, currency))
        for inside in _BRACKETS.findall(title)
        for word in re.split(r"[\s/,]+", inside)
    )


@cache
def _aliases(*layouts: Layout) -> dict[str, tuple[str, int]]:
    """Map each header key to its field and rank."""
    table: dict[str, tuple[str, int]] = {}
    for layout in layouts:
        for field, aliases in layout.aliases.items():
            for alias in split_aliases(aliases):
                key = _key(alias) + ("*" if alias.endswith("*") else "")
                table.setdefault(key, (field, len(table)))
    return table


def _key(title: str) -> str:
    return re.sub(r"[\W_]+", "", unicodedata.normalize("NFKC", title).casefold())
