"""SQL storage for payment accounts."""

from collections.abc import Sequence
from functools import partial

from sqlalchemy import delete
from sqlalchemy.exc import IntegrityError

from commerce_agent.domain.entities.payments.account import (
    PaymentAccount,
    PaymentAccountInUse,
    PaymentAccountNameTaken,
    PaymentAccountNotFound,
)
from commerce_agent.domain.services.optimistic_lock import VersionConflict
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.infrastructure.persistence.base.identity_map import (
    Row,
)
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from commerce_agent.infrastructure.persistence.payments.tables import payment_accounts
from shared.kernel.events import DomainEvent
from shared.persistence.mapping import from_row, to_row


def _to_row(account: PaymentAccount) -> Row:
    but = ("created_at", "needs_setup")
    return to_row(account, payment_accounts, but=but)


class SqlPaymentAccountRepository(OneRowRepository[PaymentAccount]):
    """SQL repository for one tenant's payment accounts, inside a transaction."""

    _mapping = AggregateMapping(
        table=payment_accounts,
        to_row=_to_row,
        from_row=partial(from_row, PaymentAccount),
        missing=PaymentAccountNotFound,
        refusals={
            "uq_payment_accounts_tenant_id_name": PaymentAccountNameTaken,
            "uq_payment_accounts_default": VersionConflict,
        },
    )

    async def all(self) -> Sequence[PaymentAccount]:
        return await self._all()

    async def remove(self, account: PaymentAccount) -> None:
        statement = delete(payment_accounts).filter_by(tenant_id=self._tenant_id, id=account.id)
        try:
            await self._connection.execute(statement)
        except IntegrityError as error:
            raise PaymentAccountInUse from error

    async def confirm_setup(self, account_id: PaymentAccountId) -> None:
        await self._update_rows(
            payment_accounts, {"id": account_id, "needs_setup": True}, needs_setup=False
        )

    async def flush(self) -> list[DomainEvent]:
        with self._map_constraint_errors():
            # clear the old default first: a unique index allows only one
            changed = sorted(self._identity_map.changed(), key=lambda each: each[0].is_default)
            for account, changes, _ in changed:
                await self._write_changes(payment_accounts, account, changes)
            await self._insert_new()
        return self._identity_map.settle()
