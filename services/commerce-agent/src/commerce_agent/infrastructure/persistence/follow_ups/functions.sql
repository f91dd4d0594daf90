-- Return what prevents a follow-up now, or NULL. Until a basket reminder is queued, the customer's
-- messages only postpone it. Staff who created a follow-up do not stop it by taking the chat.
CREATE FUNCTION follow_up_obstacle(p_tenant uuid, p_follow_up uuid) RETURNS text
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
            AND (variant_sellable(v.tenant_id, v.track_stock, v.on_hand, v.reserved,
                v.sold_out_until, v.pack_sku, v.pack_count)
                * coalesce(v.order_steps, v.steps_per_unit) >= v.steps_per_unit) IS NOT FALSE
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
$$;
