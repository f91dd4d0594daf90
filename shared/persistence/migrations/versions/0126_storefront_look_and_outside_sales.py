"""Add the public catalogue's logo, city and order, and the stock movement for outside sales."""

from alembic import op

revision = "0126"
down_revision = "0125"

_KINDS = """
ALTER TABLE stock_movements DROP CONSTRAINT ck_stock_movements_kind,
    ADD CONSTRAINT ck_stock_movements_kind CHECK (
        (kind in ('counted', 'imported', 'received'{}) and reserved = 0 and order_id is null)
        or (kind = 'made_to_order' and on_hand = 0 and reserved = 0 and order_id is not null)
        or (kind = 'reserved' and on_hand = 0 and reserved > 0 and order_id is not null)
        or (kind = 'released' and on_hand = 0 and reserved < 0 and order_id is not null)
        or (kind = 'consumed' and on_hand = reserved and reserved < 0 and order_id is not null)
        or (kind = 'returned' and on_hand > 0 and reserved = 0 and order_id is not null))
"""


def upgrade() -> None:
    op.execute(_KINDS.format(", 'sold_elsewhere'"))
    op.execute("ALTER TABLE tenants ADD COLUMN storefront jsonb DEFAULT '{}' NOT NULL")
    op.execute("ALTER TABLE products ADD has_photo bool GENERATED ALWAYS AS (images<>'[]') STORED")
    for name, key in (("ix_products_listed", ""), ("ix_products_listed_by_category", "category,")):
        op.execute(f"CREATE INDEX {name} ON products (tenant_id, {key} has_photo, id) WHERE active")


def downgrade() -> None:
    op.execute("ALTER TABLE products DROP has_photo")
    op.execute("ALTER TABLE tenants DROP storefront")
    op.execute("UPDATE stock_movements SET kind = 'counted' WHERE kind = 'sold_elsewhere'")
    op.execute(_KINDS.format(""))
