"""Record deletions in a suspended shop too. Only the deletion of the shop itself writes none."""

from alembic import op

revision = "0074"
down_revision = "0073"

FUNCTION = """
    CREATE OR REPLACE FUNCTION audit_is_active(uuid) RETURNS boolean LANGUAGE sql STABLE AS $$
        SELECT EXISTS (SELECT FROM tenants WHERE id = $1 AND {condition})
    $$
"""


def upgrade() -> None:
    op.execute(FUNCTION.format(condition="deleting_since IS NULL"))


def downgrade() -> None:
    op.execute(FUNCTION.format(condition="status = 'active'"))
