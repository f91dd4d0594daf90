"""The delivered, unremitted COD orders of earlier releases are entered with their couriers."""

import json

import pytest

from shared.kernel.ids import new_id
from shared.persistence.migrate import migrate
from tests.support import rows
from tests.upgrade.money.remitted_order import BOOKED
from tests.upgrade.release import RELEASE_0_2, RELEASE_0_4


async def a_delivered_order(db, tenant, **columns):
    order = new_id()
    values = {"tenant_id": tenant, "id": order, "number": order.hex[-12:], "currency": "IDR"}
    values |= {"status": "confirmed", "fulfilment_status": "delivered", "payment_method": "cod"}
    values |= {"subtotal": 112_000, "total": 112_000, "confirmed_at": BOOKED}
    values["customer_id"] = await rows.a_customer(db, tenant, address=str(order))
    await rows.insert(db, "orders", values | columns)
    return order


@pytest.mark.parametrize("release", [RELEASE_0_2, RELEASE_0_4], ids=lambda r: r.name)
async def test_each_courier_holds_what_it_collected(postgres, release):
    db = await postgres.database_at(release.schema)
    held = {"J&T": 224_000, "Kurir": 112_000}
    try:
        tenant = await rows.a_tenant(db)
        await db.execute("ALTER TABLE orders DISABLE TRIGGER ALL")
        for tracking in ("j & t JP1234567", "JNT JP7654321", ""):
            await a_delivered_order(db, tenant, tracking=tracking)
        for other in ({"fulfilment_status": "shipped"}, {"status": "delivered"}, {"is_test": True}):
            await a_delivered_order(db, tenant, **other)
        if release is RELEASE_0_4:
            await a_delivered_order(db, tenant, collect_later=True)
            credited = await a_delivered_order(db, tenant, tracking="JNE 0123456", paid=50_000)
            share = {"item": "1", "net": 62_000, "service": 0, "tax": 0}
            refunds = json.dumps({"done": [{"is_credit": True, "shares": [share]}]})
            query = "UPDATE orders SET refunds = $1::text::jsonb WHERE id = $2"
            await db.execute(query, refunds, credited)
            held["JNE"] = 62_000

        await migrate(db.owner_url)

        found = await db.fetch(
            "SELECT name, sum(amount) FROM account_entries e"
            " JOIN money_accounts a ON a.id = e.account_id"
            " WHERE e.created_at > now() - interval '1 hour' GROUP BY 1"
        )
    finally:
        await postgres.drop(db)

    assert dict(map(tuple, found)) == held
