"""A model may have no temperature, and may have a reasoning effort and a preset.

Existing rows keep their temperature: the version before this one cannot read a row without it.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

from alembic import op

revision = "0035"
down_revision = "0034"


def upgrade() -> None:
    op.execute(
        """
        ALTER TABLE llm_configs
            ALTER COLUMN temperature DROP NOT NULL,
            ADD COLUMN reasoning_effort text,
            ADD COLUMN preset text
        """
    )


def downgrade() -> None:
    # rewriting the column reaches every tenant's rows, which an UPDATE under row security does not
    op.execute(
        """
        ALTER TABLE llm_configs
            ALTER COLUMN temperature TYPE float USING coalesce(temperature, 1),
            ALTER COLUMN temperature SET NOT NULL,
            DROP COLUMN reasoning_effort,
            DROP COLUMN preset
        """
    )
