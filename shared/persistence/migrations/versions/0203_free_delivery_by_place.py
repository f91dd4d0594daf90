"""Mark that a zone and a distance tier can store their own threshold for free delivery."""

revision = "0203"
down_revision = "0202"


def upgrade() -> None:
    """The values are in JSON columns."""


def downgrade() -> None:
    """The values are in JSON columns."""
