"""How long the services are down while the console's large shop is migrated."""

import time
from typing import Final

from bench.report import Row, invariant, row
from bench.runner import Options
from bench.scenarios.console import ORDERS
from bench.scenarios.console_history import load_history
from shared.kernel.ids import new_id
from shared.persistence.migrate import migrate
from tests.support import rows
from tests.support.servers.postgres import PostgresForTests, TestDatabase

RELEASED_SCHEMA: Final = "0209"
# The history's SQL leaves these columns to their defaults. The release wrote them.
_AS_RELEASED: Final = """
    ALTER TABLE payments ALTER remitted SET DEFAULT '{}';
    ALTER TABLE orders ALTER due_date_version SET DEFAULT 1
"""
_SUMS: Final = """
    SELECT (SELECT sum(unit_price * quantity) FROM order_lines)
         + (SELECT sum(on_hand) FROM stock_movements) + (SELECT sum(price) FROM variants)
"""


class Upgrade:
    name = "upgrade"
    title = f"Migrating a shop with {ORDERS:,} orders from schema {RELEASED_SCHEMA}"

    async def run(self, options: Options) -> list[Row]:
        """Run one round, because each needs the whole history loaded again."""
        orders = max(2000, options.count(round(ORDERS * options.scale)))
        async with PostgresForTests(private=True, embedded=True) as postgres:
            db = await postgres.database_at(RELEASED_SCHEMA)
            await _fill(db, orders)
            before = await db.fetchval(_SUMS)
            began = time.monotonic()
            await migrate(db.owner_url)
            seconds = time.monotonic() - began
            is_changed = await db.fetchval(_SUMS) != before
        return [
            row("upgrade.seconds", [seconds], unit="s", note=f"{orders:,} orders"),
            invariant("upgrade.changed_sums", is_changed),
        ]


async def _fill(db: TestDatabase, orders: int) -> None:
    tenant = await rows.a_tenant(db)
    await rows.a_channel(db, tenant, kind="simulator")
    board = {"tenant_id": tenant, "id": new_id(), "name": "Tiket", "columns": "[]"}
    await rows.insert(db, "ticket_boards", board)
    await db.execute(_AS_RELEASED)
    await load_history(db, tenant, orders)
    await db.execute(
        "SET session_replication_role = replica; UPDATE orders SET derived_paid = paid;"
        " RESET session_replication_role"
    )
    await db.execute("VACUUM ANALYZE orders")
