"""Packs in baskets, in the variant grid, and beside other transactions."""

import asyncio
from dataclasses import replace
from functools import partial

import pytest

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.orders.items import reprice
from commerce_agent.application.services.variants import GridEdit, VariantService
from commerce_agent.domain.entities.catalogue.errors import BadPack
from commerce_agent.domain.services.catalogue.stock_use import Goods, sellable_beside
from commerce_agent.domain.services.optimistic_lock import VersionConflict
from commerce_agent.domain.services.orders.recap_content import recap_content
from commerce_agent.domain.value_objects.catalogue.units import Pack
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.orders import NOW, RULE, stock
from tests.support.locks import until_blocked


def service(kind, shop):
    return kind(partial(SqlUnitOfWork, shop.database), lambda: NOW)


async def with_carton(shop, count, **changes):
    """Let the first variant hold ``count`` of the second, of which there are ten."""
    carton, pieces = shop.product.variants
    pack = count and Pack(pieces.sku, count)
    product = await service(ProductService, shop).update_variant(
        shop.tenant_id, shop.product.id, carton.id, pack=pack, **changes
    )
    return replace(shop, product=product)


async def test_cartons_and_pieces_leave_each_other_less(shop):
    shop = await with_carton(shop, 4, on_hand=0)
    carton, pieces = variants = shop.product.variants

    assert sellable_beside(carton, variants, [Goods(pieces.sku, None, 2)]) == 2
    assert sellable_beside(carton, variants, [Goods(pieces.sku, None, 3)]) == 1
    assert sellable_beside(pieces, variants, [Goods(carton.sku, carton.pack, 2)]) == 2
    assert sellable_beside(pieces, variants, [Goods(carton.sku, carton.pack, 3)]) == 0


async def test_a_basket_takes_the_new_count_and_needs_a_new_yes(shop):
    shop = await with_carton(shop, 6)
    shown = await shop.draft(1)
    await with_carton(shop, 5)

    async with shop.work() as work:
        basket = await work.orders.get(shown.id)
        await reprice(work, basket, at=NOW)

    assert (basket.lines[0].pack.count, basket.shown) == (5, None)
    assert basket.show(RULE, at=NOW) != shown.recap
    assert not recap_content(shown).covers(recap_content(basket))


async def test_the_second_buyer_of_the_last_carton_waits_and_is_refused(shop, test_database):
    shop = await with_carton(shop, 6, on_hand=0)
    first = await shop.draft(1)
    second = await shop.draft(1, customer=await shop.another_customer())

    async with shop.work() as work:
        await work.stock.reserve(first)
        waiting = asyncio.create_task(shop.confirm(second))
        await until_blocked(test_database, waiting)
        await work.commit()
    with pytest.raises(OutOfStock) as refused:
        await waiting

    assert refused.value.data == {"sku": "AR-500", "wanted": 1, "available": 0}
    assert sorted((await stock(test_database)).values()) == [(0, 0), (10, 6)]


async def test_units_that_are_released_meanwhile_stop_a_variant_from_becoming_a_pack(shop):
    carton, pieces = shop.product.variants
    order = await shop.draft(2)
    await shop.confirm(order)

    async with shop.work() as editing:
        product = await editing.products.get(shop.product.id)
        product.set_pack(carton.id, Pack(pieces.sku, 6), at=NOW)
        async with shop.work() as work:
            await work.stock.release(order)
            await work.commit()
        with pytest.raises(VersionConflict):
            await editing.commit()


async def test_a_count_of_pieces_includes_the_cartons_that_earlier_orders_hold(shop):
    await shop.confirm(await shop.draft(2))
    await with_carton(shop, 6)

    async with shop.work() as work:
        shelves = await work.stock.shelves([shop.product.id])

    shelf = shelves[shop.product.variants[1].id]
    assert (shelf.available, shelf.set_aside) == (58, 12)


@pytest.mark.parametrize("has_ended", [False, True])
async def test_a_base_is_not_deleted_while_a_pack_or_an_order_holds_it(shop, has_ended):
    shop = await with_carton(shop, 6)
    pieces = shop.product.variants[1]
    if has_ended:
        await shop.confirm(await shop.draft(1))
        await with_carton(shop, None)

    edit = GridEdit(axes=(), removed=[pieces.id])
    saved = await service(VariantService, shop).save_grid(shop.tenant_id, shop.product.id, edit)

    assert [variant.active for variant in saved.variants] == [True, False]
    with pytest.raises(BadPack):
        shop.product.replace_variants(added=(), removed=[pieces.id], at=NOW)
