"""Keeps the links between bank lines and entries right, when staff change the books.

Each function runs in the caller's transaction.
"""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from uuid import UUID

from commerce_agent.application.services.bank_lines.links.linking import lock_certain_line
from commerce_agent.application.tasks import qris_settlement_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.bank import LineExplained
from commerce_agent.domain.entities.bank_line import BankLine, LineLink, LinkKind
from commerce_agent.domain.entities.expense import Expense
from commerce_agent.domain.entities.money_account import AccountEntry, AccountKind, MoneyAccount
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.bank_lines.linking import is_same_transfer
from commerce_agent.domain.services.bank_lines.matching import MATCHER, RecordedEntry, is_round
from commerce_agent.domain.services.bank_lines.qris_settlements import BOOKED_WITHIN
from commerce_agent.domain.value_objects.ids import WALK_IN, MoneyAccountId
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.ids import new_id


async def lock_line_of_receipt(
    uow: UnitOfWork,
    orders: Sequence[Order],
    amount: int,
    *,
    method: str,
    account_name: str,
    paid_at: datetime | None,
    receipt_id: UUID | None = None,
) -> BankLine | None:
    """Lock and return the certain line of money that is being recorded for these orders."""
    entry = await _new_entry(uow, receipt_id or new_id(), LinkKind.RECEIPT, amount, paid_at)
    entry = replace(
        entry,
        placed_at=min((order.confirmed_at for order in orders if order.confirmed_at), default=None),
        order_ids=tuple(order.id for order in orders),
        has_code=any(order.has_unique_amount for order in orders),
    )
    customer_id, *others = {order.customer_id for order in orders}
    if all(order.is_sent_cod for order in orders):
        courier_id = orders[0].courier_account_id or uow.tx.tenant_id
        entry = replace(entry, payer_id=courier_id, source=AccountKind.COURIER)
    elif not others and customer_id != WALK_IN:
        name = await uow.bank_matches.customer_name(customer_id)
        entry = replace(entry, payer_id=customer_id, payer=name)
    return await _lock_line(uow, entry, method, account_name)


async def link_entry(uow: UnitOfWork, entry: AccountEntry) -> None:
    """Link a new side of a move, or a new income, to its line."""
    new = await _new_entry(uow, entry.id, LinkKind.ACCOUNT_ENTRY, entry.amount, entry.paid_at)
    line = await lock_certain_line(uow, new, account_id=entry.account_id)
    await _link(uow, line, new.kind, new.ids)


async def link_expense(uow: UnitOfWork, expense: Expense) -> None:
    new = await _new_entry(uow, expense.id, LinkKind.EXPENSE, -expense.amount, expense.paid_at)
    line = await _lock_line(uow, new, expense.method, expense.account)
    await _link(uow, line, new.kind, new.ids)


async def link_refund(uow: UnitOfWork, receipts: Sequence[Payment], refund_id: UUID) -> None:
    """Link a refund that staff have just paid from these receipts to its line.

    Its parts may leave by different ways, and a line has only those of its own account.
    """
    sent = Counter[tuple[str, str]]()
    paid_at = None
    for receipt in (each for each in receipts if not each.is_simulated):
        for part in (each for each in receipt.payouts if each.id == refund_id):
            account = receipt.paid_into if part.paid_from is None else part.paid_from
            sent[part.method or receipt.method, account] += part.amount
            paid_at = part.paid_at

    for (method, account), amount in sent.items():
        new = await _new_entry(uow, refund_id, LinkKind.REFUND, -amount, paid_at)
        if line := await _lock_line(uow, new, method, account):
            await _link(uow, line, new.kind, new.ids)
            return


async def link_receipts(uow: UnitOfWork, line: BankLine, receipts: Sequence[Payment]) -> None:
    await _link(uow, line, LinkKind.RECEIPT, [receipt.id for receipt in receipts])


async def explain_with_booked(
    uow: UnitOfWork, line: BankLine, links: Sequence[LineLink], *, actor: str
) -> None:
    """Explain a line by entries that were just booked from it, whichever line they found."""
    await uow.flush()
    for link in links:
        if found := await uow.bank_lines.find_by_entry(link.entry_id):
            found.unlink()
    await explain(uow, line, links, actor=actor)


async def explain(
    uow: UnitOfWork, line: BankLine, links: Sequence[LineLink], *, actor: str
) -> None:
    """Explain a line, as the last step of the decision. Raises `BankLineExplained`."""
    await uow.activity.note(LineExplained.of(line))
    line.explain(links, actor=actor, at=await uow.now())


async def release(uow: UnitOfWork, line: BankLine) -> None:
    """Take a line's explanation back, and leave the line to staff.

    The undo of an entry that was only linked leaves the line as if that had never been recorded.
    """
    await uow.activity.mark_undone(await uow.activity.standing(line.id, LineExplained))
    if uow.activity.is_undoing and not any(link.is_booked for link in line.links):
        line.unlink()
    else:
        line.release()


async def account_name_of(uow: UnitOfWork, line: BankLine) -> str:
    """Return the text under which the books list a line's account."""
    return (await uow.money_accounts.get(MoneyAccountId(line.account_id))).name


