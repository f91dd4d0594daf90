"""Add broadcasts and their recipients, and check consent and quiet hours in ``claim_send``."""

from alembic import op

revision = "0068"
down_revision = "0067"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
TABLES = {
    "broadcasts": """
        id uuid NOT NULL,
        channel_id uuid NOT NULL,
        name text NOT NULL,
        text text NOT NULL,
        photo_product_id uuid,
        template_id uuid,
        template_values jsonb DEFAULT '{}' NOT NULL,
        audience jsonb DEFAULT '{}' NOT NULL,
        per_minute integer,
        daily_limit integer,
        respects_quiet_hours boolean DEFAULT true NOT NULL,
        status text DEFAULT 'draft' NOT NULL,
        pause_reason text,
        wait_reason text,
        waits_until timestamptz,
        starts_at timestamptz,
        started_at timestamptz,
        running_since timestamptz,
        ended_at timestamptz,
        next_at timestamptz,
        created_by text NOT NULL,
        version integer DEFAULT '1' NOT NULL,
        created_at timestamptz DEFAULT platform_now() NOT NULL,
        CONSTRAINT pk_broadcasts PRIMARY KEY (tenant_id, id),
        CONSTRAINT fk_broadcasts_tenant_id_channel_id_channels FOREIGN KEY(tenant_id, channel_id) REFERENCES channels (tenant_id, id),
        CONSTRAINT ck_broadcasts_active_is_planned CHECK ((status in ('scheduled', 'running')) = (next_at is not null))
    """,
    "broadcast_recipients": """
        broadcast_id uuid NOT NULL,
        customer_id uuid NOT NULL,
        send_id uuid,
        released_at timestamptz,
        skip_reason text,
        CONSTRAINT pk_broadcast_recipients PRIMARY KEY (tenant_id, broadcast_id, customer_id),
        CONSTRAINT fk_broadcast_recipients_tenant_id_broadcast_id_broadcasts FOREIGN KEY(tenant_id, broadcast_id) REFERENCES broadcasts (tenant_id, id),
        CONSTRAINT fk_broadcast_recipients_tenant_id_customer_id_customers FOREIGN KEY(tenant_id, customer_id) REFERENCES customers (tenant_id, id) ON DELETE CASCADE,
        CONSTRAINT ck_broadcast_recipients_released CHECK ((send_id is null) = (released_at is null)),
        CONSTRAINT ck_broadcast_recipients_one_outcome CHECK (send_id is null or skip_reason is null)
    """,
}
INDEXES = {
    "ix_broadcast_recipients_waiting": "broadcast_recipients (broadcast_id, customer_id)"
    " WHERE send_id is null and skip_reason is null",
    "ix_broadcast_recipients_released": "broadcast_recipients (broadcast_id, released_at)"
    " WHERE released_at is not null",
    "ix_broadcast_recipients_customer": "broadcast_recipients (customer_id)",
    "ix_broadcast_recipients_send": "broadcast_recipients (send_id) WHERE send_id is not null",
    "ix_sends_broadcast": "sends (channel_id, created_at) WHERE kind = 'broadcast'",
    "ix_customers_marketing_withdrawn": "customers (marketing_withdrawn_at)"
    " WHERE marketing_withdrawn_at is not null",
}
SEND_KINDS = "'ai', 'staff', 'notice', 'holding', 'follow_up'"
FOLLOW_UPS_REVISION = "0066"

# What prevents a broadcast message now, or NULL. A STOP commits under the conversation's lock,
# which claim_send holds. Consent that was withdrawn and given again does not revive a message that
# was queued before. A chat's messages leave in order, so it gives way to any that is behind it.
OBSTACLE = """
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
    $$
"""

CLAIM_SEND = """
    CREATE OR REPLACE FUNCTION claim_send(p_send uuid, OUT outcome text, OUT claim integer)
    LANGUAGE plpgsql VOLATILE SECURITY INVOKER AS $$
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
        IF s.created_at < platform_now() - interval '1 hour' AND s.released_by IS NULL THEN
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


def upgrade() -> None:
    for table, columns in TABLES.items():
        op.execute(f"CREATE TABLE {table} (tenant_id uuid NOT NULL, {columns})")
        op.execute(f"GRANT SELECT, INSERT, UPDATE, DELETE ON {table} TO platform_app")
        op.execute(f"ALTER TABLE {table} ENABLE ROW LEVEL SECURITY")
        op.execute(f"ALTER TABLE {table} FORCE ROW LEVEL SECURITY")
        op.execute(
            f"CREATE POLICY owner_all ON {table} TO CURRENT_USER USING (true) WITH CHECK (true)"
        )
        op.execute(
            f"CREATE POLICY tenant ON {table} TO platform_app"
            f" USING (tenant_id = {TENANT}) WITH CHECK (tenant_id = {TENANT})"
        )
    op.execute("GRANT SELECT (tenant_id, id, next_at) ON broadcasts TO platform_sweeper")
    op.execute("CREATE POLICY platform_sweeper ON broadcasts TO platform_sweeper USING (true)")
    for name, definition in INDEXES.items():
        op.execute(f"CREATE INDEX {name} ON {definition}")
    _allow_send_kinds(f"{SEND_KINDS}, 'broadcast'")
    op.execute("ALTER TABLE sends ADD COLUMN quiet_from timestamptz")
    op.execute(OBSTACLE)
    op.execute(CLAIM_SEND)


def downgrade() -> None:
    op.execute(_previous_claim_send())
    op.execute("DROP FUNCTION broadcast_obstacle(uuid, uuid)")
    op.execute("ALTER TABLE sends DROP COLUMN quiet_from")
    # as a notification, an unfinished one would be sent unchecked, and perhaps twice
    op.execute(
        "UPDATE sends SET state = 'failed', error_code = 'downgraded', ended_at = platform_now()"
        " WHERE kind = 'broadcast' AND state IN ('pending', 'sending', 'unknown')"
    )
    op.execute("UPDATE sends SET kind = 'notice' WHERE kind = 'broadcast'")
    op.execute("DELETE FROM queue_messages WHERE kind = 'broadcast.advance'")
    _allow_send_kinds(SEND_KINDS)
    op.execute(f"DROP INDEX {', '.join(INDEXES)}")
    op.execute("DROP TABLE broadcast_recipients, broadcasts")


def _allow_send_kinds(kinds: str) -> None:
    op.execute(
        "ALTER TABLE sends DROP CONSTRAINT ck_sends_kind,"
        f" ADD CONSTRAINT ck_sends_kind CHECK (kind in ({kinds}))"
    )


def _previous_claim_send() -> str:
    scripts = op.get_context().script
    assert scripts is not None
    follow_ups = scripts.get_revision(FOLLOW_UPS_REVISION).module
    return str(follow_ups.CLAIM_SEND.format(follow_ups=follow_ups.CHECK_FOLLOW_UPS))
