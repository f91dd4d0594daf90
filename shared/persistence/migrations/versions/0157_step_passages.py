"""Record the passages of a prompt that bear on the model's response."""

from alembic import op

revision = "0157"
down_revision = "0156"


def upgrade() -> None:
    op.execute("ALTER TABLE turn_steps ADD passages jsonb")


def downgrade() -> None:
    op.execute("ALTER TABLE turn_steps DROP passages")
