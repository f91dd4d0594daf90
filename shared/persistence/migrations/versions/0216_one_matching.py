"""Match every shop's bank lines alike: drop ``wider_matching`` from the payment settings."""

from alembic import op

revision = "0216"
down_revision = "0215"


def upgrade() -> None:
    op.execute(
        "UPDATE tenants SET payment_settings = payment_settings - 'wider_matching'"
        " WHERE payment_settings ? 'wider_matching'"
    )


def downgrade() -> None:
    """Without the key, the earlier release offers the choice again."""
