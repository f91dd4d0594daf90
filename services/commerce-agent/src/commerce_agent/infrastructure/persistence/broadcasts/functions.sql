-- Return what prevents a broadcast message now, or NULL. A STOP commits under the conversation's
-- lock, which claim_send holds. Consent that was withdrawn and given again does not revive a
-- message that was queued before. A chat's messages leave in order, so it gives way to any that is
-- behind it.
CREATE FUNCTION broadcast_obstacle(p_tenant uuid, p_send uuid) RETURNS text
LANGUAGE plpgsql STABLE AS $$
DECLARE
    s sends%ROWTYPE;
BEGIN
    SELECT * INTO s FROM sends WHERE tenant_id = p_tenant AND id = p_send;
    RETURN CASE
        WHEN NOT EXISTS (
            SELECT FROM conversations c
            JOIN customers k ON k.tenant_id = c.tenant_id AND k.id = c.customer_id
            WHERE c.tenant_id = p_tenant AND c.id = s.conversation_id
            AND k.marketing_consent_at <= s.created_at AND NOT k.opted_out AND NOT k.blocked
        ) THEN 'opted_out'
        WHEN (
            SELECT b.status FROM broadcast_recipients r
            JOIN broadcasts b ON b.tenant_id = r.tenant_id AND b.id = r.broadcast_id
            WHERE r.tenant_id = p_tenant AND r.send_id = p_send
        ) <> 'running' THEN 'broadcast_stopped'
        WHEN EXISTS (
            SELECT FROM sends l WHERE l.tenant_id = p_tenant
            AND l.conversation_id = s.conversation_id AND l.seq > s.seq
            AND l.state = 'pending' AND l.kind <> 'broadcast'
        ) THEN 'gave_way'
    END;
END
$$;
