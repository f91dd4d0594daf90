"""Money that comes late, twice, wrong or not at all: each has one defined end, and one ticket.

The table "Payment outcomes" in docs/payments.md names these tests.
"""

from itertools import permutations
from typing import Any

import asyncpg
import pytest

from commerce_agent.application.ports.payments.gateway import TransactionState
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.payment_status import PaymentStatus
from shared.kernel.money import Money
from tests.integration.commerce_agent.payments.conftest import PRICE, Till, an_account
from tests.support import rows
from tests.support.memory_provider import MemoryProvider

_S = TransactionState
TOTAL = 2 * PRICE


async def test_a_webhook_makes_us_ask_and_the_answer_pays_the_order(till: Till) -> None:
    order, payment = await till.started()
    till.provider.pay(payment.reference)

    await till.notify(payment.reference)
    assert await till.work() == ["inbox.midtrans", "payment.check"]

    assert await till.standing(order) == ("paid", 8, 0)
    assert await till.money() == {"captured": TOTAL, "allocated": -TOTAL}
    assert await till.tickets() == []


async def test_a_webhook_alone_pays_nothing(till: Till) -> None:
    """Its signature is right and it says "settlement"; the provider knows of no money."""
    order, payment = await till.started()

    await till.notify(payment.reference, transaction_status="settlement", gross_amount="130000.00")
    await till.work()

    assert await till.standing(order) == ("confirmed", 10, 2)
    assert await till.money() == {}


async def test_with_all_webhooks_lost_the_poller_finds_the_money(till: Till) -> None:
    order, payment = await till.started()
    await till.later(minutes=10)
    till.provider.pay(payment.reference)

    await till.work()
    await till.later(minutes=15)
    await till.work()

    assert await till.standing(order) == ("paid", 8, 0)


async def test_paid_after_expiry_the_order_takes_its_units_anew(till: Till) -> None:
    order, payment = await till.started()
    await till.later(minutes=61)
    await till.work()
    assert await till.standing(order) == ("expired", 10, 0)

    till.provider.pay(payment.reference)
    await till.notify(payment.reference)
    await till.work()

    assert await till.standing(order) == ("paid", 8, 0)
    assert await till.tickets() == []


async def test_paid_after_expiry_and_sold_out_the_money_is_to_be_refunded(till: Till) -> None:
    order, payment = await till.started(quantity=6)
    await till.later(minutes=61)
    await till.work()
    await till.confirmed(quantity=5)

    till.provider.pay(payment.reference)
    await till.notify(payment.reference)
    await till.work()

    assert await till.standing(order) == ("expired", 10, 5)
    assert await till.money() == {"captured": 6 * PRICE, "unapplied": -6 * PRICE}
    assert await till.tickets() == ["paid_after_expiry"]


async def test_paid_after_cancellation_the_money_is_to_be_refunded(till: Till) -> None:
    order, payment = await till.started()
    await till.orders.cancel(till.tenant_id, order.id, actor="customer")
    till.provider.pay(payment.reference)

    await till.notify(payment.reference)
    await till.work()

    assert await till.standing(order) == ("cancelled", 10, 0)
    assert await till.money() == {"captured": TOTAL, "unapplied": -TOTAL}
    assert await till.tickets() == ["paid_after_cancellation"]


async def test_paid_twice_the_second_payment_is_unapplied_and_never_vanishes(till: Till) -> None:
    order, first = await till.started()
    till.provider.say(first.reference, _S.EXPIRED)
    await till.payments.status(till.tenant_id, order.id)
    second = await till.payments.start(till.tenant_id, order.id)
    till.provider.pay(second.reference)
    till.provider.pay(first.reference)  # a transfer that was under way

    for payment in (second, first, first):
        await till.notify(payment.reference)
        await till.work()

    assert await till.standing(order) == ("paid", 8, 0)
    assert await till.money() == {
        "captured": 2 * TOTAL,
        "allocated": -TOTAL,
        "unapplied": -TOTAL,
    }
    assert await till.tickets() == ["paid_twice"]


async def test_paid_through_an_old_page_the_new_one_is_closed(till: Till) -> None:
    order, first = await till.started()
    till.provider.say(first.reference, _S.EXPIRED)
    await till.payments.status(till.tenant_id, order.id)
    second = await till.payments.start(till.tenant_id, order.id)
    till.provider.say(second.reference, _S.PENDING)

    till.provider.pay(first.reference)
    await till.notify(first.reference)
    await till.work()

    assert await till.standing(order) == ("paid", 8, 0)
    assert (await till.payment(second)).status is PaymentStatus.EXPIRED
    assert till.provider.statuses[second.reference].state is _S.EXPIRED


