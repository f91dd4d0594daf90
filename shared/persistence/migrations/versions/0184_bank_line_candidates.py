"""Store a bank line's likely candidates, and let the sweeper find the lines that lack them."""

from alembic import op

revision = "0184"
down_revision = "0183"

_SWEPT = """SELECT (
    tenant_id, is_fresh, is_explained, origin, is_held, awaits_match, created_at, candidate_ids
) ON bank_lines"""


def upgrade() -> None:
    op.execute("ALTER TABLE bank_lines ADD candidate_ids uuid[]")
    op.execute("CREATE POLICY platform_sweeper ON bank_lines TO platform_sweeper USING (true)")
    op.execute(f"GRANT {_SWEPT} TO platform_sweeper")


def downgrade() -> None:
    op.execute(f"REVOKE {_SWEPT} FROM platform_sweeper")
    op.execute("DROP POLICY platform_sweeper ON bank_lines")
    op.execute("ALTER TABLE bank_lines DROP candidate_ids")
