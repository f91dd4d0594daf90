"""Store whom the AI answers, for a number and for a contact."""

from alembic import op

revision = "0158"
down_revision = "0157"


def upgrade() -> None:
    op.execute(
        "ALTER TABLE channels ADD ai_mode text,"
        " ADD allows_demo_model boolean NOT NULL DEFAULT false,"
        " ADD awaits_private_contacts boolean NOT NULL DEFAULT false"
    )
    op.execute("ALTER TABLE customers ADD ai_mode text")


def downgrade() -> None:
    op.execute("ALTER TABLE customers DROP ai_mode")
    op.execute(
        "ALTER TABLE channels DROP ai_mode, DROP allows_demo_model, DROP awaits_private_contacts"
    )
