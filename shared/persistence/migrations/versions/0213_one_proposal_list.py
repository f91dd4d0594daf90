"""Give every proposal the same two events, and store a question's order like any other.

Events and deliveries are renamed too, so that those which still wait reach their endpoints.
"""

from alembic import op

revision = "0213"
down_revision = "0212"

_EVENTS = {
    "proposal.asked": "proposal.created",
    "proposal.further_created": "proposal.created",
    "proposal.answered": "proposal.closed",
    "proposal.further_closed": "proposal.closed",
}
_SUBSCRIPTIONS = """
UPDATE webhook_endpoints SET version = version + 1, events = ARRAY(
    SELECT DISTINCT name FROM unnest(array_replace(events, '{old}', '{new}')) name ORDER BY name)
WHERE '{old}' = ANY(events)
"""
# As after any change of its filter, an endpoint is not owed the events that it has passed.
_NEW_FILTERS = """
UPDATE webhook_endpoints SET asked_tx = seen_tx, asked_id = seen_id
WHERE events && ARRAY['proposal.created', 'proposal.closed']
"""
_QUESTIONS = """
UPDATE proposals
SET content = (content - 'asked_order_id' - 'is_acknowledged')
              || jsonb_build_object('order_id', content -> 'asked_order_id')
WHERE content -> 'asked_order_id' IS NOT NULL
"""


def upgrade() -> None:
    # The audit log is for what members change.
    op.execute("ALTER TABLE webhook_endpoints DISABLE TRIGGER USER")
    for old, new in _EVENTS.items():
        op.execute(_SUBSCRIPTIONS.format(old=old, new=new))
    op.execute(_NEW_FILTERS)
    op.execute("ALTER TABLE webhook_endpoints ENABLE TRIGGER USER")

    names = ", ".join(f"('{old}', '{new}')" for old, new in _EVENTS.items())
    for table, column in (("domain_events", "name"), ("webhook_deliveries", "type")):
        op.execute(
            f"UPDATE {table} SET {column} = renamed.new"  # noqa: S608 - constants
            f" FROM (VALUES {names}) renamed (old, new) WHERE {column} = renamed.old"
        )
    op.execute(_QUESTIONS)


def downgrade() -> None:
    pass
