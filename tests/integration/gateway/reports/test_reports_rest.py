"""Reports over HTTP, from orders and chats at known times."""

import csv

import pytest

from tests.support.gateway.app import a_key, a_member, a_shop, is_problem
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.reports import Books, at
from tests.support.gateway.reports import books as books


def revenue_by_day(report):
    return {
        row["date"]: row["revenue"]["amount"] for row in report["data"] if row["revenue"]["amount"]
    }


@pytest.mark.quick
async def test_revenue_falls_on_the_shops_day_and_a_refund_on_its_own(books):
    chat = await books.chat()
    tea = await books.product("Teh")
    first = await books.order(chat, tea, 3, at("03-01 23:58"))
    await books.order(chat, tea, 1, at("03-02 10:00"))
    await books.order(chat, tea, 9, at("03-02 11:00"), status="confirmed")
    await books.order(chat, tea, 7, at("03-02 12:00"), is_test=True)
    assert revenue_by_day(await books.report("sales")) == {"2026-03-02": 40_000}

    await books.refund(first, 5_000, at("03-10 09:00"))

    report = await books.report("sales")
    assert revenue_by_day(report) == {"2026-03-02": 40_000, "2026-03-10": -5_000}
    total = report["total"]
    assert (total["orders_placed"], total["orders_paid"], len(report["data"])) == (3, 2, 31)
    assert [total[name]["amount"] for name in ("revenue", "refunds", "average_order")] == [
        35_000,
        5_000,
        20_000,
    ]
    weeks = await books.report("sales", interval="week")
    assert revenue_by_day(weeks) == {"2026-03-02": 40_000, "2026-03-09": -5_000}
    assert weeks["data"][0]["date"] == "2026-03-01"
    table = list(csv.DictReader((await books.get("sales", format="csv")).text.splitlines()))
    assert table[9]["revenue"] == "-5000"

    await books.db.execute("UPDATE tenants SET timezone = 'UTC' WHERE id = $1", books.shop.id)
    assert revenue_by_day(await books.report("sales"))["2026-03-01"] == 30_000


async def test_cash_counts_until_it_is_reversed(orders_api):
    order = await orders_api.confirmed()
    cash = {"method": "cash", "amount": order["total"]}
    await orders_api.must("POST", f"/orders/{order['id']}/record-payment", cash)
    assert (await orders_api.must("GET", "/reports/sales"))["total"]["revenue"] == order["total"]

    await orders_api.must(
        "POST", f"/orders/{order['id']}/reverse-payment", {"reason": "Salah pesanan"}
    )

    total = (await orders_api.must("GET", "/reports/sales"))["total"]
    assert (total["revenue"]["amount"], total["orders_paid"]) == (0, 0)


async def test_top_products_add_whole_months_to_single_days(books):
    chat = await books.chat()
    tea = await books.product("Teh")
    cake = await books.product("=Kue", 50_000)
    for day, quantity in {"02-26": 100, "02-27": 1, "03-15": 2, "04-02": 4, "04-03": 100}.items():
        await books.order(chat, tea, quantity, at(f"{day} 10:00"))
    await books.order(chat, cake, 3, at("03-31 10:00"))
    period = {"from": "2026-02-27", "to": "2026-04-02"}

    top = (await books.report("top-products", **period))["data"]

    assert [(row["name"], row["units"], row["sales"]["amount"]) for row in top] == [
        ("Teh", 7, 70_000),
        ("=Kue", 3, 150_000),
    ]
    assert ",'=Kue," in (await books.get("top-products", format="csv")).text


async def test_chats_are_counted_once_a_day_by_how_far_they_got_and_who_answered(books):
    tea = await books.product("Teh")
    buyer, browser, angry, ignored = [await books.chat() for _ in range(4)]
    for chat in (buyer, browser, angry):
        await books.says(chat, at("03-05 10:00:00"))
    await books.says(ignored, at("03-05 23:00:00"))
    await books.says(buyer, at("03-05 10:03:00"))
    await books.answers(buyer, at("03-05 10:00:04"))
    await books.answers(browser, at("03-05 10:00:08"))
    await books.hands_over(angry, at("03-05 10:00:02"), "  Komplain  Rasa")
    await books.answers(angry, at("03-05 10:00:02"), kind="notice")
    await books.order(buyer, tea, 1, at("03-05 10:04"))
    await books.order(browser, tea, 1, at("03-05 10:04"), status="draft")
    await books.db.execute(
        "INSERT INTO llm_usage (tenant_id, day, tokens, calls, cost_nanos, job_cost_nanos)"
        " VALUES ($1, $2, 10, 2, 2000000, 500000)",
        *(books.shop.id, at("03-05 10:00").date()),
    )
    assert (await books.report("response-times"))["total"]["responses"] == 2

    await books.answers(angry, at("03-06 08:00:00"), kind="staff")

    funnel = (await books.report("funnel"))["total"]
    assert [funnel[key] for key in ("chats", "started", "placed", "paid")] == [4, 2, 1, 1]
    share = (await books.report("ai-share"))["total"]
    assert [share[key] for key in ("ai_share", "needed_staff", "unanswered")] == [0.5, 1, 1]
    times = (await books.report("response-times"))["data"][4]
    assert (times["ai_average_seconds"], times["staff_average_seconds"]) == (6, 22 * 3600)
    assert (times["under_1_minute"], times["slower"]) == (2, 1)
    reasons = (await books.report("hand-overs"))["data"]
    assert reasons == [{"reason": "komplain rasa", "hand_overs": 1}]
    cost = (await books.report("ai-cost"))["total"]
    assert cost["cost_per_paid_order"] == {"amount": "0.0015", "currency": "USD"}
    cost = (await books.report("ai-cost", with_jobs=True))["total"]
    assert cost["cost_per_paid_order"] == {"amount": "0.002", "currency": "USD"}


