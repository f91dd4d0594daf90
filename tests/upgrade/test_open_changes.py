"""What release 0.8.0 stored for replacing an order."""

import json

from shared.kernel.ids import new_id
from shared.persistence.migrate import migrate
from tests.support import rows


async def test_an_open_replacement_becomes_a_correction_and_its_notice_moves(postgres):
    db = await postgres.database_at("0209")
    try:
        tenant = await rows.a_tenant(db)
        await db.execute("ALTER TABLE orders DISABLE TRIGGER ALL")
        draft = {"tenant_id": tenant, "id": new_id(), "customer_id": new_id(), "currency": "IDR"}
        draft |= {"replaces": new_id(), "adjustments": json.dumps({"carried": 50_000})}
        await rows.insert(db, "orders", draft)
        await db.execute("ALTER TABLE orders ENABLE TRIGGER ALL")
        for occasion, language, text in (
            ("order.changed", "id", "{{ replaces }} diubah"),
            ("order.changed", "en", "{{replaces}} changed"),
            ("order.corrected", "en", "{{ number }} corrected"),
        ):
            template = {"occasion": occasion, "language": language, "text": text}
            await rows.insert(db, "notice_templates", template | {"tenant_id": tenant})
        task = {"id": new_id(), "tenant_id": tenant, "queue": "crm_tasks", "kind": "order.notice"}
        await rows.insert(db, "queue_messages", task | {"key": "order.changed 1"})

        await migrate(db.owner_url)

        [order] = await db.fetch("SELECT is_correction, is_staff_change, adjustments FROM orders")
        texts = await db.fetch("SELECT occasion, text FROM notice_templates ORDER BY language")
        [queued] = await db.fetch(
            "SELECT key, payload ->> 'amount' FROM queue_messages WHERE id = $1", task["id"]
        )
    finally:
        await postgres.drop(db)

    assert tuple(order) == (True, True, "{}")
    assert [tuple(row) for row in texts] == [
        ("order.corrected", "{{ number }} corrected"),
        ("order.corrected", "{{ number }} diubah"),
    ]
    assert tuple(queued) == ("order.corrected 1", "0")
