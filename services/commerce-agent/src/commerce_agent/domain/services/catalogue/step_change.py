"""The conversion of a variant's numbers for a new variant that is sold in other steps."""

from dataclasses import dataclass, replace

from commerce_agent.domain.entities.catalogue.variant import Variant, VariantDraft
from commerce_agent.domain.value_objects.catalogue.prices import QuantityPrice
from commerce_agent.domain.value_objects.catalogue.units import (
    BadUnit,
    PriceNotInSteps,
    QuantityNotInSteps,
    Unit,
)
from shared.kernel.errors import Detail
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True)
class StepChange:
    """Converts numbers so that they mean the same for a whole unit.

    A price or a quantity that does not fit the new steps raises `BadUnit`, which names it.
    """

    old: Unit
    new: Unit

    def draft_of(self, variant: Variant) -> VariantDraft:
        """Return a draft without a SKU that has the variant's terms and available stock."""
        sale = variant.sale
        if sale:
            sale = replace(sale, price=self.price(sale.price, Detail("The sale price")))
        cost = variant.cost
        if cost:
            cost = self.new.step_cost(self.old.whole_price(cost))
        limit = variant.low_stock_at
        if limit:
            limit = limit * self.new.steps // self.old.steps

        return replace(
            variant.copy(),
            unit=self.new,
            price=self.price(variant.price, Detail("The price")),
            on_hand=self.quantity(variant.sellable or 0, Detail("The stock")),
            quantity_prices=[self._tier(tier) for tier in variant.quantity_prices],
            weight_grams=self.new.step_weight(variant.weight_grams * self.old.steps),
            sale=sale,
            cost=cost,
            low_stock_at=limit,
        )

    def price(self, step_price: Money, label: Detail) -> Money:
        try:
            return self.new.step_price(self.old.whole_price(step_price))
        except PriceNotInSteps as error:
            raise self._misfit(label, self.old.format_price(step_price, "en")) from error

    def quantity(self, steps: int, label: Detail) -> int:
        try:
            return self.new.to_steps(self.old.to_units(steps))
        except QuantityNotInSteps as error:
            raise self._misfit(label, self.old.detail(steps)) from error

    def _tier(self, tier: QuantityPrice) -> QuantityPrice:
        label = Detail("A quantity price")
        return QuantityPrice(
            min_quantity=self.quantity(tier.min_quantity, label),
            price=self.price(tier.price, label),
        )

    def _misfit(self, label: Detail, value: str) -> BadUnit:
        return BadUnit(
            Detail(
                "%(label)s (%(value)s) does not fit steps of %(step)s."
                " Change it first, or choose another step.",
                label=label,
                value=value,
                step=self.new.detail(1),
            )
        )
