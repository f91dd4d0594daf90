"""Chooses each line's price: the lowest of the regular, sale, quantity and price-list price."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from commerce_agent.domain.entities.catalogue.price_list import CustomerPrices
from commerce_agent.domain.entities.orders.line import OrderLine, PriceKind
from commerce_agent.domain.value_objects.catalogue.prices import QuantityPrice, price_for
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from shared.kernel.money import Money


def units_by_product(lines: Iterable[OrderLine]) -> Counter[ProductId]:
    """Count each product's units over all its variants and options."""
    units: Counter[ProductId] = Counter()
    for line in lines:
        units[line.product_id] += line.quantity
    return units


@dataclass(frozen=True, slots=True)
class LowerPrices:
    """The prices below the regular ones that an order can reach. They never lower a surcharge."""

    by_quantity: Mapping[VariantId, Sequence[QuantityPrice]] = field(default_factory=dict)
    for_customer: CustomerPrices = field(default_factory=CustomerPrices)
    on_sale: Mapping[VariantId, Money] = field(default_factory=dict)
    """The prices of the sales that were running when these prices were read."""

    def apply(self, lines: Iterable[OrderLine]) -> tuple[OrderLine, ...]:
        """Price all lines of an order, starting from the regular price that each one has."""
        lines = tuple(lines)
        units = units_by_product(lines)
        return tuple(self._priced(each, units[each.product_id]) for each in lines)

    def _priced(self, line: OrderLine, units: int) -> OrderLine:
        if line.is_custom:
            return line
        regular = line.list_price
        prices = {  # of equal prices, the first names the kind
            PriceKind.REGULAR: regular,
            PriceKind.SALE: self.on_sale.get(line.variant_id, regular),
            PriceKind.PRICE_LIST: self.for_customer.price_of(line.variant_id, regular),
            PriceKind.QUANTITY: price_for(
                units, regular, self.by_quantity.get(line.variant_id, ())
            ),
        }
        kind = min(prices, key=lambda each: prices[each].amount)
        return replace(
            line,
            unit_price=prices[kind] + line.surcharge,
            price_kind=kind,
            saving=regular.amount - prices[kind].amount,
        )


NO_LOWER_PRICES = LowerPrices()
