"""The steps that an undo needs of an edit to variants."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final
from uuid import UUID

from commerce_agent.domain.entities.activity.step import Step
from commerce_agent.domain.entities.activity.stock import (
    CostSet,
    GoodsReceived,
    GoodsSoldElsewhere,
    PriceSet,
    SoldOutSet,
    StockCounted,
    StockModeSet,
)
from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.value_objects.catalogue.stock import MovementKind, StockCause
from commerce_agent.domain.value_objects.ids import VariantId
from shared.kernel.money import Money, Price

_MOVED: Final = {
    MovementKind.RECEIVED: GoodsReceived,
    MovementKind.SOLD_ELSEWHERE: GoodsSoldElsewhere,
    MovementKind.COUNTED: StockCounted,
}


def variant_steps(
    changed: Sequence[tuple[Variant, Variant]],
    cause: StockCause,
    movement_ids: Mapping[VariantId, UUID],
    cost_ids: Mapping[VariantId, UUID],
) -> Iterator[Step]:
    """Describe variants that are given before and after. An import has an undo of its own.

    An undo runs backwards. So it saves the products before it moves their stock, and locks the
    variants by SKU. Making a pack moves stock and costs in a way that is not undone.
    """
    if cause.kind not in _MOVED or any(old.pack != new.pack for old, new in changed):
        return
    by_sku = sorted(changed, key=lambda pair: pair[0].sku, reverse=True)
    for old, new in by_sku:
        if old.id in cost_ids:
            cost = _per_unit(new, new.cost)
            yield CostSet(variant_id=old.id, change_id=cost_ids[old.id], amount=cost)
        if old.id in movement_ids:
            yield _moved(old, new, cause, movement_ids[old.id])
    for old, new in by_sku:
        yield from _terms(old, new)


def _moved(old: Variant, new: Variant, cause: StockCause, movement_id: UUID) -> Step:
    if cause.kind is MovementKind.COUNTED:
        steps = new.on_hand - new.reserved + cause.set_aside.get(new.id, new.reserved)
    else:
        steps = max(new.on_hand, old.on_hand) - min(new.on_hand, old.on_hand)
    return _MOVED[cause.kind](
        variant_id=old.id,
        movement_id=movement_id,
        quantity=new.unit.to_units(steps),
        unit=new.unit.name,
        amount=_per_unit(new, cause.costs.get(new.id)),
    )


def _per_unit(variant: Variant, step_price: Price | None) -> Money | None:
    return None if step_price is None else variant.unit.whole_price(step_price)


def _terms(old: Variant, new: Variant) -> Iterator[Step]:
    if old.price != new.price:
        yield PriceSet(
            variant_id=old.id,
            sku=old.sku,
            before=str(old.price.amount),
            after=str(new.price.amount),
            amount=_per_unit(new, new.price),
        )
    if old.pack:  # it follows its base
        return
    if old.sold_out_until != new.sold_out_until:
        yield SoldOutSet(variant_id=old.id, sku=old.sku, before=old.sold_out_until)
    if old.stock_mode is not new.stock_mode:
        yield StockModeSet(variant_id=old.id, sku=old.sku, before=old.stock_mode)
