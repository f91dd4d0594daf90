"""Moves conversations out of ``payment`` whose customer has no unpaid order left.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

from alembic import op

revision = "0037"
down_revision = "0036"

CORRECT_STATES = """
    UPDATE conversations c
    SET state = CASE WHEN latest.status IN ('cancelled', 'expired') THEN 'browsing'
                     ELSE 'completed' END
    FROM (
        SELECT DISTINCT ON (tenant_id, customer_id) tenant_id, customer_id, status
        FROM orders WHERE status <> 'draft'
        ORDER BY tenant_id, customer_id, status = 'confirmed' DESC, confirmed_at DESC NULLS LAST
    ) AS latest
    WHERE c.tenant_id = latest.tenant_id AND c.customer_id = latest.customer_id
      AND c.state = 'payment' AND latest.status <> 'confirmed'
"""


def upgrade() -> None:
    op.execute(CORRECT_STATES)


def downgrade() -> None:
    """The corrected states are valid for the previous version too."""
