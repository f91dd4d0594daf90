"""Map the columns of a header to fields."""

import re
import unicodedata
from collections.abc import Container, Sequence
from dataclasses import dataclass, replace
from functools import cache
from typing import Final

from commerce_agent.application.services.imports.layouts import (
    GENERIC,
    PROGRAMS,
    Layout,
    split_aliases,
)
from commerce_agent.application.services.imports.options import IGNORE, ListKind, ParseRequest
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.domain.services.imports.cells import bare_number

_NUMERIC: Final = frozenset({"price", "on_hand"})
_REPEATABLE: Final = frozenset({"phone", "images", "published"})
"""Fields that are read from all of their columns."""
_BRACKETS: Final = re.compile(r"[(\[]([^)\]]*)[)\]]")
_CHANGES_MEANING: Final = re.compile(
    r"\b(?:modal|beli|pokok|hpp|cost|grosir|wholesale|reseller|agen|member|lama|old|coret|promo"
    r"|diskon|discount|total|min\w*|ma[kx]\w*|masuk|keluar|terjual|sold|lusin|dus|karton"
    r"|k|rb|ribu\w*|jt|juta\w*|thousands?|usd|sgd|myr|eur|gbp|aud|idr|rp|rm)\b|000|[%$€£]",
    re.IGNORECASE,
)
"""In brackets after "price" or "stock": another figure, scale or currency than the one wanted."""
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
    reason: str = "no field has this name"
    """The reason for which it is not read."""

    @property
    def name(self) -> str:
        """The header, or the position of a column that has none."""
        return self.title or f"#{self.index + 1}"

    def is_called(self, header: str) -> bool:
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
    return [_match(Column(index, title), layout, request) for index, title in enumerate(titles)]


def choose_columns(
    columns: Sequence[Column], filled: Container[int], warnings: Warnings
) -> list[Column]:
    """Leave one column for each field: the caller's choice, else the best alias with content."""
    best: dict[str, Column] = {}
    chosen = []
    for column in sorted(
        columns, key=lambda c: (c.rank != _EXPLICIT, c.index not in filled, c.rank)
    ):
        winner = best.setdefault(column.field, column)
        repeatable = column.field in _REPEATABLE and winner.rank != _EXPLICIT
        if not column.field or winner is column or repeatable:
            chosen.append(column)
            continue
        # the same header twice is told apart by position
        loser = f"{column.name} (#{column.index + 1})" if winner.title == column.title else ""
        reason = f"{winner.name!r} is read as {column.field}"
        chosen.append(replace(column, title=loser or column.title, field="", reason=reason))
        if column.index in filled and winner.rank != _EXPLICIT:
            warnings.add(
                "duplicate_column",
                f"{winner.name!r} is read as {column.field} and {chosen[-1].name!r} is not; "
                "map the column yourself if that is wrong",
            )
    return chosen


def _match(column: Column, layout: Layout, request: ParseRequest) -> Column:
    for header, field in request.options.columns.items():
        if column.is_called(header):
            if field == IGNORE:
                return replace(column, reason="ignored as requested")
            return replace(column, field=field, rank=_EXPLICIT)
    if not column.title:
        return replace(column, reason="it has no header")
    title = unicodedata.normalize("NFKC", column.title)
    aliases = _aliases(layout, GENERIC[request.kind])
    # "Harga (Rp)", "Harga Rp" and "Stok pcs" are looked up again without their unit
    short = bare_number(_BRACKETS.sub(" ", title).replace("_", " "), request.currency)
    short = re.sub(r"[ /]+(?:pcs|unit)$", "", short, flags=re.IGNORECASE)
    for is_short, key in enumerate((_key(title), _key(short))):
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
        if field in _NUMERIC and is_short and _is_qualified(title, request.currency):
            return replace(column, reason=f"the words in brackets suggest it is not the {field}")
        return replace(column, field=field, rank=2 * rank + is_short)
    return column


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
