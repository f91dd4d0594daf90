"""SQL storage for vouchers."""

from collections.abc import Collection
from datetime import datetime
from zlib import crc32

from sqlalchemy import RowMapping, delete, func, select
from sqlalchemy.dialects.postgresql import insert as upsert
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.voucher import (
    Uses,
    Voucher,
    VoucherCodeTaken,
    VoucherInUse,
    VoucherNotFound,
    VoucherTerms,
)
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, VoucherId
from commerce_agent.domain.value_objects.order_status import ENDED_UNPAID_STATUSES
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from commerce_agent.infrastructure.persistence.discounts.tables import voucher_misses, vouchers
from commerce_agent.infrastructure.persistence.orders.pricing_rows import discount_row, to_discount
from commerce_agent.infrastructure.persistence.orders.tables import orders
from shared.kernel.ids import TenantId

HOLDS_USE = orders.c.status.not_in(ENDED_UNPAID_STATUSES) & ~orders.c.is_test
"""Which of the orders with a ``voucher_id`` count. A draft never has one."""


class SqlVoucherRepository(OneRowRepository[Voucher]):
    """SQL implementation of `VoucherRepository`."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        super().__init__(connection, tenant_id, _VOUCHERS)

    async def find(self, voucher_id: VoucherId) -> Voucher | None:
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
        theirs = (
            voucher_misses.c.tenant_id == self._tenant_id,
            voucher_misses.c.customer_id == customer_id,
        )
        old = voucher_misses.c.tried_at < since
        await self._connection.execute(delete(voucher_misses).where(*theirs, old))
        return await self._connection.scalar(select(func.count()).where(*theirs)) or 0

    async def record_miss(self, customer_id: CustomerId, code: str, *, at: datetime) -> None:
        miss = upsert(voucher_misses).values(
            tenant_id=self._tenant_id,
            customer_id=customer_id,
            checksum=crc32(code.encode()),
            tried_at=at,
        )
        await self._connection.execute(miss.on_conflict_do_nothing())


def _to_row(voucher: Voucher) -> Row:
    terms = voucher.terms
    return {
        "code": voucher.code,
        "discount": discount_row(terms.discount),
        "starts_at": terms.starts_at,
        "ends_at": terms.ends_at,
        "max_uses": terms.max_uses,
        "max_uses_per_customer": terms.max_uses_per_customer,
        "active": terms.active,
    }


def to_voucher(row: RowMapping) -> Voucher:
    return Voucher(
        id=row["id"],
        tenant_id=row["tenant_id"],
        code=row["code"],
        terms=VoucherTerms(
            discount=to_discount(row["discount"]),
            starts_at=row["starts_at"],
            ends_at=row["ends_at"],
            max_uses=row["max_uses"],
            max_uses_per_customer=row["max_uses_per_customer"],
            active=row["active"],
        ),
        version=row["version"],
    )


_VOUCHERS = AggregateMapping(
    table=vouchers,
    to_row=_to_row,
    from_row=to_voucher,
    missing=VoucherNotFound,
    refusals={
        "uq_vouchers_tenant_id_code": VoucherCodeTaken,
        "fk_orders_voucher": VoucherInUse,
    },
)
