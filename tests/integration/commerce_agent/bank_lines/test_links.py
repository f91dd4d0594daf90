"""A line and the entry that staff record for the same money count once, in any order."""

import asyncio
from dataclasses import replace
from datetime import timedelta
from decimal import Decimal

import pytest

from commerce_agent.application.services.money_accounts.entries import (
    book_income,
    move_money,
    reverse_entries,
)
from commerce_agent.application.services.money_accounts.expenses import (
    book_expense,
    reverse_expense,
)
from commerce_agent.application.services.orders.deposits import DepositService
from commerce_agent.application.services.payments.booking import AlreadyPaid
from commerce_agent.application.services.payments.corrections import NothingToReverse
from commerce_agent.application.services.payments.refunds import RefundRequest
from commerce_agent.domain.entities.bank_line import BadLink, BankLineExplained, NothingToUndo
from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.entities.payments.proof import NoProofWaiting
from commerce_agent.domain.value_objects.bank_readings import LineSource
from commerce_agent.domain.value_objects.deposits import DepositRule, DepositSettings
from commerce_agent.domain.value_objects.payment_settings import BankAccount
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.infrastructure.persistence.bank_lines.comparisons import (
    SqlBankComparisonQueries,
)
from shared.kernel.money import Money
from tests.support import rows
from tests.support.bank.codes import fixed_codes as fixed_codes
from tests.support.bank.lines import (
    a_transfer,
    bank_shop,
    now,
    read,
    receipts,
    record_transfer,
    status_of,
    stored_lines,
    transfer,
)
from tests.support.commerce.payments.methods import placed, prove, shop
from tests.support.commerce.payments.settings import ACCOUNT, offer_every_method
from tests.support.commerce.payments.shop import payment_env, record, reverse, service
from tests.support.locks import until_blocked

__all__ = ["bank_shop", "payment_env", "shop"]

SAVINGS = BankAccount(bank="BRI", number="5550001", holder="Dewi Lestari")


@pytest.fixture
async def order(bank_shop):
    return await placed(bank_shop, "bank_transfer")


@pytest.fixture
async def deposit_order(bank_shop):
    half = DepositSettings(rule=DepositRule(percent=50))
    await DepositService(bank_shop.orders.uow).save_settings(bank_shop.tenant_id, half)
    return await placed(bank_shop, "bank_transfer")


def rupiah(amount):
    return Money(amount, "IDR")


async def linked(shop):
    return [line.entry_ids for line in await stored_lines(shop)]


async def assert_one_linked_receipt(shop):
    [receipt] = await receipts(shop)
    assert await linked(shop) == [[receipt]]


def approve(shop, order):
    return shop.proofs.approve(shop.tenant_id, order.id, actor="Dewi")


def undo(shop, line):
    return shop.bank.undo(shop.tenant_id, line.id, actor="Dewi")


async def test_a_proof_that_was_approved_before_is_linked(shop, order):
    await prove(shop)
    await approve(shop, order)

    result = await read(shop, await a_transfer(shop, order.total.amount))

    assert (result.paid, result.linked) == (0, 1)
    await assert_one_linked_receipt(shop)


async def test_a_line_that_arrives_during_the_approval_waits_and_is_linked(shop, deposit_order):
    incoming = await a_transfer(shop, deposit_order.deposit)
    async with shop.orders.uow(shop.tenant_id) as uow:
        order = await uow.orders.get(deposit_order.id)
        await service(shop).book(uow, order, actor="Dewi", amount=order.due_now)
        reading = asyncio.ensure_future(read(shop, incoming))
        await until_blocked(shop.db, reading)
        await uow.commit()

    assert (await reading).paid == 0
    await assert_one_linked_receipt(shop)


async def test_recording_what_the_bank_has_confirmed_is_refused(shop, deposit_order):
    await transfer(shop, deposit_order.deposit)

    with pytest.raises(AlreadyPaid, match="bank has already confirmed"):
        await record_transfer(shop, deposit_order, allow_partial=True)

    await assert_one_linked_receipt(shop)


async def test_a_second_transfer_that_the_bank_has_can_be_recorded(shop, order):
    for _ in range(2):
        await transfer(shop, order.total.amount)

    await record_transfer(shop, order, as_unapplied=True)

    assert await linked(shop) == [[receipt] for receipt in await receipts(shop)]


async def test_a_receipt_recorded_afterwards_is_linked_and_gets_the_lines_account(shop, order):
    await offer_every_method(shop.orders.uow, shop.tenant_id, bank_accounts=(SAVINGS, ACCOUNT))
    await transfer(shop, order.total.amount, time=order.confirmed_at - timedelta(minutes=5))

    receipt = await record_transfer(shop, order)

    assert receipt.paid_into == "BCA 1234567890"
    await assert_one_linked_receipt(shop)


