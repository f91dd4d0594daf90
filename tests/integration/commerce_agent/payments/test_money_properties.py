"""Random days of a shop, checked after each step against a model of its money, stock and profit.

The test plays random orders, receipts, near amounts, corrections, returns, refunds, reversals,
couriers' payouts, moves, expenses, other income and price changes. A made-up bank reports its
transfers by REST, feed and file: late, repeatedly and in any order.

The seeds take turns in selling pieces, goods by weight with a pack of them, and pieces with a
carton. The last two have a counted option, and their pack is made, changed and ended on the way.
Goods by weight have any price and cost for a kilo, any weight to the gram, an option that is
charged by its count, and an order step that changes. Later seeds give a kilo other steps.

After every fifth step the test runs the money rules, and checks that no earlier day's figures have
moved. It compares totals, money, stock, net profit, best sellers and spending with a plain model,
which prices each corrected basket on the terms of its order. Each account must equal a list of what
came into it and left it, before and after the daily sums are refreshed, and each reported transfer
must be stored once. The financial summary of a random period must add up, and equal the model's
diary. At the end it takes each order's and return's next step until all have ended.

``MONEY_SEEDS=100-110`` plays other days. A failure prints the steps that led to it, and ``-rP``
shows how often each step and case happened.
"""

import random
from collections import Counter, defaultdict
from dataclasses import asdict, replace
from datetime import UTC, datetime, time, timedelta
from fractions import Fraction

import pytest

from ai_platform.audit import (
    bank_lines,
    books,
    cod,
    orders,
    payment_methods,
    payments,
    returns,
    vouchers,
)
from ai_platform.audit.audit import audit_database
from ai_platform.audit.rules import Bounds
from commerce_agent.application.ports.cash_book import PAYMENT_KINDS, CashBookFilter, CashEntryKind
from commerce_agent.application.ports.reports import Metric
from commerce_agent.application.services.reports.profit_rows import GrossProfitRow
from commerce_agent.application.services.reports.sales_rows import ChargesRow, SalesRow
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.bank_lines.comparisons import (
    SqlBankComparisonQueries,
)
from commerce_agent.infrastructure.persistence.reports.cash_book import SqlCashBookQueries
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from tests.support.audit.auditor import audit_connection
from tests.support.commerce.payments.methods import shop as shop
from tests.support.money.account_steps import OWN_ACCOUNTS
from tests.support.money.accounts import BANKS
from tests.support.money.goods import SKUS, goods_of
from tests.support.money.last_steps import AllSteps
from tests.support.money.records import added
from tests.support.money.seeds import FEW_SEEDS, SEEDS
from tests.support.money.steps import WEIGHTS, ZONE, NotNow, name_of
from tests.support.money.summary import Diary, check_summary
from tests.support.money.supplier import Supplier
from tests.support.net_profit import with_net_profit

