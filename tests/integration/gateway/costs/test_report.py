"""What messages and the model cost, in the reports and before a broadcast."""

from datetime import timedelta

import pytest
from sqlalchemy import text

from commerce_agent.infrastructure.persistence.reports.totals import FORCE_REPLAN, MESSAGES_BY_DAY
from shared.kernel.clock import utc_now
from shared.persistence.database import Database, make_engine
from shared.persistence.unit_of_work import Transaction
from tests.support.gateway.console import owner as owner
from tests.support.gateway.console import text_of
from tests.support.gateway.reports import at
from tests.support.gateway.reports import books as books

pytestmark = pytest.mark.private_database

PAGE = "/console/reports/more?from=2026-03-01&to=2026-03-31"


async def deliver(books, count, when, *, billable=True, category="service"):
    await books.db.execute(
        "INSERT INTO message_charges SELECT $1, gen_random_uuid(),"
        " jsonb_build_object('billable', $2::bool, 'category', $3::text), 2, $4"
        " FROM generate_series(1, $5)",
        *(books.shop.id, billable, category, when, count),
    )


async def use_models(books, nanos, unpriced_calls=0):
    await books.db.execute(
        "INSERT INTO llm_usage (tenant_id, day, tokens, calls, cost_nanos, unpriced_calls)"
        " VALUES ($1, $2, 900, 2, $3, $4)",
        *(books.shop.id, at("03-05 10:00").date(), nanos, unpriced_calls),
    )


async def test_the_periods_cost_is_divided_by_its_real_paid_orders(books, http, owner):
    chat = await books.chat()
    tea = await books.product("Teh")
    for is_test in (False, False, True):
        await books.order(chat, tea, 1, at("03-05 10:04"), is_test=is_test)
    await use_models(books, 100_000_000, unpriced_calls=1)
    await deliver(books, 10, at("03-01 00:00"))
    await deliver(books, 5, at("03-31 23:59"), billable=False)
    await deliver(books, 7, at("04-01 00:00"))

    report = await books.report("costs")
    total = report["total"]
    assert (report["data"][0]["charged_service"], total["free_messages"]) == (10, 5)
    names = ("message_cost", "ai_cost", "total_cost")
    assert [total[name]["amount"] for name in names] == ["3570", "1700", "5270"]
    assert [total[f"{name}_per_order"]["amount"] for name in names] == ["1785", "850", "2635"]
    assert report["data"][0]["total_cost_per_order"] is None
    assert total["model_calls_without_price"] == 1
    page = await text_of(http, PAGE, owner)
    assert "Rp2.635" in page
    assert "a price of zero (1)" in page
    assert "US$" not in page
    assert "3570" in (await books.get("costs", format="csv")).text


async def test_a_sign_in_code_does_not_blank_the_total(books):
    await deliver(books, 1, at("03-05 10:00"), category="authentication")
    assert (await books.report("costs"))["total"]["total_cost"]["amount"] == "357"


async def test_a_currency_without_estimates_shows_counts_until_it_has_rates(books, http, owner):
    await books.db.execute("UPDATE tenants SET currency = 'EUR' WHERE id = $1", books.shop.id)
    await use_models(books, 2_000_000)
    await deliver(books, 3, at("03-05 10:00"))

    total = (await books.report("costs"))["total"]
    assert total["charged_messages"] == 3
    assert total["message_cost"] is total["ai_cost"] is total["total_cost"] is None
    page = await text_of(http, PAGE, owner)
    assert "A rate is missing" in page
    assert "US$0.002" in page

    rates = {"usd": "0,9", "service": "0.001"}
    await http.post("/console/settings/rates", data=rates, headers=owner)
    page = await text_of(http, PAGE, owner)
    assert "€0.0048" in page
    assert "A rate is missing" not in page


async def test_a_changed_rate_leaves_earlier_days_as_they_were(books, http, owner):
    await use_models(books, 1_000_000_000)
    await deliver(books, 2, at("03-05 10:00"))
    for rates in ({"usd": "18000", "service": "900"}, {"service": "400"}):
        await http.post("/console/settings/rates", data=rates, headers=owner)
    await deliver(books, 1, now := utc_now())

    assert (await books.report("costs"))["total"]["total_cost"]["amount"] == "17714"
    days = {"from": str(now.date()), "to": str(now.date() + timedelta(1))}
    assert (await books.report("costs", **days))["total"]["total_cost"]["amount"] == "400"


async def test_a_period_reads_none_of_the_earlier_messages(books):
    await deliver(books, 20_000, at("01-05 10:00"))
    await deliver(books, 10, start := at("03-05 10:00"))
    values = {"tenant": books.shop.id, "zone": "UTC", "start": start, "end": start + timedelta(30)}
    explain = text(f"EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) {MESSAGES_BY_DAY.text}")
    engine = make_engine(books.db.url, pool_size=1, max_overflow=0)
    async with Transaction(Database(engine), books.shop.id, tuning=FORCE_REPLAN) as tx:
        [result] = await tx.connection.scalar(explain, values)
    await engine.dispose()
    assert result["Plan"]["Shared Hit Blocks"] + result["Plan"]["Shared Read Blocks"] < 20


async def test_a_broadcast_that_meta_does_not_carry_has_no_cost(books, http):
    body = {"channel_id": str(books.shop.channel_id), "text": "Promo"}
    response = await http.post(f"{books.base}/broadcasts/preview", json=body, headers=books.key)
    assert response.json()["cost"] is None