async def confirmed_receipts(
    uow: UnitOfWork, order: Order, *, paid_at: datetime | None = None
) -> list[Payment]:
    """Return the confirmed transfers, which a report of their amount would only repeat.

    ``paid_at`` is when a proof or staff say that the money moved; by default now.
    """
    if not order.paid:
        return []
    tenant = await uow.tenants.get(order.tenant_id)
    reported_at = paid_at or await uow.now()
    confirmed = []
    for receipt in await uow.payments.receipts_of(order.id):
        amount = receipt.balance.captured
        confirmed_at = await _confirmed_at(uow, receipt, order) if amount > 0 else None
        has_code = receipt.recorded_by == MATCHER
        may_recur = order.is_payable and not has_code and is_round(amount, order.currency)
        is_repeated = confirmed_at is not None and is_same_transfer(
            amount,
            recorded_at=confirmed_at,
            reported_at=reported_at,
            tenant=tenant,
            debts=[order] if may_recur else [],
        )
        if is_repeated:
            confirmed.append(receipt)
    return confirmed


async def is_confirmed_by_bank(uow: UnitOfWork, order: Order, amount: int) -> bool:
    """Check whether a line of this amount has lately paid the order by itself."""
    return any(
        receipt.recorded_by == MATCHER and receipt.balance.captured == amount
        for receipt in await confirmed_receipts(uow, order)
    )


async def release_entry(uow: UnitOfWork, entry_id: UUID) -> None:
    """Make the line of a reversed entry unexplained again."""
    await uow.flush()  # a reading that is linking a receipt now has to finish first
    if line := await uow.bank_lines.find_by_entry(entry_id):
        await release(uow, line)


async def follow_correction(
    uow: UnitOfWork, wrong: Payment, right: Payment, *, is_same_amount: bool
) -> None:
    """Move a corrected receipt's link to the new one, unless its account or amount differs."""
    line = await uow.bank_lines.find_by_entry(wrong.id)
    if line is not None:
        account = await _bank_named(uow, right.paid_into)
        is_unnamed = right.method == ManualMethod.BANK_TRANSFER and not right.paid_into
        is_same_account = is_unnamed or (account and account.id == line.account_id)
        if is_same_account and is_same_amount:
            line.follow_correction(wrong.id, right.id)
            return
        await release(uow, line)
    other = await lock_line_of_receipt(
        uow,
        await uow.bank_matches.read_orders({right.order_id, *right.order_ids}),
        right.balance.captured,
        method=right.method,
        account_name=right.paid_into,
        paid_at=right.paid_at,
        receipt_id=right.id,
    )
    if other is not None:
        await link_receipts(uow, other, [right])


async def _confirmed_at(uow: UnitOfWork, receipt: Payment, order: Order) -> datetime | None:
    """Return when a transfer was booked from a line, or acknowledged by staff in a chat.

    An acknowledged one that equals the order's next payment does not count.
    """
    if await _is_booked_from_line(uow, receipt):
        return receipt.created_at
    is_acknowledged = (
        receipt.status.has_money
        and receipt.method != ManualMethod.CASH
        and receipt.balance.captured != order.due_now.amount
        and await uow.proposals.has_booked(receipt)
    )
    return (receipt.paid_at or receipt.created_at) if is_acknowledged else None


async def _is_booked_from_line(uow: UnitOfWork, receipt: Payment) -> bool:
    line = await uow.bank_lines.find_by_entry(receipt.id)
    links = line.links if line else ()
    return any(link.is_booked and link.entry_id == receipt.id for link in links)


async def retry_settlements(uow: UnitOfWork) -> None:
    """Have the open settlements tried again, because a new receipt may complete one."""
    if await open_settlements(uow):
        await uow.tx.enqueue(qris_settlement_task())


async def open_settlements(uow: UnitOfWork) -> list[UUID]:
    """Return the ids of the QRIS settlements that may still book themselves."""
    return await uow.qris_settlements.unexplained(since=await uow.now() - BOOKED_WITHIN)


async def _new_entry(
    uow: UnitOfWork, entry_id: UUID, kind: LinkKind, amount: int, paid_at: datetime | None
) -> RecordedEntry:
    now = await uow.now()
    return RecordedEntry(
        ids=(entry_id,), kind=kind, amount=amount, at=paid_at or now, recorded_at=now
    )


async def _lock_line(
    uow: UnitOfWork, entry: RecordedEntry, method: str, account_name: str
) -> BankLine | None:
    """Do as `lock_certain_line`, by an account's name. A transfer that names none may be in any."""
    if not account_name and method != ManualMethod.BANK_TRANSFER:
        return None
    account = await _bank_named(uow, account_name)
    if account_name and account is None:
        return None
    return await lock_certain_line(uow, entry, account_id=account.id if account else None)


async def _bank_named(uow: UnitOfWork, name: str) -> MoneyAccount | None:
    """Find a bank account by the text that the books have for it, which ends with its number."""
    return await uow.money_accounts.find_bank(name.rpartition(" ")[2]) if name else None


async def _link(
    uow: UnitOfWork, line: BankLine | None, kind: LinkKind, entry_ids: Sequence[UUID]
) -> None:
    if line is not None:
        links = [LineLink(kind=kind, entry_id=entry_id) for entry_id in entry_ids]
        line.explain(links, actor=MATCHER, at=await uow.now())