STEPS = 110
STEPS_PER_CHANGE = 20
STEPS_PER_REPORT = 5
"""The reports take most of the time. They are also read on each new day."""
OPENING = "place pay_in_full next_day reverse pay_a_part cancel_and_release_the_deposit".split()  # noqa: SIM905 - shorter
"""Every seed begins with these steps, so that the mutants which they catch need no luck."""
ALWAYS_POSSIBLE = {
    "pay_out_any_amount",
    "pay_out_named_parcels",
    "refund_before_the_payout",
    "move_money",
    "earn_other_income",
    "spend",
    "be_confirmed_by_the_bank",
    "get_equal_transfers",
    "pass_the_cut_off",
    "repeat_an_old_reading",
    "undo_a_line",
    "accept_a_near_amount",
    "correct_to_a_near_amount",
}
"""No seed may miss these steps."""
AUDITED = (orders, payments, payment_methods, books, vouchers, returns, cod, bank_lines)
RULES = [rule for area in AUDITED for rule in area.RULES]
NEVER_LATE = Bounds(faults_until=datetime(2999, 1, 1, tzinfo=UTC))
METHODS = {"cash": "cash", "cod": "cash", "bank_transfer": "bank_transfer", "qris": "qris"}
TAX_GIVEN_BACK = """
    SELECT id, (SELECT coalesce(sum(tax::int8), 0)::int8
                FROM jsonb_path_query(refunds, '$.done[*].shares[*].tax') tax) FROM orders
"""
STORED_LINES = """
    SELECT a.number, l.whole_amount, l.day, l.is_explained
    FROM bank_lines l JOIN money_accounts a ON a.id = l.account_id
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
        assert row["courier_holds"] == model.with_courier(sale), sale
        assert row["courier_holds"] == (sale.cod if sale.is_with_courier else 0), sale

    spent = dict(await shop.db.fetch("SELECT id, total_spent FROM customers"))
    assert spent == {each: model.spent_by(each) for each in spent}


async def read_balances(steps, at=None):
    balances = await steps.money_accounts.balances(steps.tenant, at=at)
    assert balances.without_account.amount == 0
    return Counter({name_of(each.account): each.balance.amount for each in balances.accounts})


async def check_accounts(steps):
    assert await read_balances(steps) == steps.model.balances()


async def check_earlier_balances(steps, day):
    """The model does not date what couriers hold, so they are left out."""
    found = await read_balances(steps, datetime.combine(day, time.max, steps.now.tzinfo))
    wanted = steps.model.accounts.balances(until=day)
    assert {e: found[e] for e in OWN_ACCOUNTS} == {e: wanted[e] for e in OWN_ACCOUNTS}, day


async def check_bank_lines(steps):
    """Each reported transfer is stored once, and is explained exactly if the books have it."""
    accounts = steps.model.accounts
    stored = await steps.shop.db.fetch(STORED_LINES)
    reported = {e: (BANKS[e.account], e.amount) for e in accounts.lines if e.is_reported}
    assert Counter(row[:2] for row in stored) == Counter(reported.values())

    by_amount = {row[:2]: row for row in stored}
    for line, key in reported.items():
        row = by_amount[key]
        has_known_day = row["day"] or line.time.date() == steps.now.date()
        if has_known_day and not line.needs_staff and accounts.is_unmistakable(line):
            assert row["is_explained"] == (line.booked == line.amount), line


async def check_difference_to_the_bank(steps):
    """With whole statements, nothing of the difference is put down to a gap or a wrong opening."""
    comparisons = await SqlBankComparisonQueries(steps.shop.database).compare(steps.tenant)
    for compared in comparisons.accounts:
        account = name_of(compared.account)
        if steps.model.accounts.lines_of(account):
            assert compared.bank_balance == steps.model.accounts.at_bank(account), compared
            assert compared.difference.missing_lines == 0, compared
            assert compared.difference.opening_balance == 0, compared


async def check_stock(shop, model):
    on_hand, reserved = model.stock()
    rows = await shop.db.fetch("SELECT * FROM variants WHERE sku = ANY($1)", list(SKUS))
    found = {row["sku"]: (Fraction(row["on_hand"]), Fraction(row["reserved"])) for row in rows}
    steps = model.terms.goods.steps
    assert found == {sku: (on_hand[sku] * steps(sku), reserved[sku] * steps(sku)) for sku in SKUS}
    for row in (row for row in rows if row["cost"] is not None):
        assert Fraction(row["cost"]) * steps(row["sku"]) % 1 == 0, row


async def read_taxes(shop, model):
    """Return each paid order's tax: that of the model's bill, less what its refunds name."""
    given_back = dict(await shop.db.fetch(TAX_GIVEN_BACK))
    taxes = {}
    for sale in (each for each in model.sales if each.state == "paid"):
        taxes[sale] = sale.bill.tax - given_back[sale.id]
        assert 0 <= taxes[sale] <= sale.bill.tax, sale
        if sale.is_plain:
            wanted = sale.bill.tax * sale.bill.share(sale.remaining)
            assert abs(taxes[sale] - wanted) <= 2 * len(sale.entries), sale
    return taxes


async def read_books(shop, period):
    """Return each day's report figures, cash book sums and cash book entries."""
    totals = SqlReportTotals(shop.database)
    book = SqlCashBookQueries(shop.database)
    days = defaultdict(lambda: {"report": Counter(), "cash": Counter(), "entries": []})
    assert await totals.refresh(shop.tenant_id, seconds=60)
    figures = await totals.by_day(shop.tenant_id, list(Metric), period)
    expenses = await totals.expenses_by_day(shop.tenant_id, period, ZONE)
    other = await totals.gains_and_losses_by_day(shop.tenant_id, period, ZONE)
    other = [total for total in other if total.metric != Metric.LATE_EXPENSES]  # not a booked fact
    for day, metric, key, value in (*figures, *expenses, *other):
        days[day]["report"][metric, key] += value
    which = (
        shop.tenant_id,
        period,
        ZONE,
        CashBookFilter(kinds=PAYMENT_KINDS | {CashEntryKind.EXPENSE}),
    )
    for each in await book.sums(*which):
        method = None if each.kind == "expense" else METHODS.get(each.method, "link")
        days[each.day]["cash"][each.kind, method] += each.amount
    for entry in (await book.entries(*which, limit=200, cursor=None)).data:
        expense = entry.expense and replace(entry.expense, can_reverse=False)  # not a booked fact
        days[entry.day]["entries"].append(replace(entry, expense=expense))
    return days


def check_books(days, today, steps, taxes, costs):
    model = steps.model
    sums = Counter()
    for day, each in days.items():
        sums.update(each["report"])
        net_cash = SalesRow.of(day, each["report"], "IDR").net_cash.amount
        assert net_cash + each["cash"]["expense", None] == each["cash"].total(), day
        assert sum(entry.amount.amount for entry in each["entries"]) == each["cash"].total(), day
    assert days[today]["cash"] == model.cash

    sales = SalesRow.of(today, sums, "IDR")
    sold = [each for each in model.sales if each.state in ("paid", "refunded")]
    applied = sum(e.applied.total() - e.borne.total() - e.advanced.total() for e in model.receipts)
    assert sales.revenue.amount == applied
    assert sales.unapplied.amount == sum(each.unapplied for each in model.receipts)
    assert sales.order_totals.amount == sum(
        e.total - e.taken_off("exchange", "credit") for e in sold
    )
    assert sales.waived.amount == sum(each.waived for each in sold)
    assert sales.orders_paid == sum(not each.is_replacement for each in sold)
    profit = with_net_profit(asdict(GrossProfitRow.of(today, sums, "IDR")))
    assert profit["net_profit"]["amount"] == model.profit(taxes, costs)
    assert ChargesRow.of(today, sums, "IDR").net_tax.amount == sum(taxes.values())


