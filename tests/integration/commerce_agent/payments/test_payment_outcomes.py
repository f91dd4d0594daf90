"""Money that comes late, twice, wrong or not at all: each has one defined end, and one ticket."""

from collections import Counter
from datetime import date
from itertools import permutations

import asyncpg
import pytest

from commerce_agent.application.ports.payments.gateway import TransactionState
from commerce_agent.application.services.reports.figures import Sums
from commerce_agent.application.services.reports.profit_rows import GrossProfitRow
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.payments import PaymentStatus
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from shared.kernel.money import Money
from tests.support import rows
from tests.support.commerce.payments.shop import PRICE, PaymentEnv, an_account
from tests.support.fakes.memory_provider import MemoryProvider

_S = TransactionState
TOTAL = 2 * PRICE


async def test_a_webhook_makes_us_ask_and_the_answer_pays_the_order(
    payment_env: PaymentEnv,
) -> None:
    order, payment = await payment_env.started()
    payment_env.provider.pay(payment.reference)

    await payment_env.notify(payment.reference)
    assert await payment_env.work() == ["inbox.midtrans", "payment.check"]

    assert await payment_env.standing(order) == ("paid", 8, 0)
    assert await payment_env.money() == {"captured": TOTAL, "allocated": -TOTAL}
    assert await payment_env.tickets() == []


async def test_a_webhook_alone_pays_nothing(payment_env: PaymentEnv) -> None:
    """Its signature is right and it says "settlement"; the provider knows of no money."""
    order, payment = await payment_env.started()

    await payment_env.notify(
        payment.reference, transaction_status="settlement", gross_amount="130000.00"
    )
    await payment_env.work()

    assert await payment_env.standing(order) == ("confirmed", 10, 2)
    assert await payment_env.money() == {}


async def test_with_all_webhooks_lost_the_poller_finds_the_money(payment_env: PaymentEnv) -> None:
    order, payment = await payment_env.started()
    await payment_env.later(minutes=10)
    payment_env.provider.pay(payment.reference)

    await payment_env.work()
    await payment_env.later(minutes=15)
    await payment_env.work()

    assert await payment_env.standing(order) == ("paid", 8, 0)


@pytest.mark.quick
async def test_paid_after_expiry_the_order_takes_its_units_anew(payment_env: PaymentEnv) -> None:
    order, payment = await payment_env.started()
    await payment_env.later(minutes=61)
    await payment_env.work()
    assert await payment_env.standing(order) == ("expired", 10, 0)

    payment_env.provider.pay(payment.reference)
    await payment_env.notify(payment.reference)
    await payment_env.work()

    assert await payment_env.standing(order) == ("paid", 8, 0)
    assert await payment_env.tickets() == []


async def test_paid_after_expiry_and_sold_out_the_money_is_to_be_refunded(
    payment_env: PaymentEnv,
) -> None:
    order, payment = await payment_env.started(quantity=6)
    await payment_env.later(minutes=61)
    await payment_env.work()
    await payment_env.confirmed(quantity=5)

    payment_env.provider.pay(payment.reference)
    await payment_env.notify(payment.reference)
    await payment_env.work()

    assert await payment_env.standing(order) == ("expired", 10, 5)
    assert await payment_env.money() == {"captured": 6 * PRICE, "unapplied": -6 * PRICE}
    assert await payment_env.tickets() == ["paid_after_expiry"]


async def test_paid_after_cancellation_the_money_is_to_be_refunded(payment_env: PaymentEnv) -> None:
    order, payment = await payment_env.started()
    await payment_env.orders.cancel(payment_env.tenant_id, order.id, actor="customer")
    payment_env.provider.pay(payment.reference)

    await payment_env.notify(payment.reference)
    await payment_env.work()

    assert await payment_env.standing(order) == ("cancelled", 10, 0)
    assert await payment_env.money() == {"captured": TOTAL, "unapplied": -TOTAL}
    assert await payment_env.tickets() == ["paid_after_cancellation"]


async def test_paid_twice_the_second_payment_is_unapplied_and_never_vanishes(
    payment_env: PaymentEnv,
) -> None:
    order, first = await payment_env.started()
    payment_env.provider.say(first.reference, _S.EXPIRED)
    await payment_env.payments.status(payment_env.tenant_id, order.id)
    second = await payment_env.payments.start(payment_env.tenant_id, order.id)
    payment_env.provider.pay(second.reference)
    payment_env.provider.pay(first.reference)  # a transfer that was under way

    for payment in (second, first, first):
        await payment_env.notify(payment.reference)
        await payment_env.work()

    assert await payment_env.standing(order) == ("paid", 8, 0)
    assert await payment_env.money() == {
        "captured": 2 * TOTAL,
        "allocated": -TOTAL,
        "unapplied": -TOTAL,
    }
    assert await payment_env.tickets() == ["paid_twice"]


