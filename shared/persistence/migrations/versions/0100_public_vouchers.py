"""Let the owner mark a voucher as public. Existing vouchers stay private."""

from alembic import op

revision = "0100"
down_revision = "0099"


def upgrade() -> None:
    op.execute("ALTER TABLE vouchers ADD COLUMN public boolean NOT NULL DEFAULT false")
    op.execute("""
        CREATE OR REPLACE TRIGGER audit_voucher AFTER INSERT OR DELETE OR UPDATE ON vouchers
        FOR EACH ROW EXECUTE FUNCTION audit_row(
            'voucher', 'code',
            'code discount starts_at ends_at max_uses max_uses_per_customer active public',
            'tenant_id id version created_at')
    """)


def downgrade() -> None:
    op.execute("""
        CREATE OR REPLACE TRIGGER audit_voucher AFTER INSERT OR DELETE OR UPDATE ON vouchers
        FOR EACH ROW EXECUTE FUNCTION audit_row(
            'voucher', 'code',
            'code discount starts_at ends_at max_uses max_uses_per_customer active',
            'tenant_id id version created_at')
    """)
    op.execute("ALTER TABLE vouchers DROP COLUMN public")