async def check_units_sold(steps, period):
    """A variant's total counts its steps, and the product's counts whole units."""
    totals = SqlReportTotals(steps.shop.database)
    found = {}
    for metric in (Metric.VARIANT_UNITS, Metric.PRODUCT_UNITS):
        found |= await totals.units_by_key(steps.tenant, metric, period, limit=10)

    units = added(each.sold for each in steps.model.sales if each.state == "paid")
    wanted = {key: units[sku] * steps.goods.steps(sku) for sku, key in steps.variants.items()}
    wanted[steps.product.id] = sum(units[sku] for sku in SKUS)
    assert {key: Fraction(found.get(str(key), 0)) for key in wanted} == wanted


async def check_unpaid_sales(shop, model, costs):
    given_back = dict(await shop.db.fetch(TAX_GIVEN_BACK))
    waiting = [s for s in model.sales if (s.state, s.stage) == ("confirmed", "delivered")]
    bills = sum(sale.total - sale.taken_off() for sale in waiting)
    profit = sum(model.waiting_profit(s, s.bill.tax - given_back[s.id], costs) for s in waiting)
    totals = await SqlReportTotals(shop.database).unpaid_sales(shop.tenant_id)
    delivered = next((total[1:] for total in totals if total.stage == "delivered"), (0, 0, 0))
    assert delivered == (len(waiting), bills, profit)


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
            steps.model.note_deliveries()
            yield
            is_time_to_change = done.total() % STEPS_PER_CHANGE == len(OPENING)
            if steps.goods.order_steps and is_time_to_change:
                steps.log.append("change_the_order_step")
                await steps.change_the_order_step()
            if steps.goods.pack_counts and is_time_to_change:
                steps.log.append("change_the_pack")
                await steps.change_the_pack()
                if steps.model.pack_count:
                    await steps.sell_the_last_pack()
                yield
    assert len(WEIGHTS.keys() - done) <= 8, "steps are hardly ever possible"
    assert not ALWAYS_POSSIBLE - done.keys()
    steps.cases.update(done)
    async for _ in steps.wind_down():
        yield


async def check_reports(steps, diary, period, before, settled):
    """Refresh the reports and return their days. Those before ``settled`` must be as ``before``."""
    shop = steps.shop
    model = steps.model
    days = await read_books(shop, period)
    await check_accounts(steps)
    await check_earlier_balances(steps, period.last - timedelta(days=len(steps.log) % 3 + 1))
    for day in (each for each in {*before, *days} if each < settled):
        assert days[day] == before[day], day

    taxes = await read_taxes(shop, model)
    costs = await steps.unit_costs()
    check_books(days, period.last, steps, taxes, costs)
    await check_units_sold(steps, period)
    await check_unpaid_sales(shop, model, costs)
    await check_summary(steps, diary, period, costs, random.Random(len(steps.log)))
    async with audit_connection(shop.db) as connection:
        assert await audit_database(connection, bounds=NEVER_LATE, rules=RULES) == []
    return days


@pytest.mark.timeout(300)
@pytest.mark.parametrize(
    "seed", [pytest.param(e, marks=() if e in FEW_SEEDS else pytest.mark.whole) for e in SEEDS]
)
async def test_money_stock_and_past_days_stay_right_whatever_happens(shop, seed):
    steps = AllSteps(shop, random.Random(seed), goods_of(seed))
    days = {}
    await steps.open_shop()
    model = steps.model
    diary = Diary(model, Supplier(steps, seed))
    first = steps.now.date()
    read_on = first
    unread = 0
    try:
        async for _ in play(steps):
            diary.note(steps.now.date())
            await diary.supplier.may_deal()
            await check_money(shop, model)
            await check_stock(shop, model)
            await check_bank_lines(steps)
            await check_accounts(steps)  # the stored daily sums are out of date

            today = steps.now.date()
            settled = read_on if unread else today
            unread += 1
            if unread == STEPS_PER_REPORT or today != read_on or len(steps.log) <= len(OPENING):
                days = await check_reports(steps, diary, Period(first, today), days, settled)
                read_on = today
                unread = 0
        days = await check_reports(steps, diary, Period(first, today), days, today)
        await check_all_has_ended(shop)
        await check_difference_to_the_bank(steps)
        print(dict(steps.cases))  # noqa: T201 - shown by -rP

        await shop.db.execute(
            "INSERT INTO report_changes (tenant_id, subject_id, since)"
            " SELECT tenant_id, id, 'epoch' FROM orders"
        )
        recomputed = await read_books(shop, Period(first, today))
        assert all(recomputed[day] == days[day] for day in {*days, *recomputed})
    except Exception as error:
        error.add_note("\n".join(steps.log))
        raise