async def test_paid_through_an_old_page_the_new_one_is_closed(payment_env: PaymentEnv) -> None:
    order, first = await payment_env.started()
    payment_env.provider.say(first.reference, _S.EXPIRED)
    await payment_env.payments.status(payment_env.tenant_id, order.id)
    second = await payment_env.payments.start(payment_env.tenant_id, order.id)
    payment_env.provider.say(second.reference, _S.PENDING)

    payment_env.provider.pay(first.reference)
    await payment_env.notify(first.reference)
    await payment_env.work()

    assert await payment_env.standing(order) == ("paid", 8, 0)
    assert (await payment_env.payment(second)).status is PaymentStatus.EXPIRED
    assert payment_env.provider.statuses[second.reference].state is _S.EXPIRED


async def test_two_payments_under_one_reference_are_both_counted(payment_env: PaymentEnv) -> None:
    _, payment = await payment_env.started()
    payment_env.provider.pay(payment.reference)
    await payment_env.notify(payment.reference)
    await payment_env.work()

    payment_env.provider.pay(payment.reference, provider_id="trx-2")
    for _ in range(2):
        await payment_env.notify(payment.reference)
        await payment_env.work()

    assert await payment_env.money() == {
        "captured": 2 * TOTAL,
        "allocated": -TOTAL,
        "unapplied": -TOTAL,
    }
    assert await payment_env.tickets() == ["paid_twice"]


@pytest.mark.parametrize(
    ("paid", "trouble"),
    [
        (Money(TOTAL - 1, "IDR"), "underpaid"),
        (Money(1, "IDR"), "underpaid"),
        (Money(TOTAL + 1, "IDR"), "overpaid"),
        (Money(TOTAL, "USD"), "wrong_currency"),
    ],
)
async def test_only_exactly_what_was_asked_for_pays_an_order(
    payment_env: PaymentEnv, paid: Money, trouble: str
) -> None:
    order, payment = await payment_env.started()
    payment_env.provider.pay(payment.reference, paid)

    await payment_env.notify(payment.reference)
    await payment_env.work()

    assert await payment_env.standing(order) == ("confirmed", 10, 2)
    assert await payment_env.money() == {"captured": paid.amount, "unapplied": -paid.amount}
    assert await payment_env.tickets() == [trouble]
    other = await payment_env.payments.start(payment_env.tenant_id, order.id)
    assert other.reference.endswith("-B")


async def test_sandbox_payment_does_not_pay_a_real_order(payment_env: PaymentEnv) -> None:
    """The code alone: the database would refuse it too."""
    order, payment = await payment_env.started()
    await payment_env.db.execute("ALTER TABLE payments DISABLE TRIGGER payments_follow_the_graph")
    payment_env.provider.is_production = True
    payment_env.provider.pay(payment.reference)

    await payment_env.notify(payment.reference)
    await payment_env.work()
    await payment_env.payments.status(
        payment_env.tenant_id, order.id
    )  # whoever asks hears the same

    assert await payment_env.standing(order) == ("confirmed", 10, 2)
    assert await payment_env.money() == {}
    assert await payment_env.tickets() == ["wrong_environment"]
    await payment_env.db.execute("ALTER TABLE payments ENABLE TRIGGER payments_follow_the_graph")


async def test_a_sandbox_event_on_a_production_attempt_changes_nothing(
    payment_env: PaymentEnv,
) -> None:
    real = await an_account(payment_env.db, payment_env.tenant_id, is_production=True)
    play = payment_env.account
    provider = MemoryProvider(is_production=True)
    payment_env.gateways.accounts = {
        real.id: (real, provider),
        play.id: payment_env.gateways.accounts[play.id],
    }
    order, payment = await payment_env.started()
    payment_env.provider.pay(
        payment.reference, Money(TOTAL, "IDR")
    )  # in the sandbox, by somebody clever

    await payment_env.notify(payment.reference)
    await payment_env.work()

    assert await payment_env.standing(order) == ("confirmed", 10, 2)
    assert await payment_env.money() == {}
    assert await payment_env.tickets() == ["wrong_environment"]


