"""SQL read queries for vouchers."""

from collections.abc import Sequence
from uuid import UUID

from sqlalchemy import ColumnElement, func, select

from commerce_agent.application.queries.page import (
    Page,
    decode_cursor,
    encode_cursor,
    page_of,
    validate_limit,
)
from commerce_agent.application.queries.voucher_queries import VoucherOverview
from commerce_agent.domain.entities.voucher import VoucherNotFound, normalize_code
from commerce_agent.domain.value_objects.ids import VoucherId
from commerce_agent.infrastructure.persistence.discounts.repository import HOLDS_USE, to_voucher
from commerce_agent.infrastructure.persistence.discounts.tables import vouchers
from commerce_agent.infrastructure.persistence.orders.tables import orders
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction


class SqlVoucherQueries:
    """Reads a tenant's vouchers. Each call is its own transaction."""

    def __init__(self, database: Database) -> None:
        self._database = database

    async def get(self, tenant_id: TenantId, voucher_id: VoucherId) -> VoucherOverview:
        """Raises `VoucherNotFound`."""
        found = await self._select(tenant_id, vouchers.c.id == voucher_id, limit=1)
        if not found:
            raise VoucherNotFound
        return found[0]

    async def list(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None, search: str = ""
    ) -> Page[VoucherOverview]:
        """List the vouchers whose code contains ``search``, newest first."""
        limit = validate_limit(limit)
        part = normalize_code(search.replace("\0", ""))
        which = [vouchers.c.code.contains(part, autoescape=True)]
        if cursor is not None:
            which.append(vouchers.c.id < decode_cursor(cursor, id=UUID)["id"])
        found = await self._select(tenant_id, *which, limit=limit + 1)
        return page_of(found, limit, lambda each: encode_cursor(id=each.voucher.id))

    async def _select(
        self, tenant_id: TenantId, *which: ColumnElement[bool], limit: int
    ) -> Sequence[VoucherOverview]:
        uses = select(func.count()).where(
            orders.c.tenant_id == tenant_id, orders.c.voucher_id == vouchers.c.id, HOLDS_USE
        )
        query = (
            select(vouchers, uses.scalar_subquery().label("uses"), func.platform_now().label("now"))
            .where(vouchers.c.tenant_id == tenant_id, *which)
            .order_by(vouchers.c.id.desc())
            .limit(limit)
        )
        async with Transaction(self._database, tenant_id) as tx:
            rows = (await tx.connection.execute(query)).mappings().all()
        return [
            VoucherOverview(
                voucher=(voucher := to_voucher(row)),
                uses=row["uses"],
                status=voucher.status(row["uses"], row["now"]),
            )
            for row in rows
        ]
