"""Make no more Xendit invoices: mark the accounts that relied on them."""

from alembic import op

revision = "0215"
down_revision = "0214"

_AUDIT = """
CREATE OR REPLACE TRIGGER audit_payment_account AFTER INSERT OR DELETE OR UPDATE ON payment_accounts
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'payment_account', 'name',
    'name provider is_production active is_default simulated_only{} fee fee_basis_points',
    'tenant_id id version created_at has_invoice_fallback invoice_fallback_at{}')
"""


def upgrade() -> None:
    op.execute("ALTER TABLE payment_accounts ADD needs_setup boolean DEFAULT false NOT NULL")
    op.execute(_AUDIT.format("", " uses_invoices needs_setup"))
    op.execute("""
        UPDATE payment_accounts SET needs_setup = true
        WHERE provider = 'xendit' AND (uses_invoices OR invoice_fallback_at IS NOT NULL)
    """)
    op.execute("UPDATE payment_accounts SET uses_invoices = false, has_invoice_fallback = false")
    op.execute("GRANT SELECT (needs_setup) ON payment_accounts TO platform_sweeper")


def downgrade() -> None:
    op.execute(_AUDIT.format(" uses_invoices", ""))
    op.execute("ALTER TABLE payment_accounts DROP needs_setup")
