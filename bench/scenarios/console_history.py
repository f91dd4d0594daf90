"""A year of a shop's history, written by SQL for the console benchmark."""

from typing import Final
from uuid import UUID

from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from shared.kernel.ids import TenantId
from shared.persistence.database import open_database
from tests.support.servers.postgres import TestDatabase

MESSAGES_PER_ORDER: Final = 10
"""Half are the customer's, and half are replies."""

# Ids are ordered by time, as the platform's are. `sale` lists every order with its customer.
_PLAN = """
    CREATE FUNCTION pg_temp.id_at(at timestamptz) RETURNS uuid LANGUAGE sql AS $$
        SELECT encode(overlay(uuid_send(gen_random_uuid()) PLACING substring(
            int8send((date_part('epoch', at) * 1000)::bigint) FROM 3) FROM 1), 'hex')::uuid $$;
    SELECT setseed(0);
    CREATE TEMP TABLE person AS
        SELECT n, pg_temp.id_at(at) AS id, pg_temp.id_at(at) AS chat,
               '62812' || 30000000 + n AS phone
        FROM generate_series(0, {orders} / 4 - 1) n,
             LATERAL (SELECT now() - interval '366 days' + n * interval '1 second' AS at) t;
    CREATE TEMP TABLE item AS
        SELECT n, pg_temp.id_at(now()) AS id, pg_temp.id_at(now()) AS variant, 'SKU-' || n AS sku,
               (ARRAY['Kopi', 'Teh', 'Roti', 'Kue'])[1 + n % 4] || ' nomor ' || n AS name,
               10000 + n % 40 * 1000 AS price
        FROM generate_series(0, {orders} / 50 - 1) n;
    CREATE TEMP TABLE sale AS
        SELECT s.*, is_paid AND NOT is_recent AS is_sent, s.n % 350 = 0 AS is_owed,
               pg_temp.id_at(at) AS id, pg_temp.id_at(at) AS payment, p.id AS customer, p.chat,
               p.phone, i.id AS product, i.variant, i.sku, i.name, i.price
        FROM (SELECT n,
                     now() - interval '1 hour' - ({orders} - n) * interval '365 d' / {orders} AS at,
                     floor(random() * ({orders} / 4))::int AS buyer,
                     floor(random() ^ 3 * ({orders} / 50))::int AS bought,
                     n % 7 <> 0 AS is_paid, n > {orders} - {orders} / 200 AS is_recent
              FROM generate_series(1, {orders}) n) s
        JOIN person p ON p.n = buyer JOIN item i ON i.n = bought ORDER BY s.n;
"""
_CATALOGUE = """
    INSERT INTO products (tenant_id, id, name, category)
    SELECT {tenant}, id, name, 'Kategori ' || n % 12 FROM item;
    INSERT INTO variants (tenant_id, id, product_id, sku, price, on_hand)
    SELECT {tenant}, variant, id, sku, price, n % 100 FROM item;
"""
_CHATS = """
    INSERT INTO customers (tenant_id, id, name, phone)
    SELECT {tenant}, id, (ARRAY['Budi', 'Sari', 'Dewi', 'Agus', 'Rina'])[1 + n % 5] || ' '
           || initcap(translate(lpad(n::text, 6, '0'), '0123456789', 'anirusoket')), '+' || phone
    FROM person;
    INSERT INTO conversations (tenant_id, id, channel_id, customer_id, address, last_message_at,
                               status, owner, waiting_since, assignee)
    SELECT {tenant}, chat, {channel}, customer, phone || '@c.us', max(at) + interval '5 minutes',
           CASE WHEN bool_or(is_recent) THEN 'open' ELSE 'resolved' END,
           CASE WHEN bool_or(is_recent AND n % 6 = 0) THEN 'person' ELSE 'ai' END,
           max(at) FILTER (WHERE is_recent AND n % 6 = 0),
           CASE WHEN bool_or(n % 12 = 0) THEN {member} END
    FROM sale GROUP BY chat, customer, phone;
    INSERT INTO messages (tenant_id, id, channel_id, conversation_id, direction, native_id, sender,
                          seq, content_type, body, answered_how, sent_at, received_at)
    SELECT {tenant}, pg_temp.id_at(t), {channel}, chat, 'in', (n * 5 + m)::text, phone, n * 5 + m,
           'text', (ARRAY['halo kak', name || ' masih ada?', 'pesan satu ya',
                          'kirim ke Jalan Braga ' || buyer, 'sudah transfer'])[1 + m], 'ai', t, t
    FROM sale, generate_series(0, 4) m, LATERAL (SELECT at + m * interval '1 minute' AS t) t;
    INSERT INTO sends (tenant_id, id, channel_id, conversation_id, seq, kind, reply_id, body,
                       owner_epoch, state, created_at)
    SELECT {tenant}, pg_temp.id_at(t), {channel}, chat, n * 5 + m,
           CASE WHEN n % 6 = 0 THEN 'staff' ELSE 'ai' END, pg_temp.id_at(t),
           (ARRAY['Halo, mau pesan apa?', 'Ada kak, Rp' || price, 'Dikirim ke mana?',
                  'Ini tautan pembayarannya', 'Terima kasih kak'])[1 + m], 1, 'sent', t
    FROM sale, generate_series(0, 4) m,
         LATERAL (SELECT at + (m * 60 + 3 + n % 40) * interval '1 second' AS t) t;
    INSERT INTO turns (tenant_id, id, conversation_id, state, started_at)
    SELECT {tenant}, id, chat, 'ended', at FROM sale;
    INSERT INTO turn_steps (tenant_id, turn_id, step, kind, body, lease_epoch, created_at)
    SELECT {tenant}, id, 0, 'model', jsonb_build_object('cost_nanos', 2100000), 1, at FROM sale;
    INSERT INTO turn_steps (tenant_id, turn_id, step, kind, name, body, result, lease_epoch,
                            created_at)
    SELECT {tenant}, id, 1, 'tool', 'search_products', jsonb_build_object(
               'action', 'search_products', 'outcome', 'nothing', 'request',
               jsonb_build_object('args', jsonb_build_object('query', 'boba ' || bought))),
           '{{"products":[]}}', 1, at
    FROM sale WHERE n % 15 = 0;
    INSERT INTO domain_events (id, tenant_id, name, version, body, occurred_at)
    SELECT pg_temp.id_at(at), {tenant}, 'conversation.handed_over', 1, jsonb_build_object(
               'conversation_id', chat, 'owner_epoch', 2, 'reason', 'komplain ' || n % 20), at
    FROM sale WHERE n % 6 = 0;
"""
_ORDERS = """
    INSERT INTO orders (tenant_id, id, customer_id, number, status, fulfilment_status, currency,
                        subtotal, total, paid, derived_version, delivery, tracking,
                        created_at, confirmed_at, expires_at, is_on_credit, outstanding)
    SELECT {tenant}, id, customer, 'KB-2501-' || lpad(n::text, 6, '0'),
           CASE WHEN is_owed THEN 'confirmed' WHEN NOT is_paid THEN 'expired'
                WHEN is_recent THEN 'paid' ELSE 'delivered' END,
           CASE WHEN is_owed OR is_sent THEN 'delivered' ELSE 'unfulfilled' END,
           'IDR', price, price, price * is_paid::int, 1,
           jsonb_build_object('method', 'shipping', 'address', 'Jalan ' || buyer, 'location', NULL),
           CASE WHEN is_sent THEN 'JNE ' || 8800000000 + n ELSE '' END,
           at + interval '2 minutes', at + interval '3 minutes', at + interval '1 hour', is_owed,
           price * is_owed::int
    FROM sale;
    INSERT INTO order_lines (tenant_id, order_id, variant_id, position, product_id, sku, name,
                             unit_price, quantity)
    SELECT {tenant}, id, variant, 0, product, sku, name, price, 1 FROM sale;
    INSERT INTO payments (tenant_id, id, order_id, recorded_by, method, is_production, reference,
                          status, status_at, closes_at, amount, currency, paid_currency, captured,
                          allocated, created_at)
    SELECT {tenant}, payment, id, 'Ani', 'cash', true, 'R-' || n, 'paid', at, at, price, 'IDR',
           'IDR', price, price, at
    FROM sale WHERE is_paid;
    INSERT INTO ledger_entries (tenant_id, id, posting_id, payment_id, account, amount, currency,
                                created_at)
    SELECT {tenant}, pg_temp.id_at(at), payment, payment, account, sign * price, 'IDR',
           at + interval '4 minutes'
    FROM sale, (VALUES ('captured', 1), ('allocated', -1)) side (account, sign) WHERE is_paid;
    INSERT INTO sale_entries (tenant_id, order_id, kind, at)
    SELECT {tenant}, id, 'completed', at + interval '4 minutes' FROM sale WHERE is_paid;
    INSERT INTO domain_events (id, tenant_id, name, version, body, occurred_at)
    SELECT pg_temp.id_at(at), {tenant}, 'order.delivered', 1, jsonb_build_object('order_id', id), at
    FROM sale WHERE is_sent;
    INSERT INTO tickets (tenant_id, id, number, subject, opened_by, board_id, rank, conversation_id,
                         customer_id, order_id, status, resolved_at, created_at)
    SELECT {tenant}, id, n, 'Komplain ' || name, 'Ani',
           (SELECT id FROM ticket_boards WHERE tenant_id = {tenant}), n, chat, customer, id,
           CASE WHEN is_recent THEN 'open' ELSE 'resolved' END,
           CASE WHEN NOT is_recent THEN at END, at
    FROM sale WHERE n % 20 = 0;
    INSERT INTO report_changes (tenant_id, subject_id, since)
    SELECT {tenant}, id, timestamptz 'epoch' FROM sale
    UNION SELECT {tenant}, chat, 'epoch' FROM sale;
    INSERT INTO cash_changes (tenant_id, since) VALUES ({tenant}, 'epoch');
"""
_AFTER_SALES = """
    INSERT INTO shipments (tenant_id, id, order_id, provider, courier, service, collection, grams,
                           units, status, waybill, price, created_at)
    SELECT {tenant}, id, id, 'biteship', 'jne', 'reg', 'pick_up', 500, 1, 'delivered',
           (8800000000 + n)::text, 9000, at
    FROM sale WHERE is_sent;
    INSERT INTO expenses (tenant_id, id, source, source_id, position, category, amount, currency,
                          order_id, created_at)
    SELECT {tenant}, id, 'courier_charge', id, 0, 'shipping', 9000, 'IDR', id, at
    FROM sale WHERE is_sent;
    INSERT INTO stock_movements (tenant_id, id, variant_id, kind, on_hand, reserved, order_id,
                                 created_at)
    SELECT {tenant}, pg_temp.id_at(at), variant, kind, on_hand, reserved, id, at
    FROM sale, (VALUES ('reserved', 0, 1), ('consumed', -1, -1)) step (kind, on_hand, reserved)
    WHERE is_paid;
    INSERT INTO returns (tenant_id, id, order_id, ticket_id, status, lines, requested_by,
                         received_at, created_at)
    SELECT {tenant}, id, id, id, CASE WHEN is_late THEN 'requested' ELSE 'completed' END,
           jsonb_build_array(jsonb_build_object(
               'line_id', variant, 'product_id', product, 'variant_id', variant, 'name', name,
               'quantity', 1, 'reason', 'too_small', 'note', '', 'wanted', NULL, 'restocked', 0)),
           'Ani', CASE WHEN NOT is_late THEN at END, at
    FROM sale, LATERAL (SELECT n > {orders} * 0.98 AS is_late) t WHERE is_sent AND n % 20 = 0;
    INSERT INTO lost_sales (tenant_id, conversation_id, id, at, reason, item, basket)
    SELECT {tenant}, chat, id, at, (ARRAY['price', 'sold_out', 'did_not_pay'])[1 + n % 3], name,
           price
    FROM sale WHERE NOT (is_paid OR is_owed);
    INSERT INTO audit_log (tenant_id, id, actor, action, subject, subject_id, created_at)
    SELECT {tenant}, id, 'Ani', 'payment.recorded', 'R-' || n, payment, at FROM sale WHERE is_paid;
"""
_LARGEST_INDEXES = """
    SELECT indexrelid::regclass::text AS name, pg_get_indexdef(indexrelid) AS definition
    FROM pg_index WHERE indrelid IN ('messages'::regclass, 'sends'::regclass) AND NOT indisunique
"""


