"""SQL storage for payments, their ledger entries and the audit log of provider responses."""

import json
from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any
from uuid import UUID

from pydantic import TypeAdapter
from sqlalchemy import ColumnElement, Select, func, insert, select, text, union

from commerce_agent.application.ports.payments.gateway import TransactionStatus
from commerce_agent.application.ports.payments.stores import ProviderOperation
from commerce_agent.domain.entities.payment import Payment, PaymentNotFound
from commerce_agent.domain.entities.payments.attempt import ReportedSettlement
from commerce_agent.domain.entities.payments.payout import Payout
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, PaymentAccountId, PaymentId
from commerce_agent.domain.value_objects.ledger import Balance, LedgerAccount, Posting
from commerce_agent.domain.value_objects.payments import PaymentCode
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
    TenantStore,
)
from commerce_agent.infrastructure.persistence.orders.held_money import read_covered, select_held
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.payments.tables import (
    ledger_entries,
    payment_events,
    payments,
)
from shared.kernel.events import DomainEvent
from shared.kernel.ids import TenantId, new_id
from shared.kernel.money import Money
from shared.persistence.mapping import from_row, to_row

_PAYOUTS = TypeAdapter(tuple[Payout, ...])
_BY_ORDER = ("moved", "kept_fees", "borne_fees", "advances", "remitted")
_LOCK_TRANSACTION = text(
    "SELECT pg_advisory_xact_lock(hashtextextended('transaction ' || :tenant || ' ' || :id, 0))"
)


def concerns_order(tenant_id: TenantId, order_id: OrderId) -> ColumnElement[bool]:
    """Match an order's own payments, and those of other orders that ever paid it."""
    own = payments.alias("own")
    entries = ledger_entries.c
    return payments.c.id.in_(
        union(
            select(own.c.id).where(own.c.tenant_id == tenant_id, own.c.order_id == order_id),
            select(entries.payment_id).where(
                entries.tenant_id == tenant_id, entries.order_id == order_id
            ),
        )
    )


class SqlPaymentAuditLog(TenantStore):
    """SQL implementation of `PaymentAuditLog`."""

    async def add(
        self,
        payment_id: PaymentId,
        question: ProviderOperation,
        transaction_status: TransactionStatus,
        *,
        asked_at: datetime,
    ) -> None:
        await self._insert_row(
            payment_events,
            id=new_id(),
            payment_id=payment_id,
            question=question.value,
            asked_at=asked_at,
            reference=transaction_status.reference,
            state=transaction_status.state.value,
            amount=transaction_status.amount.amount if transaction_status.amount else None,
            currency=transaction_status.amount.currency if transaction_status.amount else None,
            refunded=transaction_status.refunded.amount if transaction_status.refunded else None,
            provider_id=transaction_status.provider_id,
            is_production=transaction_status.is_production,
            is_reference_inferred=transaction_status.is_reference_inferred,
            # as text: JSONB would refuse characters that JSON may hold
            raw=json.dumps(transaction_status.raw, default=str, separators=(",", ":")),
        )

    async def belongs_to_another(
        self, transaction_id: str, payment_id: PaymentId, *, only_inferred: bool = False
    ) -> bool:
        params = {"tenant": str(self._tenant_id), "id": transaction_id}
        await self._connection.execute(_LOCK_TRANSACTION, params)
        query = self._owner(transaction_id).where(payments.c.id != payment_id)
        if only_inferred:
            query = query.where(payment_events.c.is_reference_inferred)
        return await self._connection.scalar(query) is not None

    async def find_payment_id(self, provider_id: str) -> PaymentId | None:
        found = await self._connection.scalar(self._owner(provider_id))
        return None if found is None else PaymentId(found)

    def _owner(self, provider_id: str) -> Select[Any]:
        return (
            select(payments.c.id)
            .join(payment_events)
            .where(
                payment_events.c.tenant_id == self._tenant_id,
                payment_events.c.provider_id == provider_id,
                payment_events.c.reference == payments.c.reference,
            )
            .limit(1)
        )


_WRITTEN_ONCE = ("order_id", "account_id", "is_production", "reference", "amount", "currency")


def _to_row(payment: Payment) -> Row:
    balance = payment.balance
    return to_row(
        payment,
        payments,
        but=(*_WRITTEN_ONCE, "created_at", "updated_at"),
        code=payment.code.value if payment.code else "",
        biller_code=payment.code.biller if payment.code else "",
        unconfirmed_id=payment.unconfirmed.provider_id if payment.unconfirmed else "",
        unconfirmed_at=payment.unconfirmed.at if payment.unconfirmed else None,
        **{name: _amounts_row(getattr(payment, name)) for name in _BY_ORDER},
        payouts=_PAYOUTS.dump_python(payment.payouts, mode="json"),
        paid_currency=balance.currency,
        captured=balance.captured,
        refunded=balance.refunded,
        allocated=balance.allocated,
        unapplied=balance.unapplied,
        borne=balance.borne,
        advanced=balance.advanced,
    )


