"""SQL storage for vouchers: tables, repository and read queries."""

from collections.abc import Collection
from datetime import datetime
from typing import Any
from uuid import UUID
from zlib import crc32

from sqlalchemy import (
    BigInteger,
    Boolean,
    Column,
    Integer,
    RowMapping,
    Select,
    Text,
    UniqueConstraint,
    Uuid,
    delete,
    func,
    literal,
    select,
)
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.dialects.postgresql import insert as upsert

from commerce_agent.application.queries.page import Page
from commerce_agent.application.queries.voucher_queries import VoucherOverview
from commerce_agent.domain.entities.voucher import (
    Uses,
    Voucher,
    VoucherCodeTaken,
    VoucherInUse,
    VoucherNotFound,
    VoucherTerms,
    normalize_code,
)
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, VoucherId
from commerce_agent.domain.value_objects.order_status import ENDED_UNPAID_STATUSES
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from commerce_agent.infrastructure.persistence.orders.pricing_rows import discount_row, to_discount
from commerce_agent.infrastructure.persistence.orders.tables import orders
from shared.kernel.ids import TenantId
from shared.persistence.mapping import from_row, to_row
from shared.persistence.metadata import (
    belongs_to,
    tenant_table,
    timestamp_column,
)

vouchers = tenant_table(
    "vouchers",
    Column("id", Uuid, primary_key=True),
    Column("code", Text, nullable=False),
    Column("discount", JSONB, nullable=False),
    timestamp_column("starts_at"),
    timestamp_column("ends_at"),
    Column("max_uses", Integer),
    Column("max_uses_per_customer", Integer),
    Column("active", Boolean, nullable=False),
    Column("public", Boolean, nullable=False, server_default="false"),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    belongs_to("tenants"),
    UniqueConstraint("tenant_id", "code"),
)
"""A shop's vouchers. Their uses are the orders whose ``voucher_id`` names them."""

voucher_misses = tenant_table(
    "voucher_misses",
    Column("customer_id", Uuid, primary_key=True),
    Column("checksum", BigInteger, primary_key=True),
    timestamp_column("tried_at", required=True),
    belongs_to("customers", "customer_id", ondelete="CASCADE"),
)
"""Checksums of the unknown codes that a customer tried lately, to limit guessing."""


HOLDS_USE = orders.c.status.not_in(ENDED_UNPAID_STATUSES) & ~orders.c.is_test
"""Which of the orders with a ``voucher_id`` count. A draft never has one."""


def _to_row(voucher: Voucher) -> Row:
    discount = discount_row(voucher.terms.discount)
    return to_row(
        voucher.terms, vouchers, but=("created_at",), code=voucher.code, discount=discount
    )


def to_voucher(row: RowMapping) -> Voucher:
    return from_row(
        Voucher, row, terms=from_row(VoucherTerms, row, discount=to_discount(row["discount"]))
    )


class SqlVoucherRepository(OneRowRepository[Voucher]):
    """SQL implementation of `VoucherRepository`."""

    _mapping = AggregateMapping(
        table=vouchers,
        to_row=_to_row,
        from_row=to_voucher,
        missing=VoucherNotFound,
        refusals={
            "uq_vouchers_tenant_id_code": VoucherCodeTaken,
            "fk_orders_voucher": VoucherInUse,
        },
    )

    async def find(self, voucher_id: UUID) -> Voucher | None:
        return await self._first(vouchers.c.id == voucher_id)

    async def find_by_code(self, code: str) -> Voucher | None:
        return await self._first(vouchers.c.code == code)

    async def lock(self, voucher_id: VoucherId) -> Voucher:
        query = (
            select(vouchers)
            .where(vouchers.c.tenant_id == self._tenant_id, vouchers.c.id == voucher_id)
            .with_for_update(key_share=True)
        )
        row = (await self._connection.execute(query)).mappings().one_or_none()
        if row is None:
            raise VoucherNotFound
        if earlier := self._identity_map.find(voucher_id):  # read before the lock, so maybe stale
            self._identity_map.forget(earlier)
        return self._identity_map.load(to_voucher(row))

    async def count_uses(
        self,
        voucher_id: VoucherId,
        customer_id: CustomerId | None = None,
        *,
        but: Collection[OrderId] = (),
    ) -> Uses:
        query = select(
            func.count(), func.count().filter(orders.c.customer_id == customer_id)
        ).where(
            orders.c.tenant_id == self._tenant_id,
            orders.c.voucher_id == voucher_id,
            orders.c.id.not_in(but),
            HOLDS_USE,
        )
        return Uses(*(await self._connection.execute(query)).one())

    async def count_misses(self, customer_id: CustomerId, *, since: datetime) -> int:
        of_customer = (
            voucher_misses.c.tenant_id == self._tenant_id,
            voucher_misses.c.customer_id == customer_id,
        )
        old = voucher_misses.c.tried_at < since
        await self._connection.execute(delete(voucher_misses).where(*of_customer, old))
        return await self._connection.scalar(select(func.count()).where(*of_customer)) or 0

    async def record_miss(self, customer_id: CustomerId, code: str, *, at: datetime) -> None:
        miss = upsert(voucher_misses).values(
            tenant_id=self._tenant_id,
            customer_id=customer_id,
            checksum=crc32(code.encode()),
            tried_at=at,
        )
        await self._connection.execute(miss.on_conflict_do_nothing())

    async def follow_customer(self, *, source: CustomerId, target: CustomerId) -> None:
        miss = voucher_misses.c
        misses = select(miss.tenant_id, literal(target, Uuid), miss.checksum, miss.tried_at).where(
            miss.tenant_id == self._tenant_id, miss.customer_id == source
        )
        columns = ["tenant_id", "customer_id", "checksum", "tried_at"]
        copy = upsert(voucher_misses).from_select(columns, misses)
        await self._connection.execute(copy.on_conflict_do_nothing())


class SqlVoucherQueries(SqlQueries):
    """Reads a tenant's vouchers. Each call is its own transaction."""

    async def get(self, tenant_id: TenantId, voucher_id: VoucherId) -> VoucherOverview:
        """Raises `VoucherNotFound`."""
        query = _overviews(tenant_id).where(vouchers.c.id == voucher_id)
        return _to_overview(await self._get_row(tenant_id, query, VoucherNotFound))

    async def list(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None, search: str = ""
    ) -> Page[VoucherOverview]:
        """List the vouchers whose code contains ``search``, newest first."""
        part = normalize_code(search.replace("\0", ""))
        query = _overviews(tenant_id).where(vouchers.c.code.contains(part, autoescape=True))
        page = await self._select_page(tenant_id, query, limit, cursor, id=vouchers.c.id.desc())
        return page.map(_to_overview)


def _overviews(tenant_id: TenantId) -> Select[Any]:
    uses = select(func.count()).where(
        orders.c.tenant_id == tenant_id, orders.c.voucher_id == vouchers.c.id, HOLDS_USE
    )
    columns = uses.scalar_subquery().label("uses"), func.platform_now().label("now")
    return select(vouchers, *columns).where(vouchers.c.tenant_id == tenant_id)


def _to_overview(row: RowMapping) -> VoucherOverview:
    voucher = to_voucher(row)
    uses = row["uses"]
    return VoucherOverview(voucher=voucher, uses=uses, status=voucher.status(uses, row["now"]))
