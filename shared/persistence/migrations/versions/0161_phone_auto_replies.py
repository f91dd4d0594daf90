"""Store the greeting and away texts of the shop's phone."""

revision = "0161"
down_revision = "0160"


def upgrade() -> None:
    pass


def downgrade() -> None:
    pass
