"""Report totals, and the triggers that note which orders and conversations changed.

Everything that exists is noted as changed, so the first refresh fills in the history.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

# ruff: noqa: S608 - only constants are put into the SQL

from alembic import op

revision = "0048"
down_revision = "0047"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
TABLES = {
    "report_changes": """
        tenant_id uuid NOT NULL,
        subject_id uuid NOT NULL,
        id uuid DEFAULT gen_random_uuid() NOT NULL,
        since timestamptz NOT NULL,
        CONSTRAINT pk_report_changes PRIMARY KEY (tenant_id, subject_id, id)
    """,
    "report_facts": """
        tenant_id uuid NOT NULL,
        subject_id uuid NOT NULL,
        day date NOT NULL,
        figures jsonb NOT NULL,
        CONSTRAINT pk_report_facts PRIMARY KEY (tenant_id, subject_id, day)
    """,
    "report_totals": """
        tenant_id uuid NOT NULL,
        metric text NOT NULL,
        span text NOT NULL,
        day date NOT NULL,
        key text NOT NULL,
        value bigint NOT NULL,
        CONSTRAINT pk_report_totals PRIMARY KEY (tenant_id, metric, span, day, key),
        CONSTRAINT ck_report_totals_span CHECK (span in ('day', 'month'))
    """,
}
NOTE = "INSERT INTO report_changes (tenant_id, subject_id, since)"
ALWAYS = "timestamptz 'epoch'"
EVERYTHING = f"""
    SELECT tenant_id, id, {ALWAYS} FROM (
        SELECT tenant_id, id FROM orders UNION ALL SELECT tenant_id, id FROM conversations
    ) subjects
"""
INSERTED = "REFERENCING NEW TABLE AS inserted FOR EACH STATEMENT"
ORDER_AND_ITS_CHATS = f"""
    SELECT tenant_id, id, {ALWAYS} FROM {{orders}} o
    UNION ALL
    SELECT c.tenant_id, c.id, min(o.created_at) FROM {{orders}} o, LATERAL (
        SELECT tenant_id, id FROM conversations WHERE customer_id = o.customer_id OFFSET 0
    ) c GROUP BY 1, 2
"""
TRIGGERS = {
    "report_messages": (
        f"INSERT ON messages {INSERTED}",
        "SELECT tenant_id, conversation_id, min(least(sent_at, received_at))"
        " FROM inserted GROUP BY 1, 2",
    ),
    "report_sends": (
        f"INSERT ON sends {INSERTED}",
        "SELECT tenant_id, conversation_id, min(created_at) FROM inserted GROUP BY 1, 2",
    ),
    "report_owner": (
        "UPDATE OF owner ON conversations FOR EACH ROW WHEN (OLD.owner <> NEW.owner)",
        "SELECT NEW.tenant_id, NEW.id, platform_now()",
    ),
    "report_deleted_conversation": (
        "DELETE ON conversations FOR EACH ROW",
        f"SELECT OLD.tenant_id, OLD.id, {ALWAYS}",
    ),
    "report_merge": (
        "UPDATE OF conversation_id ON messages FOR EACH ROW"
        " WHEN (OLD.conversation_id <> NEW.conversation_id)",
        "SELECT NEW.tenant_id, NEW.conversation_id, least(NEW.sent_at, NEW.received_at)",
    ),
    "report_new_orders": (
        f"INSERT ON orders {INSERTED}",
        ORDER_AND_ITS_CHATS.format(orders="inserted"),
    ),
    "report_order": (
        "UPDATE ON orders FOR EACH ROW WHEN ((OLD.status, OLD.customer_id, OLD.confirmed_at)"
        " IS DISTINCT FROM (NEW.status, NEW.customer_id, NEW.confirmed_at))",
        ORDER_AND_ITS_CHATS.format(orders="(SELECT NEW.*)"),
    ),
    "report_ledger": (
        "INSERT ON ledger_entries FOR EACH ROW WHEN (NEW.account = 'allocated')",
        f"SELECT tenant_id, order_id, {ALWAYS} FROM payments"
        " WHERE tenant_id = NEW.tenant_id AND id = NEW.payment_id",
    ),
    "report_timezone": (
        "UPDATE OF timezone ON tenants FOR EACH ROW WHEN (OLD.timezone <> NEW.timezone)",
        f"{EVERYTHING} WHERE tenant_id = NEW.id",
    ),
}


def upgrade() -> None:
    for table, columns in TABLES.items():
        op.execute(f"CREATE TABLE {table} ({columns})")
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
    op.execute("CREATE INDEX ix_report_totals_empty ON report_totals (tenant_id) WHERE value = 0")
    op.execute("GRANT SELECT (tenant_id) ON report_changes TO platform_sweeper")
    op.execute("CREATE POLICY platform_sweeper ON report_changes TO platform_sweeper USING (true)")
    for name, (event, changed) in TRIGGERS.items():
        op.execute(
            f"CREATE FUNCTION {name}() RETURNS trigger LANGUAGE plpgsql"
            f" AS $$ BEGIN {NOTE} {changed}; RETURN NULL; END $$"
        )
        op.execute(f"CREATE TRIGGER {name} AFTER {event} EXECUTE FUNCTION {name}()")
    op.execute(f"{NOTE} {EVERYTHING}")


def downgrade() -> None:
    for name in TRIGGERS:
        op.execute(f"DROP FUNCTION {name}() CASCADE")
    op.execute(f"DROP TABLE {', '.join(TABLES)}")