async def test_test_chats_and_other_shops_stay_out(books, http):
    await books.db.execute(
        "UPDATE channels SET is_test = true WHERE id = $1", books.shop.channel_id
    )
    await books.says(await books.chat(), at("03-05 10:00"))
    shop = await a_shop(books.db)
    other = Books(http, books.db, shop, await a_key(books.db, shop, "reports:read"))
    await other.says(await other.chat(), at("03-05 10:00"))

    assert (await other.report("funnel"))["total"]["chats"] == 1
    assert (await books.report("funnel"))["total"]["chats"] == 0


async def test_erasing_a_customer_removes_their_words_from_the_reports(books):
    chat = await books.chat()
    await books.says(chat, at("03-05 10:00"))
    await books.hands_over(chat, at("03-05 10:01"), "Budi minta refund")
    assert (await books.report("hand-overs"))["data"]

    await books.http.delete(f"{books.base}/customers/{chat.customer_id}", headers=books.key)

    assert (await books.report("hand-overs"))["data"] == []
    for table in ("report_facts", "report_totals"):
        assert not await books.db.fetch(f"SELECT FROM {table} WHERE tenant_id = $1", books.shop.id)


async def test_bad_periods_and_agents_are_refused(books):
    for period in ({"to": "2026-02-01"}, {"from": "2001-01-01"}, {"to": "9999-12-31"}):
        is_problem(await books.get("sales", **period), 422, "bad_period")
    _, books.key = await a_member(books.db, books.shop, "agent")
    is_problem(await books.get("sales"), 403, "scope_missing")


async def test_a_timeline_pages_through_what_the_caller_may_see(books):
    chat = await books.chat()
    tea = await books.product("Teh")
    await books.says(chat, at("03-05 10:00"), body="Ada teh?")
    await books.says(chat, at("03-05 10:01"), body="Mau dua")
    await books.refund(await books.order(chat, tea, 2, at("03-05 10:02")), 500, at("03-06 09:00"))
    url = f"{books.base}/customers/{chat.customer_id}/timeline"

    async def read(key, **params):
        page = (await books.http.get(url, params=params, headers=key)).json()
        return [(entry["kind"], entry["text"]) for entry in page["data"]], page["next_cursor"]

    newest, cursor = await read(books.key, limit=2)
    assert newest == [("refund", ""), ("payment", "")]
    assert await read(books.key, cursor=cursor) == (
        [("order", "2 × Teh"), ("chat", "Ada teh?")],
        None,
    )
    _, agent = await a_member(books.db, books.shop, "agent", sees="own")
    assert [kind for kind, _ in (await read(agent))[0]] == ["refund", "payment", "order"]
    assert await read(await a_key(books.db, books.shop, "customers:read")) == ([], None)


async def test_an_agent_changes_stock_but_not_prices(books):
    tea = await books.product("Teh Manis")
    await books.product("Kopi 100%")
    _, agent = await a_member(books.db, books.shop, "agent")
    url = f"{books.base}/products/{tea['id']}"
    variant = f"{url}/variants/{tea['variants'][0]['id']}"

    assert (await books.http.patch(variant, json={"on_hand": 9}, headers=agent)).status_code == 200
    cheaper = {"on_hand": 1, "price": {"amount": 1}}
    is_problem(await books.http.patch(variant, json=cheaper, headers=agent), 403, "scope_missing")

    async def names(**params):
        found = await books.http.get(f"{books.base}/products", params=params, headers=agent)
        return [product["name"] for product in found.json()["data"]]

    assert await names(sold_out=True) == await names(search="%") == ["Kopi 100%"]
    assert await names(search="manis TEH") == ["Teh Manis"]
    await books.db.execute("UPDATE variants SET reserved = 2 WHERE product_id = $1", tea["id"])
    [after] = (await books.http.post(f"{url}/sold-out", headers=agent)).json()["variants"]
    assert (after["on_hand"], after["reserved"]) == (2, 2)
