"""Placing an order finds its stock by the index of SKUs, also under row-level security."""

import re

import pytest
from sqlalchemy.dialects.postgresql.asyncpg import dialect

from commerce_agent.infrastructure.persistence.catalogue.stock import SUPPLY
from commerce_agent.infrastructure.persistence.orders.costs import _RECORD
from shared.kernel.ids import new_id

CATALOGUE = """
    WITH product AS (
        INSERT INTO products (tenant_id, id, name) VALUES ($1, gen_random_uuid(), 'Mi') RETURNING id
    )
    INSERT INTO variants (tenant_id, id, product_id, sku, price)
    SELECT $1, gen_random_uuid(), id, 'MI-' || n, 1 FROM product, generate_series(1, 1000) n
"""


@pytest.mark.parametrize("statement", [SUPPLY, _RECORD], ids=["supply", "costs"])
async def test_a_lines_stock_is_found_by_its_sku(gateway_db, shop, statement):
    compiled = statement.compile(dialect=dialect())
    given = {"tenant": shop.id, "order": new_id(), "variant": new_id(), "nets": [], "costs": []}
    values = compiled.construct_params(given)

    async with gateway_db.admin() as connection:
        await connection.execute("BEGIN")
        try:
            await connection.execute(CATALOGUE, shop.id)
            await connection.execute("ANALYZE variants")
            await connection.execute(
                f"SET LOCAL ROLE platform_app; SET LOCAL app.tenant = '{shop.id}'"
            )
            plan = await connection.fetch(
                f"EXPLAIN {compiled}", *map(values.get, compiled.positiontup)
            )
        finally:
            await connection.execute("ROLLBACK")

    assert re.search(r"Index Cond: .*sku = CASE", "\n".join(row[0] for row in plan))
