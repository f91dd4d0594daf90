"""Cartons that share the stock and the cost of their pieces."""

import asyncio

import pytest
import pytest_asyncio

from ai_platform.audit import books, orders, payment_methods, returns
from ai_platform.audit.audit import audit_database
from tests.support.audit.auditor import audit_connection
from tests.support.gateway.app import a_customer, a_key, is_problem
from tests.support.gateway.console import owner as owner
from tests.support.gateway.console import text_of
from tests.support.gateway.orders import HOME, SELLING
from tests.support.gateway.returns import idr
from tests.support.gateway.shirt_shop import Shop

RULES = [rule for area in (books, orders, payment_methods, returns) for rule in area.RULES]
PIECES = {"sku": "PCS", "name": "PCS", "price": idr(3_500), "cost": idr(2_500), "stock": 100}
CARTON = {"sku": "DUS", "name": "DUS", "price": idr(118_000), "pack": {"sku": "PCS", "count": 40}}


def holding(count, sku="PCS"):
    return {"sku": sku, "count": count}


class Wholesaler(Shop):
    def path_of(self, name):
        return f"/products/{self.product['id']}/variants/{self.variant(name)}"

    async def edit(self, name, **changes):
        return await self.must("PATCH", self.path_of(name), changes)

    def item(self, name, quantity):
        ids = {"product_id": self.product["id"], "variant_id": self.variant(name)}
        return ids | {"quantity": quantity}

    async def try_order(self, customer=None, **units):
        items = [self.item(name, quantity) for name, quantity in units.items()]
        new = {"customer_id": customer or self.customer, "items": items, "delivery": HOME}
        return await self.ask("POST", "/orders/place", new)

    async def correct(self, order, *items):
        await self.must("POST", f"/orders/{order['id']}/corrections", {"items": items})

    async def level(self):
        levels = (await self.must("GET", "/stock"))["data"]
        return next(level for level in levels if level["sku"] == "PCS")


@pytest_asyncio.fixture(loop_scope="session")
async def noodles(http, shop, gateway_db):
    api = Wholesaler(http, shop, await a_key(gateway_db, shop))
    shipping = SELLING["shipping"] | {"flat_fee": 0, "service_fee": 0}
    await api.must("PUT", "/selling", SELLING | {"shipping": shipping, "most_per_line": 100})
    api.product = await api.must("POST", "/products", {"name": "Mi", "variants": [CARTON, PIECES]})
    api.customer = await a_customer(gateway_db, shop, "Sari", "+6281234567890")
    yield api
    await api.profits()
    async with audit_connection(gateway_db) as connection:
        assert await audit_database(connection, tenants=[shop.id], rules=RULES) == []


@pytest.mark.quick
async def test_a_carton_and_loose_pieces_use_one_stock_and_cost(noodles):
    order = await noodles.paid(DUS=1, PCS=10)

    assert [line.get("pack") for line in order["lines"]] == [holding(40), None]
    assert await noodles.stock("PCS") == (50, 0)
    assert await noodles.total("gross-profit", "income", "cost") == (153_000, 125_000)


async def test_a_shortage_is_told_in_what_was_ordered(noodles):
    for units, short in (
        ({"DUS": 3}, {"sku": "DUS", "wanted": 3, "available": 2}),
        ({"PCS": 21, "DUS": 2}, {"sku": "DUS", "wanted": 2, "available": 1}),
        ({"DUS": 2, "PCS": 21}, {"sku": "PCS", "wanted": 21, "available": 20}),
    ):
        refused = await noodles.try_order(**units)
        assert is_problem(refused, 409, "out_of_stock")
        assert refused.json()["data"] == short
    assert await noodles.stock("PCS") == (100, 0)


async def test_more_pieces_than_a_column_holds_are_out_of_stock(noodles):
    wholesale = [{"min_quantity": 3_000, "price": idr(100)}]
    await noodles.edit("DUS", pack=holding(1_000_000), quantity_prices=wholesale)

    assert is_problem(await noodles.try_order(DUS=3_000), 409, "out_of_stock")


async def test_one_of_two_buyers_gets_the_last_carton(noodles, gateway_db, shop):
    await noodles.edit("PCS", on_hand=79)
    other = await a_customer(gateway_db, shop, "Budi", "+6281234567891")

    answers = await asyncio.gather(noodles.try_order(DUS=1), noodles.try_order(other, PCS=40))

    assert sorted(answer.status_code for answer in answers) == [201, 409]
    assert await noodles.stock("PCS") == (79, 40)


@pytest.mark.parametrize("later", [holding(24), None])
async def test_an_order_keeps_its_count_through_a_correction_and_an_exchange(noodles, later):
    await noodles.edit("PCS", on_hand=200)
    order = await noodles.placed(DUS=1)
    await noodles.edit("DUS", pack=later)

    await noodles.correct(order, noodles.item("DUS", 1) | {"note": "Diikat"})
    assert await noodles.stock("PCS") == (200, 80)

    await noodles.pay(order, 236_000)
    await noodles.do(order, "ship")
    exchange = await noodles.received(order, "DUS", "DUS")
    assert await noodles.stock("PCS") == (160, 40)

    await noodles.step(exchange, "replace")
    assert await noodles.stock("PCS") == (120, 0)
    assert await noodles.total("gross-profit", "cost") == (200_000,)


