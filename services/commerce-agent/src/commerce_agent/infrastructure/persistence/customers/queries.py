"""SQL read queries for customers."""

import re
from collections.abc import Collection, Mapping, Sequence
from typing import Any
from uuid import UUID

from sqlalchemy import ColumnElement, or_, select

from commerce_agent.application.queries.customer_queries import CustomerRow
from commerce_agent.application.queries.page import (
    Page,
    decode_cursor,
    encode_cursor,
    page_of,
    validate_limit,
)
from commerce_agent.domain.entities.customer import CustomerNotFound
from commerce_agent.domain.value_objects.contact import VipRule
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.infrastructure.persistence.customers.repository import (
    CUSTOMER_COLUMNS,
    to_marketing_consent,
)
from commerce_agent.infrastructure.persistence.tables import customers
from commerce_agent.infrastructure.persistence.tenants.repository import to_selling
from shared.kernel.ids import TenantId
from shared.kernel.money import Money
from shared.persistence.database import Database
from shared.persistence.tables import tenants
from shared.persistence.unit_of_work import Transaction


class SqlCustomerQueries:
    """SQL implementation of `CustomerQueries`. Each call is its own transaction."""

    def __init__(self, database: Database) -> None:
        self._database = database

    async def get(self, tenant_id: TenantId, customer_id: CustomerId) -> CustomerRow:
        found = await self._select(tenant_id, customers.c.id == customer_id)
        if not found:
            raise CustomerNotFound
        return found[0]

    async def names(
        self, tenant_id: TenantId, customer_ids: Collection[CustomerId]
    ) -> Mapping[CustomerId, str]:
        if not customer_ids:
            return {}
        rows = await self._select(tenant_id, customers.c.id.in_(customer_ids))
        return {row.id: name for row in rows if (name := row.name or row.phone)}

    async def list(
        self,
        tenant_id: TenantId,
        *,
        limit: int = 50,
        cursor: str | None = None,
        search: str | None = None,
    ) -> Page[CustomerRow]:
        limit = validate_limit(limit)
        which = []
        if cursor is not None:
            which.append(customers.c.id < decode_cursor(cursor, id=UUID)["id"])
        if search is not None and (part := search.replace("\0", "").strip()):
            which.append(_contains(part))
        rows = await self._select(tenant_id, *which, limit=limit + 1)
        return page_of(rows, limit, lambda row: encode_cursor(id=row.id))

    async def _select(
        self, tenant_id: TenantId, *which: ColumnElement[bool], limit: int | None = None
    ) -> Sequence[CustomerRow]:
        query = (
            select(*CUSTOMER_COLUMNS, tenants.c.currency, tenants.c.selling)
            .join(tenants, tenants.c.id == customers.c.tenant_id)
            .where(customers.c.tenant_id == tenant_id, *which)
            .order_by(customers.c.id.desc())
            .limit(limit)
        )
        async with Transaction(self._database, tenant_id) as tx:
            rows = (await tx.connection.execute(query)).mappings().all()
        vip = to_selling(rows[0]["selling"]).vip if rows else VipRule()
        return [_to_row(row, vip) for row in rows]


def _contains(part: str) -> ColumnElement[bool]:
    matches = [customers.c.name.icontains(part, autoescape=True)]
    # 0812-3456 and +62 812 3456 are both stored as +628123456
    digits = re.sub(r"\D", "", part).removeprefix("62").lstrip("0")
    if digits:
        matches.append(customers.c.phone.contains(digits))
    return or_(*matches)


def _to_row(row: Mapping[Any, Any], vip: VipRule) -> CustomerRow:
    return CustomerRow(
        id=CustomerId(row["id"]),
        name=row["name"],
        phone=row["phone"],
        address=row["address"],
        language=row["language"],
        note=row["note"],
        opted_out=row["opted_out"],
        blocked=row["blocked"],
        total_orders=row["total_orders"],
        total_spent=Money(row["total_spent"], row["currency"]),
        is_vip=vip.includes(orders=row["total_orders"], spent=row["total_spent"]),
        addresses=tuple(row["addresses"]),
        version=row["version"],
        created_at=row["created_at"],
        marketing_consent=to_marketing_consent(row),
    )
