"""Add the public catalogue's logo, city and order."""

from alembic import op

revision = "0126"
down_revision = "0125"


def upgrade() -> None:
    op.execute("ALTER TABLE tenants ADD COLUMN storefront jsonb DEFAULT '{}' NOT NULL")
    op.execute("ALTER TABLE products ADD has_photo bool GENERATED ALWAYS AS (images<>'[]') STORED")
    for name, key in (("ix_products_listed", ""), ("ix_products_listed_by_category", "category,")):
        op.execute(f"CREATE INDEX {name} ON products (tenant_id, {key} has_photo, id) WHERE active")


def downgrade() -> None:
    op.execute("ALTER TABLE products DROP has_photo")
    op.execute("ALTER TABLE tenants DROP storefront")
