"""Keep the amount that a receipt had before its bank line corrected it."""

from alembic import op

revision = "0169"
down_revision = "0168"


def upgrade() -> None:
    op.execute("ALTER TABLE bank_line_links ADD corrected_from bigint")


def downgrade() -> None:
    op.execute("ALTER TABLE bank_line_links DROP corrected_from")
