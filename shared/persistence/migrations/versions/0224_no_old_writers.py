"""Drop the triggers, markers and columns that let earlier releases write to this schema.

What their sweeps have not reached is handed to the workers: a report's change for outdated facts,
``derived_version = 0`` for an order's derived columns, and a task for its courier's account.
"""

from alembic import op

revision = "0224"
down_revision = "0223"

_HAND_OVER = """
INSERT INTO report_changes (tenant_id, subject_id, since)
WITH outdated AS (SELECT tenant_id, subject_id FROM report_facts WHERE is_outdated OR lacks_summary)
SELECT tenant_id, id, timestamptz 'epoch' FROM orders WHERE (tenant_id, id) IN (TABLE outdated)
UNION SELECT tenant_id, id, 'epoch' FROM orders
WHERE is_opening_balance AND outstanding > 0 AND tenant_id IN (SELECT tenant_id FROM outdated);

INSERT INTO queue_messages AS q (id, tenant_id, queue, kind, key)
SELECT gen_random_uuid(), tenant_id, 'crm_tasks', 'order.expire', id FROM orders
WHERE NOT is_test AND (courier_holds > 0
        OR (status, fulfilment_status, payment_method) = ('confirmed', 'delivered', 'cod'))
    AND (derived_version <> version OR derived_paid <> paid
        OR awaits_remittance AND courier_account_id IS NULL
        OR courier_holds <> greatest(outstanding - uncollected, 0) * awaits_remittance::int)
ON CONFLICT (tenant_id, queue, kind, key) DO UPDATE
SET available_at = least(q.available_at, excluded.available_at), published_at = NULL;

ALTER TABLE orders DISABLE TRIGGER USER;

UPDATE orders SET derived_version = 0
WHERE derived_version = version AND (derived_paid <> paid OR due_date_version <> version
    AND (due_date IS NOT NULL OR status IN ('confirmed', 'paid', 'processing')));

ALTER TABLE orders ENABLE TRIGGER USER
"""
_DROP = """
DROP FUNCTION orders_follow_status, mark_contact_entered CASCADE;

DROP INDEX ix_orders_stale, ix_orders_stale_collections;

ALTER TABLE orders DROP derived_paid, DROP due_date_version;

CREATE INDEX ix_orders_stale ON orders (tenant_id, id) WHERE derived_version <> version;

ALTER TABLE report_facts DROP is_outdated, DROP lacks_summary;

ALTER TABLE alert_senders DROP down_channels, DROP backup_alert_at;

ALTER TABLE channels DROP keeps_session;

ALTER TABLE payment_accounts DROP uses_invoices, DROP has_invoice_fallback, DROP invoice_fallback_at;

REVOKE SELECT (paid, outstanding, awaits_remittance, due_date, courier_account_id, courier_holds,
               uncollected) ON orders FROM platform_sweeper;

REVOKE SELECT (payment_settings) ON tenants FROM platform_sweeper;

CREATE OR REPLACE TRIGGER audit_payment_account AFTER INSERT OR DELETE OR UPDATE ON payment_accounts
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'payment_account', 'name',
    'name provider is_production active is_default simulated_only fee fee_basis_points',
    'tenant_id id version created_at needs_setup');

CREATE OR REPLACE TRIGGER audit_channel
AFTER INSERT OR DELETE OR UPDATE OF name, kind, session, base_url, phone, active, is_test,
    business_account_id, api_key_ciphertext, webhook_secret_ciphertext, verify_token_ciphertext,
    ai_mode, allows_demo_model, deleted_at
ON channels
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'channel', 'name',
    'name kind session base_url phone active is_test business_account_id ai_mode allows_demo_model'
    ' deleted_at',
    'tenant_id id version created_at state next_send_at history_watermark gap_repair'
    ' restored_at webhook_verified_at problem previous_webhook_secret_ciphertext problem_detail'
    ' problem_until only_templates_fail state_as_of messaging_limit'
    ' unable_to_send_since needs_pairing restarts restarted_at awaits_private_contacts'
    ' first_linked_at mode_offer_dismissed greeting_text away_text'
    ' heard_until reconnected_at history_grew_at'
    ' presence_due_at presence_tried_since online_since'
    ' lockout lockout_until shut_down_at shutdown_failing_since')
"""


def upgrade() -> None:
    for script in (_HAND_OVER, _DROP):
        for statement in script.split(";\n\n"):
            op.execute(statement)


def downgrade() -> None:
    raise NotImplementedError("Restore the backup from before the upgrade.")