async def test_one_transfer_for_two_customers_is_linked_to_both_receipts(shop, order):
    customer = await rows.a_customer(shop.db, shop.tenant_id)
    other = await placed(shop, "bank_transfer", customer=customer)
    amount = order.total + other.total
    claims = {order.id: None, other.id: None}
    await service(shop).record_many(
        shop.tenant_id, claims, method=ManualMethod.BANK_TRANSFER, amount=amount, actor="Dewi"
    )

    line = await transfer(shop, amount.amount)

    assert line.entry_ids == await receipts(shop)


async def test_two_equal_transfers_need_two_receipts(shop):
    order = await placed(shop, "bank_transfer")
    await record_transfer(shop, order)

    for _ in range(2):
        await transfer(shop, order.total.amount)

    assert await linked(shop) == [await receipts(shop), []]


async def test_a_correction_keeps_the_link_unless_the_money_is_elsewhere(shop, order):
    await transfer(shop, order.total.amount)
    correct = service(shop).correct

    earlier = await now(shop) - timedelta(days=20)
    [first] = await receipts(shop)
    second = await correct(shop.tenant_id, first, actor="Dewi", paid_at=earlier)
    assert await linked(shop) == [[second.id]]

    await correct(shop.tenant_id, second.id, actor="Dewi", method=ManualMethod.CASH)
    assert await linked(shop) == [[]]


@pytest.mark.parametrize("how", ["undo", "reverse"])
async def test_a_match_that_was_taken_back_does_not_happen_again(shop, order, how):
    incoming = await a_transfer(shop, order.total.amount)
    [line] = (await read(shop, incoming)).lines

    await (undo(shop, line) if how == "undo" else reverse(shop, order))
    for source in LineSource.API, LineSource.FILE:
        await read(shop, incoming, source=source)

    assert await shop.standing(order) == ("confirmed", 10, 2)
    assert await linked(shop) == [[]]
    with pytest.raises(NothingToUndo):
        await undo(shop, line)

    await shop.bank.pay_orders(shop.tenant_id, line.id, {order.id: None}, actor="Dewi")
    await assert_one_linked_receipt(shop)


async def test_undoing_a_link_keeps_the_receipt_that_staff_recorded(shop, order):
    receipt = await record_transfer(shop, order)
    incoming = await a_transfer(shop, order.total.amount)
    [line] = (await read(shop, incoming)).lines

    await undo(shop, line)
    await read(shop, incoming)

    assert await status_of(shop, order) == "paid"
    assert await linked(shop) == [[]]
    await shop.bank.link(shop.tenant_id, line.id, [receipt.id], actor="Dewi")
    await assert_one_linked_receipt(shop)


async def test_a_link_needs_the_same_amount_and_a_free_entry(shop, order):
    receipt = await record_transfer(shop, order)
    other = await transfer(shop, 5_000)
    with pytest.raises(BadLink):
        await shop.bank.link(shop.tenant_id, other.id, [receipt.id], actor="Dewi")

    first, second = [await transfer(shop, order.total.amount) for _ in range(2)]

    with pytest.raises(BadLink):
        await shop.bank.link(shop.tenant_id, second.id, [receipt.id], actor="Dewi")
    with pytest.raises(BankLineExplained):
        await shop.bank.pay_orders(
            shop.tenant_id, first.id, {order.id: None}, actor="Dewi", as_unapplied=True
        )
    assert await linked(shop) == [[], [receipt.id], []]


async def test_a_refund_is_linked_to_its_debit_and_stops_an_undo(shop, order):
    line = await transfer(shop, order.total.amount)
    [payment_id] = line.entry_ids
    refunded = await shop.payments.refund(shop.tenant_id, payment_id, actor="Dewi", amount=20_000)

    debit = await transfer(shop, -20_000)

    assert debit.entry_ids == [refunded.payouts[0].id]
    with pytest.raises(NothingToReverse):
        await undo(shop, line)
    await service(shop).reverse_refund(
        shop.tenant_id, payment_id, debit.entry_ids[0], reason="salah", actor="Dewi"
    )
    assert await linked(shop) == [[payment_id], []]


async def test_a_refund_that_is_partly_cash_is_linked_by_its_transfer(shop, order):
    await record_transfer(shop, order, rupiah(100_000), allow_partial=True)
    await record(shop, order, order.total.amount - 100_000)

    await transfer(shop, -100_000)
    await shop.payments.refund_order(shop.tenant_id, order.id, RefundRequest(actor="Dewi"))

    [debit] = await stored_lines(shop)
    assert debit.is_explained


