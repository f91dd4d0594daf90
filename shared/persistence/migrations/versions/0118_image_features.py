"""Placeholder."""

revision = "0118"
down_revision = "0117"


def upgrade() -> None:
    pass


def downgrade() -> None:
    pass