async def test_an_unknown_reference_with_money_is_shown_and_without_is_not(
    payment_env: PaymentEnv,
) -> None:
    await payment_env.notify("TOKO-SEBELAH-1")
    await payment_env.work()
    assert await payment_env.db.fetchval("SELECT count(*) FROM tickets") == 0

    payment_env.provider.pay("TOKO-SEBELAH-1", Money(10_000, "IDR"))
    for _ in range(2):
        await payment_env.notify("TOKO-SEBELAH-1")
        await payment_env.work()

    [ticket] = await payment_env.db.fetch("SELECT subject FROM tickets")
    assert ticket["subject"] == "A payment of Rp10.000 that belongs to no order"
    parked = await payment_env.db.fetch("SELECT state, reason FROM inbox_events")
    assert {tuple(row) for row in parked} == {("parked", "unknown_reference")}


async def test_settlement_then_deny_takes_the_order_back(payment_env: PaymentEnv) -> None:
    order, payment = await payment_env.started()
    payment_env.provider.pay(payment.reference)
    await payment_env.notify(payment.reference)
    await payment_env.work()

    payment_env.provider.say(payment.reference, _S.FAILED)
    await payment_env.notify(payment.reference)
    await payment_env.work()

    assert (await payment_env.payment(payment)).status is PaymentStatus.REVERSED
    assert await payment_env.standing(order) == ("refunded", 10, 0)
    assert await payment_env.money() == {}
    assert await payment_env.tickets() == ["reversed"]


@pytest.mark.parametrize(("is_shipped", "lost"), [(False, 0), (True, 80_000)])
async def test_a_reversed_sale_costs_the_goods_that_have_left(
    payment_env: PaymentEnv, is_shipped: bool, lost: int
) -> None:
    await payment_env.db.execute("UPDATE variants SET cost = 40000")
    order, payment = await payment_env.started()
    tenant = payment_env.tenant_id
    payment_env.provider.pay(payment.reference)
    await payment_env.checks.check(tenant, payment.id)
    if is_shipped:
        await payment_env.orders.ship(tenant, order.id)

    payment_env.provider.say(payment.reference, _S.FAILED)
    await payment_env.checks.check(tenant, payment.id)

    sums: Sums = Counter()
    for each in (await SqlReportTotals(payment_env.database).figures(tenant, [order.id]))[order.id]:
        sums[each.metric, each.key] += each.value
    profit = GrossProfitRow.of(date.min, sums, "IDR")
    assert (profit.gross_profit.amount, profit.net_profit.amount) == (0, -lost)


async def test_a_refund_in_part_and_then_in_full_at_the_provider_is_taken_over(
    payment_env: PaymentEnv,
) -> None:
    order, payment = await payment_env.started()
    payment_env.provider.pay(payment.reference)
    await payment_env.notify(payment.reference)
    await payment_env.work()

    payment_env.provider.say(payment.reference, _S.PARTLY_REFUNDED, refunded=30_000)
    await payment_env.notify(payment.reference)
    await payment_env.work()
    assert await payment_env.standing(order) == ("paid", 8, 0)
    assert await payment_env.money() == {
        "captured": TOTAL,
        "refunded": -30_000,
        "allocated": 30_000 - TOTAL,
    }
    assert await payment_env.spent() == (1, TOTAL - 30_000)

    payment_env.provider.say(payment.reference, _S.REFUNDED)
    await payment_env.notify(payment.reference)
    await payment_env.work()
    assert await payment_env.spent() == (0, 0)
    assert await payment_env.standing(order) == ("refunded", 10, 0)
    assert await payment_env.money() == {"captured": TOTAL, "refunded": -TOTAL}
    assert await payment_env.tickets() == ["refunded_elsewhere"]


async def test_goods_that_have_left_do_not_come_back_with_the_money(
    payment_env: PaymentEnv,
) -> None:
    order, payment = await payment_env.started()
    payment_env.provider.pay(payment.reference)
    await payment_env.payments.status(payment_env.tenant_id, order.id)
    await payment_env.orders.ship(payment_env.tenant_id, order.id)

    await payment_env.payments.refund(payment_env.tenant_id, payment.id, actor="Rina")

    assert await payment_env.standing(order) == ("refunded", 8, 0)


async def test_a_chargeback_is_shown_and_moves_nothing_until_it_is_decided(
    payment_env: PaymentEnv,
) -> None:
    order, payment = await payment_env.started()
    for state in (_S.PAID, _S.DISPUTED, _S.DISPUTED):
        payment_env.provider.say(payment.reference, state)
        await payment_env.notify(payment.reference)
        await payment_env.work()
    assert (await payment_env.payment(payment)).status is PaymentStatus.DISPUTED
    assert await payment_env.standing(order) == ("paid", 8, 0)
    assert await payment_env.tickets() == ["disputed"]

    payment_env.provider.say(payment.reference, _S.PAID)
    await payment_env.notify(payment.reference)
    await payment_env.work()
    assert (await payment_env.payment(payment)).status is PaymentStatus.PAID


