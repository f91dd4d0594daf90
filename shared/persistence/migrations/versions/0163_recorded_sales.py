"""Record sales that staff agreed in a chat."""

revision = "0163"
down_revision = "0162"


def upgrade() -> None:
    pass


def downgrade() -> None:
    pass
