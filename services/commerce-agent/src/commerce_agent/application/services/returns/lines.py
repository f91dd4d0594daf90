"""Builds and checks the lines of a return, in the caller's transaction."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.services.pricing.returns import price_wanted
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import (
    BadReturn,
    NotReturnable,
    Return,
    ReturnLine,
    ReturnReason,
    WantedItem,
)
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.services.orders.exchanges import (
    require_for_sale,
    require_same_steps,
    wanted_item,
)
from commerce_agent.domain.services.returns import returnable
from commerce_agent.domain.value_objects.ids import LineId, ProductId, VariantId
from commerce_agent.domain.value_objects.text import paragraph
from shared.kernel import limits
from shared.kernel.errors import Detail
from shared.kernel.exact import Exact


@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnItem:
    """Units of an order line that are to come back."""

    line_id: LineId
    quantity: Exact
    reason: ReturnReason
    note: str = ""
    wanted_variant_id: VariantId | None = None
    wanted_product_id: ProductId | None = None
    """By default the line's own product."""


async def request_lines(
    uow: UnitOfWork, order: Order, items: Sequence[ReturnItem], others: Sequence[Return]
) -> tuple[ReturnLine, ...]:
    left = returnable(order, others)
    lines = {}
    for item in items:
        line = order.line(item.line_id)
        wanted = None
        if line.id in lines or item.quantity <= 0:
            raise BadReturn
        line.require_recordable(item.quantity)
        if item.quantity > left.get(line.id, 0):
            raise NotReturnable(sku=line.sku, left=left.get(line.id, 0))
        if item.wanted_variant_id is not None:
            _require_exchangeable(line)
            product = await uow.products.get(item.wanted_product_id or line.product_id)
            require_same_steps(line, item.quantity, product.variant(item.wanted_variant_id))
            wanted = _as_sold(order, wanted_item(product, item.wanted_variant_id))
        lines[line.id] = ReturnLine(
            line_id=line.id,
            product_id=line.product_id,
            variant_id=line.variant_id,
            name=line.name,
            quantity=item.quantity,
            unit=line.unit,
            reason=item.reason,
            note=paragraph(item.note, field="note", max_length=limits.RETURN_NOTE),
            wanted=wanted,
        )
    if not lines:
        raise BadReturn
    await require_on_sale(uow, order, tuple(lines.values()))
    return await price_wanted(uow, order, tuple(lines.values()))


async def repriced_lines(
    uow: UnitOfWork,
    order: Order,
    lines: Sequence[ReturnLine],
    changes: Mapping[LineId, VariantId | None],
    unit_prices: Mapping[LineId, Exact],
    actor: str,
) -> tuple[ReturnLine, ...]:
    """Apply staff's choice of variants and unit prices, and price the other wanted variants."""
    if not {*changes, *unit_prices} <= {each.line_id for each in lines}:
        raise BadReturn
    repriced = []
    for each in lines:
        variant_id = changes.get(each.line_id, each.wanted.variant_id if each.wanted else None)
        wanted = None
        price = unit_prices.get(each.line_id)
        if variant_id:
            _require_exchangeable(order.line(each.line_id))
            product = await uow.products.get(each.product_id)
            if each.wanted and all(variant.id != variant_id for variant in product.variants):
                product = await uow.products.get(each.wanted.product_id)
            require_same_steps(order.line(each.line_id), each.quantity, product.variant(variant_id))
            wanted = _as_sold(order, wanted_item(product, variant_id))
        if price is not None:
            if wanted is None or price < 0:
                raise BadReturn("A price needs a replacement item, and cannot be negative.")
            wanted = replace(wanted, unit_price=price)
        repriced.append(replace(each, wanted=wanted, priced_by="" if price is None else actor))
    return await price_wanted(uow, order, repriced)


async def require_on_sale(uow: UnitOfWork, order: Order, lines: Sequence[ReturnLine]) -> None:
    for each in lines:
        if each.wanted:
            product = await uow.products.get(each.wanted.product_id)
            require_for_sale(order.line(each.line_id), product, each.wanted.variant_id)
            variant = product.variant(each.wanted.variant_id)
            if variant.sold_out_today:
                text = Detail("%(name)s is sold out today", name=product.name)
                raise OutOfStock(
                    text, unit=variant.unit, sku=variant.sku, wanted=each.quantity, available=0
                )


def _as_sold(order: Order, wanted: WantedItem) -> WantedItem:
    """Give a pack the count for which the order keeps its price."""
    return replace(wanted, pack=order.priced_packs.get(wanted.variant_id, wanted.pack))


def _require_exchangeable(line: OrderLine) -> None:
    if line.is_custom:
        raise BadReturn("An item that is not in the catalogue cannot be exchanged.")
