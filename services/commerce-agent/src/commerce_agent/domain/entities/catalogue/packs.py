"""The rules between a pack and its base, which is the variant that it holds."""

from collections.abc import Sequence
from dataclasses import replace

from commerce_agent.domain.entities.catalogue.errors import BadPack
from commerce_agent.domain.entities.catalogue.variant import Variant, validate_stock
from commerce_agent.domain.services.catalogue.average_cost import average_with_packs
from commerce_agent.domain.value_objects.catalogue.units import Pack
from shared.kernel import limits
from shared.kernel.errors import Detail
from shared.kernel.exact import Exact, exact
from shared.kernel.money import Price


def validate_packs(variants: Sequence[Variant]) -> None:
    """Raise `BadPack` unless each pack among a product's variants has a valid base."""
    for variant in variants:
        if variant.pack and (fault := pack_fault(variant, variant.pack, variants)):
            raise BadPack(fault, field="pack", sku=variant.sku)


def pack_fault(variant: Variant, pack: Pack, variants: Sequence[Variant]) -> str | None:
    """Return the reason why a variant cannot be this pack, if there is one."""
    sku = variant.sku
    base = next((other for other in variants if other.sku == pack.sku != sku), None)
    if base is None:
        return Detail(
            "%(sku)s holds %(base)s, which must be another variant of this product.",
            sku=sku,
            base=pack.sku,
        )
    if base.pack:
        return Detail("%(sku)s is a pack, so no other pack can hold it.", sku=base.sku)
    if any(other.pack and other.pack.sku == sku for other in variants):
        return Detail("Another pack holds %(sku)s, so it cannot be a pack itself.", sku=sku)
    if variant.unit.is_divisible:
        return Detail("%(sku)s is sold in fractions, so it cannot be a pack.", sku=sku)
    least = base.unit.smallest_record
    if not least <= pack.count <= limits.PACK_COUNT or pack.count % least:
        return Detail(
            "A pack holds between %(least)s and %(most)s.",
            least=base.unit.detail(least),
            most=base.unit.detail(limits.PACK_COUNT),
        )
    return None


def with_contents(base: Variant, packs: Exact, count: Exact, pack_cost: Price | None) -> Variant:
    """Return a base with the contents of some packs added. Raises `BadPack`, `BadProduct`."""
    if packs and not base.track_stock:
        text = Detail(
            "This variant's stock would move to %(base)s, which is not counted. Count it first.",
            base=base.sku,
        )
        raise BadPack(text, field="pack")

    cost = base.cost
    if pack_cost is not None and (packs or cost is None):
        old = None if cost is None else cost.amount
        average = average_with_packs(
            base.stock,
            old,
            packs=packs,
            count=count,
            pack_cost=pack_cost.amount,
            steps=base.unit.steps,
        )
        cost = Price.of(average, pack_cost.currency)
    return replace(base, on_hand=validate_stock(exact(base.on_hand + packs * count)), cost=cost)
