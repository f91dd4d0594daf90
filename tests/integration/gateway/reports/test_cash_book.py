"""The cash book, the reports, Home and the order export agree, and a past day never changes."""

import csv
import re
from datetime import datetime, time, timedelta
from zoneinfo import ZoneInfo

import pytest

from shared.kernel.clock import utc_now
from tests.support import rows
from tests.support.gateway.app import a_key, is_problem
from tests.support.gateway.console import INDONESIAN, text_of
from tests.support.gateway.console import agent as agent
from tests.support.gateway.console import owner as owner
from tests.support.gateway.orders import SELLING
from tests.support.gateway.orders import orders_api as orders_api

ZONE = ZoneInfo("Asia/Jayapura")
TOTAL = 78_000
REPORTS = ("sales", "charges", "payment-methods", "top-products")
ERASABLE = {"customer": "", "customer_id": "", "note": ""}


def idr(amount):
    return {"amount": amount, "currency": "IDR"}


def figures(row):
    """A report's row without its zeros, with amounts as numbers."""
    plain = {k: v["amount"] if isinstance(v, dict) else v for k, v in row.items() if k != "date"}
    return {name: value for name, value in plain.items() if value}


class Till:
    """A shop two hours ahead of Jakarta, on a clock that the test sets."""

    def __init__(self, api, db):
        self.api = api
        self.db = db
        self.now = None
        self.today = utc_now().astimezone(ZONE).date()

    def day(self, offset):
        return self.today + timedelta(days=offset)

    async def at(self, offset, clock):
        self.now = datetime.combine(self.day(offset), time.fromisoformat(clock), ZONE)
        await self.db.freeze(self.now)

    async def post(self, path, **body):
        self.now += timedelta(seconds=1)
        await self.db.freeze(self.now)
        base = "/v1/crm" if path.endswith("/refund") else self.api.base
        response = await self.api.http.post(base + path, json=body, headers=self.api.key)
        assert response.is_success, response.text
        return response.json()

    async def order(self):
        return (await self.api.confirmed(1))["id"]

    async def pay(self, order, method, amount=TOTAL, **more):
        path = f"/orders/{order}/record-payment"
        return (await self.post(path, method=method, amount=idr(amount), **more))["id"]

    async def read(self, name, first, last=None, more=""):
        period = f"from={self.day(first)}&to={self.day(first if last is None else last)}"
        response = await self.api.ask("GET", f"/{name}?{period}{more}")
        assert response.status_code == 200, response.text
        if "json" in response.headers["content-type"]:
            return response.json()
        return list(csv.DictReader(response.content.decode("utf-8-sig").splitlines()))

    async def close(self, first, last=None):
        """Check that a period's books agree, and return all of its figures."""
        found = {name: await self.read(f"reports/{name}", first, last) for name in REPORTS}
        book = await self.read("reports/cash-book", first, last)
        sheet = await self.read("reports/cash-book", first, last, "&format=csv")
        orders = await self.read("reports/orders", first, last)
        sales = figures(found["sales"]["total"])
        assert (
            sales.get("net_cash", 0)
            == book["totals"]["total"]["net"]["amount"]
            == sum(each["amount"]["amount"] for each in book["data"])
            == sum(int(row["amount"]) for row in sheet)
        )
        reported = figures(found["charges"]["total"]) | sales
        booked = [name for name in orders[0] if name.startswith("booked_")]
        for name in booked:
            total = sum(int(row[name]) for row in orders)
            assert total == reported.get(name.removeprefix("booked_"), 0), name
        return found | {
            "totals": book["totals"],
            "entries": [each | ERASABLE for each in book["data"]],
            "orders": {row["number"]: [row[name] for name in booked] for row in orders},
        }