async def test_two_payments_under_one_reference_are_both_counted(till: Till) -> None:
    _, payment = await till.started()
    till.provider.pay(payment.reference)
    await till.notify(payment.reference)
    await till.work()

    till.provider.pay(payment.reference, provider_id="trx-2")
    for _ in range(2):
        await till.notify(payment.reference)
        await till.work()

    assert await till.money() == {
        "captured": 2 * TOTAL,
        "allocated": -TOTAL,
        "unapplied": -TOTAL,
    }
    assert await till.tickets() == ["paid_twice"]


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
    till: Till, paid: Money, trouble: str
) -> None:
    order, payment = await till.started()
    till.provider.pay(payment.reference, paid)

    await till.notify(payment.reference)
    await till.work()

    assert await till.standing(order) == ("confirmed", 10, 2)
    assert await till.money() == {"captured": paid.amount, "unapplied": -paid.amount}
    assert await till.tickets() == [trouble]
    other = await till.payments.start(till.tenant_id, order.id)
    assert other.reference.endswith("-B")


async def test_play_money_does_not_pay_a_real_order(till: Till) -> None:
    """The code alone: the database would refuse it too."""
    order, payment = await till.started()
    await till.db.execute("ALTER TABLE payments DISABLE TRIGGER payments_follow_the_graph")
    till.provider.is_production = True
    till.provider.pay(payment.reference)

    await till.notify(payment.reference)
    await till.work()
    await till.payments.status(till.tenant_id, order.id)  # whoever asks hears the same

    assert await till.standing(order) == ("confirmed", 10, 2)
    assert await till.money() == {}
    assert await till.tickets() == ["wrong_environment"]
    await till.db.execute("ALTER TABLE payments ENABLE TRIGGER payments_follow_the_graph")


async def test_a_sandbox_event_on_a_production_attempt_changes_nothing(till: Till) -> None:
    real = await an_account(till.db, till.tenant_id, is_production=True)
    play, provider = till.account, MemoryProvider(is_production=True)
    till.gateways.accounts = {
        real.id: (real, provider),
        play.id: till.gateways.accounts[play.id],
    }
    order, payment = await till.started()
    till.provider.pay(payment.reference, Money(TOTAL, "IDR"))  # in the sandbox, by somebody clever

    await till.notify(payment.reference)
    await till.work()

    assert await till.standing(order) == ("confirmed", 10, 2)
    assert await till.money() == {}
    assert await till.tickets() == ["wrong_environment"]


async def test_an_unknown_reference_with_money_is_shown_and_without_is_not(till: Till) -> None:
    await till.notify("TOKO-SEBELAH-1")
    await till.work()
    assert await till.db.fetchval("SELECT count(*) FROM tickets") == 0

    till.provider.pay("TOKO-SEBELAH-1", Money(10_000, "IDR"))
    for _ in range(2):
        await till.notify("TOKO-SEBELAH-1")
        await till.work()

    [ticket] = await till.db.fetch("SELECT subject FROM tickets")
    assert ticket["subject"] == "A payment of Rp10.000 that belongs to no order"
    parked = await till.db.fetch("SELECT state, reason FROM inbox_events")
    assert {tuple(row) for row in parked} == {("parked", "unknown_reference")}


async def test_settlement_then_deny_takes_the_order_back(till: Till) -> None:
    order, payment = await till.started()
    till.provider.pay(payment.reference)
    await till.notify(payment.reference)
    await till.work()

    till.provider.say(payment.reference, _S.FAILED)
    await till.notify(payment.reference)
    await till.work()

    assert (await till.payment(payment)).status is PaymentStatus.REVERSED
    assert await till.standing(order) == ("refunded", 10, 0)
    assert await till.money() == {}
    assert await till.tickets() == ["reversed"]


async def test_a_reversal_that_nobody_told_is_found(till: Till) -> None:
    order, payment = await till.started()
    till.provider.pay(payment.reference)
    await till.notify(payment.reference)
    await till.work()
    till.provider.say(payment.reference, _S.FAILED)

    await till.later(minutes=6)
    await till.work()

    assert await till.standing(order) == ("refunded", 10, 0)


async def test_deny_then_settlement_is_paid(till: Till) -> None:
    order, payment = await till.started()
    for state in (_S.FAILED, _S.FAILED, _S.PAID):
        till.provider.say(payment.reference, state)
        await till.notify(payment.reference)
        await till.work()

    assert await till.standing(order) == ("paid", 8, 0)
    assert await till.tickets() == []


async def test_a_refund_in_part_and_then_in_full_at_the_provider_is_taken_over(till: Till) -> None:
    order, payment = await till.started()
    till.provider.pay(payment.reference)
    await till.notify(payment.reference)
    await till.work()

    till.provider.say(payment.reference, _S.PARTLY_REFUNDED, refunded=30_000)
    await till.notify(payment.reference)
    await till.work()
    assert await till.standing(order) == ("paid", 8, 0)
    assert await till.money() == {
        "captured": TOTAL,
        "refunded": -30_000,
        "allocated": 30_000 - TOTAL,
    }
    assert await till.spent() == (1, TOTAL - 30_000)

    till.provider.say(payment.reference, _S.REFUNDED)
    await till.notify(payment.reference)
    await till.work()
    assert await till.spent() == (0, 0)
    assert await till.standing(order) == ("refunded", 10, 0)
    assert await till.money() == {"captured": TOTAL, "refunded": -TOTAL}
    assert await till.tickets() == ["refunded_elsewhere"]


