"""A list's changes to a shop, and the questions that its rows wait for."""

from collections.abc import Container
from dataclasses import dataclass, field
from datetime import UTC, datetime
from enum import StrEnum
from typing import Final

from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.entities.product import Product
from shared.kernel.money import Money

UNTIL_OFFERED: Final = datetime(9999, 1, 1, tzinfo=UTC)
"""The ``sold_out_until`` of goods that a list marks. A later list or the owner ends it."""
MAX_SHOWN: Final = 200


class Answer(StrEnum):
    """The owner's answer about a note, or about a name that is like a known one."""

    OPEN = "open"
    ON_SALE = "on_sale"
    SOLD_OUT = "sold_out"
    OFF_SALE = "off_sale"
    SAME = "same"
    NEW = "new"


@dataclass(slots=True, kw_only=True)
class Question:
    key: str
    """The same on every list, so that its answer can be stored."""
    text: str
    """The note, or the name on the list."""
    answer: Answer
    twin: str = ""
    """The shop's similar name. Empty if the question is about a note."""
    has_other_unit: bool = False
    """The price cannot be converted to the twin's unit, so the row can only be new."""
    is_bare_name: bool = False
    """The note is a line that names a product, and has neither a price nor a mark."""
    names: dict[int, str] = field(default_factory=dict)
    """By row number, the first rows that have the note."""


class ChangeKind(StrEnum):
    """A preview lists the changes in this order."""

    WAITING = "waiting"
    PRICE = "price"
    SOLD_OUT = "sold_out"
    BACK_ON_SALE = "back_on_sale"
    NO_STOCK = "no_stock"
    NEW = "new"
    OTHER = "other"
    NOT_LISTED = "not_listed"


@dataclass(frozen=True, slots=True)
class Change:
    row: int
    """0 for a variant that is not on the list."""
    name: str
    unit: str
    price: Money
    """Of a whole unit."""
    old_price: Money | None = None
    """``None`` unless the price changes."""


@dataclass(slots=True, kw_only=True)
class ShopUpdate:
    """The changes of one import by kind, with the first `MAX_SHOWN` of each."""

    had_products: bool = False
    counts: dict[ChangeKind, int] = field(default_factory=dict)
    changes: dict[ChangeKind, list[Change]] = field(default_factory=dict)
    questions: list[Question] = field(default_factory=list)
    unclear_prices: dict[int, str] = field(default_factory=dict)
    """By row number, the names of the shop's variants that wait for a price."""
    left_out_before: list[int] = field(default_factory=list)
    """The rows that name none of the shop's products, and that an earlier list left out too."""

    def add(self, kind: ChangeKind, change: Change) -> None:
        self.counts[kind] = self.counts.get(kind, 0) + 1
        if self.counts[kind] <= MAX_SHOWN:
            self.changes.setdefault(kind, []).append(change)

    def answers(self, keys: Container[str]) -> dict[str, Answer]:
        """Return the answers to those of its questions that have these keys."""
        return {asked.key: asked.answer for asked in self.questions if asked.key in keys}


def set_availability(product: Product, variant: Variant, listed: str, *, at: datetime) -> None:
    """Mark a variant as sold out, or end a list's mark. The owner's mark for today stays.

    A counted variant's stock becomes 0, but only for a certain mark. A pack follows its content.
    """
    if variant.pack or not listed:
        return
    if listed == Answer.ON_SALE:
        if variant.sold_out_until == UNTIL_OFFERED:
            product.set_sold_out(variant.id, None, at=at)
    elif not variant.track_stock:
        product.set_sold_out(variant.id, UNTIL_OFFERED, at=at)
    elif listed == Answer.SOLD_OUT:
        product.set_stock(variant.id, variant.reserved, at=at)


def describe_change(
    row: int, product: Product, old: Variant | None, new: Variant, listed: str
) -> tuple[ChangeKind, Change]:
    """Describe a row by the difference that matters most to customers."""
    price = new.unit.whole_price(new.price)
    old_price = old.unit.whole_price(old.price) if old else price
    if old is None:
        kind = ChangeKind.NEW
    elif listed == Answer.OPEN and not new.is_available:
        kind = ChangeKind.WAITING
    elif old.is_available != new.is_available:
        kind = ChangeKind.BACK_ON_SALE if new.is_available else ChangeKind.SOLD_OUT
    elif listed == Answer.ON_SALE and new.track_stock and not new.in_stock:
        kind = ChangeKind.NO_STOCK
    else:
        kind = ChangeKind.OTHER if old_price == price else ChangeKind.PRICE
    name = f"{product.name} {new.name}".strip()
    return kind, Change(row, name, new.unit.name, price, None if old_price == price else old_price)
