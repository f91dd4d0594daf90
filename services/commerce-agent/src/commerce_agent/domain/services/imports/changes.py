"""The record of an import's changes to a product, and their reversal."""

from collections.abc import Collection, Iterator
from dataclasses import asdict, dataclass, field
from datetime import date, datetime
from enum import StrEnum
from typing import Any, Final, TypeAlias
from uuid import UUID

from commerce_agent.domain.entities.catalogue.variant import MAX_STOCK, Variant
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.value_objects.catalogue.axes import Axis
from commerce_agent.domain.value_objects.catalogue.options import OptionChoice, OptionGroup
from commerce_agent.domain.value_objects.catalogue.prices import SalePrice
from commerce_agent.domain.value_objects.catalogue.stock import StockMode
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from shared.kernel.errors import DomainError
from shared.kernel.exact import exact, json_number
from shared.kernel.money import Money, Price

Snapshot: TypeAlias = dict[str, dict[str, Any]]
"""The fields of a product and of each variant as JSON values, by their id."""
_EXPIRING: Final = ("sale", "sold_out_until")
"""These end by themselves, which must not count as an edit of what was created."""


class SkipReason(StrEnum):
    """Why a part of an import was not taken back."""

    EDITED = "edited"
    IN_USE = "in_use"
    STOCK_SOLD = "stock_sold"
    DELETED = "deleted"
    NOT_VALID = "not_valid"


@dataclass(frozen=True, slots=True)
class Skipped:
    product: str
    reason: SkipReason
    sku: str = ""
    """Empty if it concerns the product."""
    field: str = ""
    """Empty if it concerns the whole product or variant."""


@dataclass(slots=True)
class ProductChange:
    """The changed fields of a product and its variants. What was created has no ``before``."""

    product_id: ProductId
    name: str
    before: Snapshot = field(default_factory=dict)
    after: Snapshot = field(default_factory=dict)

    @classmethod
    def since(cls, earlier: Snapshot, product: Product) -> ProductChange:
        change = cls(product.id, product.name)
        for key, now in snapshot(product).items():
            if key not in earlier:
                change.after[key] = {name: now[name] for name in now if name not in _EXPIRING}
            elif names := [name for name in now if now[name] != earlier[key][name]]:
                change.before[key] = {name: earlier[key][name] for name in names}
                change.after[key] = {name: now[name] for name in names}
        return change

    def extend(self, later: ProductChange) -> None:
        """Add what a later batch of the same import changed."""
        for key, values in later.after.items():
            if key in later.before and not self.created(key):
                self.before[key] = later.before[key] | self.before.get(key, {})
            self.after[key] = self.after.get(key, {}) | values

    def created(self, key: UUID | str) -> bool:
        return str(key) in self.after and str(key) not in self.before


def snapshot(product: Product) -> Snapshot:
    own = {
        "name": product.name,
        "category": product.category,
        "description": product.description,
        "images": list(product.images),
        "active": product.active,
        "axes": [asdict(axis) | {"values": list(axis.values)} for axis in product.axes],
        "lead_days": product.lead_days,
        "min_quantity": product.min_quantity,
        "options": list(map(_group_fields, product.option_groups)),
        # no import sets a deposit, so its presence shows a manual edit
        "has_terms": bool(product.deposit),
    }
    return {str(product.id): own} | {str(each.id): _fields(each) for each in product.variants}


def _fields(variant: Variant) -> dict[str, Any]:
    until = variant.sold_out_until
    return {
        "on_hand": json_number(
            variant.on_hand
        ),  # first, since only a tracked variant's count can go back
        "name": variant.name,
        "price": json_number(variant.price.amount),
        # after the price, which it must be below
        "sale": variant.sale
        and [json_number(variant.sale.price.amount), variant.sale.last_day.isoformat()],
        "cost": None if variant.cost is None else json_number(variant.cost.amount),
        "attributes": dict(variant.attributes),
        "active": variant.active,
        "weight_grams": variant.weight_grams,
        # a pack follows its base in these two
        "track_stock": variant.has_own_count,
        "not_counted": variant.not_counted and not variant.pack,
        "sold_out_until": None if variant.pack else until and until.isoformat(),
        "unit_name": variant.unit.name,
        "pack": variant.pack
        and {"sku": variant.pack.sku, "count": json_number(variant.pack.count)},
        "has_terms": bool(variant.quantity_prices) or variant.low_stock_at is not None,
    }


def _group_fields(group: OptionGroup) -> dict[str, Any]:
    return asdict(group) | {"choices": list(map(asdict, group.choices))}


def _option_group(stored: dict[str, Any]) -> OptionGroup:
    choices = [
        OptionChoice(**choice | {"surcharge": Money(**choice["surcharge"])})
        for choice in stored["choices"]
    ]
    values: dict[str, Any] = {**stored, "choices": tuple(choices)}
    return OptionGroup(**values)


