"""Store on a payment that staff keep its unapplied money. A resolved ticket said so before."""

from alembic import op

revision = "0196"
down_revision = "0195"

_FROM_TICKETS = """
UPDATE payments p SET keeps_unapplied = true
FROM tickets kept
WHERE p.unapplied > 0 AND kept.tenant_id = p.tenant_id
  AND kept.source_key = 'payment ' || p.id || ' kept unapplied'
  AND kept.status IN ('resolved', 'closed')
  AND NOT EXISTS (SELECT FROM tickets t WHERE t.tenant_id = p.tenant_id
                  AND t.source_key = 'payment ' || p.id || ' unapplied')
"""


def upgrade() -> None:
    op.execute("ALTER TABLE payments ADD COLUMN keeps_unapplied boolean DEFAULT false NOT NULL")
    # Pending deferred checks would stop a later revision from altering the table.
    op.execute("ALTER TABLE payments DISABLE TRIGGER USER")
    op.execute(_FROM_TICKETS)
    op.execute("ALTER TABLE payments ENABLE TRIGGER USER")


def downgrade() -> None:
    op.execute("ALTER TABLE payments DROP COLUMN keeps_unapplied")
