"""Load the messages that a chat had before its number was linked."""

revision = "0160"
down_revision = "0159"


def upgrade() -> None:
    pass


def downgrade() -> None:
    pass
