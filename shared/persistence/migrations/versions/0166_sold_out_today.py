"""Define the quantity that can be sold, with packs and goods that are sold out for today."""

from alembic import op

revision = "0166"
down_revision = "0165"

_FUNCTIONS = (
    """
CREATE FUNCTION is_in_future(p_time timestamptz) RETURNS boolean
LANGUAGE plpgsql STABLE STRICT COST 1 AS $$
BEGIN
    RETURN p_time > platform_now();
END
$$
""",
    """
CREATE FUNCTION sku_sellable(p_tenant uuid, p_sku text) RETURNS integer
LANGUAGE plpgsql STABLE COST 1 AS $$
BEGIN
    RETURN (
        SELECT variant_sellable(
            tenant_id, track_stock, on_hand, reserved, sold_out_until, NULL, NULL)
        FROM variants WHERE tenant_id = p_tenant AND sku = p_sku);
END
$$
""",
    """
CREATE FUNCTION variant_sellable(
    tenant uuid, track_stock boolean, on_hand integer, reserved integer,
    sold_out_until timestamptz, pack_sku text, pack_count integer
) RETURNS integer
LANGUAGE sql STABLE AS $$
    SELECT CASE
        WHEN pack_sku IS NOT NULL THEN sku_sellable(tenant, pack_sku) / pack_count
        WHEN track_stock THEN on_hand - reserved
        WHEN is_in_future(sold_out_until) THEN 0
    END
$$
""",
)
_FOLLOW_UP_OBSTACLE = """
CREATE OR REPLACE FUNCTION follow_up_obstacle(p_tenant uuid, p_follow_up uuid) RETURNS text
LANGUAGE plpgsql STABLE AS $$
DECLARE
    f follow_ups%ROWTYPE;
    c conversations%ROWTYPE;
    u customers%ROWTYPE;
    o orders%ROWTYPE;
    is_rating boolean;
BEGIN
    SELECT * INTO f FROM follow_ups WHERE tenant_id = p_tenant AND id = p_follow_up;
    SELECT * INTO c FROM conversations WHERE tenant_id = p_tenant AND id = f.conversation_id;
    SELECT * INTO u FROM customers WHERE tenant_id = p_tenant AND id = c.customer_id;
    SELECT * INTO o FROM orders WHERE tenant_id = p_tenant AND id = f.order_id;
    is_rating := f.kind IN ('order_rating', 'chat_rating');
    RETURN CASE
        WHEN u.opted_out OR f.kind = 'abandoned_basket' AND u.marketing_consent_at IS NULL
             AND u.marketing_withdrawn_at IS NOT NULL THEN 'opted_out'
        WHEN u.blocked THEN 'blocked'
        WHEN NOT EXISTS (
            SELECT FROM tenants t WHERE t.id = p_tenant AND t.status = 'active'
            AND (f.kind = 'scheduled' OR t.follow_up_rules -> f.kind ->> 'enabled' = 'true')
        ) THEN 'switched_off'
        WHEN f.is_unconditional THEN NULL
        WHEN EXISTS (
            SELECT FROM orders b WHERE b.tenant_id = p_tenant AND b.customer_id = u.id
            AND b.confirmed_at > f.created_at
            AND (f.product_id IS NULL OR EXISTS (
                SELECT FROM order_lines l WHERE l.tenant_id = p_tenant AND l.order_id = b.id
                AND l.product_id = f.product_id
                AND l.variant_id = coalesce(f.variant_id, l.variant_id)))
        ) THEN 'bought'
        WHEN f.kind = 'abandoned_basket' AND (o.status <> 'draft' OR NOT EXISTS (
            SELECT FROM order_lines l WHERE l.tenant_id = p_tenant AND l.order_id = o.id)
        ) THEN 'basket_emptied'
        WHEN o.status IN ('refunded', 'cancelled') THEN 'refunded'
        WHEN f.kind = 'back_in_stock' AND NOT EXISTS (
            SELECT FROM products p
            JOIN variants v ON v.tenant_id = p.tenant_id AND v.product_id = p.id
            WHERE p.tenant_id = p_tenant AND p.id = f.product_id AND p.active
            AND v.id = coalesce(f.variant_id, v.id) AND v.active
            AND {in_stock}
        ) THEN 'sold_out'
        WHEN f.author IS NULL AND c.owner <> 'ai' OR EXISTS (
            SELECT FROM domain_events e
            WHERE e.tenant_id = p_tenant AND e.conversation_key = c.id::text
            AND e.name IN ('conversation.taken_over', 'conversation.paused',
                           'conversation.handed_over')
            AND e.occurred_at > f.planned_at AND coalesce(e.body ->> 'actor' <> f.author, true)
        ) THEN 'taken_over'
        WHEN EXISTS (
            SELECT FROM messages m WHERE m.tenant_id = p_tenant AND m.conversation_id = c.id
            AND m.direction = 'in' AND m.kind = 'message' AND m.received_at
                > CASE f.kind WHEN 'abandoned_basket' THEN f.queued_at ELSE f.planned_at END
        ) THEN 'replied'
        WHEN f.kind = 'chat_rating' AND c.status <> 'resolved' THEN 'reopened'
        WHEN is_rating AND EXISTS (
            SELECT FROM orders b WHERE b.tenant_id = p_tenant AND b.customer_id = u.id
            AND b.status = 'draft' AND b.subtotal > 0
            AND b.updated_at > platform_now() - interval '24 hours'
        ) THEN 'ordering'
        WHEN is_rating AND EXISTS (
            SELECT FROM follow_ups r
            JOIN sends s ON s.tenant_id = r.tenant_id AND s.reply_id = r.id
            WHERE r.tenant_id = p_tenant AND r.conversation_id = c.id AND r.id <> f.id
            AND r.kind IN ('order_rating', 'chat_rating')
            AND r.queued_at > platform_now() - interval '24 hours'
            AND s.state NOT IN ('failed', 'cancelled')
        ) THEN 'asked_recently'
    END;
END
$$
"""
_IN_STOCK = """(variant_sellable(v.tenant_id, v.track_stock, v.on_hand, v.reserved,
                v.sold_out_until, v.pack_sku, v.pack_count) > 0) IS NOT FALSE"""
_IN_STOCK_BEFORE = "(v.on_hand > v.reserved OR NOT v.track_stock)"
_SWEPT = "SELECT (sku, pack_sku, pack_count, sold_out_until) ON variants"


def upgrade() -> None:
    op.execute("ALTER TABLE variants ADD sold_out_until timestamptz")
    op.execute("ALTER TABLE stock_movements ADD corrected_for uuid")
    op.execute(f"GRANT {_SWEPT} TO platform_sweeper")
    for function in _FUNCTIONS:
        op.execute(function)
    op.execute(_FOLLOW_UP_OBSTACLE.format(in_stock=_IN_STOCK))


def downgrade() -> None:
    op.execute(_FOLLOW_UP_OBSTACLE.format(in_stock=_IN_STOCK_BEFORE))
    op.execute("DROP FUNCTION variant_sellable, sku_sellable, is_in_future")
    op.execute(f"REVOKE {_SWEPT} FROM platform_sweeper")
    op.execute("ALTER TABLE stock_movements DROP corrected_for")
    op.execute("ALTER TABLE variants DROP sold_out_until")
