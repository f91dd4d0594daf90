"""Raise the stored default of `most_per_line`, which saving any selling rule wrote."""

from alembic import op

revision = "0103"
down_revision = "0102"


def upgrade() -> None:
    op.execute("""
        UPDATE tenants SET selling = jsonb_set(selling, '{most_per_line}', '10000')
        WHERE selling -> 'most_per_line' = '100'
    """)


def downgrade() -> None:
    """Keep the higher limit: it is valid in the earlier schema too."""
