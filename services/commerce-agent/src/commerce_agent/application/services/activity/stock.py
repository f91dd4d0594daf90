"""Undoing changes of a variant's stock, cost and price."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from decimal import Decimal

from commerce_agent.application.ports.catalogue import StockUsed
from commerce_agent.application.services.activity.undoing import Remainder, Undoing
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.orders import SaleEntered
from commerce_agent.domain.entities.activity.step import CannotUndo
from commerce_agent.domain.entities.activity.stock import (
    CostSet,
    LossRecorded,
    PriceSet,
    SoldOutSet,
    StockModeSet,
    StockMoved,
    TermsSet,
)
from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.entities.product import Product
from shared.kernel.errors import Detail
from shared.kernel.exact import exact
from shared.kernel.money import Price


async def take_back_movement(uow: UnitOfWork, step: StockMoved, undoing: Undoing) -> None:
    async with naming_later_use(uow, undoing):
        await uow.stock.undo(step.movement_id)
    await uow.activity.mark_undone(await uow.activity.standing(step.movement_id, LossRecorded))


async def take_back_loss(uow: UnitOfWork, step: LossRecorded, undoing: Undoing) -> None:
    await uow.stock.undo_loss(step.count_id)


async def take_back_cost(uow: UnitOfWork, step: CostSet, undoing: Undoing) -> None:
    await uow.stock.undo_cost(step.variant_id, step.change_id)


async def restore_price(uow: UnitOfWork, step: PriceSet, undoing: Undoing) -> None:
    """Restore the price, also for the cards and orders that would still use the wrong one."""
    product, variant = await _get_variant(uow, step)
    first = await undoing.first_of_run(step, PriceSet, lambda old, new: old.after == new.before)
    wrong = Decimal(step.after)
    right = Decimal(first.before)
    if variant.price.amount == wrong:
        price = Price.of(exact(right), variant.price.currency)
        product.set_price(variant.id, price, at=await uow.now())
        await uow.flush()  # which stores the wrong price as an earlier one
    else:
        undoing.remainders.add(Remainder.PRICE_CHANGED)

    history = await uow.activity.history(variant.id, PriceSet)
    taps = [stored.done for stored in history if stored.step == step and stored.done]
    if taps and right:
        since = taps[-1].created_at
        await uow.products.replace_earlier_price(variant.id, wrong, right, since=since)
        for order_id in await uow.orders.ids_with_sibling(variant.id, since):
            order = await uow.orders.get(order_id)
            order.replace_listed_price(variant.id, exact(wrong), exact(right))


async def restore_sold_out(uow: UnitOfWork, step: SoldOutSet, undoing: Undoing) -> None:
    product, variant = await _get_variant(uow, step)
    if not variant.track_stock:
        product.set_sold_out(variant.id, step.before, at=await uow.now())


async def restore_stock_mode(uow: UnitOfWork, step: StockModeSet, undoing: Undoing) -> None:
    product, variant = await _get_variant(uow, step)
    product.change_variant(variant.id, stock_mode=step.before, at=await uow.now())


@asynccontextmanager
async def naming_later_use(uow: UnitOfWork, undoing: Undoing) -> AsyncIterator[None]:
    """Turn `StockUsed` into a `LaterStep` that leads to what took the goods."""
    try:
        yield
    except StockUsed as error:
        sku = error.data["sku"]
        if (order_id := error.data["order_id"]) is None:
            message = Detail("Too little of %(sku)s is left in stock to undo this.", sku=sku)
            subject_id = error.data["movement_id"] or error.data["product_id"]
            raise await undoing.later_step(subject_id, StockMoved, message=message) from error
        message = Detail(
            "Order %(number)s has taken %(sku)s since, so too little is left to undo this."
            " First receive the goods that really came, or undo that sale.",
            number=error.data["order_number"],
            sku=sku,
        )
        raise await undoing.later_step(order_id, SaleEntered, message=message) from error


async def _get_variant(uow: UnitOfWork, step: TermsSet) -> tuple[Product, Variant]:
    for product in await uow.products.find_listed(skus=[step.sku], names=(), lock=True):
        for variant in product.variants:
            if variant.id == step.variant_id:
                return product, variant
    raise CannotUndo(Detail("%(sku)s has been deleted.", sku=step.sku))