async def load_history(db: TestDatabase, tenant: UUID, orders: int) -> None:
    """Fill a shop that has one member, one number and one ticket board.

    Triggers are off, and the largest indexes are built afterwards, which is much faster.
    """
    values = {
        "orders": orders,
        "tenant": f"'{tenant}'::uuid",
        "channel": "(SELECT id FROM channels)",
        "member": "(SELECT id FROM memberships)",
    }
    async with db.admin() as connection:
        await connection.execute(
            "SET session_replication_role = replica; SET jit = off;"
            " SET work_mem = '128MB'; SET maintenance_work_mem = '512MB'"
        )
        indexes = await connection.fetch(_LARGEST_INDEXES)
        await connection.execute(f"DROP INDEX {', '.join(index['name'] for index in indexes)}")
        for script in (_PLAN, _CATALOGUE, _CHATS, _ORDERS, _AFTER_SALES):
            await connection.execute(script.format(**values))
        for index in indexes:
            await connection.execute(index["definition"])
        await connection.execute("VACUUM ANALYZE")


async def compute_reports(db: TestDatabase, tenant: UUID) -> None:
    """Bring the report totals up to date, as the commerce agent does after an upgrade."""
    async with open_database(db.settings) as database:
        await SqlReportTotals(database).refresh(TenantId(tenant), seconds=float("inf"))
    await db.execute(
        "VACUUM ANALYZE report_changes, report_facts, report_totals, cash_totals, lost_sales"
    )
