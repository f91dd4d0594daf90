"""Customers who have written to a number and agreed to marketing, inserted in bulk."""

_INSERT = """
    WITH n AS (
        SELECT gen_random_uuid() AS customer, gen_random_uuid() AS chat,
               '62813' || lpad(i::text, 7, '0') AS number, platform_now() - interval '2 hours' AS at
        FROM generate_series($3::int, $3::int + $4::int - 1) AS i
    ), people AS (
        INSERT INTO customers (tenant_id, id, name, phone, marketing_consent_source,
                               marketing_consent_at)
        SELECT $1, customer, 'Sari Dewi', '+' || number, 'staff', at FROM n
    ), aliases AS (
        INSERT INTO customer_aliases (tenant_id, address, customer_id)
        SELECT $1, number || '@c.us', customer FROM n
    ), chats AS (
        INSERT INTO conversations (tenant_id, id, channel_id, customer_id, address, last_message_at,
                                   status)
        SELECT $1, chat, $2, customer, number || '@c.us', at, 'resolved' FROM n
    ), said AS (
        INSERT INTO messages (tenant_id, id, channel_id, conversation_id, direction, native_id,
                              sender, content_type, body, answered_how, sent_at, received_at)
        SELECT $1, gen_random_uuid(), $2, chat, 'in', chat::text, number || '@c.us', 'text',
               'makasih', 'nothing_to_answer', at, at FROM n
    )
    SELECT number || '@c.us' AS address FROM n ORDER BY customer
"""


async def add_subscribers(db, tenant, channel, count, *, first=1):
    """Return their addresses, in the order in which a broadcast reaches them."""
    return [row["address"] for row in await db.fetch(_INSERT, tenant, channel, first, count)]
