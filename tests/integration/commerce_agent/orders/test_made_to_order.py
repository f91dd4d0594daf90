"""Variants without a count, also when tracking is switched while orders are open."""

from functools import partial

import pytest

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.domain.entities.catalogue.errors import StockNotTracked
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.orders import NOW, stock


def products(shop):
    return ProductService(partial(SqlUnitOfWork, shop.database), lambda: NOW)


async def track(shop, is_tracked):
    await products(shop).update_variant(
        shop.tenant_id, shop.product.id, shop.product.variants[0].id, track_stock=is_tracked
    )


async def move(shop, order, *steps):
    async with shop.work() as work:
        for step in steps:
            await getattr(work.stock, step)(await work.orders.get(order.id))
        await work.commit()


@pytest.mark.parametrize(
    ("steps", "other"),
    [(("release", "reserve", "release"), 10), (("consume", "put_back"), 10)],
)
async def test_an_order_that_took_no_units_never_moves_any(shop, test_database, steps, other):
    await track(shop, False)
    order = await shop.draft(500, 2)
    await shop.confirm(order)
    assert await stock(test_database) == {"AR-500": (10, 0), "AR-250": (10, 2)}

    await track(shop, True)
    await move(shop, order, *steps)

    assert await stock(test_database) == {"AR-500": (10, 0), "AR-250": (other, 0)}


@pytest.mark.parametrize(("step", "left"), [("release", 10), ("consume", 7)])
async def test_units_reserved_before_the_switch_are_settled(shop, test_database, step, left):
    order = await shop.draft(3)
    await shop.confirm(order)
    await track(shop, False)

    await move(shop, order, step)

    assert (await stock(test_database))["AR-500"] == (left, 0)


async def test_only_counted_variants_can_be_marked_sold_out(shop, test_database):
    await track(shop, False)
    mark = partial(products(shop).set_available, shop.tenant_id, shop.product.id)

    await mark(None, 0)

    assert await stock(test_database) == {"AR-500": (10, 0), "AR-250": (0, 0)}
    with pytest.raises(StockNotTracked):
        await mark(shop.product.variants[0].id, 10)
