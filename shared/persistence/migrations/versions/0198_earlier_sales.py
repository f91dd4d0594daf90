"""Store the sale beside each earlier price. Existing rows get today's, which cards have used."""

from alembic import op

revision = "0198"
down_revision = "0197"

_TODAYS_SALES = """
UPDATE earlier_prices e
SET sale_price = exact_value(v.sale_price, v.exact_sale_price), sale_last_day = v.sale_last_day
FROM variants v
WHERE v.tenant_id = e.tenant_id AND v.id = e.variant_id AND v.sale_price IS NOT NULL
"""


def upgrade() -> None:
    op.execute("ALTER TABLE earlier_prices ADD sale_price numeric, ADD sale_last_day date")
    op.execute(_TODAYS_SALES)


def downgrade() -> None:
    op.execute("ALTER TABLE earlier_prices DROP sale_price, DROP sale_last_day")
