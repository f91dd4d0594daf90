"""When a credit pays an order by itself, and when it is left to staff."""

import asyncio
from datetime import timedelta
from decimal import Decimal
from uuid import UUID

import pytest

from commerce_agent.application.services.bank_lines.matching.automatic import AutomaticBookings
from commerce_agent.application.services.money_accounts.entries import move_money
from commerce_agent.application.services.orders.deposits import DepositService
from commerce_agent.domain.services.bank_lines.dating import BankCalendar
from commerce_agent.domain.value_objects.bank_readings import LineSource
from commerce_agent.domain.value_objects.deposits import DepositRule, DepositSettings
from commerce_agent.domain.value_objects.payment_settings import BankAccount
from commerce_agent.infrastructure.persistence.bank_lines.comparisons import (
    SqlBankComparisonQueries,
)
from commerce_agent.infrastructure.persistence.retention import SqlRetention
from shared.kernel.errors import Unavailable
from shared.kernel.money import Money
from tests.support import rows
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
from tests.support.commerce.payments.methods import passes, placed, prove, shop, shown
from tests.support.commerce.payments.settings import ACCOUNT, offer_every_method
from tests.support.commerce.payments.shop import payment_env

__all__ = ["bank_shop", "payment_env", "shop"]

SAVINGS = BankAccount(bank="BRI", number="5550001", holder="Dewi Lestari")


@pytest.fixture
async def order(bank_shop):
    return await placed(bank_shop, "bank_transfer")


@pytest.fixture
async def in_parts(bank_shop):
    """An order with a deposit of 50%."""
    half = DepositSettings(rule=DepositRule(percent=50))
    await DepositService(bank_shop.orders.uow).save_settings(bank_shop.tenant_id, half)
    return await placed(bank_shop, "bank_transfer")


async def today(shop):
    async with shop.orders.uow(shop.tenant_id) as uow:
        return BankCalendar.of(await uow.tenants.get(shop.tenant_id)).day_of(await uow.now())


async def suggested(shop, line):
    found = await shop.bank.suggestions(shop.tenant_id, [line])
    return [(each.order_id, each.is_exact) for each in found[line.id].orders]


async def with_the_same_amount(shop, order, make=placed, customer=None):
    """Another order, which gets the amount because the first one is hidden meanwhile."""
    await shop.db.execute("UPDATE orders SET payment_method = 'link' WHERE id = $1", order.id)
    other = await make(shop, "bank_transfer", customer=customer)
    await shop.db.execute("UPDATE orders SET payment_method = 'bank_transfer'")
    return other


async def a_twin(shop):
    """A customer whose id leads to the same unique code."""
    twin = UUID(int=shop.customer_id.int + 999)
    await rows.insert(shop.db, "customers", {"tenant_id": shop.tenant_id, "id": twin})
    return twin


@pytest.mark.quick
async def test_a_coded_credit_pays_its_order_closes_the_proof_and_thanks_the_customer(shop, order):
    await prove(shop)
    incoming = await a_transfer(shop, order.total.amount)

    result = await read(shop, incoming)

    assert (result.added, result.paid) == (1, 1)
    assert await shop.standing(order) == ("paid", 8, 0)
    [receipt] = await shop.db.fetch(
        "SELECT id, paid_at, paid_into, recorded_by, note FROM payments"
    )
    assert tuple(receipt)[1:] == (incoming.time, "BCA 1234567890", "bank", "")
    assert result.lines[0].entry_ids == [receipt["id"]]
    assert [row["status"] for row in await shop.db.fetch("TABLE payment_proofs")] == ["approved"]
    assert await shop.db.fetch("SELECT 1 FROM queue_messages WHERE key LIKE 'order.paid %'")
    assert await shop.db.fetch("SELECT 1 FROM domain_events WHERE name = 'bank_line.matched'")


async def test_a_preview_counts_the_same_and_stores_nothing(shop, order):
    lines = [await a_transfer(shop, order.total.amount) for _ in range(2)]

    preview = await read(shop, *lines, dry_run=True)

    assert (preview.added, preview.paid) == (2, 1)
    assert await stored_lines(shop) == []
    result = await read(shop, *lines)
    assert [line.is_explained for line in result.lines] == [True, False]


@pytest.mark.quick
async def test_the_deposit_and_the_balance_each_pay_once(shop, in_parts):
    order = in_parts

    assert (await transfer(shop, order.deposit)).is_explained
    assert not (await transfer(shop, order.deposit)).is_explained
    assert await status_of(shop, order) == "confirmed"
    assert (await transfer(shop, order.total.amount - order.deposit)).is_explained
    assert await status_of(shop, order) == "paid"


@pytest.mark.parametrize(("seconds_after_order", "status"), [(-2, "confirmed"), (0, "paid")])
async def test_a_balance_that_is_read_before_its_deposit_pays_unless_it_is_older(
    shop, in_parts, seconds_after_order, status
):
    time = in_parts.confirmed_at + timedelta(seconds=seconds_after_order)
    await transfer(shop, in_parts.total.amount - in_parts.deposit, time=time)

    await transfer(shop, in_parts.deposit)

    assert await status_of(shop, in_parts) == status


