"""Follow-ups, the shop's rules for them, and their check when a send is claimed.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

# ruff: noqa: S608 - only constants are put into the SQL

from alembic import op

revision = "0066"
down_revision = "0065"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
TABLE = """
    CREATE TABLE follow_ups (
        tenant_id uuid NOT NULL,
        id uuid NOT NULL,
        conversation_id uuid NOT NULL,
        kind text NOT NULL,
        state text NOT NULL,
        reason text,
        author text,
        text text DEFAULT '' NOT NULL,
        template text DEFAULT '' NOT NULL,
        is_unconditional boolean DEFAULT false NOT NULL,
        order_id uuid,
        product_id uuid,
        variant_id uuid,
        rating smallint,
        version integer DEFAULT '1' NOT NULL,
        created_at timestamptz DEFAULT platform_now() NOT NULL,
        planned_at timestamptz NOT NULL,
        due_at timestamptz NOT NULL,
        queued_at timestamptz,
        rated_at timestamptz,
        CONSTRAINT pk_follow_ups PRIMARY KEY (tenant_id, id),
        CONSTRAINT fk_follow_ups_tenant_id_conversation_id_conversations
            FOREIGN KEY (tenant_id, conversation_id) REFERENCES conversations (tenant_id, id)
            ON DELETE CASCADE,
        CONSTRAINT fk_follow_ups_tenant_id_order_id_orders
            FOREIGN KEY (tenant_id, order_id) REFERENCES orders (tenant_id, id),
        CONSTRAINT fk_follow_ups_tenant_id_product_id_products
            FOREIGN KEY (tenant_id, product_id) REFERENCES products (tenant_id, id),
        CONSTRAINT fk_follow_ups_tenant_id_variant_id_variants
            FOREIGN KEY (tenant_id, variant_id) REFERENCES variants (tenant_id, id),
        CONSTRAINT ck_follow_ups_state
            CHECK (state in ('waiting', 'scheduled', 'queued', 'skipped', 'cancelled')),
        CONSTRAINT ck_follow_ups_queued CHECK ((state = 'queued') = (queued_at is not null)),
        CONSTRAINT ck_follow_ups_rating CHECK (rating between 1 and 5)
    )
"""
# What prevents a follow-up now, or NULL. Until a basket reminder is queued, the customer's
# messages only postpone it. Staff who created a follow-up do not stop it by taking the chat.
OBSTACLE = """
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
                AND v.id = coalesce(f.variant_id, v.id) AND v.active AND v.on_hand > v.reserved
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
        {follow_ups}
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
        END IF;
    END
    $$
"""
CHECK_FOLLOW_UPS = """ELSIF s.kind = 'follow_up' THEN
            refusal := follow_up_obstacle(s.tenant_id, s.reply_id);"""
REPORT_CHANGE = """
    CREATE FUNCTION report_follow_up() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN
        INSERT INTO report_changes (tenant_id, subject_id, since)
        VALUES (NEW.tenant_id, NEW.conversation_id, NEW.created_at);
        RETURN NULL;
    END
    $$
"""
SEND_KINDS = "'ai', 'staff', 'notice', 'holding'"
SWEPT = {
    "follow_ups": "tenant_id, id, state, due_at, product_id, variant_id",
    "products": "tenant_id, id, active",
    "variants": "tenant_id, id, product_id, active, on_hand, reserved",
}
STATEMENTS = (
    "ALTER TABLE tenants ADD COLUMN follow_up_rules jsonb DEFAULT '{}' NOT NULL",
    TABLE,
    "CREATE INDEX ix_follow_ups_conversation ON follow_ups (conversation_id)",
    "CREATE INDEX ix_follow_ups_recent ON follow_ups (tenant_id, created_at, id)",
    "CREATE INDEX ix_follow_ups_due ON follow_ups (due_at) WHERE state in ('waiting', 'scheduled')",
    "CREATE INDEX ix_follow_ups_waiting ON follow_ups (product_id) WHERE state = 'waiting'",
    "GRANT SELECT, INSERT, UPDATE, DELETE ON follow_ups TO platform_app",
    "ALTER TABLE follow_ups ENABLE ROW LEVEL SECURITY",
    "ALTER TABLE follow_ups FORCE ROW LEVEL SECURITY",
    "CREATE POLICY owner_all ON follow_ups TO CURRENT_USER USING (true) WITH CHECK (true)",
    "CREATE POLICY tenant ON follow_ups TO platform_app"
    f" USING (tenant_id = {TENANT}) WITH CHECK (tenant_id = {TENANT})",
    OBSTACLE,
    CLAIM_SEND.format(follow_ups=CHECK_FOLLOW_UPS),
    REPORT_CHANGE,
    "CREATE TRIGGER report_follow_up AFTER UPDATE OF state ON sends FOR EACH ROW"
    " WHEN (NEW.kind = 'follow_up' AND (OLD.state = 'sent') <> (NEW.state = 'sent'))"
    " EXECUTE FUNCTION report_follow_up()",
)


def upgrade() -> None:
    for statement in STATEMENTS:
        op.execute(statement)
    _allow_send_kinds(f"{SEND_KINDS}, 'follow_up'")
    for table, columns in SWEPT.items():
        op.execute(f"GRANT SELECT ({columns}) ON {table} TO platform_sweeper")
        op.execute(f"CREATE POLICY platform_sweeper ON {table} TO platform_sweeper USING (true)")


def downgrade() -> None:
    for table, columns in SWEPT.items():
        op.execute(f"DROP POLICY platform_sweeper ON {table}")
        op.execute(f"REVOKE SELECT ({columns}) ON {table} FROM platform_sweeper")
    op.execute("DROP FUNCTION report_follow_up() CASCADE")
    op.execute("UPDATE sends SET kind = 'notice' WHERE kind = 'follow_up'")
    _allow_send_kinds(SEND_KINDS)
    op.execute(CLAIM_SEND.format(follow_ups=""))
    op.execute("DROP FUNCTION follow_up_obstacle(uuid, uuid)")
    op.execute("DROP TABLE follow_ups")
    op.execute("ALTER TABLE tenants DROP COLUMN follow_up_rules")


def _allow_send_kinds(kinds: str) -> None:
    op.execute(
        "ALTER TABLE sends DROP CONSTRAINT ck_sends_kind,"
        f" ADD CONSTRAINT ck_sends_kind CHECK (kind in ({kinds}))"
    )
