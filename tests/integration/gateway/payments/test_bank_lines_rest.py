"""Adding, listing, applying and undoing bank lines over HTTP."""

from datetime import timedelta

import pytest

from shared.kernel.clock import utc_now
from tests.support.gateway.app import a_key, is_problem
from tests.support.gateway.orders import orders_api as orders_api

METHODS = {
    "methods": ["bank_transfer"],
    "bank_accounts": [{"bank": "BCA", "number": "0123456789", "holder": "Toko Senja"}],
    "unique_amount": True,
}


@pytest.fixture
async def api(orders_api):
    await orders_api.must("PUT", "/payment-methods", METHODS)
    return orders_api


def a_line(amount, line_id="1", **more):
    line = {"id": line_id, "account_number": "012-345 6789", "amount": amount, "text": "TRSF SARI"}
    return line | {"booked_at": utc_now().isoformat(timespec="seconds")} | more


async def listed(api, query=""):
    return (await api.must("GET", f"/bank-lines{query}"))["data"]


@pytest.mark.parametrize(("short_by", "is_suggested"), [(999, True), (1_000, False)])
async def test_an_order_is_suggested_for_a_line_that_is_a_little_short(api, short_by, is_suggested):
    await api.must("PUT", "/payment-methods", METHODS | {"unique_amount": False})
    order = await api.confirmed()
    cancelled = await api.confirmed()
    await api.must("POST", f"/orders/{cancelled['id']}/cancel", {})
    body = {"lines": [a_line(order["total"]["amount"] - short_by)]}

    [line] = (await api.must("POST", "/bank-lines", body))["lines"]

    found = [(e["order_id"], e["due"], e["is_exact"]) for e in line["suggestions"]["orders"]]
    assert found == ([(order["id"], order["total"], False)] if is_suggested else [])
    assert not line["is_explained"]


async def test_a_line_pays_its_order_once_and_can_be_undone_and_applied(api):
    order = await api.confirmed()
    body = {"lines": [a_line(order["total"])]}

    first, again = [await api.must("POST", "/bank-lines", body) for _ in range(2)]

    assert [(each["added"], each["known"], each["paid"]) for each in (first, again)] == [
        (1, 0, 1),
        (0, 1, 0),
    ]
    assert (await api.must("GET", f"/orders/{order['id']}"))["status"] == "paid"
    [line] = await listed(api)
    assert (line["external_id"], line["account_number"]) == ("1", "0123456789")
    assert (line["amount"], line["explained_by"]) == (order["total"], "bank")

    path = f"/bank-lines/{line['id']}"
    undone = await api.must("POST", f"{path}/undo")
    assert [each["order_id"] for each in undone["suggestions"]["orders"]] == [order["id"]]
    is_problem(await api.ask("POST", f"{path}/undo"), 409, "nothing_to_undo")

    application = {"orders": [{"order_id": order["id"]}]}
    assert (await api.must("POST", f"{path}/apply", application))["links"][0]["is_booked"]
    is_problem(await api.ask("POST", f"{path}/apply", application), 409, "bank_line_explained")


async def test_amounts_in_every_shape_are_listed_by_filter_and_page(api):
    day = (utc_now() - timedelta(days=9)).date().isoformat()
    lines = [
        a_line(859_441.5, "a", booked_at=day, balance="3679893.85"),
        a_line(-2_500, 2),
        a_line({"amount": -7_000, "currency": "IDR"}, "c", account_number=123456789),
    ]
    await api.must("POST", "/bank-lines", {"lines": lines})

    page = await api.must("GET", "/bank-lines?limit=2")
    [oldest] = await listed(api, f"?cursor={page['next_cursor']}")

    assert [line["amount"]["amount"] for line in page["data"]] == [-7_000, -2_500]
    assert (oldest["day"], oldest["booked_at"]) == (day, None)
    assert (oldest["amount"]["amount"], oldest["balance"]["amount"]) == (859_441.5, 3_679_893.85)
    for query in ("is_credit=true", f"to={day}", "external_id=a", "amount=859442"):
        assert await listed(api, f"?{query}") == [oldest]
    assert await listed(api, "?is_explained=true") == []


async def test_a_wrong_line_is_named_and_nothing_is_stored(api):
    await api.must("POST", "/bank-lines", {"lines": [a_line(5_000)]})

    for wrong, status, code in (
        ({"id": "1"}, 409, "bank_line_changed"),
        ({"account_number": "999999"}, 422, "unknown_bank_account"),
        ({"amount": 0}, 422, "bad_bank_line"),
        ({"amount": {"amount": 5, "currency": "USD"}}, 422, "currency_mismatch"),
        ({"booked_at": "2999-01-01"}, 422, "bad_bank_line"),
        ({"booked_at": "0001-01-01T00:00:01+07:00"}, 422, "bad_bank_line"),
    ):
        body = {"lines": [a_line(6_000, "good"), a_line(7_000, "bad") | wrong]}
        is_problem(await api.ask("POST", "/bank-lines", body), status, code)
    for wrong in (
        {"booked_at": "2026-01-05T10:00:00"},
        {"booked_at": 1_700_000_000},
        {"amount": 1.005},
        {"amount": True},
        {"amount": "NaN"},
        {"amount": {"amount": "x"}},
    ):
        answer = await api.ask("POST", "/bank-lines", {"lines": [a_line(7_000, "bad") | wrong]})
        assert answer.status_code == 422
        assert next(iter(wrong)) in answer.text

    assert len(await listed(api)) == 1


async def test_reading_needs_its_scope_and_changing_also_payments_record(api, shop, gateway_db):
    body = {"lines": [a_line(5_000)]}
    both = await a_key(gateway_db, shop, "bank:read", "payments:record")
    [line] = (await api.ask("POST", "/bank-lines", body, both)).json()["lines"]
    reader = await a_key(gateway_db, shop, "bank:read")
    recorder = await a_key(gateway_db, shop, "payments:record", "orders:write", "reports:read")

    assert (await api.ask("GET", f"/bank-lines/{line['id']}", None, reader)).json() == line
    is_problem(await api.ask("GET", "/bank-lines", None, recorder), 403, "scope_missing")
    for key in (reader, recorder):
        is_problem(await api.ask("POST", "/bank-lines", body, key), 403, "scope_missing")
        for action in ("undo", "dismiss"):
            answer = await api.ask("POST", f"/bank-lines/{line['id']}/{action}", None, key)
            is_problem(answer, 403, "scope_missing")
