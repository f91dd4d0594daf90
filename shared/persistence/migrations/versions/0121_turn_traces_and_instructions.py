"""Placeholder."""

revision = "0121"
down_revision = "0120"


def upgrade() -> None:
    pass


def downgrade() -> None:
    pass
