"""Audit rules for vouchers, discounts and the shares of refunds."""

from ai_platform.audit.payments import WRITTEN_OFF
from ai_platform.audit.rules import Rule
from commerce_agent.domain.value_objects.order_status import (
    ENDED_UNPAID_STATUSES,
    EVER_PAID_STATUSES,
)
from shared.persistence.metadata import sql_list

RULES = (
    Rule(
        name="voucher-overused",
        invariant="A voucher is used no more often than its limit allows.",
        query=f"""
            SELECT v.tenant_id, ARRAY['voucher:' || v.id] AS ids,
                   'has ' || count(*) || ' uses of ' || v.max_uses AS detail
            FROM vouchers v JOIN orders o ON o.tenant_id = v.tenant_id AND o.voucher_id = v.id
            WHERE v.tenant_id = ANY(:tenants) AND NOT o.is_test
              AND o.status NOT IN ({sql_list(ENDED_UNPAID_STATUSES)})
            GROUP BY v.tenant_id, v.id HAVING count(*) > v.max_uses
            """,  # noqa: S608 - constants
    ),
    Rule(
        name="discount-ungranted",
        invariant="Every discount on a placed order comes from a voucher, a named person or the"
        " order that it replaces in an exchange.",
        query="""
            SELECT o.tenant_id, ARRAY['order:' || o.id] AS ids,
                   'has ' || -c.amount || ' off that nothing grants' AS detail
            FROM orders o
            CROSS JOIN jsonb_to_recordset(o.charges) AS c (kind text, label text, amount bigint)
            LEFT JOIN vouchers v ON v.tenant_id = o.tenant_id AND v.id = o.voucher_id
            WHERE o.tenant_id = ANY(:tenants) AND o.number IS NOT NULL AND c.amount < 0
              AND c.kind <> 'rounding'
              AND CASE WHEN c.label <> '' THEN v.code IS DISTINCT FROM c.label
                       ELSE o.adjustments #>> '{discount,actor}' IS NULL
                            AND o.adjustments -> 'exchange_of' IS NULL END
            """,
    ),
    Rule(
        name="refund-shares-wrong",
        invariant="The shares of a paid order's refunds add up to what was refunded of it.",
        query=f"""
            SELECT o.tenant_id, ARRAY['order:' || o.id] AS ids,
                   'has shares of ' || shared.amount || ' for refunds of ' || gone.amount AS detail
            FROM orders o, LATERAL (
                SELECT sum(s.net + s.service + s.tax) AS amount
                FROM jsonb_to_recordset(o.refunds -> 'done') AS r (shares jsonb),
                     jsonb_to_recordset(r.shares) AS s (net bigint, service bigint, tax bigint)
            ) shared, LATERAL (SELECT o.total - {WRITTEN_OFF} - o.paid AS amount) gone
            WHERE o.tenant_id = ANY(:tenants) AND o.refunds -> 'done' IS NOT NULL
              AND o.status IN ({sql_list(EVER_PAID_STATUSES)})
              AND NOT o.is_reversed AND shared.amount NOT IN (gone.amount, o.total - o.paid)
              -- the fees of an order whose items were all refunded may have become unapplied
              AND (o.status <> 'refunded' OR shared.amount > gone.amount)
            """,  # noqa: S608 - constants
    ),
)