def _amounts_row(amounts: Mapping[OrderId, int]) -> dict[str, int]:
    return {str(order_id): amount for order_id, amount in amounts.items()}


def _to_amounts(row: Mapping[str, int]) -> dict[OrderId, int]:
    return {OrderId(UUID(order_id)): amount for order_id, amount in row.items()}


def to_payment(row: Mapping[Any, Any]) -> Payment:
    return from_row(
        Payment,
        row,
        amount=Money(row["amount"], row["currency"]),
        code=PaymentCode(row["code"], row["biller_code"]) if row["code"] else None,
        unconfirmed=row["unconfirmed_at"]
        and ReportedSettlement(row["unconfirmed_id"], row["unconfirmed_at"]),
        **{name: _to_amounts(row[name]) for name in _BY_ORDER},
        payouts=_PAYOUTS.validate_python(row["payouts"]),
        balance=from_row(Balance, row, currency=row["paid_currency"]),
    )


class SqlPaymentRepository(OneRowRepository[Payment]):
    """SQL repository for one tenant's payments, inside a transaction."""

    _mapping = AggregateMapping(
        table=payments, to_row=_to_row, from_row=to_payment, missing=PaymentNotFound
    )

    async def find_by_reference(
        self, reference: str, account_id: PaymentAccountId | None = None
    ) -> Payment | None:
        where = (payments.c.reference == reference) & payments.c.account_id.is_not(None)
        if account_id is not None:
            where &= payments.c.account_id == account_id
        return await self._first(where)

    async def find_by_provider_id(self, provider_id: str) -> Payment | None:
        return await self._first(payments.c.provider_id == provider_id)

    async def of_order(self, order_id: OrderId) -> Sequence[Payment]:
        return await self._all(payments.c.order_id == order_id)

    async def receipts_of(self, order_id: OrderId) -> Sequence[Payment]:
        return await self._all(concerns_order(self._tenant_id, order_id))

    async def held_for(self, customer_id: CustomerId) -> Sequence[Payment]:
        held = select_held(self._tenant_id, [customer_id]).with_only_columns(payments.c.id)
        return await self._all(payments.c.id.in_(held))

    async def orders_with_held(self, customer_id: CustomerId) -> Sequence[OrderId]:
        held = select_held(self._tenant_id, [customer_id]).with_only_columns(payments.c.order_id)
        return (await self._connection.scalars(held)).all()

    async def covered_debts(self, customer_id: CustomerId) -> dict[OrderId, int]:
        return await read_covered(self._connection, self._tenant_id, [customer_id])

    async def find_unapplied(self, customer_id: CustomerId) -> Payment | None:
        theirs = select(orders.c.id).filter_by(
            tenant_id=self._tenant_id, customer_id=customer_id, is_test=False
        )
        return await self._first(payments.c.order_id.in_(theirs) & (payments.c.unapplied > 0))

    async def flush(self) -> list[DomainEvent]:
        for payment in self._identity_map.new():
            values = {
                "tenant_id": self._tenant_id,
                "id": payment.id,
                "order_id": payment.order_id,
                "account_id": payment.account_id,
                "is_production": payment.is_production,
                "reference": payment.reference,
                "amount": payment.amount.amount,
                "currency": payment.amount.currency,
                "created_at": payment.created_at,
                "version": payment.version,
            }
            await self._connection.execute(insert(payments).values(values | _to_row(payment)))
            await self._post(payment, payment.pull_postings())
        for payment, changes, _ in self._identity_map.changed():
            await self._write_changes(
                payments, payment, changes | {"updated_at": func.platform_now()}
            )
            await self._post(payment, payment.pull_postings())
        return self._identity_map.settle()

    async def _post(self, payment: Payment, postings: Sequence[Posting]) -> None:
        entries = [
            {
                "tenant_id": self._tenant_id,
                "id": new_id(),
                "posting_id": posting_id,
                "payment_id": payment.id,
                "account": account.value,
                "amount": amount,
                "currency": posting.amount.currency,
                "order_id": {
                    LedgerAccount.ALLOCATED: posting.order_id,
                    LedgerAccount.BORNE: posting.fee_order_id,
                }.get(account),
                "actor": posting.actor,
                "method": payment.method,
                "refund_method": posting.refund_method,
                "refund_account": posting.refund_account,
                "refund_id": posting.refund_id,
            }
            for posting_id, posting in ((new_id(), posting) for posting in postings)
            for account, amount in (
                (posting.debit, posting.amount.amount),
                (posting.credit, -posting.amount.amount),
            )
        ]
        if entries:
            await self._connection.execute(insert(ledger_entries), entries)
