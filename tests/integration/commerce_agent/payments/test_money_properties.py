"""Random days of a shop, checked after each step against a model of its money and stock.

``MONEY_SEEDS=100-110`` plays other days. A failure prints the steps that led to it.
"""

import os
import random
from collections import Counter, defaultdict
from datetime import UTC, datetime

import pytest

from ai_platform.audit import books, orders, payment_methods, payments, returns, vouchers
from ai_platform.audit.audit import audit_database
from ai_platform.audit.rules import Bounds
from commerce_agent.application.ports.cash_book import CashBookFilter
from commerce_agent.application.ports.reports import Metric
from commerce_agent.application.services.reports.figures import SalesRow
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.reports.cash_book import SqlCashBookQueries
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from tests.support.commerce.payments.methods import shop as shop
from tests.support.money.model import ON_HAND
from tests.support.money.return_steps import StepsWithReturns
from tests.support.money.steps import PRICES, WEIGHTS, ZONE, NotNow

pytestmark = pytest.mark.slow

FIRST_SEED, LAST_SEED = map(int, os.environ.get("MONEY_SEEDS", "1-2").split("-"))
STEPS = 120
RULES = [
    r for each in (orders, payments, payment_methods, books, vouchers, returns) for r in each.RULES
]
NEVER_LATE = Bounds(faults_until=datetime(2999, 1, 1, tzinfo=UTC))


async def check_money(shop, model):
    rows = {row["id"]: row for row in await shop.db.fetch("SELECT * FROM payments")}
    for receipt in model.receipts:
        row = rows.pop(receipt.id)
        found = row["captured"], row["allocated"], row["unapplied"], row["refunded"]
        wanted = receipt.received, receipt.applied.total(), receipt.unapplied, receipt.returned
        assert found == wanted, receipt
        assert found[0] == sum(found[1:]), receipt
    assert not any(row["captured"] for row in rows.values())

    rows = {row["id"]: row for row in await shop.db.fetch("SELECT * FROM orders")}
    for sale in model.sales:
        row = rows[sale.id]
        found = row["status"], row["fulfilment_status"], row["paid"]
        assert found == (sale.status, sale.stage, model.paid(sale)), sale


async def check_stock(shop, model):
    deducted, reserved = model.stock()
    rows = await shop.db.fetch("SELECT * FROM variants WHERE sku = ANY($1)", list(PRICES))
    found = {row["sku"]: (ON_HAND - row["on_hand"], row["reserved"]) for row in rows}
    assert found == {sku: (deducted[sku], reserved[sku]) for sku in PRICES}


async def read_books(shop, period):
    """Return each day's report figures, cash book sums and cash book entries."""
    totals, book = SqlReportTotals(shop.database), SqlCashBookQueries(shop.database)
    days = defaultdict(lambda: {"report": Counter(), "cash": Counter(), "entries": []})
    assert await totals.refresh(shop.tenant_id, seconds=60)
    for day, metric, key, value in await totals.by_day(shop.tenant_id, list(Metric), period):
        days[day]["report"][metric, key] = value
    which = shop.tenant_id, period, ZONE, CashBookFilter()
    for each in await book.sums(*which):
        days[each.day]["cash"][each.kind] += each.amount
    for entry in (await book.entries(*which, limit=200, cursor=None)).data:
        days[entry.day]["entries"].append(entry)
    return days


def check_books(days, today, model):
    rows = [SalesRow.of(day, each["report"], "IDR") for day, each in days.items()]
    for row in rows:
        listed = sum(each.amount.amount for each in days[row.date]["entries"])
        assert row.net_cash.amount == days[row.date]["cash"].total() == listed, row.date
    assert days[today]["cash"] == model.cash

    def total(name):
        return sum(getattr(row, name).amount for row in rows)

    sold = [each for each in model.sales if each.state in ("paid", "refunded")]
    assert total("revenue") == sum(map(model.paid, model.sales))
    assert total("unapplied") == sum(each.unapplied for each in model.receipts)
    assert total("order_totals") == sum(each.total - each.exchanged for each in sold)
    assert total("waived") + total("collection_fees") == sum(each.written_off for each in sold)
    units = sum(
        n for each in days.values() for (m, _), n in each["report"].items() if m == "variant_units"
    )
    paid = [each for each in model.sales if each.state == "paid"]
    assert units == sum(each.units.total() - each.exchanged_units for each in paid)
    assert sum(row.orders_paid for row in rows) == sum(not each.is_replacement for each in sold)


@pytest.mark.parametrize("seed", range(FIRST_SEED, LAST_SEED + 1))
async def test_money_stock_and_past_days_stay_right_whatever_happens(shop, seed):
    steps, done, days = StepsWithReturns(shop, random.Random(seed)), Counter(), {}
    await steps.open_shop()
    model, first = steps.model, steps.now.date()
    try:
        while done.total() < STEPS or (len(done) < len(WEIGHTS) and done.total() < 2 * STEPS):
            weights = [weight * (1 if done[name] else 10) for name, weight in WEIGHTS.items()]
            [name], yesterday = steps.rng.choices(list(WEIGHTS), weights), steps.now.date()
            steps.log.append(name)
            try:
                await getattr(steps, name)()
            except NotNow:
                steps.log.pop()
                continue
            done[name] += 1
            if (today := steps.now.date()) != yesterday:
                model.cash.clear()

            await check_money(shop, model)
            await check_stock(shop, model)
            before, days = days, await read_books(shop, Period(first, today))
            for day in {*before, *days} - {today}:
                assert days[day] == before[day], day
            check_books(days, today, model)
            async with shop.db.admin() as connection:
                assert await audit_database(connection, bounds=NEVER_LATE, rules=RULES) == []

        await shop.db.execute(
            "INSERT INTO report_changes (tenant_id, subject_id, since)"
            " SELECT tenant_id, id, 'epoch' FROM orders"
        )
        recomputed = await read_books(shop, Period(first, today))
        assert all(recomputed[day] == days[day] for day in {*days, *recomputed})
    except Exception as error:
        error.add_note("\n".join(steps.log))
        raise
    assert set(done) == set(WEIGHTS)
