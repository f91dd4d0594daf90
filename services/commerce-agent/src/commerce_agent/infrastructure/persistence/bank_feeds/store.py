"""SQL storage for a shop's bank feed."""

from typing import Final
from uuid import UUID

from pydantic import TypeAdapter
from sqlalchemy import and_, exists, func, literal_column, select
from sqlalchemy.dialects.postgresql import insert

from commerce_agent.domain.entities.bank_feeds.feed import REFRESH_INTERVAL, BankFeed, FeedAccount
from commerce_agent.domain.services.pricing import ChargeKind
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.payments.tables import payment_proofs
from shared.persistence.mapping import from_row, to_row
from shared.persistence.tables import bank_feeds, tenants

_ACCOUNTS: Final = TypeAdapter(tuple[FeedAccount, ...])
_LAST_REFRESH: Final = func.coalesce(bank_feeds.c.refreshed_at, bank_feeds.c.created_at)
_IS_TRANSFER_ORDER: Final = and_(
    orders.c.tenant_id == bank_feeds.c.tenant_id,
    orders.c.payment_method == PaymentMethod.BANK_TRANSFER,
    ~orders.c.is_test,
)
_HAS_CODE: Final = orders.c.charges.contains([{"kind": ChargeKind.UNIQUE_AMOUNT.value}])
_HAS_NEW_PROOF: Final = exists(orders.c.id).where(
    _IS_TRANSFER_ORDER,
    payment_proofs.c.tenant_id == orders.c.tenant_id,
    payment_proofs.c.order_id == orders.c.id,
    payment_proofs.c.status == literal_column("'waiting'"),  # a literal, for the partial index
    payment_proofs.c.created_at > _LAST_REFRESH,
)
_NEEDS_REFRESH: Final = and_(
    bank_feeds.c.refreshes,
    func.coalesce(bank_feeds.c.refreshed_at <= func.platform_now() - REFRESH_INTERVAL, True),
    _HAS_NEW_PROOF,
)
_IS_DUE: Final = bank_feeds.c.poll_at <= func.platform_now()
FEEDS_TO_POLL: Final = (
    select(bank_feeds.c.tenant_id)
    .join(tenants, tenants.c.id == bank_feeds.c.tenant_id)
    .where(tenants.c.status == "active")
    .where(_IS_DUE | (bank_feeds.c.failing_since.is_(None) & _NEEDS_REFRESH))
)


class SqlBankFeedStore(TenantStore):
    """SQL implementation of `BankFeedStore`."""

    async def find(self) -> BankFeed | None:
        query = select(bank_feeds).filter_by(tenant_id=self._tenant_id).with_for_update()
        row = (await self._connection.execute(query)).mappings().first()
        if row is None:
            return None
        return from_row(BankFeed, row, accounts=_ACCOUNTS.validate_python(row["accounts"]))

    async def needs_refresh(self) -> bool:
        query = select(_NEEDS_REFRESH).where(
            bank_feeds.c.tenant_id == self._tenant_id, tenants.c.id == bank_feeds.c.tenant_id
        )
        return bool(await self._connection.scalar(query))

    async def may_confirm_soon(self, order_id: UUID) -> bool:
        """Check whether the reading that an order's proof causes may pay that order."""
        query = select(orders.c.id).where(
            bank_feeds.c.tenant_id == self._tenant_id,
            bank_feeds.c.refreshes,
            bank_feeds.c.problem.is_(None),
            bank_feeds.c.failing_since.is_(None),
            orders.c.id == order_id,
            _IS_TRANSFER_ORDER,
            _HAS_CODE,
        )
        return await self._connection.scalar(query) is not None

    async def save(self, feed: BankFeed) -> None:
        row = to_row(
            feed,
            bank_feeds,
            but=("provider", "created_at"),
            accounts=_ACCOUNTS.dump_python(feed.accounts, mode="json", exclude_defaults=True),
        )
        row["id"] = feed.id
        statement = insert(bank_feeds).values(tenant_id=self._tenant_id, **row)
        await self._connection.execute(
            statement.on_conflict_do_update(index_elements=["tenant_id"], set_=row)
        )

    async def delete(self) -> None:
        await self._delete_rows(bank_feeds)
