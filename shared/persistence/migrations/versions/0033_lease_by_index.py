"""A lease is looked up by its index, also when the plan was made while the queue was empty.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

from alembic import op

revision = "0033"
down_revision = "0032"


def upgrade() -> None:
    # a function, because a statement cannot say how it is to be planned
    op.execute(
        """
        CREATE FUNCTION lease_of_task(p_id uuid)
        RETURNS uuid LANGUAGE plpgsql STABLE SET enable_seqscan = off AS $$
        BEGIN
            RETURN (SELECT lease_id FROM queue_messages WHERE id = p_id);
        END
        $$
        """
    )


def downgrade() -> None:
    op.execute("DROP FUNCTION lease_of_task(uuid)")
