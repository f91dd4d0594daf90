"""Subscriptions, waiting deliveries and questions of release 0.8.0 keep their meaning."""

from shared.kernel.ids import new_id
from shared.persistence.migrate import migrate
from tests.support import rows

_ENDPOINT = """
INSERT INTO webhook_endpoints (tenant_id, id, url, events, secret_ciphertext,
                               seen_tx, seen_id, asked_tx, asked_id)
VALUES ($1, $2, 'https://toko.example', $3, '', '1', $2, '1', $2)
"""
_EVENT = """
INSERT INTO domain_events (tenant_id, id, name, version, body, occurred_at)
VALUES ($1, $2, 'proposal.asked', 1, '{}', now())
"""
_DELIVERY = """
INSERT INTO webhook_deliveries (tenant_id, id, endpoint_id, event_id, type, url)
VALUES ($1, $2, $2, $2, 'proposal.asked', 'https://toko.example')
"""
_QUESTION = """
INSERT INTO proposals (tenant_id, id, conversation_id, kind, status, quoted_ids, content)
VALUES ($1, $2, $2, 'payment', 'open', '{}', jsonb_build_object(
    'order_id', '00000000-0000-0000-0000-000000000000', 'asked_order_id', CAST($3 AS text),
    'basis', 'answered', 'is_acknowledged', true))
"""


async def test_the_extra_events_are_mapped_and_a_question_keeps_its_order(postgres):
    db = await postgres.database_at("0209")
    key, order_id = new_id(), str(new_id())
    names = "order.paid proposal.answered proposal.asked proposal.further_closed"
    try:
        tenant = await rows.a_tenant(db)
        await db.execute("ALTER TABLE proposals DISABLE TRIGGER ALL")
        await db.execute(_ENDPOINT, tenant, key, [*names.split(), "proposal.further_created"])
        await db.execute(_EVENT, tenant, key)
        await db.execute(_DELIVERY, tenant, key)
        await db.execute(_QUESTION, tenant, key, order_id)
        await db.execute(_QUESTION, tenant, new_id(), None)

        await migrate(db.owner_url)

        events = await db.fetchval("SELECT events FROM webhook_endpoints")
        waiting = await db.fetch(
            "SELECT e.name, d.type, d.state"
            " FROM webhook_deliveries d JOIN domain_events e ON e.id = d.event_id"
        )
        questions = await db.fetch(
            "SELECT content ->> 'order_id', CAST(content - 'order_id' AS text)"
            " FROM proposals WHERE content ? 'order_id' ORDER BY id"
        )
    finally:
        await postgres.drop(db)

    assert events == ["order.paid", "proposal.closed", "proposal.created"]
    assert list(map(tuple, waiting)) == [("proposal.created", "proposal.created", "pending")]
    assert list(map(tuple, questions)) == [
        (each, '{"basis": "answered"}') for each in (order_id, None)
    ]
