"""Let the sweeper see the proofs and the setting that decide when a bank feed is refreshed.

Payment settings can now have ``wider_matching``, which earlier releases ignore.
"""

from alembic import op

revision = "0170"
down_revision = "0169"

_RIGHTS = (
    "SELECT (tenant_id, order_id, status, created_at) ON payment_proofs",
    "SELECT (payment_settings) ON tenants",
)


def upgrade() -> None:
    op.execute("CREATE POLICY platform_sweeper ON payment_proofs TO platform_sweeper USING (true)")
    for right in _RIGHTS:
        op.execute(f"GRANT {right} TO platform_sweeper")


def downgrade() -> None:
    for right in _RIGHTS:
        op.execute(f"REVOKE {right} FROM platform_sweeper")
    op.execute("DROP POLICY platform_sweeper ON payment_proofs")
