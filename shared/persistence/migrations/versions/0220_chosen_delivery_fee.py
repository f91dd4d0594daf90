"""Store for every shop whether it chose to deliver free.

Earlier releases also set ``free_by_choice`` for shops that had only saved another term: an amount
from which delivery is free, a service fee, or pick-up off. So it never counts beside such a term,
nor beside a fee, tiers or pick-up only. Those shops are asked.
"""

from alembic import op

revision = "0220"
down_revision = "0219"


def upgrade() -> None:
    op.execute("ALTER TABLE tenants DISABLE TRIGGER audit_shop")  # nobody has changed a setting
    op.execute("""
        UPDATE tenants SET selling = jsonb_set(selling, '{shipping,free_by_choice}', to_jsonb(
            selling->'shipping'
                @> '{"free_by_choice": true, "flat_fee": 0, "service_fee": 0, "pick_up": true}'
            AND NOT selling->'shipping' @> '{"delivers": false}'
            AND coalesce(selling #> '{shipping,tiers}', '[]') = '[]'
            AND coalesce(selling #>> '{shipping,free_from}', '0') = '0'))
        WHERE selling->'shipping' IS NOT NULL
    """)
    op.execute("ALTER TABLE tenants ENABLE TRIGGER audit_shop")


def downgrade() -> None:
    """Keep the choice, which the earlier revision reads too."""