async def test_a_deposit_that_lacks_only_its_code_leaves_that_to_the_balance(shop, in_parts):
    without_code = Money(65_000, "IDR")
    await record_transfer(shop, in_parts, without_code, allow_partial=True)

    order = await shop.orders.get(shop.tenant_id, in_parts.id)

    assert not order.lacks_deposit
    assert order.due_now.amount == order.total.amount - without_code.amount


async def test_after_its_deposit_is_undone_the_customer_is_asked_for_all_of_it(shop, in_parts):
    deposit = await transfer(shop, in_parts.deposit)
    await transfer(shop, in_parts.total.amount - in_parts.deposit)

    await shop.bank.undo(shop.tenant_id, deposit.id, actor="Dewi")

    order = await shop.orders.get(shop.tenant_id, in_parts.id)
    assert order.due_now.amount == in_parts.deposit


async def test_a_line_that_is_older_than_the_order_is_only_suggested(shop, order):
    line = await transfer(shop, order.total.amount, time=order.confirmed_at - timedelta(seconds=2))

    assert await status_of(shop, order) == "confirmed"
    assert await suggested(shop, line) == [(order.id, True)]
    await shop.bank.pay_orders(shop.tenant_id, line.id, {order.id: None}, actor="Dewi")
    assert await status_of(shop, order) == "paid"


async def test_a_line_without_a_time_counts_from_the_start_of_its_day(shop, order):
    assert not (await transfer(shop, order.total.amount, day=await today(shop))).is_explained

    await shop.later(days=2)

    assert (await transfer(shop, order.total.amount, day=await today(shop))).is_explained


async def test_a_reliable_time_from_another_source_pays_the_order_later(shop, order):
    listed = await a_transfer(shop, order.total.amount, day=await today(shop))
    assert (await read(shop, listed, source=LineSource.FILE)).paid == 0

    assert (await transfer(shop, order.total.amount)).is_explained
    assert len(await stored_lines(shop)) == 1


async def test_an_amount_without_a_code_is_only_suggested(shop):
    await shop.db.execute("UPDATE variants SET price = 65123")
    order = await placed(shop, "bank_transfer")

    line = await transfer(shop, order.total.amount)

    assert not line.is_explained
    assert await suggested(shop, line) == [(order.id, True)]


async def test_a_forgotten_code_is_suggested_and_the_text_gives_no_amount(shop, order):
    forgot = await transfer(shop, 130_000)
    forged = await transfer(shop, 10_000, text=f"{order.number} total {order.total.amount}")
    with_sen = await transfer(shop, order.total.amount + Decimal("0.35"))

    assert await receipts(shop) == []
    assert await suggested(shop, forgot) == [(order.id, False)]
    assert await suggested(shop, forged) == []
    assert not with_sen.is_explained


@pytest.mark.parametrize(
    "text",
    [
        "KR OTOMATIS TANGGAL :25/11 MID : 0001 TOKO QR : 865500.00 DDR: 6058.50",
        "BI-FAST CR TRANSFER DR 008 PT BITESHIP",
        "BI-FAST CR TRANSFER DR 002 DEWI LESTARI",
    ],
)
async def test_settlements_payouts_and_own_transfers_never_match(shop, order, text):
    assert not (await transfer(shop, order.total.amount, text=text)).is_explained


async def test_money_that_left_another_of_the_shops_accounts_does_not_match(shop, order):
    await offer_every_method(shop.orders.uow, shop.tenant_id, bank_accounts=(ACCOUNT, SAVINGS))
    await read(shop, await a_transfer(shop, -order.total.amount), number=SAVINGS.number)

    assert not (await transfer(shop, order.total.amount)).is_explained


async def test_an_account_that_customers_are_not_given_pays_nothing(shop, order):
    await offer_every_method(shop.orders.uow, shop.tenant_id, bank_accounts=(SAVINGS,))

    assert not (await transfer(shop, order.total.amount)).is_explained


async def test_a_qris_order_is_only_suggested(bank_shop):
    order = await placed(bank_shop, "qris")

    line = await transfer(bank_shop, order.total.amount)

    assert await suggested(bank_shop, line) == [(order.id, True)]


async def test_a_test_order_is_neither_paid_nor_suggested(shop, order):
    await shop.db.execute("UPDATE orders SET is_test = true")

    line = await transfer(shop, order.total.amount)

    assert not line.is_explained
    assert await suggested(shop, line) == []
    await shop.db.execute("UPDATE orders SET is_test = false")  # it holds real stock


async def test_two_orders_with_one_amount_are_both_suggested(shop, order):
    other = await with_the_same_amount(shop, order)

    line = await transfer(shop, order.total.amount)

    assert set(await suggested(shop, line)) == {(order.id, True), (other.id, True)}
    await shop.bank.pay_orders(shop.tenant_id, line.id, {other.id: None}, actor="Dewi")
    assert [await status_of(shop, each) for each in (order, other)] == ["confirmed", "paid"]


