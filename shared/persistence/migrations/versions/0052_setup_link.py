"""Store the one-time link that creates a shop and its owner."""

from alembic import op

revision = "0052"
down_revision = "0051"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE setup_links (
            digest bytea NOT NULL,
            expires_at timestamptz NOT NULL,
            CONSTRAINT pk_setup_links PRIMARY KEY (digest)
        )
        """
    )
    op.execute("GRANT SELECT, INSERT, DELETE ON setup_links TO platform_operator")


def downgrade() -> None:
    op.execute("DROP TABLE setup_links")
