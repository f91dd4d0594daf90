"""Store a job's choice of agents, and whether its fallback agent answers after an error."""

from alembic import op

revision = "0180"
down_revision = "0179"


def upgrade() -> None:
    op.execute(
        "ALTER TABLE jobs ADD agent_config_name text,"
        " ADD fallback_on_error boolean NOT NULL DEFAULT false"
    )


def downgrade() -> None:
    op.execute("ALTER TABLE jobs DROP agent_config_name, DROP fallback_on_error")
