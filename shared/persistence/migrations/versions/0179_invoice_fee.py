"""Store which Xendit accounts may fall back to an invoice, and when one last did."""

from alembic import op

revision = "0179"
down_revision = "0178"

_SWEPT = """SELECT (tenant_id, name, is_production, is_default, uses_invoices, invoice_fallback_at)
ON payment_accounts"""
_AUDIT = """
CREATE OR REPLACE TRIGGER audit_payment_account AFTER INSERT OR DELETE OR UPDATE ON payment_accounts
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'payment_account', 'name',
    'name provider is_production active is_default simulated_only uses_invoices'
    ' fee fee_basis_points',
    'tenant_id id version created_at{}')
"""


def upgrade() -> None:
    op.execute(
        "ALTER TABLE payment_accounts ADD has_invoice_fallback boolean DEFAULT true NOT NULL,"
        " ADD invoice_fallback_at timestamptz"
    )
    op.execute(_AUDIT.format(" has_invoice_fallback invoice_fallback_at"))
    op.execute(
        "CREATE POLICY platform_sweeper ON payment_accounts TO platform_sweeper USING (true)"
    )
    op.execute(f"GRANT {_SWEPT} TO platform_sweeper")


def downgrade() -> None:
    op.execute(f"REVOKE {_SWEPT} FROM platform_sweeper")
    op.execute("DROP POLICY platform_sweeper ON payment_accounts")
    op.execute(_AUDIT.format(""))
    op.execute("ALTER TABLE payment_accounts DROP has_invoice_fallback, DROP invoice_fallback_at")