class Reversal:
    """Takes back one product's change. ``counted`` are the variants whose stock staff have set."""

    def __init__(
        self, product: Product, change: ProductChange, counted: Collection[VariantId]
    ) -> None:
        self.product = product
        self.change = change
        self._counted = counted
        self.skipped: list[Skipped] = []
        self._now = snapshot(product)

    def removable(self) -> list[Variant]:
        """List the created variants that nobody has edited: of a created product, all or none."""
        variants = self.product.variants
        if self.change.created(self.product.id):
            if self._now.keys() <= self.change.after.keys() and not any(
                map(self._is_edited, self._now)
            ):
                return list(variants)
            self.skip(SkipReason.EDITED)
            return []
        created = [variant for variant in variants if self.change.created(variant.id)]
        edited = [variant for variant in created if self._is_edited(str(variant.id))]
        for variant in edited:
            self.skip(SkipReason.EDITED, variant.sku)
        return [variant for variant in created if variant not in edited]

    def restore(self, *, at: datetime) -> int:
        """Put back the fields that nobody has edited, and count the variants that this affects."""
        restored: set[VariantId] = set()
        for variant in (*self.product.variants, None):
            key, sku = (str(variant.id), variant.sku) if variant else (str(self.product.id), "")
            for name in self._unedited(key, sku):
                try:
                    if variant is None:
                        self._restore_product(name, self.change.before[key][name], at)
                    else:
                        self._restore_variant(variant, name, at)
                except DomainError:
                    self.skip(SkipReason.NOT_VALID, sku, name)
                    continue
                if name != "axes":  # they follow the variants, which are counted
                    restored.add((variant or self.product.variants[0]).id)
        return len(restored)

    def skip(self, reason: SkipReason, sku: str = "", name: str = "") -> None:
        self.skipped.append(Skipped(self.product.name, reason, sku, name))

    def _is_edited(self, key: str) -> bool:
        """Check what the import created. Goods that were received for it count as an edit."""
        after = self.change.after[key]
        has_more = self._now[key].get("on_hand", 0) > after.get("on_hand", 0)
        return has_more or any(self._is_field_edited(key, name) for name in after)

    def _is_field_edited(self, key: str, name: str) -> bool:
        if name == "on_hand":  # sales and deliveries move it too
            return UUID(key) in self._counted
        return bool(self._now[key][name] != self.change.after[key][name])

    def _unedited(self, key: str, sku: str) -> Iterator[str]:
        before = self.change.before.get(key, {})
        for name in (name for name in self._now[key] if name in before):
            if not self._is_field_edited(key, name):
                yield name
            elif self._now[key][name] != before[name]:
                self.skip(SkipReason.EDITED, sku, name)

    def _restore_variant(self, variant: Variant, name: str, at: datetime) -> None:
        old = self.change.before[str(variant.id)][name]
        if name == "on_hand":
            wanted = variant.on_hand + exact(old) - exact(self.change.after[str(variant.id)][name])
            self.product.set_stock(variant.id, min(max(wanted, variant.reserved), MAX_STOCK), at=at)
            if wanted < variant.reserved:
                self.skip(SkipReason.STOCK_SOLD, variant.sku, name)
        elif name == "price":
            self.product.set_price(variant.id, Price.of(old, variant.price.currency), at=at)
        elif name == "sale":
            sale = old and SalePrice(
                price=Price.of(old[0], variant.price.currency), last_day=date.fromisoformat(old[1])
            )
            self.product.set_sale(variant.id, sale, at=at)
        elif name == "not_counted":
            if not self.product.variant(variant.id).track_stock:
                mode = StockMode.NOT_COUNTED if old else StockMode.MADE_TO_ORDER
                self.product.change_variant(variant.id, stock_mode=mode, at=at)
        elif name == "sold_out_until":
            self.product.set_sold_out(variant.id, old and datetime.fromisoformat(old), at=at)
        elif name == "cost" and old is not None:
            self.product.change_variant(
                variant.id, cost=Price.of(old, variant.price.currency), at=at
            )
        else:
            self.product.change_variant(variant.id, **{name: old}, at=at)

    def _restore_product(self, name: str, old: Any, at: datetime) -> None:
        product = self.product
        match name:
            case "name":
                product.rename(old, at=at)
            case "images":
                product.set_images(old, at=at)
            case "active":
                (product.restore if old else product.retire)(at=at)
            case "axes":
                axes = [Axis(**each | {"values": tuple(each["values"])}) for each in old]
                product.set_axes(axes, at=at)
            case "options":
                product.set_option_groups(list(map(_option_group, old)), at=at)
            case "lead_days" | "min_quantity":
                product.set_order_terms(**{name: old}, at=at)
            case _:
                product.describe(**{name: old}, at=at)