@pytest.fixture
async def till(orders_api, gateway_db, shop):
    await gateway_db.execute("UPDATE tenants SET timezone = $2 WHERE id = $1", shop.id, ZONE.key)
    await orders_api.must("PUT", "/selling", SELLING | {"most_holds": 10})
    yield Till(orders_api, gateway_db)
    await gateway_db.jump(0)


async def test_the_books_agree_and_later_events_leave_a_day_as_it_was(till, http, owner, shop):
    await till.at(-2, "23:50")
    undone, corrected, refunded, split, waived, kept, moved, second = [
        await till.order() for _ in range(8)
    ]
    await till.pay(undone, "cash")
    wrong = await till.pay(corrected, "cash")
    await till.pay(refunded, "qris")
    await till.pay(split, "cash", 30_000, allow_partial=True)
    await till.pay(waived, "bank_transfer", 77_500, allow_partial=True)
    await till.pay(kept, "cash", 20_000, allow_partial=True)
    stray = await till.pay(refunded, "bank_transfer", 50_000, as_unapplied=True)
    first = await till.close(-2)
    assert figures(first["sales"]["total"]) == {
        "orders_placed": 8, "orders_paid": 3, "order_totals": 234_000, "average_order": TOTAL,
        "part_payments": 127_500, "sales": 361_500, "revenue": 361_500, "unapplied": 50_000,
        "net_cash": 411_500,
    }  # fmt: skip

    await till.at(-1, "00:00")  # still the day before in Jakarta
    await till.post(f"/payments/{wrong}/correct", method="bank_transfer")
    corrections = await till.close(-1)
    assert figures(corrections["sales"]["total"]) == {}
    assert [each["is_correction"] for each in corrections["entries"]] == [True, True]
    by_method = {row["key"]: row["net"]["amount"] for row in corrections["totals"]["by_method"]}
    assert by_method == {"cash": -TOTAL, "bank_transfer": TOTAL}

    await till.post(f"/orders/{undone}/reverse-payment", reason="salah pesanan")
    await till.post(f"/orders/{refunded}/refund", amount=8_000)
    await till.pay(split, "qris", 48_000, paid_at=f"{till.day(-2)}T12:00:00Z")
    await till.post(f"/orders/{waived}/waive", reason="pembulatan")
    await till.post(f"/payments/{stray}/apply", order_id=moved)
    both = [{"order_id": moved}, {"order_id": second}]
    await till.post("/payments/record", method="bank_transfer", amount=idr(106_000), orders=both)
    second_day = await till.close(-1)
    assert figures(second_day["sales"]["total"]) == {
        "orders_paid": 3, "order_totals": 234_000, "average_order": TOTAL, "waived": 500,
        "part_payments": -107_500, "sales": 204_000, "reversals": TOTAL, "refunds": 8_000,
        "revenue": 118_000, "unapplied": -50_000, "net_cash": 68_000,
    }  # fmt: skip
    assert len(second_day["entries"][0]["orders"]) == 2

    await till.at(0, "00:00")
    await till.post(f"/orders/{kept}/cancel", keep_deposit=True)
    await till.post(f"/orders/{split}/refund")
    await till.pay(undone, "cash")
    other = await rows.a_customer(till.db, shop.id, address="62811@c.us")
    await till.post(f"/customers/{other}/merge", customer_id=till.api.customer)
    last = figures((await till.close(0))["sales"]["total"])
    assert last == {
        "orders_paid": 1, "order_totals": TOTAL, "average_order": TOTAL, "sales": TOTAL,
        "refunds": TOTAL, "kept_deposits": 20_000, "part_payments": -20_000,
    }  # fmt: skip
    await till.post(f"/orders/{second}/refund", amount=1_000)
    await till.db.jump(0)
    assert "\N{MINUS SIGN}Rp1.000" in await text_of(http, "/console/home", owner)
    days = f"?from={till.day(-2)}&to={till.day(0)}"
    assert "DP hangus" in await text_of(http, f"/console/reports{days}", owner | INDONESIAN)
    await till.close(-2, 0)

    placed = await till.read("orders/export", -2)
    assert await till.read("orders/export", -1) == []
    assert sum(int(row["received"]) - int(row["refunded"]) for row in placed) == 478_500
    paid_on = sorted(row["paid_at"][:10] for row in placed if row["paid_at"])
    assert paid_on == [str(till.day(offset)) for offset in (-2, -2, -1, -1, -1, -1, 0)]
    assert [(r["amount_paid"], r["amount_due"]) for r in placed if not r["paid_at"]] == [
        ("20000", "0")
    ]

    for order in (undone, corrected, refunded, waived, moved, second):
        for step in ("prepare", "ship", "deliver"):
            await till.api.must("POST", f"/orders/{order}/{step}", {})
    erased = await till.api.ask("DELETE", f"/customers/{other}")
    assert erased.is_success, erased.text
    assert (await till.close(-2), await till.close(-1)) == (first, second_day)


