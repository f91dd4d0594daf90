"""Hold the phone's broadcasts for recipients without a chat, and erase ignored webhooks."""

from alembic import op

revision = "0185"
down_revision = "0184"

_KINDS = """
ALTER TABLE early_events DROP CONSTRAINT ck_early_events_kind, ADD CONSTRAINT ck_early_events_kind
    CHECK (kind in ('revoked', 'edited', 'ack', 'reaction'{added}))
"""


def upgrade() -> None:
    op.execute(
        "UPDATE inbox_events SET body = ''"
        " WHERE state = 'ignored' AND body <> '' AND source IN ('waha', 'whatsapp_cloud')"
    )
    op.execute(_KINDS.format(added=", 'broadcast'"))


def downgrade() -> None:
    op.execute("DELETE FROM early_events WHERE kind = 'broadcast'")
    op.execute(_KINDS.format(added=""))
