"""SQL storage for payment accounts."""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import delete, insert, select, update
from sqlalchemy.exc import IntegrityError
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.payments.account import (
    PaymentAccount,
    PaymentAccountInUse,
    PaymentAccountNameTaken,
    PaymentAccountNotFound,
)
from commerce_agent.domain.services.optimistic_lock import VersionConflict
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payments import PaymentProvider
from commerce_agent.infrastructure.persistence.base.identity_map import (
    IdentityMap,
    Row,
    violated_constraint,
)
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.payments.tables import payment_accounts
from shared.kernel.events import DomainEvent
from shared.kernel.ids import TenantId
from shared.persistence.mapping import from_row, to_row


class SqlPaymentAccountRepository(TenantStore):
    """SQL repository for one tenant's payment accounts, inside a transaction."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        super().__init__(connection, tenant_id)
        self._identity_map: IdentityMap[PaymentAccount] = IdentityMap(_to_row)

    async def get(self, account_id: PaymentAccountId) -> PaymentAccount:
        account = await self.find(account_id)
        if account is None:
            raise PaymentAccountNotFound
        return account

    async def find(self, account_id: PaymentAccountId) -> PaymentAccount | None:
        known = self._identity_map.find(account_id)
        if known is not None:
            return known
        query = select(payment_accounts).filter_by(tenant_id=self._tenant_id, id=account_id)
        row = (await self._connection.execute(query)).mappings().one_or_none()
        return None if row is None else self._identity_map.load(_to_account(row))

    async def all(self) -> Sequence[PaymentAccount]:
        query = (
            select(payment_accounts)
            .where(payment_accounts.c.tenant_id == self._tenant_id)
            .order_by(payment_accounts.c.id)
        )
        rows = (await self._connection.execute(query)).mappings()
        return [self._identity_map.load(_to_account(row)) for row in rows]

    def add(self, account: PaymentAccount) -> None:
        self._identity_map.add(account)

    async def remove(self, account: PaymentAccount) -> None:
        statement = delete(payment_accounts).filter_by(tenant_id=self._tenant_id, id=account.id)
        try:
            await self._connection.execute(statement)
        except IntegrityError as error:
            raise PaymentAccountInUse from error

    async def confirm_setup(self, account_id: PaymentAccountId) -> None:
        own = update(payment_accounts).filter_by(tenant_id=self._tenant_id, id=account_id)
        await self._connection.execute(own.filter_by(needs_setup=True).values(needs_setup=False))

    async def flush(self) -> list[DomainEvent]:
        try:
            # clear the old default first: a unique index allows only one
            for account, changes, _ in sorted(
                self._identity_map.changed(), key=lambda c: c[0].is_default
            ):
                await self._write_changes(payment_accounts, account, changes)
            for account in self._identity_map.new():
                await self._connection.execute(
                    insert(payment_accounts).values(
                        tenant_id=self._tenant_id,
                        id=account.id,
                        version=account.version,
                        **_to_row(account),
                    )
                )
        except IntegrityError as error:
            match violated_constraint(error):
                case "uq_payment_accounts_tenant_id_name":
                    raise PaymentAccountNameTaken from error
                case "uq_payment_accounts_default":
                    raise VersionConflict from error
            raise
        return self._identity_map.settle()


def _to_row(account: PaymentAccount) -> Row:
    return to_row(
        account,
        payment_accounts,
        but=(
            "created_at",
            "needs_setup",
            "uses_invoices",
            "has_invoice_fallback",
            "invoice_fallback_at",
        ),
        provider=account.provider.value,
    )


def _to_account(row: Mapping[Any, Any]) -> PaymentAccount:
    webhook_secret = row["webhook_secret_ciphertext"]
    return from_row(
        PaymentAccount,
        row,
        provider=PaymentProvider(row["provider"]),
        secret_key_ciphertext=bytes(row["secret_key_ciphertext"]),
        webhook_secret_ciphertext=None if webhook_secret is None else bytes(webhook_secret),
    )
