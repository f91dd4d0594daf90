"""Random days of a shop, checked after each step against a model of its money, stock and profit.

``MONEY_SEEDS=100-110`` plays other days. A failure prints the steps that led to it.
"""

import os
import random
from collections import Counter, defaultdict
from dataclasses import replace
from datetime import UTC, datetime

import pytest

from ai_platform.audit import books, orders, payment_methods, payments, returns, vouchers
from ai_platform.audit.audit import audit_database
from ai_platform.audit.rules import Bounds
from commerce_agent.application.ports.cash_book import CashBookFilter
from commerce_agent.application.ports.reports import Metric
from commerce_agent.application.services.reports.figures import ChargesRow, GrossProfitRow, SalesRow
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.reports.cash_book import SqlCashBookQueries
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from tests.support.commerce.payments.methods import shop as shop
from tests.support.money.last_steps import AllSteps
from tests.support.money.records import added
from tests.support.money.steps import WEIGHTS, ZONE, NotNow
from tests.support.money.terms import PRICES

pytestmark = pytest.mark.slow

FIRST_SEED, LAST_SEED = map(int, os.environ.get("MONEY_SEEDS", "1-2").split("-"))
STEPS = 110
OPENING = "place pay_in_full next_day reverse pay_a_part cancel_and_release_the_deposit".split()  # noqa: SIM905 - shorter
"""Every seed begins with these steps, so that the mutants which they catch need no luck."""
RULES = [
    r for each in (orders, payments, payment_methods, books, vouchers, returns) for r in each.RULES
]
NEVER_LATE = Bounds(faults_until=datetime(2999, 1, 1, tzinfo=UTC))
METHODS = {"cash": "cash", "cod": "cash", "bank_transfer": "bank_transfer", "qris": "qris"}
TAX_GIVEN_BACK = """
    SELECT id, (SELECT coalesce(sum(tax::int8), 0)::int8
                FROM jsonb_path_query(refunds, '$.done[*].shares[*].tax') tax) FROM orders
"""


async def check_money(shop, model):
    rows = {row["id"]: row for row in await shop.db.fetch("SELECT * FROM payments")}
    for receipt in model.receipts:
        row = rows.pop(receipt.id)
        found = row["captured"], row["allocated"], row["unapplied"], row["refunded"]
        wanted = receipt.received, receipt.applied.total(), receipt.unapplied, receipt.returned
        assert found == wanted, receipt
    assert not any(row["captured"] for row in rows.values())

    rows = {row["id"]: row for row in await shop.db.fetch("SELECT * FROM orders")}
    for sale in model.sales:
        row = rows[sale.id]
        assert (row["total"], row["deposit"]) == (sale.total, sale.bill.deposit), sale
        found = row["status"], row["fulfilment_status"], row["paid"]
        assert found == (sale.status, sale.stage, model.paid(sale)), sale

    spent = dict(await shop.db.fetch("SELECT id, total_spent FROM customers"))
    assert spent == {each: model.spent_by(each) for each in spent}


async def check_stock(shop, model):
    on_hand, reserved = model.stock()
    rows = await shop.db.fetch("SELECT * FROM variants WHERE sku = ANY($1)", list(PRICES))
    found = {row["sku"]: (row["on_hand"], row["reserved"]) for row in rows}
    assert found == {sku: (on_hand[sku], reserved[sku]) for sku in PRICES}


async def read_taxes(shop, model):
    """Return each paid order's tax: that of the model's bill, less what its refunds name."""
    given_back, taxes = dict(await shop.db.fetch(TAX_GIVEN_BACK)), {}
    for sale in (each for each in model.sales if each.state == "paid"):
        taxes[sale] = sale.bill.tax - given_back[sale.id]
        assert 0 <= taxes[sale] <= sale.bill.tax, sale
        if sale.is_plain:
            wanted = sale.bill.tax * sale.bill.share(sale.remaining)
            assert abs(taxes[sale] - wanted) <= 2 * len(sale.entries), sale
    return taxes


async def read_books(shop, period):
    """Return each day's report figures, cash book sums and cash book entries."""
    totals, book = SqlReportTotals(shop.database), SqlCashBookQueries(shop.database)
    days = defaultdict(lambda: {"report": Counter(), "cash": Counter(), "entries": []})
    assert await totals.refresh(shop.tenant_id, seconds=60)
    figures = await totals.by_day(shop.tenant_id, list(Metric), period)
    expenses = await totals.expenses_by_day(shop.tenant_id, period, ZONE)
    for day, metric, key, value in (*figures, *expenses):
        days[day]["report"][metric, key] = value
    which = shop.tenant_id, period, ZONE, CashBookFilter()
    for each in await book.sums(*which):
        method = None if each.kind == "expense" else METHODS.get(each.method, "link")
        days[each.day]["cash"][each.kind, method] += each.amount
    for entry in (await book.entries(*which, limit=200, cursor=None)).data:
        expense = entry.expense and replace(entry.expense, can_reverse=False)  # not a booked fact
        days[entry.day]["entries"].append(replace(entry, expense=expense))
    return days