async def test_a_file_of_pending_lines_adds_nothing_when_it_is_uploaded_weeks_later(bank_shop):
    shop = bank_shop
    today = (await now(shop)).date()
    pending = await a_transfer(shop, 50_000, day=None, balance=Decimal(950_000), source_id="")
    await read(shop, pending, source=LineSource.FILE)
    await read(shop, replace(pending, day=today), source=LineSource.FILE)
    await shop.later(days=20)

    await read(shop, pending, source=LineSource.FILE)

    assert [line.day for line in await stored_lines(shop)] == [today]


async def test_a_pending_line_is_not_last_months_with_another_balance(bank_shop):
    shop = bank_shop
    for balance in (950_000, 420_000):
        fee = await a_transfer(shop, -17_000, day=None, balance=Decimal(balance), source_id="")
        await read(shop, fee, source=LineSource.FILE)
        await shop.later(days=30)

    assert len(await stored_lines(shop)) == 2


async def test_the_banks_balance_has_pending_lines_that_follow_one_of_the_feed(bank_shop):
    shop = bank_shop
    moment = await now(shop)
    earlier = moment - timedelta(days=3)
    posted, first, second = [
        await a_transfer(shop, amount, day=day, balance=Decimal(balance), source_id="")
        for amount, day, balance in ((100, earlier.date(), 100), (20, None, 120), (3, None, 123))
    ]
    await read(shop, replace(first, day=moment.date(), source_id="1"), source=LineSource.FEED)

    span = {"complete_from": earlier.date(), "complete_until": earlier}
    await read(shop, posted, first, second, source=LineSource.FILE, **span)

    [compared] = (await SqlBankComparisonQueries(shop.database).compare(shop.tenant_id)).accounts
    assert compared.bank_balance == 123


async def test_a_pending_line_between_two_of_the_feed_is_no_gap(bank_shop):
    shop = bank_shop
    today = (await now(shop)).date()
    lines = [
        await a_transfer(shop, amount, day=None, balance=Decimal(balance), source_id="")
        for amount, balance in ((100, 100), (20, 120), (3, 123))
    ]
    dated = [replace(line, day=today, source_id=str(line.amount)) for line in lines[::2]]
    await read(shop, *dated, source=LineSource.FEED)

    await read(shop, *lines, source=LineSource.FILE)

    [compared] = (await SqlBankComparisonQueries(shop.database).compare(shop.tenant_id)).accounts
    assert compared.bank_balance == 123
    assert compared.difference.missing_lines == 0
    assert compared.difference.opening_balance == 0


async def test_entries_that_are_recorded_after_their_lines_are_linked_until_reversed(shop, order):
    [receipt] = (await transfer(shop, order.total.amount)).entry_ids
    for amount in (-20_000, -30_000, -40_000, -2_500, 777):
        bank = (await transfer(shop, amount)).account_id

    refunded = await shop.payments.refund(shop.tenant_id, receipt, actor="Dewi", amount=20_000)
    async with shop.orders.uow(shop.tenant_id) as uow:
        drawer = next(each.id for each in await uow.money_accounts.all() if each.kind == "cash")
        expense = await book_expense(
            uow, rupiah(30_000), category=ExpenseCategory.RENT, actor="Dewi", money_account_id=bank
        )
        move = await move_money(uow, bank, drawer, rupiah(40_000), fee=2_500, actor="Dewi")
        income = await book_income(uow, bank, rupiah(777), actor="Dewi")
        await uow.commit()

    ids = [receipt, refunded.payouts[0].id, expense.id, move.sent.id, move.fee.id, income.id]
    assert await linked(shop) == [[entry_id] for entry_id in ids]

    async with shop.orders.uow(shop.tenant_id) as uow:
        await reverse_expense(uow, expense.id, actor="Dewi")
        for source_id in (move.id, income.id):
            await reverse_entries(uow, source_id, actor="Dewi")
        await uow.commit()
    for amount in (-30_000, -40_000):
        await transfer(shop, amount)

    assert (await linked(shop))[2:] == [[]] * 6


async def test_a_proof_of_a_deposit_that_staff_booked_from_its_line_is_not_approved_again(
    shop, deposit_order
):
    came = deposit_order.deposit // 1_000 * 1_000
    line = await transfer(shop, came)
    assert [
        each.id for each in await shop.bank.lines_for_orders(shop.tenant_id, [deposit_order.id])
    ] == [line.id]
    await shop.bank.accept(shop.tenant_id, line.id, [deposit_order.id], actor="Dewi")

    await prove(shop, claimed=True, amount=came)

    with pytest.raises(NoProofWaiting):
        await approve(shop, deposit_order)
    await assert_one_linked_receipt(shop)


async def test_correcting_a_linked_receipts_amount_frees_its_line(shop, order):
    [receipt] = (await transfer(shop, order.total.amount)).entry_ids

    await service(shop).correct(shop.tenant_id, receipt, actor="Dewi", amount=order.subtotal)

    assert await linked(shop) == [[]]
