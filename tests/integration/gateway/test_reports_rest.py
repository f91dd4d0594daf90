"""Reports over HTTP, from orders and chats at known times."""

import csv
from datetime import datetime, timedelta
from uuid import UUID

import pytest_asyncio

from shared.kernel.ids import new_id
from tests.integration.gateway.conftest import a_key, a_member, a_shop, is_problem
from tests.integration.gateway.test_orders_rest import orders_api as orders_api
from tests.support import rows

MARCH = {"from": "2026-03-01", "to": "2026-03-31"}


def at(text):
    """A time in Jakarta, in 2026."""
    return datetime.fromisoformat(f"2026-{text}+07:00")


class Books:
    """A shop whose history a test writes."""

    def __init__(self, http, db, shop, key):
        self.http, self.db, self.shop, self.key = http, db, shop, key
        self.base = f"/v1/crm/tenants/{shop.slug}"

    async def get(self, name, **params):
        url = f"{self.base}/reports/{name}"
        return await self.http.get(url, params=MARCH | params, headers=self.key)

    async def report(self, name, **params):
        response = await self.get(name, **params)
        assert response.status_code == 200, response.text
        return response.json()

    async def product(self, name, price=10_000):
        variant = {"sku": new_id().hex, "price": {"amount": price, "currency": "IDR"}}
        body = {"name": name, "variants": [variant]}
        return (await self.http.post(f"{self.base}/products", json=body, headers=self.key)).json()

    async def chat(self, channel=None):
        address = f"62{new_id().int % 10**10}@c.us"
        channel = channel or self.shop.channel_id
        return await rows.a_conversation(self.db, self.shop.id, channel, address=address)

    async def says(self, chat, when, **columns):
        await rows.an_inbound(self.db, chat, sent_at=when, received_at=when, **columns)

    async def answers(self, chat, when, kind="ai"):
        await rows.a_send(
            self.db, chat, kind=kind, answers=[], queued=False, state="sent", created_at=when
        )

    async def step(self, chat, when, **columns):
        turn = await rows.a_turn(self.db, chat, state="ended", started_at=when)
        step = {"tenant_id": self.shop.id, "turn_id": turn, "step": 0, "lease_epoch": 1}
        await rows.insert(self.db, "turn_steps", step | {"created_at": when} | columns)

    async def hands_over(self, chat, when, reason):
        event = {"id": new_id(), "tenant_id": self.shop.id, "version": 1, "occurred_at": when}
        body = {"conversation_id": str(chat.id), "reason": reason}
        await rows.insert(
            self.db, "domain_events", event | {"name": "conversation.handed_over", "body": body}
        )

    async def order(self, chat, product, quantity, when, *, status="paid", is_test=False):
        order_id, [variant] = new_id(), product["variants"]
        price = variant["price"]["amount"]
        await self.db.execute(
            "WITH made AS (INSERT INTO orders (tenant_id, id, customer_id, currency, subtotal,"
            " total, created_at, is_test) VALUES ($1, $2, $3, 'IDR', $9, $9, $4, $5))"
            " INSERT INTO order_lines (tenant_id, order_id, variant_id, position, product_id, sku,"
            " name, unit_price, quantity) VALUES ($1, $2, $6, 0, $7, 'S', $11, $10, $8)",
            *(self.shop.id, order_id, chat.customer_id, when, is_test, UUID(variant["id"])),
            *(UUID(product["id"]), quantity, price * quantity, price, product["name"]),
        )
        if status == "draft":
            return order_id
        await self.db.execute(
            "UPDATE orders SET status = 'confirmed', number = id::text, confirmed_at = $2,"
            " expires_at = $2 WHERE id = $1",
            *(order_id, when),
        )
        if status == "paid":
            payment = await rows.money(
                self.db, self.shop.id, order_id, account="allocated", amount=price * quantity
            )
            await self.db.execute(
                "UPDATE ledger_entries SET created_at = $2 WHERE payment_id = $1",
                *(payment, when + timedelta(minutes=5)),
            )
            await self.db.execute("UPDATE orders SET status = 'paid' WHERE id = $1", order_id)
        return order_id

    async def refund(self, order_id, amount, when):
        await self.db.execute(
            "WITH p AS (UPDATE payments SET refunded = refunded + $2, allocated = allocated - $2,"
            " refund_asked = refund_asked + $2, by_hand = by_hand + $2 WHERE order_id = $1"
            " RETURNING *) INSERT INTO ledger_entries"
            " (tenant_id, id, posting_id, payment_id, account, amount, currency, created_at)"
            " SELECT tenant_id, gen_random_uuid(), $4, id, side, sign * $2, currency, $3"
            " FROM p, (VALUES ('allocated', 1), ('refunded', -1)) AS sides (side, sign)",
            *(order_id, amount, when, new_id()),
        )


@pytest_asyncio.fixture(loop_scope="session")
async def books(http, gateway_db, shop):
    return Books(http, gateway_db, shop, await a_key(gateway_db, shop))


def revenue_by_day(report):
    return {
        row["date"]: row["revenue"]["amount"] for row in report["data"] if row["revenue"]["amount"]
    }


async def test_revenue_falls_on_the_shops_day_and_a_refund_on_its_own(books):
    chat, tea = await books.chat(), await books.product("Teh")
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
    tea, cake = await books.product("Teh"), await books.product("=Kue", 50_000)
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
    await books.step(buyer, at("03-05 10:00:03"), kind="model", body={"cost_nanos": 1_500_000})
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
    chat, tea = await books.chat(), await books.product("Teh")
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
