"""Give members presets and rights of their own, and record who changed what in an order."""

from alembic import op

revision = "0124"
down_revision = "0123"

_AUDIT_MEMBER = """CREATE OR REPLACE TRIGGER audit_member
AFTER INSERT OR DELETE OR UPDATE OF name, email, role, team, sees, active, password_hash{columns}
ON memberships
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'member', 'name',
    'name email role team sees active{shown}',
    'tenant_id id version created_at available seen_at given_at language')"""
_STATEMENTS = (
    """ALTER TABLE memberships ADD preset text, ADD rights text[] NOT NULL DEFAULT '{}',
    ADD CONSTRAINT ck_memberships_preset CHECK (preset is null or role = 'agent')""",
    _AUDIT_MEMBER.format(columns=", preset, rights", shown=" preset rights"),
    "ALTER TABLE domain_events ADD caller_name text",
    """CREATE FUNCTION audit_order() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER
SET search_path = public, pg_temp SET enable_seqscan = off SET jit = off AS $$
BEGIN
    PERFORM audit_write(o.tenant_id, NEW.name, o.id, o.number, jsonb_build_object(
        'currency', o.currency, 'changes', coalesce(NEW.body->'changes', '[]')))
    FROM orders o WHERE o.tenant_id = NEW.tenant_id AND o.id = CAST(NEW.order_key AS uuid)
      AND o.number IS NOT NULL
      AND (NEW.caller_name IS NOT NULL OR NEW.body->>'actor' NOT IN ('customer', 'platform'));
    RETURN NULL;
END
$$""",
    """CREATE TRIGGER audit_order AFTER INSERT ON domain_events
FOR EACH ROW WHEN (NEW.name IN ('order.corrected', 'order.cancelled')
    OR (NEW.name = 'order.tracking_set' AND NEW.body->'changes' <> '[]'))
EXECUTE FUNCTION audit_order()""",
    """CREATE FUNCTION erase_order_changes() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
    UPDATE domain_events SET body = body || '{"changes": []}'
    WHERE tenant_id = NEW.tenant_id AND order_key = NEW.id::text AND body->'changes' <> '[]';
    UPDATE audit_log SET data = data - 'changes'
    WHERE tenant_id = NEW.tenant_id AND subject_id = NEW.id
      AND action IN ('order.corrected', 'order.tracking_set');
    RETURN NULL;
END
$$""",
    """CREATE TRIGGER erase_order_changes AFTER UPDATE OF delivery ON orders
FOR EACH ROW WHEN (NEW.delivery IS NULL AND (NEW.corrected_at IS NOT NULL
    OR OLD.delivery IS NOT NULL OR (OLD.tracking <> '' AND NEW.tracking = '')))
EXECUTE FUNCTION erase_order_changes()""",
    """ALTER TABLE domain_events ALTER caller_name SET DEFAULT nullif(nullif(convert_from(
    decode(current_setting('app.actor', true), 'hex'), 'UTF8'), '')::jsonb->>'name', '')""",
)


def upgrade() -> None:
    for statement in _STATEMENTS:
        op.execute(statement)


def downgrade() -> None:
    # The previous release would give these members every right of an agent.
    op.execute("UPDATE memberships SET active = false WHERE preset IS NOT NULL")
    op.execute("ALTER TABLE domain_events DROP caller_name")
    op.execute("DROP FUNCTION audit_order, erase_order_changes CASCADE")
    op.execute(_AUDIT_MEMBER.format(columns="", shown=""))
    op.execute("ALTER TABLE memberships DROP preset, DROP rights")
