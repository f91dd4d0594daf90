"""Keep and send nothing for a private contact."""

revision = "0159"
down_revision = "0158"


def upgrade() -> None:
    pass


def downgrade() -> None:
    pass
