"""Limit the sandbox accounts that no shop asked for to simulated customers.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

from alembic import op

revision = "0040"
down_revision = "0039"


def upgrade() -> None:
    op.execute(
        "ALTER TABLE payment_accounts ADD COLUMN simulated_only boolean DEFAULT false NOT NULL"
    )
    # No column says who made an account. The platform's own were named "Sandbox" (a shop may have
    # renamed one since) and have a random key of 43 characters, which encrypts to 72 bytes.
    op.execute(
        """
        UPDATE payment_accounts SET simulated_only = true
        WHERE provider = 'sandbox' AND octet_length(secret_key_ciphertext) = 72
          AND (name = 'Sandbox' OR version > 1)
        """
    )
