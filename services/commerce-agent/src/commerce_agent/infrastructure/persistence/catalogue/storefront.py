"""SQL queries of the public catalogue."""

from collections.abc import Sequence
from typing import Final
from uuid import UUID

from sqlalchemy import text

from commerce_agent.domain.value_objects.ids import ProductId
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from shared.kernel.ids import TenantId
from shared.persistence.unit_of_work import Transaction

# EXISTS could become a join over all variants; a scalar subquery stays one probe for each product.
_FOR_SALE: Final = """p.tenant_id = :tenant AND p.active AND (
    SELECT true FROM variants v
    WHERE v.tenant_id = :tenant AND v.product_id = p.id AND v.active LIMIT 1)"""
_PAGE: Final = """AND (p.has_photo, p.id) < (
    coalesce((SELECT has_photo FROM products WHERE tenant_id = :tenant AND id = :before), true),
    :before) ORDER BY p.has_photo DESC, p.id DESC LIMIT :limit"""
NEWEST: Final = text(f"SELECT p.id FROM products p WHERE {_FOR_SALE} {_PAGE}")  # noqa: S608
NEWEST_IN_CATEGORY: Final = text(
    f"SELECT p.id FROM products p WHERE {_FOR_SALE} AND p.category = :category {_PAGE}"  # noqa: S608
)
# DISTINCT would read every product; this jumps from each category to the next in the index.
CATEGORIES: Final = text(f"""
    WITH RECURSIVE found (category) AS (
        SELECT ''::text
        UNION ALL
        SELECT (SELECT p.category FROM products p WHERE {_FOR_SALE} AND p.category > found.category
                ORDER BY p.category LIMIT 1)
        FROM found WHERE found.category IS NOT NULL)
    SELECT category FROM found WHERE category <> '' LIMIT :limit""")  # noqa: S608
# Just after an import the statistics are old, and sorting the "few" products would look cheaper.
IN_INDEX_ORDER: Final = text(
    "SELECT set_config('enable_sort', 'off', true), set_config('enable_seqscan', 'off', true),"
    " set_config('jit', 'off', true)"
)
_LAST_ID: Final = UUID(int=2**128 - 1)


class SqlStorefrontQueries(SqlQueries):
    """SQL implementation of `StorefrontQueries`. Each call is its own transaction."""

    async def newest(
        self, tenant_id: TenantId, *, category: str, before: ProductId | None, limit: int
    ) -> Sequence[ProductId]:
        query = NEWEST_IN_CATEGORY if category else NEWEST
        page = {"category": category, "before": before or _LAST_ID, "limit": limit}
        async with Transaction(self._database, tenant_id) as tx:
            await tx.connection.execute(IN_INDEX_ORDER)
            return (await tx.connection.scalars(query, {"tenant": tenant_id, **page})).all()

    async def categories(self, tenant_id: TenantId, *, limit: int) -> Sequence[str]:
        values = {"tenant": tenant_id, "limit": limit}
        async with Transaction(self._database, tenant_id) as tx:
            await tx.connection.execute(IN_INDEX_ORDER)
            return (await tx.connection.scalars(CATEGORIES, values)).all()