async def test_a_carton_that_is_added_later_has_the_count_of_the_orders_price(noodles):
    order = await noodles.placed(PCS=1)
    await noodles.edit("DUS", pack=holding(48), price=idr(140_000))

    await noodles.correct(order, noodles.item("DUS", 1))

    carton = (await noodles.must("GET", f"/orders/{order['id']}"))["lines"][1]
    assert (carton["unit_price"], carton["pack"]) == (idr(118_000), holding(40))


async def test_a_refunded_carton_returns_at_its_own_cost_until_that_is_reversed(noodles):
    order = await noodles.paid(DUS=1)
    await noodles.edit("PCS", cost=idr(3_000))

    await noodles.refund(order)
    assert (await noodles.stock("PCS"), await noodles.cost()) == ((100, 0), 2_800)

    assert (await noodles.reverse_refund(order)).is_success
    assert (await noodles.stock("PCS"), await noodles.cost()) == ((60, 0), 3_000)


async def test_pieces_that_become_a_carton_keep_their_cost(noodles):
    order = await noodles.paid(PCS=36)
    await noodles.edit("PCS", cost=idr(3_000))

    no_pieces = {"line_id": noodles.variant("PCS"), "quantity": 0}
    await noodles.correct(order, no_pieces, noodles.item("DUS", 1))

    assert await noodles.stock("PCS") == (60, 0)
    assert await noodles.total("gross-profit", "cost") == (36 * 2_500 + 4 * 3_000,)


async def test_a_variant_that_becomes_a_pack_loses_no_stock_and_no_order(noodles, owner):
    await noodles.edit("DUS", pack=None, on_hand=3, cost=idr(118_000))
    order = await noodles.placed(DUS=1)

    await noodles.edit("DUS", pack=holding(40))
    assert [await noodles.stock(name) for name in ("DUS", "PCS")] == [(1, 1), (180, 0)]
    assert await noodles.cost() == 2_700

    await noodles.correct(order, {"line_id": noodles.variant("DUS"), "quantity": 2})
    assert [await noodles.stock(name) for name in ("DUS", "PCS")] == [(2, 2), (140, 0)]

    await noodles.do(order, "cancel")
    assert [await noodles.stock(name) for name in ("DUS", "PCS")] == [(0, 0), (220, 0)]
    assert await noodles.cost() == pytest.approx((250_000 + 354_000) / 220, abs=1)
    history = await text_of(noodles.http, f"/console/products/stock/{noodles.product['id']}", owner)
    assert "Moved between variants" in history
    assert "40 × PCS" in await text_of(noodles.http, "/console/settings/audit-log", owner)


async def test_a_pack_has_no_stock_or_cost_of_its_own_and_holds_no_pack(noodles):
    for change in ({"on_hand": 5}, {"cost": idr(100_000)}, {"low_stock_at": 1}):
        refused = await noodles.ask("PATCH", noodles.path_of("DUS"), change)
        assert is_problem(refused, 409, "pack_shares_stock")
    for sku in ("DUS", "PCS", "OTHER"):
        refused = await noodles.ask("PATCH", noodles.path_of("PCS"), {"pack": holding(2, sku)})
        assert is_problem(refused, 422, "bad_pack")
    for fault in ({"pack": holding(5, "DUS")}, {"unit": {"name": "kg", "steps": 4}}):
        path = f"/products/{noodles.product['id']}/variants"
        refused = await noodles.ask("POST", path, CARTON | {"sku": "BAL"} | fault)
        assert is_problem(refused, 422, "bad_pack")
    assert await noodles.must("GET", f"/products/{noodles.product['id']}") == noodles.product


async def test_counted_cartons_cannot_move_to_pieces_without_a_count(noodles):
    await noodles.edit("DUS", pack=None, on_hand=3)
    await noodles.edit("PCS", track_stock=False)

    refused = await noodles.ask("PATCH", noodles.path_of("DUS"), {"pack": holding(40)})

    assert is_problem(refused, 422, "bad_pack")
    assert await noodles.stock("DUS") == (3, 0)


async def test_a_carton_of_pieces_without_a_count_moves_no_stock(noodles):
    await noodles.edit("PCS", track_stock=False)
    order = await noodles.placed(DUS=5)
    await noodles.edit("PCS", track_stock=True)

    await noodles.pay(order, 590_000)

    assert await noodles.stock("PCS") == (100, 0)


async def test_a_copys_carton_holds_the_copys_pieces(noodles):
    path = f"/products/{noodles.product['id']}/duplicate"

    carton, pieces = (await noodles.must("POST", path, {"name": "Mi Soto"}))["variants"]

    assert carton["pack"] == holding(40, pieces["sku"])
