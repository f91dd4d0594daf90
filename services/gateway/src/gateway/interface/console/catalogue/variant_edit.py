"""The submitted dialog of one variant: its changes, and the warnings before they are saved."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from starlette.datastructures import FormData

from commerce_agent.application.services.variants import VariantChange
from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.value_objects.catalogue.units import Pack, Unit
from gateway.interface.console.catalogue.price_changes import (
    cost_warnings,
    price_warnings,
    quantity_prices_as_new,
    shortened,
)
from gateway.interface.console.catalogue.units import pack_in
from gateway.interface.console.catalogue.variant_terms import stock_mode_in, terms_in, unit_in
from gateway.interface.console.forms import FieldError
from gateway.interface.formatting.values import quantity, unit_price
from gateway.interface.i18n.translations import _
from shared.kernel.exact import Exact


@dataclass(frozen=True, slots=True, kw_only=True)
class VariantEdit:
    product: Product
    variant: Variant
    others: Sequence[Variant]
    """The variants that get the same `changed` terms."""
    unit: Unit
    pack: Pack | None
    changed: Mapping[str, Any]
    """The fields of a `VariantChange` that differ from the stored ones."""

    @classmethod
    def read(
        cls, fields: FormData, product: Product, variant: Variant, *, for_all: bool
    ) -> VariantEdit:
        unit = unit_in(fields, variant.unit)
        pack = pack_in(fields, product, variant) if "base" in fields else variant.pack
        if (pack or variant.pack) and (unit.is_divisible or variant.unit.is_divisible):
            raise FieldError("base", _("A pack is sold only in whole units."))

        changed = _changed_terms(fields, variant, unit)
        if pack or variant.pack:
            for shared in ("stock_mode", "cost", "low_stock_at"):
                changed.pop(shared, None)
        others = variants_like(variant, product) if for_all else []
        return cls(
            product=product, variant=variant, others=others, unit=unit, pack=pack, changed=changed
        )

    def changes(self, *, name: str, active: bool) -> list[VariantChange]:
        own = VariantChange(sku=self.variant.sku, name=name, active=active, **self.changed)
        if self.pack != self.variant.pack:
            own = replace(own, pack=self.pack)
        return [own, *(VariantChange(sku=other.sku, **self.changed) for other in self.others)]

    def warnings(self) -> list[str]:
        tiers = quantity_prices_as_new(self.changed.get("quantity_prices", ()), self.unit)
        name = self.variant.name or self.product.name
        costs = (self.changed.get("cost"), self.variant.cost)
        warnings = price_warnings(tiers) + cost_warnings(
            name, *costs, self.variant.price, self.unit
        )

        old = self.variant.unit
        becomes_weighed = self.unit.is_divisible and not old.is_measured
        if becomes_weighed or old.key not in ("", self.unit.key):
            warnings += shortened(list(map(self._new_reading, (self.variant, *self.others))))
        return warnings + self._pack_warnings()

    def _new_reading(self, variant: Variant) -> str:
        name = variant.name or self.product.name
        price = unit_price(variant.price, self.unit)
        if not variant.has_own_count:
            return _("%(name)s will cost %(price)s.", name=name, price=price)
        stock = quantity(variant.stock, self.unit)
        return _(
            "%(name)s will cost %(price)s, with %(stock)s for sale.",
            name=name,
            price=price,
            stock=stock,
        )

    def _pack_warnings(self) -> list[str]:
        variant = self.variant
        if variant.pack and not self.pack and variant.track_stock:
            return [_("It will have a stock of its own, which starts at 0.")]
        if not (self.pack and variant.has_own_count and variant.stock):
            return []

        base = next(other for other in self.product.variants if other.sku == self.pack.sku)
        if not base.track_stock:
            return [_("Its stock will no longer be counted.")]
        warning = _(
            "Its stock of %(count)s is added to %(name)s as %(content)s.",
            count=quantity(variant.stock, self.unit),
            name=base.name or self.product.name,
            content=quantity(variant.stock * self.pack.count, base.unit),
        )
        return [warning]


def variants_like(variant: Variant, product: Product) -> list[Variant]:
    """Return the other variants whose numbers mean the same as this one's."""

    def measure(of: Variant) -> tuple[str, int, Exact]:
        return of.unit.key, of.unit.steps, of.pack.count if of.pack else 0

    others = (other for other in product.variants if other.id != variant.id)
    return [other for other in others if measure(other) == measure(variant)]


def _changed_terms(fields: FormData, variant: Variant, unit: Unit) -> dict[str, Any]:
    terms = terms_in(fields, variant.price, unit)
    changed = {name: value for name, value in terms.items() if value != getattr(variant, name)}
    if (mode := stock_mode_in(fields)) is not variant.stock_mode:
        changed["stock_mode"] = mode
    if unit.name != variant.unit.name:
        changed["unit_name"] = unit.name
    if unit.order_steps != variant.unit.order_steps:
        changed["order_steps"] = unit.orderable_steps
    return changed
