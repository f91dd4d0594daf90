"""Add broadcasts, their recipients, and the consent check when a broadcast message is claimed."""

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
GRANT_CLAIM = "IF refusal IS NULL THEN"
# A STOP commits under the conversation's lock, which claim_send holds here. Consent that was
# withdrawn and given again does not revive a message that was queued before.
CHECK_CONSENT = """IF s.kind = 'broadcast' AND NOT EXISTS (
            SELECT FROM customers k WHERE k.tenant_id = c.tenant_id AND k.id = c.customer_id
            AND k.marketing_consent_at <= s.created_at AND NOT k.opted_out AND NOT k.blocked
        ) THEN
            refusal := 'opted_out';
        END IF;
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
    _edit_claim_send(GRANT_CLAIM, CHECK_CONSENT + GRANT_CLAIM)


def downgrade() -> None:
    _edit_claim_send(CHECK_CONSENT, "")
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


def _edit_claim_send(old: str, new: str) -> None:
    """Replace a passage of the function as the earlier migrations left it."""
    op.execute(
        f"""
        DO $edit$
        DECLARE
            definition text := pg_get_functiondef('claim_send(uuid)'::regprocedure);
        BEGIN
            ASSERT strpos(definition, $old${old}$old$) > 0, 'claim_send was changed by hand';
            EXECUTE replace(definition, $old${old}$old$, $new${new}$new$);
        END
        $edit$
        """
    )
