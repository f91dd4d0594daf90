"""A fee of release 0.3.0 is noted on the receipt that it came with."""

from shared.persistence.migrate import migrate
from tests.support import rows
from tests.upgrade.money.remitted_order import TABLES, a_remitted_order
from tests.upgrade.release import RELEASE_0_3


async def test_a_fee_is_refundable_unless_its_order_has_ended(postgres):
    db = await postgres.database_at(RELEASE_0_3.schema)
    try:
        tenant = await rows.a_tenant(db)
        for table in TABLES:
            await db.execute(f"ALTER TABLE {table} DISABLE TRIGGER ALL")
        await a_remitted_order(db, tenant, "Ani")
        await db.execute("UPDATE orders SET status = 'refunded'")
        await a_remitted_order(db, tenant, "Ani")
        await db.execute("UPDATE payments SET account_id = NULL, recorded_by = 'Ani'")

        await migrate(db.owner_url)

        noted = await db.fetch(
            "SELECT o.status, p.kept_fees ->> o.id::text"
            " FROM payments p JOIN orders o ON o.id = p.order_id"
        )
    finally:
        await postgres.drop(db)

    assert dict(map(tuple, noted)) == {"delivered": "15360", "refunded": None}
