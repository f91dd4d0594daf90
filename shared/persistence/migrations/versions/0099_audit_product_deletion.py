"""Record the deletion of a product in the audit log."""

from alembic import op

revision = "0099"
down_revision = "0098"


def upgrade() -> None:
    op.execute("""
        CREATE TRIGGER audit_deleted AFTER DELETE ON products
        FOR EACH ROW EXECUTE FUNCTION audit_row('product', 'name', 'name category', '*')
    """)


def downgrade() -> None:
    op.execute("DROP TRIGGER audit_deleted ON products")
