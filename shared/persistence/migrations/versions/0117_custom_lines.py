"""Let an order have custom lines, which have an id of their own in place of a variant."""

from alembic import op

revision = "0117"
down_revision = "0116"


def upgrade() -> None:
    op.execute(
        """
        ALTER TABLE order_lines ALTER variant_id DROP NOT NULL, ADD COLUMN custom_id uuid,
            ADD CONSTRAINT ck_order_lines_variant_or_custom
                CHECK ((variant_id IS NULL) <> (custom_id IS NULL))
        """
    )


def downgrade() -> None:
    """Fails while an order has a custom line, because its total would not add up without it."""
    op.execute("ALTER TABLE order_lines ALTER variant_id SET NOT NULL, DROP COLUMN custom_id")
