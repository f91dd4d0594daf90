"""The pictures from which an import's rows are read."""

from alembic import op

revision = "0168"
down_revision = "0167"


def upgrade() -> None:
    op.execute("ALTER TABLE import_runs ADD COLUMN pictures bytea[]")


def downgrade() -> None:
    op.execute("ALTER TABLE import_runs DROP COLUMN pictures")
