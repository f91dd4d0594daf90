"""Entering a receipt: what staff say about money that reached the shop without a provider."""

import random
from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import datetime

from commerce_agent.application.ports.payments.gateway import TransactionState, TransactionStatus
from commerce_agent.application.ports.payments.stores import ProviderOperation
from commerce_agent.application.services.bank_lines.links.entries import retry_settlements
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.payments.attempt import new_reference
from commerce_agent.domain.value_objects.ids import MoneyAccountId, OrderId, PaymentId
from commerce_agent.domain.value_objects.payments import ManualMethod, check_paid_at
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel import limits
from shared.kernel.errors import Detail, Invalid
from shared.kernel.money import Money


class BadReceipt(Invalid):
    """``data['field']`` names the value that is wrong."""

    code = "bad_receipt"
    message = "The payment's details are not valid."


@dataclass(frozen=True, slots=True, kw_only=True)
class ReceiptDetails:
    """How, when and where money arrived, and who says so."""

    method: ManualMethod
    actor: str
    note: str = ""
    paid_at: datetime | None = None
    paid_into: str | None = None
    """One of the shop's accounts, by number or bank. ``None`` is a shop's only one."""
    courier_account_id: MoneyAccountId | None = None
    is_simulated: bool = False

    async def checked(self, uow: UnitOfWork) -> ReceiptDetails:
        """Return the details as they are stored. Raises `BadReceipt`, `BadText`."""
        if self.paid_at is not None:
            check_paid_at(self.paid_at, await uow.now(), BadReceipt)
        note = optional_line(self.note, field="note", max_length=limits.PAYMENT_NOTE)
        if self.is_simulated:
            return replace(self, note=note, paid_into=None)
        if self.courier_account_id is not None:  # its payout has checked the account
            return replace(self, note=note)
        account = await find_account(uow, self.method, self.paid_into, field="paid_into")
        return replace(self, note=note, paid_into=account)


async def find_account(
    uow: UnitOfWork, method: ManualMethod, wanted: str | None, *, field: str
) -> str:
    """Return the shop's account with this number or bank, or its only one. Raises `BadReceipt`."""
    accounts = (await uow.tenants.get(uow.tx.tenant_id)).payment_settings.bank_accounts
    names = [each.name for each in accounts]
    if not wanted:
        return names[0] if method is ManualMethod.BANK_TRANSFER and len(names) == 1 else ""
    if method is ManualMethod.CASH:
        raise BadReceipt("Cash is not paid into a bank account.", field=field)
    found = {
        name
        for name, account in zip(names, accounts, strict=True)
        if _compact(wanted) in map(_compact, (name, account.number, account.bank))
    }
    if len(found) != 1:
        message = Detail(
            "Name one of the shop's bank accounts: %(accounts)s.", accounts=", ".join(names) or "-"
        )
        raise BadReceipt(message, field=field, choices=names)
    return found.pop()


async def require_account(uow: UnitOfWork, details: ReceiptDetails) -> None:
    """Raise `BadReceipt`, with the ``choices``, if a transfer names none of several accounts."""
    is_banked = details.method is ManualMethod.BANK_TRANSFER and not details.is_simulated
    if details.paid_into or not is_banked:
        return
    accounts = (await uow.tenants.get(uow.tx.tenant_id)).payment_settings.bank_accounts
    if len(accounts) > 1:
        message = "Choose the account that the money came into."
        raise BadReceipt(message, field="paid_into", choices=[each.name for each in accounts])


async def enter_receipt(
    uow: UnitOfWork,
    order: Order,
    details: ReceiptDetails,
    *,
    applied: Mapping[OrderId, int],
    unapplied: int,
    rng: random.Random,
    at: datetime,
    corrects: PaymentId | None = None,
) -> Payment:
    """Add a receipt on ``order`` to the ledger. The caller tells the orders that it pays."""
    attempts = await uow.payments.of_order(order.id)
    allocated = sum(applied.values())
    payment = Payment.record(
        tenant_id=order.tenant_id,
        order_id=order.id,
        is_production=not (order.is_test or details.is_simulated),
        reference=new_reference(order.number or "", len(attempts) + 1, rng),
        amount=Money(allocated or unapplied, order.currency),
        received=Money(allocated + unapplied, order.currency),
        method=details.method,
        actor=details.actor,
        note=details.note,
        paid_at=details.paid_at,
        paid_into=details.paid_into or "",
        at=at,
    )
    is_remittance = order.is_collected_by_courier
    if corrects is not None:  # a deposit stays one when it is corrected after dispatch
        wrong = await uow.payments.get(corrects)
        is_remittance &= wrong.is_remittance
    payment.record_origin(
        corrects=corrects,
        is_remittance=is_remittance,
        courier_account_id=details.courier_account_id,
    )
    uow.payments.add(payment)
    await uow.flush()  # the evidence refers to the payment's row
    parts: list[tuple[OrderId | None, int]] = [*applied.items(), (None, unapplied)]
    for number, (order_id, amount) in enumerate((each for each in parts if each[1]), start=1):
        money = Money(amount, order.currency)
        capture_id = f"{payment.reference}-{number}"
        await log_statement(uow, payment, actor=details.actor, at=at, money=money, key=capture_id)
        payment.receive(
            money,
            paid_id=capture_id,
            applied=order_id is not None,
            order_id=order_id,
            method=payment.method,
            at=at,
        )
    if details.method is ManualMethod.QRIS:
        await retry_settlements(uow)
    return payment


async def log_statement(
    uow: UnitOfWork,
    payment: Payment,
    *,
    actor: str,
    at: datetime,
    money: Money | None,
    key: str = "",
) -> None:
    """Log a member's statement where a provider's response would be. No money is a reversal."""
    statement = TransactionStatus(
        reference=payment.reference,
        state=TransactionState.CANCELLED if money is None else TransactionState.PAID,
        amount=money,
        provider_id=key,
        is_production=payment.is_production,
        raw={"actor": actor, "method": payment.method},
    )
    await uow.payment_log.add(payment.id, ProviderOperation.RECORD, statement, asked_at=at)


def _compact(text: str) -> str:
    return "".join(filter(str.isalnum, text)).casefold()
