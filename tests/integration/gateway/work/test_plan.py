"""Open work and a customer's timeline are found without reading the shop's other orders."""

import pytest
from sqlalchemy import text

from commerce_agent.infrastructure.persistence.base.visibility import VisibilityFilter
from commerce_agent.infrastructure.persistence.customers.queries import _CUSTOMER_ORDERS, _TIMELINE
from commerce_agent.infrastructure.persistence.work.kinds import KINDS
from commerce_agent.infrastructure.persistence.work.kinds.orders import PARCELS
from commerce_agent.infrastructure.persistence.work.queries import is_real, read_items
from shared.persistence.database import open_database
from shared.persistence.unit_of_work import Transaction

pytestmark = pytest.mark.private_database

FINISHED = 5000
WAITING = 400
"""With so many, the planner prefers a scan to a join by key."""
ROWS_READ = text(
    "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relname = 'orders'"
)


async def copy_order(db, order, times):
    columns = await db.fetchval(
        "SELECT string_agg(quote_ident(column_name), ', ') FROM information_schema.columns"
        " WHERE table_name = 'orders' AND is_generated = 'NEVER'"
        " AND column_name NOT IN ('id', 'number')"
    )
    async with db.admin() as admin, admin.transaction():
        # A trigger refuses a new order that is not a draft.
        await admin.execute("SET LOCAL session_replication_role = replica")
        await admin.execute(
            f"INSERT INTO orders (id, number, {columns})"
            f" SELECT gen_random_uuid(), number || n, {columns}"
            " FROM orders, generate_series(1, $2) n WHERE id = $1",
            order["id"],
            times,
        )


async def test_finished_orders_are_not_read(work):
    finished = await work.placed()
    waiting = await work.paid()
    await work.must("POST", f"/orders/{finished['id']}/cancel", {})
    await copy_order(work.db, finished, FINISHED - 1)
    await copy_order(work.db, waiting, WAITING - 1)
    await work.db.execute("ANALYZE")

    async with (
        open_database(work.db.settings) as database,
        Transaction(database, work.shop.id) as tx,
    ):
        items = await read_items(tx, KINDS, is_real)
        rows_read = await tx.connection.scalar(ROWS_READ)

    assert sum(item.kind is PARCELS for item in items) == WAITING
    assert rows_read < FINISHED


async def test_a_timeline_reads_only_its_customers_orders(work):
    paid = await work.paid()
    await copy_order(work.db, await work.placed(), FINISHED)
    await work.db.execute("ANALYZE")
    query = VisibilityFilter.by(None).query(_TIMELINE).add_cte(_CUSTOMER_ORDERS)
    values = {"tenant": work.shop.id, "customer": paid["customer_id"], "kinds": ["payment"]}
    first_page = {"at": None, "id": None, "limit": 50}

    async with (
        open_database(work.db.settings) as database,
        Transaction(database, work.shop.id) as tx,
    ):
        [payment] = await tx.connection.execute(query, values | first_page)
        rows_read = await tx.connection.scalar(ROWS_READ)

    assert payment.number == paid["number"]
    assert rows_read < FINISHED
