"""The stock that lines use. A carton and loose pieces use the same stock, so they add up."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple, Protocol

from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Pack, Unit
from shared.kernel.exact import Exact, Tally, exact


class Item(Protocol):
    """A variant, or a line of one."""

    @property
    def sku(self) -> str: ...
    @property
    def pack(self) -> Pack | None: ...
    @property
    def unit(self) -> Unit: ...


class Line(Item, Protocol):
    @property
    def quantity(self) -> Exact: ...


class StockedItem(Item, Protocol):
    @property
    def sellable(self) -> Exact | None: ...


class Goods(NamedTuple):
    """A quantity of a variant that is on no order line."""

    sku: str
    pack: Pack | None
    quantity: Exact
    unit: Unit = NO_UNIT


def content_of(item: Item) -> Pack:
    """Return the stock that one step uses: a pack's content, or else one step of its own."""
    return item.pack or Pack(item.sku, 1)


def sellable_from(stock: Exact, pack: Pack | None) -> Exact:
    """Return what can be sold from these steps of stock: the full packs, or else all of it."""
    return exact(stock // pack.count if pack else stock)


def stock_used(lines: Iterable[Line]) -> Tally[str]:
    """Return the steps that lines take, by the SKU that has the stock. Custom lines take none."""
    used: Tally[str] = Tally()
    for line in lines:
        content = content_of(line)
        if content.sku:
            used[content.sku] += line.quantity * content.count
    return used


def sellable_beside(
    variant: StockedItem, variants: Iterable[StockedItem], lines: Iterable[Line]
) -> Exact | None:
    """Return the steps of a variant that can be sold beside other lines; ``None`` for no limit.

    ``variants`` are those of its product. Without a pack's base, only whole packs count as stock.
    """
    if variant.sellable is None:
        return None

    content = content_of(variant)
    of_base = next((other.sellable for other in variants if other.sku == content.sku), None)
    stock = of_base or variant.sellable * content.count
    return sellable_from(max(stock - stock_used(lines)[content.sku], 0), variant.pack)


def first_short(lines: Sequence[Line], sku: str, available: Exact) -> tuple[Goods, Exact] | None:
    """Find the first variant that the stock of ``sku`` does not cover, and the steps it leaves."""
    sharing = {line.sku: line for line in lines if content_of(line).sku == sku}
    for item in sharing.values():
        quantity = sum(line.quantity for line in lines if line.sku == item.sku)
        count = content_of(item).count
        left = sellable_from(available, item.pack)
        if quantity > left:
            return Goods(item.sku, item.pack, quantity, item.unit), left
        available -= quantity * count
    return None
