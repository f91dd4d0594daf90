"""Keep and send nothing for a private contact."""

from alembic import op

revision = "0159"
down_revision = "0158"

_CLAIM_SEND = """
    CREATE OR REPLACE FUNCTION claim_send(p_send uuid, OUT outcome text, OUT claim integer)
    LANGUAGE plpgsql AS $$
    DECLARE
        s sends%ROWTYPE;
        c conversations%ROWTYPE;
        refusal text;
    BEGIN
        SELECT v.* INTO c FROM conversations v
        JOIN sends b ON b.tenant_id = v.tenant_id AND b.conversation_id = v.id
        WHERE b.id = p_send FOR NO KEY UPDATE OF v;
        IF NOT FOUND THEN
            outcome := 'gone';
            RETURN;
        END IF;
        SELECT * INTO c FROM conversations WHERE tenant_id = c.tenant_id AND id = c.id;
        SELECT * INTO s FROM sends WHERE tenant_id = c.tenant_id AND id = p_send FOR UPDATE;
        IF s.state <> 'pending' THEN
            outcome := s.state;
            claim := s.claim_no;
            RETURN;
        END IF;
        IF EXISTS (
            SELECT FROM sends e WHERE e.tenant_id = s.tenant_id
            AND e.conversation_id = s.conversation_id AND e.seq < s.seq
            AND e.state IN ('pending', 'sending', 'unknown')
        ) THEN
            outcome := 'blocked';
            RETURN;
        END IF;
{private}        IF s.created_at < platform_now() - interval '1 hour' AND s.released_by IS NULL THEN
            UPDATE sends SET state = 'failed', error_code = 'too_old', ended_at = platform_now()
            WHERE tenant_id = s.tenant_id AND id = s.id;
            outcome := 'failed';
            RETURN;
        END IF;
        IF s.kind IN ('ai', 'holding')
           AND (c.owner <> 'ai' OR c.owner_epoch <> s.owner_epoch) THEN
            refusal := 'owner_changed';
        ELSIF s.kind = 'ai' AND NOT EXISTS (
            SELECT FROM messages m WHERE m.tenant_id = s.tenant_id
            AND m.answered_by = s.reply_id AND m.revoked_at IS NULL
        ) THEN
            refusal := 'all_revoked';
        ELSIF s.kind = 'follow_up' THEN
            refusal := follow_up_obstacle(s.tenant_id, s.reply_id);
        ELSIF s.kind = 'broadcast' THEN
            refusal := broadcast_obstacle(s.tenant_id, s.id);
        END IF;
        IF refusal IS NULL AND s.quiet_from <= platform_now() THEN
            refusal := 'quiet_hours';
        END IF;
        IF refusal IS NULL THEN
            UPDATE sends SET state = 'sending', claim_no = claim_no + 1,
                             claimed_at = platform_now()
            WHERE tenant_id = s.tenant_id AND id = s.id RETURNING claim_no INTO claim;
            outcome := 'claimed';
            RETURN;
        END IF;
        UPDATE sends SET state = 'cancelled', error_code = refusal, ended_at = platform_now()
        WHERE tenant_id = s.tenant_id AND id = s.id;
        outcome := 'cancelled';
        IF s.kind = 'ai' AND NOT EXISTS (
            SELECT FROM sends e WHERE e.tenant_id = s.tenant_id
            AND e.reply_id = s.reply_id AND e.id <> s.id AND e.claim_no > 0
        ) THEN
            PERFORM take_back_reply(s.tenant_id, s.conversation_id, s.reply_id);
        ELSIF s.kind = 'broadcast' AND refusal <> 'opted_out' THEN
            -- The recipient waits for a new message, unless the broadcast was cancelled.
            UPDATE broadcast_recipients r SET send_id = NULL, released_at = NULL,
                skip_reason = CASE WHEN t.ended_at IS NOT NULL THEN 'cancelled' END
            FROM broadcasts t
            WHERE r.tenant_id = s.tenant_id AND r.send_id = s.id
            AND t.tenant_id = r.tenant_id AND t.id = r.broadcast_id;
        END IF;
    END
    $$
"""
_PRIVATE = """\
        IF is_private_chat(c.tenant_id, c.id) THEN
            PERFORM cancel_private_sends(c.tenant_id, c.id);
            outcome := 'cancelled';
            RETURN;
        END IF;
"""
_CREATED = (
    """
    CREATE FUNCTION is_private_chat(p_tenant uuid, p_conversation uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE AS $$
    BEGIN
        RETURN (
            SELECT ai_mode FROM customers WHERE tenant_id = p_tenant AND id = (
                SELECT customer_id FROM conversations
                WHERE tenant_id = p_tenant AND id = p_conversation)
        ) IS NOT DISTINCT FROM 'private';
    END
    $$
    """,
    """
    CREATE FUNCTION cancel_private_sends(p_tenant uuid, p_conversation uuid) RETURNS void
    LANGUAGE sql AS $$
        UPDATE sends SET state = 'cancelled', ended_at = platform_now(), error_code = CASE
            WHEN kind IN ('broadcast', 'follow_up') THEN 'opted_out' ELSE 'contact_is_private' END
        WHERE tenant_id = p_tenant AND conversation_id = p_conversation AND state = 'pending';
        UPDATE messages SET answered_how = 'refused', answered_by = NULL
        WHERE tenant_id = p_tenant AND conversation_id = p_conversation AND answered_by IN (
            SELECT reply_id FROM sends WHERE tenant_id = p_tenant AND conversation_id = p_conversation
            GROUP BY reply_id HAVING bool_and(state = 'cancelled'));
    $$
    """,
    """
    CREATE FUNCTION audit_contact_mode() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET jit = off AS $$
    BEGIN
        PERFORM audit_write(
            NEW.tenant_id, 'customer.ai_mode_changed', NEW.id, '',
            jsonb_build_object('changes', jsonb_build_array(
                jsonb_build_object('field', 'ai_mode', 'old', OLD.ai_mode, 'new', NEW.ai_mode))));
        RETURN NULL;
    END
    $$
    """,
    """
    CREATE TRIGGER audit_contact_mode AFTER UPDATE OF ai_mode ON customers
    FOR EACH ROW WHEN (OLD.ai_mode IS DISTINCT FROM NEW.ai_mode
                       AND (OLD.private_since IS NULL OR NEW.private_until IS NOT NULL))
    EXECUTE FUNCTION audit_contact_mode()
    """,
    """
    CREATE TRIGGER audit_first_contact_mode AFTER INSERT ON customers
    FOR EACH ROW WHEN (NEW.ai_mode IS NOT NULL) EXECUTE FUNCTION audit_contact_mode()
    """,
    """
    CREATE TRIGGER back_up_contact_mode AFTER INSERT ON audit_log
    FOR EACH ROW WHEN (NEW.action = 'customer.ai_mode_changed') EXECUTE FUNCTION request_backup()
    """,
)


def upgrade() -> None:
    op.execute("ALTER TABLE customers ADD private_since timestamptz, ADD private_until timestamptz")
    op.execute(
        "CREATE INDEX ix_customers_private ON customers (tenant_id)"
        " WHERE ai_mode = 'private' or private_until is not null"
    )
    for statement in _CREATED:
        op.execute(statement)
    op.execute(_CLAIM_SEND.format(private=_PRIVATE))


def downgrade() -> None:
    op.execute(_CLAIM_SEND.format(private=""))
    op.execute("DROP TRIGGER back_up_contact_mode ON audit_log")
    op.execute("DROP FUNCTION audit_contact_mode, cancel_private_sends, is_private_chat CASCADE")
    op.execute("ALTER TABLE customers DROP private_since, DROP private_until")
