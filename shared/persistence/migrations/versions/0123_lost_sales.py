"""Placeholder."""

revision = "0123"
down_revision = "0122"


def upgrade() -> None:
    pass


def downgrade() -> None:
    pass
