"""A proposed order at the prices of its day, after a later list has changed them."""

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import replace

from commerce_agent.domain.entities.order import Order, OrderLine
from commerce_agent.domain.entities.proposals.content import ProposedOrder
from commerce_agent.domain.services.catalogue.price_sheets import at_catalogue_prices
from commerce_agent.domain.value_objects.catalogue.prices import PriceKind
from commerce_agent.domain.value_objects.ids import VariantId
from shared.kernel.money import Price


def regular_prices(order: Order) -> dict[VariantId, Price]:
    """Return the regular prices that an order's variants had when it was placed."""
    listed = at_catalogue_prices(order.catalogue_lines, order.terms.sheets)
    return {line.variant_id: line.list_price for line in listed}


def at_earlier_prices(
    proposed: ProposedOrder, order: Order, prices: Mapping[VariantId, Price]
) -> ProposedOrder:
    """Give the earlier price to each line that ``order`` has at today's regular one."""
    priced: dict[VariantId | None, list[OrderLine]] = defaultdict(list)
    for sold in order.lines:
        priced[sold.variant_id].append(sold)

    lines = []
    for line in proposed.lines:
        same = priced[line.variant_id]
        price = prices.get(line.variant_id) if line.variant_id else None
        if price is not None and same:
            sold = same.pop(0) if len(same) > 1 else same[0]  # equal lines have become one
            is_regular = line.agreed_price is None and sold.price_kind is PriceKind.REGULAR
            if is_regular and sold.offer.price != price:
                line = replace(line, agreed_price=price + sold.surcharge)
        lines.append(line)
    return replace(proposed, lines=tuple(lines))