def check_books(days, today, steps, taxes, costs):
    model, sums = steps.model, Counter()
    for day, each in days.items():
        sums.update(each["report"])
        net_cash = SalesRow.of(day, each["report"], "IDR").net_cash.amount
        assert net_cash + each["cash"]["expense", None] == each["cash"].total(), day
        assert sum(entry.amount.amount for entry in each["entries"]) == each["cash"].total(), day
    assert days[today]["cash"] == model.cash

    sales = SalesRow.of(today, sums, "IDR")
    sold = [each for each in model.sales if each.state in ("paid", "refunded")]
    applied = sum(each.applied.total() - each.borne.total() for each in model.receipts)
    assert sales.revenue.amount == applied
    assert sales.unapplied.amount == sum(each.unapplied for each in model.receipts)
    assert sales.order_totals.amount == sum(
        e.total - e.taken_off("exchange", "credit") for e in sold
    )
    assert sales.waived.amount == sum(each.waived for each in sold)
    assert sales.orders_paid == sum(not each.is_replacement for each in sold)
    assert GrossProfitRow.of(today, sums, "IDR").net_profit.amount == model.profit(taxes, costs)
    assert ChargesRow.of(today, sums, "IDR").net_tax.amount == sum(taxes.values())
    units = added(each.sold for each in model.sales if each.state == "paid")
    best_sellers = {
        sku: sums[Metric.VARIANT_UNITS, str(key)] for sku, key in steps.variants.items()
    }
    assert best_sellers == {sku: units[sku] for sku in PRICES}


async def check_all_has_ended(shop):
    unfinished = """
        SELECT 'order ' || number FROM orders
        WHERE status NOT IN ('delivered', 'cancelled', 'expired', 'refunded')
        UNION ALL SELECT 'return ' || id FROM returns WHERE status NOT IN ('completed', 'cancelled')
        UNION ALL SELECT 'payment ' || id FROM payments WHERE unapplied > 0
        UNION ALL SELECT 'stock ' || sku FROM variants WHERE reserved > 0
    """
    assert await shop.db.fetch(unfinished) == []


async def play(steps):
    """Take random steps, soon each kind once, and then wind the shop down. Yields after each."""
    done = Counter()
    while done.total() < (STEPS if len(done) == len(WEIGHTS) else 1.5 * STEPS):
        weights = [weight * (1 if done[name] else 10) for name, weight in WEIGHTS.items()]
        [name] = OPENING[done.total() :][:1] or steps.rng.choices(list(WEIGHTS), weights)
        steps.log.append(name)
        try:
            await getattr(steps, name)()
        except NotNow:
            assert done.total() >= len(OPENING)
            steps.log.pop()
        else:
            done[name] += 1
            yield
    assert len(WEIGHTS.keys() - done) <= 5, "steps are hardly ever possible"
    async for _ in steps.wind_down():
        yield


@pytest.mark.parametrize("seed", range(FIRST_SEED, LAST_SEED + 1))
async def test_money_stock_and_past_days_stay_right_whatever_happens(shop, seed):
    steps, days = AllSteps(shop, random.Random(seed)), {}
    await steps.open_shop()
    model, first = steps.model, steps.now.date()
    try:
        async for _ in play(steps):
            await check_money(shop, model)
            await check_stock(shop, model)
            today = steps.now.date()
            before, days = days, await read_books(shop, Period(first, today))
            for day in {*before, *days} - {today}:
                assert days[day] == before[day], day
            taxes, costs = await read_taxes(shop, model), await steps.unit_costs()
            check_books(days, today, steps, taxes, costs)
            async with shop.db.admin() as connection:
                assert await audit_database(connection, bounds=NEVER_LATE, rules=RULES) == []
        await check_all_has_ended(shop)

        await shop.db.execute(
            "INSERT INTO report_changes (tenant_id, subject_id, since)"
            " SELECT tenant_id, id, 'epoch' FROM orders"
        )
        recomputed = await read_books(shop, Period(first, today))
        assert all(recomputed[day] == days[day] for day in {*days, *recomputed})
    except Exception as error:
        error.add_note("\n".join(steps.log))
        raise
