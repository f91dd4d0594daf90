"""Let a large order, and the expiry of an order, wait for staff."""

revision = "0162"
down_revision = "0161"


def upgrade() -> None:
    pass


def downgrade() -> None:
    pass
