"""The language that a member has chosen for the console; NULL follows the browser.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

from alembic import op

revision = "0050"
down_revision = "0049"


def upgrade() -> None:
    op.execute("ALTER TABLE memberships ADD COLUMN language text")


def downgrade() -> None:
    op.execute("ALTER TABLE memberships DROP COLUMN language")
