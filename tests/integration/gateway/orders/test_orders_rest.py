"""Orders over HTTP: a sale from basket to delivery, and refusals that change nothing."""

import pytest

from shared.kernel.ids import new_id
from tests.support.gateway.app import Shop, a_key, is_problem
from tests.support.gateway.orders import HOME, SELLING, OrdersApi
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.servers.postgres import TestDatabase


async def test_the_rules_of_selling_are_read_as_they_were_written(orders_api: OrdersApi) -> None:
    assert await orders_api.must("GET", "/selling") == SELLING


@pytest.mark.quick
async def test_a_sale_from_the_basket_to_the_confirmation(orders_api: OrdersApi) -> None:
    order = await orders_api.basket(2)
    shown = await orders_api.must("POST", f"/orders/{order['id']}/show")

    rupiah = {"currency": "IDR"}
    assert shown["order"]["lines"] == [
        {
            "variant_id": orders_api.product["variants"][0]["id"],
            "product_id": orders_api.product["id"],
            "sku": "AR-250",
            "name": "Kopi Arabika 250g",
            "unit_price": {"amount": 65_000, **rupiah},
            "quantity": 2,
            "amount": {"amount": 130_000, **rupiah},
            "id": orders_api.product["variants"][0]["id"],
            "options": [],
            "note": "",
            "price_kind": "regular",
            "is_custom": False,
            "regular_unit_price": {"amount": 65_000, **rupiah},
        }
    ]
    assert [(c["kind"], c["amount"]["amount"]) for c in shown["order"]["charges"]] == [
        ("shipping", 12_000),
        ("service", 1_000),
    ]
    assert shown["order"]["total"] == {"amount": 143_000, **rupiah}
    assert shown["order"]["delivery"] == HOME
    assert shown["repriced"] == []

    answer = await orders_api.ask(
        "POST", f"/orders/{order['id']}/confirm", {"recap": shown["recap"]}
    )
    confirmed = answer.json()
    assert (confirmed["status"], confirmed["number"][:3]) == ("confirmed", "KB-")
    assert confirmed["number"].endswith("-0001")
    assert await orders_api.reserved() == 2
    assert await orders_api.must("GET", f"/orders/{order['id']}") == confirmed
    for query in (
        "status=confirmed",
        f"customer_id={orders_api.customer}",
        f"number={confirmed['number']}",
    ):
        assert (await orders_api.must("GET", f"/orders?{query}"))["data"] == [confirmed]
    assert (await orders_api.must("GET", "/orders?status=paid"))["data"] == []


async def test_the_basket_is_opened_once(orders_api: OrdersApi) -> None:
    first = await orders_api.must("POST", "/orders", {"customer_id": orders_api.customer})
    assert await orders_api.must("POST", "/orders", {"customer_id": orders_api.customer}) == first


async def test_a_line_is_changed_and_taken_out(orders_api: OrdersApi) -> None:
    order = await orders_api.basket(2)
    item = f"/orders/{order['id']}/items/{orders_api.product['variants'][0]['id']}"

    assert (await orders_api.must("PUT", item, {"quantity": 5}))["lines"][0]["quantity"] == 5
    assert (await orders_api.must("PUT", item, {"quantity": 0}))["lines"] == []
    is_problem(await orders_api.ask("PUT", item, {"quantity": 1}), 404, "order_line_not_found")


async def test_pages_of_orders_follow_each_other(orders_api: OrdersApi) -> None:
    made = []
    for _ in range(3):
        order = await orders_api.basket(1)
        await orders_api.must("POST", f"/orders/{order['id']}/cancel", {"reason": "tes"})
        made.append(order["id"])

    page = await orders_api.must("GET", "/orders?limit=2")
    rest = await orders_api.must("GET", f"/orders?limit=2&cursor={page['next_cursor']}")

    assert [o["id"] for o in (*page["data"], *rest["data"])] == made[::-1]
    assert rest["next_cursor"] is None


@pytest.mark.quick
async def test_a_cancelled_order_gives_its_stock_back(
    orders_api: OrdersApi, gateway_db: TestDatabase
) -> None:
    order = await orders_api.confirmed(2)
    stale = {"if-match": '"1"'}
    url = f"/orders/{order['id']}/cancel"

    is_problem(await orders_api.ask("POST", url, {}, stale), 412, "changed_meanwhile")
    assert await orders_api.reserved() == 2
    assert (await orders_api.must("POST", url, {"reason": "salah"}))["status"] == "cancelled"
    assert await orders_api.reserved() == 0


async def test_a_refusal_says_why_and_changes_nothing(
    orders_api: OrdersApi, gateway_db: TestDatabase
) -> None:
    order = await orders_api.basket(2)
    before = await gateway_db.fetch("SELECT * FROM orders")

    cases = [
        ("confirm", {"recap": "0" * 64}, 409, "recap_outdated"),
        ("ship", {}, 409, "illegal_order_transition"),
        ("prepare", None, 409, "illegal_order_transition"),
        ("deliver", None, 409, "illegal_order_transition"),
        ("confirm", {"recap": "x"}, 422, "validation_failed"),
        ("items", {"quantity": 0}, 422, "validation_failed"),
    ]
    for verb, body, status, code in cases:
        is_problem(
            await orders_api.ask("POST", f"/orders/{order['id']}/{verb}", body), status, code
        )

        assert await gateway_db.fetch("SELECT * FROM orders") == before, verb


async def test_more_than_there_is_or_than_the_shop_allows_is_refused(orders_api: OrdersApi) -> None:
    order = await orders_api.basket(11)
    item = f"/orders/{order['id']}/items/{orders_api.product['variants'][0]['id']}"
    shown = await orders_api.must("POST", f"/orders/{order['id']}/show")

    refused = await orders_api.ask(
        "POST", f"/orders/{order['id']}/confirm", {"recap": shown["recap"]}
    )
    is_problem(refused, 409, "out_of_stock")
    assert refused.json()["data"] == {"sku": "AR-250", "wanted": 11, "available": 10}
    is_problem(await orders_api.ask("PUT", item, {"quantity": 21}), 422, "bad_quantity")
    assert await orders_api.reserved() == 0


async def test_an_unknown_order_or_customer_is_not_found(orders_api: OrdersApi) -> None:
    is_problem(await orders_api.ask("GET", f"/orders/{new_id()}"), 404, "order_not_found")
    is_problem(
        await orders_api.ask("POST", "/orders", {"customer_id": str(new_id())}),
        404,
        "customer_not_found",
    )


async def test_a_key_that_only_reads_changes_no_order(
    orders_api: OrdersApi, shop: Shop, gateway_db: TestDatabase
) -> None:
    order = await orders_api.basket(1)
    orders_api.key = await a_key(gateway_db, shop, "orders:read")

    assert (await orders_api.must("GET", f"/orders/{order['id']}"))["id"] == order["id"]
    is_problem(
        await orders_api.ask("POST", f"/orders/{order['id']}/cancel", {}), 403, "scope_missing"
    )
