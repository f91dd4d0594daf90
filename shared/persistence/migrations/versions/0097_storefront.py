"""Add the switch of a shop's public catalogue, and the index that pages through a category."""

from alembic import op

revision = "0097"
down_revision = "0096"


def upgrade() -> None:
    op.execute("ALTER TABLE tenants ADD COLUMN storefront_enabled boolean DEFAULT false NOT NULL")
    op.execute(
        "CREATE INDEX ix_products_storefront ON products (tenant_id, category, id) WHERE active"
    )


def downgrade() -> None:
    op.execute("DROP INDEX ix_products_storefront")
    op.execute("ALTER TABLE tenants DROP storefront_enabled")
