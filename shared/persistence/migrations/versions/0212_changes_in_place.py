"""Let every change correct its order in place, and move the notice of a replaced order."""

from alembic import op

revision = "0212"
down_revision = "0211"

_STATEMENTS = (
    "ALTER TABLE orders ADD COLUMN is_staff_change boolean NOT NULL DEFAULT false",
    """
    UPDATE orders SET is_correction = true, is_staff_change = true,
        adjustments = adjustments - 'carried'
    WHERE status = 'draft' AND replaces IS NOT NULL AND NOT is_correction
    """,
    # A changed order keeps its number, so that is what the placeholder `replaces` now means.
    r"""
    UPDATE notice_templates SET text = regexp_replace(text, '(\{\{\s*)replaces\M', '\1number', 'g')
    WHERE text ~ '\{\{\s*replaces\M'
    """,
    """
    UPDATE whatsapp_templates SET fields = '{"replaces": "number"}'::jsonb || fields
    WHERE content::text ~ '[{][{] *replaces *[}][}]'
    """,
    """
    UPDATE whatsapp_templates t SET fields = (
        SELECT jsonb_object_agg(key, CASE value WHEN 'replaces' THEN 'number' ELSE value END)
        FROM jsonb_each_text(t.fields))
    WHERE EXISTS (SELECT FROM jsonb_each_text(t.fields) WHERE value = 'replaces')
    """,
    # A shop's own text and template go on telling of changes, unless it has one for corrections.
    """
    UPDATE notice_templates t SET occasion = 'order.corrected'
    WHERE occasion = 'order.changed' AND is_sent AND NOT EXISTS (
        SELECT FROM notice_templates own WHERE own.occasion = 'order.corrected'
        AND (own.tenant_id, own.language) = (t.tenant_id, t.language))
    """,
    "DELETE FROM notice_templates WHERE occasion = 'order.changed'",
    """
    UPDATE whatsapp_templates t SET notification = CASE WHEN NOT EXISTS (
        SELECT FROM whatsapp_templates own
        WHERE own.notification = 'order.corrected' AND own.status <> 'deleted'
        AND (own.tenant_id, own.channel_id, own.language) = (t.tenant_id, t.channel_id, t.language))
        THEN 'order.corrected' END
    WHERE notification = 'order.changed'
    """,
    """
    UPDATE queue_messages q SET key = replace(key, 'order.changed', 'order.corrected'),
        payload = jsonb_build_object('amount', 0, 'lapsed', 0, 'currency', t.currency)
    FROM tenants t
    WHERE t.id = q.tenant_id AND q.kind = 'order.notice' AND starts_with(q.key, 'order.changed ')
    """,
    # A notice that waits to be sent is written again from its task's key and payload.
    """
    UPDATE sends s SET notice = jsonb_set(notice, '{details}', jsonb_build_object(
        'key', replace(notice #>> '{details,key}', 'order.changed', 'order.corrected'),
        'payload', jsonb_build_object('amount', 0, 'lapsed', 0, 'currency', t.currency)))
    FROM tenants t
    WHERE t.id = s.tenant_id AND starts_with(notice #>> '{details,key}', 'order.changed ')
    """,
)


def upgrade() -> None:
    for statement in _STATEMENTS:
        op.execute(statement)


def downgrade() -> None:
    op.execute("ALTER TABLE orders DROP COLUMN is_staff_change")
