"""Prices an order's lines by `offer`, from the prices that the order keeps."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal

from commerce_agent.domain.entities.catalogue.price_list import CustomerPrices
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.value_objects.catalogue.prices import (
    Offer,
    Priced,
    PriceKind,
    QuantityPrice,
    SalePrice,
    VariantPrices,
    offer,
)
from commerce_agent.domain.value_objects.catalogue.units import Unit
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from shared.kernel.exact import Exact, Tally, exact
from shared.kernel.money import Price


def units_by_product(lines: Iterable[OrderLine]) -> Tally[ProductId]:
    """Add up each product's stored quantities, whatever their units."""
    units: Tally[ProductId] = Tally()
    for line in lines:
        units[line.product_id] += line.quantity
    return units


@dataclass(slots=True)
class Quantities:
    """The quantity of each product in each of its units, as quantity prices count it."""

    _whole_units: dict[tuple[ProductId, str], Decimal] = field(default_factory=dict)

    @classmethod
    def of(cls, lines: Iterable[OrderLine]) -> Quantities:
        quantities = cls()
        for line in lines:
            quantities.add(line.product_id, line.unit, line.quantity)
        return quantities

    def add(self, product_id: ProductId, unit: Unit, steps: Exact) -> None:
        key = (product_id, unit.key)
        self._whole_units[key] = self._whole_units.get(key, 0) + unit.to_units(steps)

    def steps(self, product_id: ProductId, unit: Unit) -> Exact:
        """Return the steps of ``unit`` that the product's variants of that unit make."""
        return exact(self._whole_units.get((product_id, unit.key), 0) * unit.steps)

    def for_line(self, line: OrderLine) -> Exact:
        """Return the steps that count towards a line's quantity price."""
        return self.steps(line.product_id, line.unit)


@dataclass(frozen=True, slots=True)
class LowerPrices:
    """The prices below the regular ones that an order can reach. They never lower a surcharge."""

    by_quantity: Mapping[VariantId, Sequence[QuantityPrice]] = field(default_factory=dict)
    for_customer: CustomerPrices = field(default_factory=CustomerPrices)
    on_sale: Mapping[VariantId, Price] = field(default_factory=dict)
    """The prices of the sales that were running when these prices were read."""

    @classmethod
    def of(cls, variants: Sequence[Priced], customer: CustomerPrices) -> LowerPrices:
        """Copy today's prices of some variants."""
        steps = {each.id: each.quantity_prices for each in variants if each.quantity_prices}
        public = {each.id: offer(each) for each in variants}
        on_sale = {key: each.price for key, each in public.items() if each.kind is PriceKind.SALE}
        return cls(steps, customer, on_sale)

    def apply(self, lines: Iterable[OrderLine]) -> tuple[OrderLine, ...]:
        """Price all lines of an order, starting from the regular price that each one has."""
        lines = tuple(lines)
        quantities = Quantities.of(lines)
        return tuple(self._priced(line, quantities.for_line(line)) for line in lines)

    def offer(self, variant_id: VariantId, regular: Price, units: Exact) -> Offer:
        """Return a variant's offer at these prices. A sale that an order keeps has no last day."""
        sale_price = self.on_sale.get(variant_id, regular)
        variant = VariantPrices(
            id=variant_id,
            price=regular,
            sale=SalePrice(price=sale_price, last_day=date.max),
            quantity_prices=self.by_quantity.get(variant_id, ()),
        )
        return replace(offer(variant, self.for_customer, units), last_day=None)

    def _priced(self, line: OrderLine, units: Exact) -> OrderLine:
        if line.is_custom:
            return line
        offered = self.offer(line.variant_id, line.list_price, units)
        return replace(
            line,
            unit_price=offered.price + line.surcharge,
            price_kind=offered.kind,
            saving=offered.saving,
        )


NO_LOWER_PRICES = LowerPrices()
