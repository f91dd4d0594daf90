"""Delete a product's stock movements and stock requests with it."""

from alembic import op

revision = "0093"
down_revision = "0092"

KEYS = (
    ("stock_movements", "variant_id", "variants"),
    ("follow_ups", "variant_id", "variants"),
    ("follow_ups", "product_id", "products"),
)


def upgrade() -> None:
    _replace_keys("CASCADE")


def downgrade() -> None:
    _replace_keys("NO ACTION")


def _replace_keys(on_delete: str) -> None:
    for table, column, target in KEYS:
        name = f"fk_{table}_tenant_id_{column}_{target}"
        op.execute(f"""
            ALTER TABLE {table} DROP CONSTRAINT {name}, ADD CONSTRAINT {name}
            FOREIGN KEY (tenant_id, {column}) REFERENCES {target} (tenant_id, id)
            ON DELETE {on_delete}
        """)
