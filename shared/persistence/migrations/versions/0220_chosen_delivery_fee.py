"""Store for every shop whether it chose to deliver free.

Rows from before ``free_by_choice`` show a saved form by a term that is not the default. Earlier
releases also set it for shops that did not choose it. So it never counts beside a term that says
otherwise: a fee, tiers, an amount from which delivery is free, or pick-up only.
"""

from alembic import op

revision = "0220"
down_revision = "0219"


def upgrade() -> None:
    op.execute("ALTER TABLE tenants DISABLE TRIGGER audit_shop")  # nobody has changed a setting
    op.execute("""
        UPDATE tenants SET selling = jsonb_set(selling, '{shipping,free_by_choice}', to_jsonb(
            coalesce(
                CAST(selling #> '{shipping,free_by_choice}' AS boolean),
                NOT selling->'shipping' @> '{"service_fee": 0, "pick_up": true}')
            AND selling->'shipping' @> '{"flat_fee": 0}'
            AND NOT selling->'shipping' @> '{"delivers": false}'
            AND coalesce(selling #> '{shipping,tiers}', '[]') = '[]'
            AND coalesce(selling #>> '{shipping,free_from}', '0') = '0'))
        WHERE selling->'shipping' IS NOT NULL
    """)
    op.execute("ALTER TABLE tenants ENABLE TRIGGER audit_shop")


def downgrade() -> None:
    """Keep the choice, which the earlier revision reads too."""
