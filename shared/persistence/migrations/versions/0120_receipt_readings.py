"""Placeholder."""

revision = "0120"
down_revision = "0119"


def upgrade() -> None:
    pass


def downgrade() -> None:
    pass
