"""Record customers' marketing consent. Existing customers start without it."""

from alembic import op

revision = "0058"
down_revision = "0057"


def upgrade() -> None:
    op.execute(
        "ALTER TABLE customers ADD COLUMN marketing_consent_source text,"
        " ADD COLUMN marketing_consent_at timestamptz,"
        " ADD COLUMN marketing_withdrawn_at timestamptz"
    )


def downgrade() -> None:
    op.execute(
        "ALTER TABLE customers DROP COLUMN marketing_consent_source,"
        " DROP COLUMN marketing_consent_at, DROP COLUMN marketing_withdrawn_at"
    )
