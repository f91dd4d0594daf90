"""Turns, receipts and sweeps find their rows without reading through a shop's past.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

from alembic import op

revision = "0030"
down_revision = "0029"

ACTIVITY = (
    "name in ('conversation.taken_over', 'conversation.paused', 'conversation.returned',"
    " 'conversation.handed_over', 'conversation.moved', 'conversation.assigned',"
    " 'conversation.labelled', 'conversation.unlabelled')"
)
BEFORE = {
    "ix_domain_events_activity": (
        f"domain_events (tenant_id, (body ->> 'conversation_id'), id) WHERE {ACTIVITY}"
    ),
    "ix_jobs_batch": "jobs (tenant_id, batch_id)",
    "ix_jobs_processing": "jobs (tenant_id) WHERE status = 'PROCESSING'",
    "ix_messages_answered_by": "messages (tenant_id, answered_by)",
    "ix_sends_native": "sends (tenant_id, channel_id, native_id)",
    "ix_sends_reply": "sends (tenant_id, reply_id)",
    "ix_turns_reply": "turns (tenant_id, reply_id)",
}
AFTER = {
    "ix_conversations_customer": "conversations (customer_id)",
    "ix_conversations_unanswered": (
        "conversations (first_unanswered_at) WHERE owner = 'ai' and first_unanswered_at is not null"
    ),
    "ix_customer_aliases_hidden": "customer_aliases (tenant_id) WHERE address like '%@lid'",
    "ix_domain_events_activity": f"domain_events (conversation_key, id) WHERE {ACTIVITY}",
    "ix_jobs_batch": "jobs (batch_id) WHERE batch_id is not null",
    "ix_jobs_open": (
        "jobs (status, tenant_id) WHERE status in ('QUEUED', 'PROCESSING', 'RETRYING')"
    ),
    "ix_messages_answered_by": "messages (answered_by) WHERE answered_by is not null",
    "ix_sends_echoed": "sends (echoed_id) WHERE echoed_id is not null",
    "ix_sends_native": "sends (native_id) WHERE native_id is not null",
    "ix_sends_reply": "sends (reply_id)",
    "ix_sends_reserved": "sends (reserved_id) WHERE reserved_id is not null",
    "ix_turns_conversation": "turns (conversation_id, started_at)",
    "ix_turns_reply": "turns (reply_id) WHERE reply_id is not null",
}


def upgrade() -> None:
    op.execute(
        "ALTER TABLE domain_events ADD COLUMN conversation_key text"
        " GENERATED ALWAYS AS (body ->> 'conversation_id') STORED"
    )
    _replace(BEFORE, AFTER)


def downgrade() -> None:
    _replace(AFTER, BEFORE)
    op.execute("ALTER TABLE domain_events DROP COLUMN conversation_key")


def _replace(old: dict[str, str], new: dict[str, str]) -> None:
    op.execute(f"DROP INDEX {', '.join(old)}")
    for name, definition in new.items():
        op.execute(f"CREATE INDEX {name} ON {definition}")