async def test_the_shops_own_qris_and_a_providers_are_separate_rows(till, shop):
    await till.at(-1, "10:00")
    await till.pay(await till.order(), "qris")
    order = await till.order()
    payment = await rows.money(till.db, shop.id, order, account="allocated", amount=TOTAL)
    await till.db.execute("UPDATE payments SET method = 'QRIS' WHERE id = $1", payment)

    found = await till.close(-1)

    methods = {row["method"]: row["sales"]["amount"] for row in found["payment-methods"]["data"]}
    assert methods == {"qris": TOTAL, "dynamic_qris": TOTAL}
    assert {row["key"] for row in found["totals"]["by_method"]} == methods.keys()

    await till.db.execute("UPDATE payment_accounts SET name = 'Baru' WHERE tenant_id = $1", shop.id)
    accounts = (await till.read("reports/cash-book", -1))["totals"]["by_money_account"]
    assert {row["key"]: row["net"]["amount"] for row in accounts} == {"Baru": TOTAL, "qris": TOTAL}


@pytest.mark.quick
async def test_the_page_counts_the_days_cash_filters_and_downloads(till, http, owner, agent, shop):
    await till.at(-1, "23:59")
    order = await till.order()
    await till.pay(order, "cash", 30_000, allow_partial=True)
    await till.at(0, "00:00")
    await till.pay(order, "cash", 8_000, allow_partial=True)
    await till.pay(order, "qris", 40_000)
    await till.db.jump(0)
    url = "/console/payments?tab=received"
    both = f"&from={till.day(-1)}"

    async def by_method(query):
        page = (await text_of(http, url + query, owner)).split('id="cash-by-account"')[0]
        return dict(re.findall(r'data-key="(\w+)">\s*(\S+?)\s*<', page))

    assert await by_method("") == {"cash": "Rp8.000", "qris": "Rp40.000"}
    assert await by_method(f"{both}&method=cash") == {"cash": "Rp38.000"}
    assert await by_method("&kind=refund") == await by_method("&member=nobody") == {}
    assert 'role="alert"' in await text_of(http, f"{url}&from=kemarin", owner)
    assert "Rp8.000" not in await text_of(http, url, agent)
    for path, count in (("cash-book", 3), ("cash-book/orders", 1)):
        address = f"/console/payments/{path}?tab=received{both}"
        assert len((await text_of(http, address, owner)).splitlines()) == 1 + count
        assert (await http.get(address, headers=agent)).status_code == 403
    key = await a_key(till.db, shop, "reports:read")
    is_problem(await till.api.ask("GET", "/reports/orders", headers=key), 403, "scope_missing")

    page = await till.read("reports/cash-book", -1, 0, "&limit=2")
    rest = await till.read("reports/cash-book", -1, 0, f"&cursor={page['next_cursor']}")
    amounts = [each["amount"]["amount"] for each in page["data"] + rest["data"]]
    assert amounts == [40_000, 8_000, 30_000]
