"""A whole column and its ``exact_`` twin become one, also in the copies of an order's lines."""

import asyncio
import json

import pytest
import pytest_asyncio

from shared.persistence.migrate import known_revisions, migrate
from tests.support import rows
from tests.support.waiting import until

WEIGHED = """
    SET LOCAL session_replication_role = replica;
    INSERT INTO products (tenant_id, id, name) SELECT id, id, 'Telur' FROM tenants;
    INSERT INTO variants (tenant_id, id, product_id, sku, steps_per_unit, price, exact_price,
                          on_hand, exact_on_hand, cost, exact_cost)
    SELECT id, id, id, 'TLR', 20, 1363, 1362.5, 0, 0.4, 1200, 1100.5 FROM tenants;
    INSERT INTO orders (tenant_id, id, customer_id, currency, subtotal, total)
    SELECT id, id, id, 'IDR', 36462, 36462 FROM tenants;
    INSERT INTO order_lines (tenant_id, order_id, variant_id, product_id, position, sku, name,
                             unit_price, exact_unit_price, quantity, exact_quantity, amount)
    SELECT id, id, id, id, 0, 'TLR', 'Telur', 1363, 1362.5, 25, 24.76, 33736 FROM tenants
    UNION ALL SELECT id, id, id, id, 1, 'TLR', 'Telur', 1363, NULL, 2, NULL, NULL FROM tenants;
    INSERT INTO order_versions (tenant_id, id, order_id, content, lines)
    SELECT tenant_id, order_id, order_id, '{}', jsonb_agg(l ORDER BY position)
    FROM order_lines l GROUP BY 1, 2;
    UPDATE orders SET earlier_bills = '[{"lines": [{"quantity": 3, "cost": null}]}, {"lines": [
        {"quantity": 25, "exact_quantity": 24.76, "cost": 9, "exact_cost": null}]}]';
"""
STOCK = "SELECT concat_ws(' ', price, on_hand, reserved, cost) FROM variants"
CONVERTED_STOCK = ["1362.5 0.4 0 1200"] * 2
"""The twin of the cost did not round to it any more, so it did not count."""


@pytest_asyncio.fixture(loop_scope="session")
async def db(postgres):
    made = await postgres.database_at("0209")
    for _ in range(2):
        await rows.a_tenant(made)
    await made.execute(WEIGHED)
    yield made
    await postgres.drop(made)


async def test_every_shop_keeps_its_decimals_and_its_whole_numbers(db):
    await migrate(db.owner_url)

    assert [row[0] for row in await db.fetch(STOCK)] == CONVERTED_STOCK
    query = """
        SELECT lines, earlier_bills, (
            SELECT jsonb_agg(l ORDER BY position) FROM order_lines l WHERE order_id = o.id)
        FROM orders o JOIN order_versions v ON v.order_id = o.id
    """
    for row in await db.fetch(query):
        copied, bills, lines = (json.loads(each, parse_float=str) for each in row)
        numbers = [(line["unit_price"], line["quantity"]) for line in lines]
        assert (numbers, copied) == ([("1362.5", "24.76"), (1363, 2)], lines)
        assert [bill["lines"] for bill in bills] == [
            [{"quantity": 3, "cost": None}],
            [{"quantity": "24.76", "cost": 9}],
        ]


async def test_a_migration_that_is_cut_off_changes_nothing_and_runs_again(db):
    cut_off = """
        SELECT pg_terminate_backend(pid) FROM pg_locks
        WHERE NOT granted AND relation = 'stock_losses'::regclass
          AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
    """
    async with db.admin() as holder, holder.transaction():
        await holder.execute("LOCK stock_losses IN ACCESS SHARE MODE")  # comes after the variants
        migration = asyncio.create_task(migrate(db.owner_url))
        await until(lambda: holder.fetchval(cut_off), seconds=60)
        with pytest.raises(Exception, match="connection"):
            await migration

    assert await db.fetchval("SELECT version_num FROM alembic_version") == "0209"
    assert await db.fetchval("SELECT (min(price), min(exact_price)) = (1363, 1362.5) FROM variants")

    await migrate(db.owner_url)

    assert await db.fetchval("SELECT version_num FROM alembic_version") == known_revisions()[-1]
    assert [row[0] for row in await db.fetch(STOCK)] == CONVERTED_STOCK