async def test_a_chargeback_of_last_month_is_found_without_a_webhook(
    payment_env: PaymentEnv,
) -> None:
    _, payment = await payment_env.started()
    payment_env.provider.pay(payment.reference)
    await payment_env.notify(payment.reference)
    await payment_env.work()
    for day in range(40):
        if day == 25:
            payment_env.provider.say(payment.reference, _S.DISPUTED)
        await payment_env.later(days=1)
        await payment_env.work()

    assert (await payment_env.payment(payment)).status is PaymentStatus.DISPUTED
    assert await payment_env.tickets() == ["disputed"]
    assert sum(call.startswith("status") for call in payment_env.provider.calls) < 25


async def test_a_hold_waits_while_the_provider_is_silent_and_staff_see_it(
    payment_env: PaymentEnv,
) -> None:
    order, payment = await payment_env.started()
    payment_env.provider.say(payment.reference, _S.PENDING)
    payment_env.provider.away = True
    await payment_env.later(minutes=61)
    await payment_env.work()
    assert await payment_env.standing(order) == ("confirmed", 10, 2)
    assert await payment_env.tickets() == ["provider_silent"]

    payment_env.provider.away = False
    payment_env.provider.pay(payment.reference)
    await payment_env.later(minutes=6)
    await payment_env.work()
    assert await payment_env.standing(order) == ("paid", 8, 0)


async def test_a_provider_that_stays_silent_holds_goods_for_two_hours(
    payment_env: PaymentEnv,
) -> None:
    order, _ = await payment_env.started()
    payment_env.provider.away = True
    for _ in range(24):
        await payment_env.later(minutes=10)
        await payment_env.work()
        if (await payment_env.standing(order))[0] != "confirmed":
            break

    assert payment_env.seconds / 60 == 180
    assert await payment_env.standing(order) == ("expired", 10, 0)
    assert await payment_env.tickets() == ["provider_silent"]


async def test_before_goods_are_free_again_the_provider_ends_the_page(
    payment_env: PaymentEnv,
) -> None:
    order, payment = await payment_env.started()
    payment_env.provider.say(payment.reference, _S.PENDING)
    await payment_env.db.execute("DELETE FROM queue_messages WHERE kind = 'payment.check'")
    await payment_env.later(minutes=61)

    await payment_env.work()

    assert payment_env.provider.calls[-1] == f"expire {payment.reference}"
    assert await payment_env.standing(order) == ("expired", 10, 0)
    assert (await payment_env.payment(payment)).status is PaymentStatus.EXPIRED


async def test_money_needs_evidence_and_books_that_balance(payment_env: PaymentEnv) -> None:
    """The database refuses what no code should do."""
    await payment_env.started()
    entry = (
        "INSERT INTO ledger_entries (tenant_id, id, posting_id, payment_id, account, amount,"
        " currency) SELECT tenant_id, id, id, id, 'captured', 5, 'IDR' FROM payments"
    )
    for statement, refusal in (
        ("UPDATE payments SET status = 'paid', captured = 5, allocated = 5", "no provider said"),
        ("UPDATE payments SET refunded = -5, unapplied = 5", "ck_payments_balance"),
        ("UPDATE payments SET status = 'starting'", "cannot go from open"),
        (entry, "does not come to zero"),
    ):
        with pytest.raises(asyncpg.CheckViolationError, match=refusal):
            await payment_env.db.execute(statement)


async def test_only_a_denial_after_the_money_undoes_it(payment_env: PaymentEnv) -> None:
    for number, said in enumerate(permutations((_S.FAILED, _S.PAID, _S.EXPIRED))):
        customer = CustomerId(
            await rows.a_customer(payment_env.db, payment_env.tenant_id, address=f"{number}")
        )
        order = await payment_env.confirmed(quantity=1, customer=customer)
        payment = await payment_env.payments.start(payment_env.tenant_id, order.id)
        for state in (*said, _S.PENDING):
            payment_env.provider.say(payment.reference, state)
            await payment_env.checks.check(payment_env.tenant_id, payment.id)
        undone = said.index(_S.FAILED) > said.index(_S.PAID)
        kept = await payment_env.payment(payment)
        assert kept.balance.allocated == (0 if undone else PRICE), said
        assert kept.status is (PaymentStatus.REVERSED if undone else PaymentStatus.PAID), said
        assert (await payment_env.standing(order))[0] == ("refunded" if undone else "paid"), said
    assert await payment_env.tickets() == ["reversed"] * 3
