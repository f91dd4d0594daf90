"""Finding, exporting and placing orders over HTTP."""

import csv
import io

from openpyxl import load_workbook

from tests.support.gateway.app import is_problem
from tests.support.gateway.orders import HOME
from tests.support.gateway.orders import orders_api as orders_api


def placement(orders_api, customer, quantity=1, **delivery):
    item = {
        "product_id": orders_api.product["id"],
        "variant_id": orders_api.product["variants"][0]["id"],
    }
    return {
        "customer_id": customer,
        "items": [item | {"quantity": quantity}],
        "delivery": HOME | delivery,
    }


async def test_an_order_placed_in_one_step_replaces_the_basket_or_changes_nothing(orders_api):
    basket = await orders_api.basket()

    refused = await orders_api.ask(
        "POST", "/orders/place", placement(orders_api, orders_api.customer, 20)
    )
    is_problem(refused, 409, "out_of_stock")
    assert (await orders_api.must("GET", f"/orders/{basket['id']}"))["status"] == "draft"

    order = await orders_api.must(
        "POST", "/orders/place", placement(orders_api, orders_api.customer, 2)
    )
    assert (order["status"], order["total"]["amount"]) == ("confirmed", 143_000)
    assert await orders_api.reserved() == 2
    assert (await orders_api.must("GET", f"/orders/{basket['id']}"))["status"] == "cancelled"
    timeline = await orders_api.must("GET", f"/orders/{order['id']}/timeline")
    assert [each["name"] for each in timeline["data"]] == ["order.confirmed"]


async def test_orders_are_found_by_day_and_words_and_exported_as_text(orders_api, gateway_db):
    budi = await orders_api.must("POST", "/customers", {"name": "=Budi", "phone": "+6285711112222"})
    old = await orders_api.must(
        "POST", "/orders/place", placement(orders_api, budi["id"], note="@SUM(A1)")
    )
    test = await orders_api.confirmed()
    # already 2 March in Jakarta
    move = "UPDATE orders SET confirmed_at = '2026-03-01T17:30Z' WHERE id = $1"
    await gateway_db.execute(move, old["id"])
    await gateway_db.execute("UPDATE orders SET is_test = true WHERE id = $1", test["id"])

    for query, expected in {
        "from=2026-03-02&to=2026-03-02": [old],
        "to=2026-03-01": [],
        "from=2026-03-03&to=9999-12-31": [],
        "from=2026-03-03&include_tests=true": [test],
        f"number={test['number']}": [test],
        "search=bud": [old],
        "search=0857-1111": [old],
        f"search={test['number'].lower()}": [test],
        f"search={old['number'][-7:]}": [old],
        "search=%25": [],
        "search=budi&status=paid": [],
    }.items():
        found = await orders_api.must("GET", f"/orders?{query}")
        assert [each["id"] for each in found["data"]] == [each["id"] for each in expected], query
    is_problem(
        await orders_api.ask("GET", "/orders?from=2026-03-02&to=2026-03-01"), 422, "bad_period"
    )

    text = (await orders_api.ask("GET", "/orders/export")).content.decode("utf-8-sig")
    [row] = csv.DictReader(io.StringIO(text))
    assert (row["number"], row["placed_at"]) == (old["number"], "2026-03-02 00:30")
    assert (row["shipping_fee"], row["total"]) == ("12000", "78000")
    assert (row["customer"], row["note"]) == ("'=Budi", "'@SUM(A1)")
    workbook = (await orders_api.ask("GET", "/orders/export?format=xlsx")).content
    _, cells = load_workbook(io.BytesIO(workbook)).active.rows
    assert (cells[3].value, cells[3].data_type, cells[10].value) == ("=Budi", "s", 78_000)
