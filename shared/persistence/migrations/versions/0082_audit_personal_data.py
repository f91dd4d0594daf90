"""Audit custom tools one by one, consent that staff record, and members' alert numbers."""

from alembic import op

revision = "0082"
down_revision = "0081"

TRIGGER = "() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp"
TRIGGER += " SET jit = off"

FUNCTIONS = {
    # The schema is one value, so that a change to it is one line.
    "audit_tool_fields": """(tool jsonb) RETURNS jsonb LANGUAGE sql IMMUTABLE AS $$
        SELECT tool - '{id,previous_secret_ciphertext,previous_valid_until}'::text[]
               || jsonb_build_object('parameters', tool->>'parameters')
    $$""",
    "audit_custom_tools": TRIGGER
    + """ AS $$
    BEGIN
        PERFORM audit_write(
            NEW.id,
            CASE WHEN o.tool IS NULL THEN 'custom_tool.created'
                 WHEN n.tool IS NULL THEN 'custom_tool.deleted' ELSE 'custom_tool.updated' END,
            CAST(coalesce(n.tool, o.tool)->>'id' AS uuid), coalesce(n.tool, o.tool)->>'name',
            jsonb_build_object('changes', changes))
        FROM jsonb_array_elements(OLD.custom_tools) o (tool)
        FULL JOIN jsonb_array_elements(NEW.custom_tools) n (tool) ON o.tool->'id' = n.tool->'id',
        audit_changes(
            audit_tool_fields(o.tool), audit_tool_fields(n.tool),
            '{name,url,description,active,timeout_seconds,auth_header,amount_words,link_hosts}'
        ) changes
        WHERE changes IS NOT NULL;
        RETURN NULL;
    END $$""",
    # Erasure clears the consent without a time of withdrawal, and has an entry of its own.
    "audit_consent": TRIGGER
    + """ AS $$
    BEGIN
        PERFORM audit_write(NEW.tenant_id, step.action, NEW.id, '', '{}') FROM (VALUES
            ('customer.consent_given',
             OLD.marketing_consent_at IS NULL AND NEW.marketing_consent_at IS NOT NULL),
            ('customer.consent_withdrawn',
             OLD.marketing_consent_at IS NOT NULL AND NEW.marketing_consent_at IS NULL
             AND NEW.marketing_withdrawn_at IS NOT NULL),
            ('customer.opted_out', NEW.opted_out AND NOT OLD.opted_out),
            ('customer.opted_in', OLD.opted_out AND NOT NEW.opted_out)
        ) step (action, applies) WHERE step.applies;
        RETURN NULL;
    END $$""",
    "customer_with_phone": """(uuid, text) RETURNS uuid LANGUAGE sql STABLE AS $$
        SELECT coalesce(
            (SELECT customer_id FROM customer_aliases
             WHERE tenant_id = $1 AND address = substr($2, 2) || '@c.us'),
            (SELECT id FROM customers WHERE tenant_id = $1 AND phone = $2 ORDER BY id LIMIT 1))
    $$""",
    # The number is left out, because it may be a customer's.
    "audit_alert_phone": TRIGGER
    + """ AS $$
    BEGIN
        PERFORM audit_write(
            m.tenant_id,
            CASE WHEN OLD.phone IS NULL THEN 'alert_phone.created'
                 WHEN NEW.phone IS NULL THEN 'alert_phone.deleted' ELSE 'alert_phone.updated' END,
            m.id, m.name, jsonb_strip_nulls(
                jsonb_build_object('customer_id', customer_with_phone(m.tenant_id, NEW.phone))))
        FROM memberships m
        WHERE m.tenant_id = NEW.tenant_id AND m.id = NEW.member_id
          AND OLD.phone IS DISTINCT FROM NEW.phone;
        RETURN NULL;
    END $$""",
}
# name, events and table, condition
TRIGGERS = (
    ("audit_custom_tools", "UPDATE OF custom_tools ON tenants", "OLD.custom_tools <> NEW.custom_tools"),
    # workers set no actor: what customers decide in the chat is not staff's doing
    ("audit_consent", "UPDATE OF marketing_consent_at, opted_out ON customers", "current_setting('app.actor', true) <> ''"),
    ("audit_alert_phone", "INSERT OR UPDATE OF phone ON alert_preferences", "true"),
)  # fmt: skip
AUDIT_SHOP = """
    CREATE OR REPLACE TRIGGER audit_shop AFTER UPDATE ON tenants
    FOR EACH ROW EXECUTE FUNCTION audit_row(
        'shop', 'name',
        'name slug status currency timezone language profile llm_config_name checking_model'
        ' selling service agent_rights two_factor_required follow_up_rules ai_paused_at',
        'tenant_id id version created_at wrapped_key{ignored} ai_paused_by deleting_since'
        ' tax delivery payment_settings')
"""


def upgrade() -> None:
    for name, definition in FUNCTIONS.items():
        op.execute(f"CREATE FUNCTION {name}{definition}")
    for name, events, condition in TRIGGERS:
        op.execute(
            f"CREATE TRIGGER {name} AFTER {events} FOR EACH ROW"
            f" WHEN ({condition}) EXECUTE FUNCTION {name}()"
        )
    op.execute(AUDIT_SHOP.format(ignored=" custom_tools"))


def downgrade() -> None:
    op.execute(AUDIT_SHOP.format(ignored=""))
    for name in FUNCTIONS:
        op.execute(f"DROP FUNCTION {name} CASCADE")