async def test_another_customers_recap_with_the_amount_stops_the_match(shop, order):
    recap = await with_the_same_amount(shop, order, shown, await a_twin(shop))
    assert recap.order.total == order.total

    assert not (await transfer(shop, order.total.amount)).is_explained


async def test_her_own_expired_order_with_the_amount_does_not(shop, order):
    await passes(shop, hours=4)
    again = await with_the_same_amount(shop, order)
    assert again.total == order.total

    await transfer(shop, order.total.amount)

    assert [await status_of(shop, each) for each in (order, again)] == ["expired", "paid"]


async def test_an_order_from_before_a_restore_waits_for_the_review(shop, order):
    await shop.db.execute(
        "UPDATE tenants SET restore_missing_since = platform_now(), restored_at = platform_now()"
    )

    assert not (await transfer(shop, order.total.amount)).is_explained


async def test_a_receipt_on_another_order_accounts_for_the_line(shop, order):
    other = await placed(shop, "bank_transfer", quantity=1)
    receipt = await record_transfer(shop, other, order.total, allow_overpayment=True)

    line = await transfer(shop, order.total.amount)

    assert line.entry_ids == [receipt.id]
    assert await status_of(shop, order) == "confirmed"


async def test_an_earlier_receipt_of_the_amount_leaves_the_choice_to_staff(shop, order):
    other = await placed(shop, "bank_transfer", quantity=1)
    receipt = await record_transfer(shop, other, order.total, allow_overpayment=True)
    await shop.later(hours=2)

    line = await transfer(shop, order.total.amount)

    found = (await shop.bank.suggestions(shop.tenant_id, [line]))[line.id]
    assert [each.order_id for each in found.orders] == [order.id]
    assert [each.id for each in found.entries] == [receipt.id]


async def test_concurrent_readings_store_the_line_once_and_pay_once(shop, order):
    incoming = await a_transfer(shop, order.total.amount)
    sources = (LineSource.API, LineSource.API, LineSource.FEED, LineSource.FILE)

    results = await asyncio.gather(*(read(shop, incoming, source=each) for each in sources))

    assert sum(result.added for result in results) == 1
    [line] = await stored_lines(shop)
    assert line.entry_ids == await receipts(shop) != []


async def test_the_queued_task_matches_what_a_failed_reading_left(shop, order, monkeypatch):
    async def fail(*_):
        raise Unavailable

    with monkeypatch.context() as patch:
        patch.setattr(AutomaticBookings, "_match", fail)
        assert not (await transfer(shop, order.total.amount)).is_explained

    await passes(shop, minutes=2)

    assert await status_of(shop, order) == "paid"


async def test_an_old_statement_pays_nothing_and_queues_nothing(shop, order):
    old = await now(shop) - timedelta(days=30)
    lines = [await a_transfer(shop, order.total.amount, time=old) for _ in range(3)]

    result = await read(shop, *lines)

    assert (result.added, result.paid) == (3, 0)
    assert await suggested(shop, result.lines[0]) == []
    assert await shop.db.fetch("SELECT 1 FROM queue_messages WHERE kind LIKE 'bank%'") == []


async def test_a_recorded_move_and_an_order_of_one_amount_leave_the_choice_to_staff(shop, order):
    async with shop.orders.uow(shop.tenant_id) as uow:
        accounts = {account.kind: account.id for account in await uow.money_accounts.all()}
        move = await move_money(uow, accounts["cash"], accounts["bank"], order.total, actor="Dewi")
        await uow.commit()

    line = await transfer(shop, order.total.amount)

    found = (await shop.bank.suggestions(shop.tenant_id, [line]))[line.id]
    assert [each.order_id for each in found.orders] == [order.id]
    assert [each.id for each in found.entries] == [move.arrived.id]


@pytest.mark.parametrize("read", [False, True])
async def test_her_receipt_after_the_match_waits_for_nobody_but_a_second_one_does(
    shop, order, read
):
    await transfer(shop, order.total.amount)
    amount = order.total.amount if read else None

    for photo in (b"first", b"second"):
        await prove(shop, photo, claimed=True, amount=amount)

    proofs = await shop.db.fetch("SELECT status FROM payment_proofs ORDER BY id")
    assert [proof["status"] for proof in proofs] == ["approved", "waiting"]


async def test_retention_removes_the_text_and_the_line_still_counts_once(bank_shop):
    incoming = await a_transfer(bank_shop, 5_000)
    await read(bank_shop, incoming, source=LineSource.FILE)

    await SqlRetention(bank_shop.database, {"bank_texts": 0}).remove_expired()
    await read(bank_shop, incoming, source=LineSource.FILE)

    assert [line.text for line in await stored_lines(bank_shop)] == [""]


async def test_the_banks_balance_is_the_end_of_the_chain_in_any_order(bank_shop):
    day = await today(bank_shop)
    for amount, balance in (("-200", "1300.35"), ("500", "1500.35")):
        line = await transfer(bank_shop, amount, day=day, balance=Decimal(balance))

    queries = SqlBankComparisonQueries(bank_shop.database)
    [compared] = (await queries.compare(bank_shop.tenant_id, line.account_id)).accounts

    assert compared.bank_balance == Decimal("1300.35")
