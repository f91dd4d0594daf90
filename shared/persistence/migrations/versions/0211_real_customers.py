"""Store which customers a test channel made, and stop the sessions that were left running.

A push device also gets the sign-in that added it, and ``tenants.storefront`` may now hold
``shows_address``. Nothing reads ``channels.keeps_session`` any more.

Until now any customer whose chats were all on test channels was a test customer. The simulator
gives no real number, so one with a real number, a real order, or a record that is older than her
first address was a real customer before she got such a chat.
"""

from alembic import op

revision = "0211"
down_revision = "0210"

_UPGRADE = """
ALTER TABLE customers ADD is_from_test_chat boolean DEFAULT false NOT NULL;
UPDATE customers k SET is_from_test_chat = true
WHERE (tenant_id, id) IN (
        SELECT c.tenant_id, c.customer_id FROM conversations c
        JOIN channels n ON n.tenant_id = c.tenant_id AND n.id = c.channel_id AND n.is_test)
  AND (phone IS NULL OR starts_with(phone, '+999'))
  AND NOT EXISTS (
        SELECT FROM orders WHERE tenant_id = k.tenant_id AND customer_id = k.id AND NOT is_test)
  AND (k.created_at + interval '1 second' < (
        SELECT min(created_at) FROM customer_aliases
        WHERE tenant_id = k.tenant_id AND customer_id = k.id)) IS NOT TRUE;
UPDATE channels SET keeps_session = false, shut_down_at = NULL, shutdown_failing_since = NULL
WHERE keeps_session;
ALTER TABLE push_subscriptions ADD session_digest bytea
"""


def upgrade() -> None:
    for statement in _UPGRADE.split(";"):
        op.execute(statement)


def downgrade() -> None:
    op.execute("ALTER TABLE customers DROP is_from_test_chat")
    op.execute("ALTER TABLE push_subscriptions DROP session_digest")
