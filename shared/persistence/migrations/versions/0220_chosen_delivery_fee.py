"""Store for every shop whether it chose to deliver free.

Rows from before ``free_by_choice`` show a saved form by a term that is not the default. An amount
from which delivery is free does not count, because it says that smaller orders are not free.
"""

from alembic import op

revision = "0220"
down_revision = "0219"


def upgrade() -> None:
    op.execute("ALTER TABLE tenants DISABLE TRIGGER audit_shop")  # nobody has changed a setting
    op.execute("""
        UPDATE tenants SET selling = jsonb_set(selling, '{shipping,free_by_choice}', to_jsonb(
            selling->'shipping' @> '{"flat_fee": 0, "tiers": [], "free_from": null}'
            AND NOT selling->'shipping' @> '{"service_fee": 0, "pick_up": true}'))
        WHERE selling->'shipping' IS NOT NULL AND selling->'shipping'->'free_by_choice' IS NULL
    """)
    op.execute("ALTER TABLE tenants ENABLE TRIGGER audit_shop")


def downgrade() -> None:
    """Keep the choice, which the earlier revision reads too."""
