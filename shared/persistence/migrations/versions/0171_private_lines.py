"""Let a bank line be marked as not the shop's."""

from alembic import op

revision = "0171"
down_revision = "0170"


def upgrade() -> None:
    op.execute(
        "ALTER TABLE bank_lines ADD private_at timestamptz,"
        " ADD rejected_ids uuid[] DEFAULT '{}' NOT NULL"
    )


def downgrade() -> None:
    op.execute("ALTER TABLE bank_lines DROP private_at, DROP rejected_ids")
