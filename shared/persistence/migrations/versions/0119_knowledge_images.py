"""Placeholder."""

revision = "0119"
down_revision = "0118"


def upgrade() -> None:
    pass


def downgrade() -> None:
    pass
