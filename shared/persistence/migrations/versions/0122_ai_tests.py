"""Placeholder."""

revision = "0122"
down_revision = "0121"


def upgrade() -> None:
    pass


def downgrade() -> None:
    pass