async def test_goods_that_have_left_do_not_come_back_with_the_money(till: Till) -> None:
    order, payment = await till.started()
    till.provider.pay(payment.reference)
    await till.payments.status(till.tenant_id, order.id)
    await till.orders.ship(till.tenant_id, order.id)

    await till.payments.refund(till.tenant_id, payment.id, actor="Rina")

    assert await till.standing(order) == ("refunded", 8, 0)


async def test_a_chargeback_is_shown_and_moves_nothing_until_it_is_decided(till: Till) -> None:
    order, payment = await till.started()
    for state in (_S.PAID, _S.DISPUTED, _S.DISPUTED):
        till.provider.say(payment.reference, state)
        await till.notify(payment.reference)
        await till.work()
    assert (await till.payment(payment)).status is PaymentStatus.DISPUTED
    assert await till.standing(order) == ("paid", 8, 0)
    assert await till.tickets() == ["disputed"]

    till.provider.say(payment.reference, _S.PAID)
    await till.notify(payment.reference)
    await till.work()
    assert (await till.payment(payment)).status is PaymentStatus.PAID


async def test_a_chargeback_of_last_month_is_found_without_a_webhook(till: Till) -> None:
    _, payment = await till.started()
    till.provider.pay(payment.reference)
    await till.notify(payment.reference)
    await till.work()
    for day in range(40):
        if day == 25:
            till.provider.say(payment.reference, _S.DISPUTED)
        await till.later(days=1)
        await till.work()

    assert (await till.payment(payment)).status is PaymentStatus.DISPUTED
    assert await till.tickets() == ["disputed"]
    assert sum(call.startswith("status") for call in till.provider.calls) < 25


async def test_a_hold_waits_while_the_provider_is_silent_and_staff_see_it(till: Till) -> None:
    order, payment = await till.started()
    till.provider.say(payment.reference, _S.PENDING)
    till.provider.away = True
    await till.later(minutes=61)
    await till.work()
    assert await till.standing(order) == ("confirmed", 10, 2)
    assert await till.tickets() == ["provider_silent"]

    till.provider.away = False
    till.provider.pay(payment.reference)
    await till.later(minutes=6)
    await till.work()
    assert await till.standing(order) == ("paid", 8, 0)


async def test_a_provider_that_stays_silent_holds_goods_for_two_hours(till: Till) -> None:
    order, _ = await till.started()
    till.provider.away = True
    for _ in range(24):
        await till.later(minutes=10)
        await till.work()
        if (await till.standing(order))[0] != "confirmed":
            break

    assert till.seconds / 60 == 180
    assert await till.standing(order) == ("expired", 10, 0)
    assert await till.tickets() == ["provider_silent"]


async def test_before_goods_are_free_again_the_provider_ends_the_page(till: Till) -> None:
    order, payment = await till.started()
    till.provider.say(payment.reference, _S.PENDING)
    await till.db.execute("DELETE FROM queue_messages WHERE kind = 'payment.check'")
    await till.later(minutes=61)

    await till.work()

    assert till.provider.calls[-1] == f"expire {payment.reference}"
    assert await till.standing(order) == ("expired", 10, 0)
    assert (await till.payment(payment)).status is PaymentStatus.EXPIRED


async def test_money_needs_evidence_and_books_that_balance(till: Till) -> None:
    """The database refuses what no code should do."""
    await till.started()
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
            await till.db.execute(statement)


SAID = (_S.PENDING, _S.FAILED, _S.PAID, _S.EXPIRED)


@pytest.mark.parametrize("first", SAID)
async def test_in_whatever_order_a_provider_speaks_the_money_ends_right(
    till: Till, first: TransactionState
) -> None:
    """All 24 orders, six of them for each first word. Only a denial after the money undoes it."""
    for number, said in enumerate(each for each in permutations(SAID) if each[0] is first):
        customer = CustomerId(await rows.a_customer(till.db, till.tenant_id, address=f"{number}"))
        order = await till.confirmed(quantity=1, customer=customer)
        payment = await till.payments.start(till.tenant_id, order.id)
        for state in said:
            till.provider.say(payment.reference, state)
            await till.checks.check(till.tenant_id, payment.id)
        undone = said.index(_S.FAILED) > said.index(_S.PAID)
        kept = await till.payment(payment)
        assert kept.balance.allocated == (0 if undone else PRICE), said
        assert kept.status is (PaymentStatus.REVERSED if undone else PaymentStatus.PAID), said
        assert (await till.standing(order))[0] == ("refunded" if undone else "paid"), said
    assert await till.tickets() == ["reversed"] * _undone(first)


def _undone(first: TransactionState) -> int:
    said: list[Any] = [each for each in permutations(SAID) if each[0] is first]
    return sum(each.index(_S.FAILED) > each.index(_S.PAID) for each in said)
