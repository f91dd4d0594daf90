"""The goods that an order wants beyond what can be sold."""

from dataclasses import dataclass

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.catalogue.stock_use import content_of, first_short, stock_used
from commerce_agent.domain.services.orders.changes import has_lapsed
from commerce_agent.domain.value_objects.catalogue.units import Unit
from shared.kernel.errors import Detail
from shared.kernel.exact import Exact, Tally


@dataclass(frozen=True, slots=True, kw_only=True)
class Shortage:
    """A variant with too little stock for an order's packs and loose units together."""

    sku: str
    name: str
    unit: Unit
    wanted: Exact
    available: Exact
    """In steps, with those that the order already has."""
    is_counted: bool
    """False for goods that are sold out today."""
    is_on_sale: bool = True
    """False if neither the variant nor one of its packs is active."""


async def find_shortages(
    uow: UnitOfWork, order: Order, *, had: Order | None = None
) -> list[Shortage]:
    """List an order's shortages, without a lock. It keeps the goods of the order that it was."""
    wanted = _stock_of(order)
    kept = _stock_of(had) if had and not has_lapsed(had) else Tally()
    kept.update(await uow.stock.already_counted(order))

    shortages = []
    for product_id in dict.fromkeys(line.product_id for line in order.catalogue_lines):
        product = await uow.products.get(product_id)
        shortages += [
            Shortage(
                sku=variant.sku,
                name=f"{product.name} {variant.name}".strip(),
                unit=variant.unit,
                wanted=wanted[variant.sku],
                available=kept[variant.sku] + (variant.sellable or 0),
                is_counted=variant.track_stock,
                is_on_sale=variant.active or any(pack.active for pack in product.packs_of(variant)),
            )
            for variant in product.variants
            if not variant.has(wanted[variant.sku] - kept[variant.sku])
        ]
    return shortages


async def counted_goods(uow: UnitOfWork, order: Order) -> list[str]:
    """Name the goods of a recorded sale that a later stock count has taken off already."""
    counted = await uow.stock.already_counted(order)
    return [line.name for line in order.lines if content_of(line).sku in counted]


async def require_not_sold_out(uow: UnitOfWork, order: Order, *, had: Order | None = None) -> None:
    """Raise `OutOfStock` for more of what is sold out today. A reservation checks the counts."""
    lines = order.refunds.remaining(order.lines)
    for shortage in await find_shortages(uow, order, had=had):
        short = first_short(lines, shortage.sku, shortage.available)
        if short and not shortage.is_counted:
            goods, left = short
            text = Detail("%(name)s is sold out today", name=shortage.name)
            raise OutOfStock(
                text, unit=goods.unit, sku=goods.sku, wanted=goods.quantity, available=left
            )


def _stock_of(order: Order) -> Tally[str]:
    return stock_used(order.refunds.remaining(order.lines))
