"""Add QRIS codes and virtual accounts to payments. Existing Xendit accounts keep their invoices."""

from alembic import op

revision = "0069"
down_revision = "0068"


def upgrade() -> None:
    op.execute(
        "ALTER TABLE payments ADD COLUMN code_method text,"
        " ADD COLUMN code text NOT NULL DEFAULT '', ADD COLUMN biller_code text NOT NULL DEFAULT ''"
    )
    op.execute(
        "ALTER TABLE payment_accounts ADD COLUMN uses_invoices boolean NOT NULL DEFAULT false"
    )
    op.execute("UPDATE payment_accounts SET uses_invoices = true WHERE provider = 'xendit'")


def downgrade() -> None:
    op.execute("ALTER TABLE payment_accounts DROP COLUMN uses_invoices")
    op.execute(
        "ALTER TABLE payments DROP COLUMN code_method, DROP COLUMN code, DROP COLUMN biller_code"
    )
