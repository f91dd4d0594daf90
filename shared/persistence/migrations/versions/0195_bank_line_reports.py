"""Store what each reading said of a bank line, so that an import can be undone."""

from alembic import op

revision = "0195"
down_revision = "0194"


def upgrade() -> None:
    op.execute("ALTER TABLE bank_lines ADD reports jsonb DEFAULT '[]' NOT NULL")


def downgrade() -> None:
    op.execute("ALTER TABLE bank_lines DROP reports")
