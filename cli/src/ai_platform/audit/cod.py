"""Audit rules for the money that couriers hold."""

from ai_platform.audit.rules import Rule
from commerce_agent.domain.value_objects.order_status import PAID_STATUSES
from shared.persistence.metadata import sql_list

RULES = (
    Rule(
        name="courier-money-wrong",
        invariant="A courier's account holds exactly what is due on its delivered COD orders.",
        query="""
            SELECT tenant_id, ARRAY['order:' || id] AS ids,
                   'has ' || outstanding || ' due and ' || courier_holds || ' with its courier;'
                   || ' entries come to ' || booked.own || ', and ' || booked.other
                   || ' in other accounts' AS detail
            FROM orders o, LATERAL (
                SELECT coalesce(sum(amount) FILTER (WHERE account_id = o.courier_account_id), 0),
                       coalesce(sum(amount) FILTER (WHERE account_id <> o.courier_account_id), 0)
                FROM account_entries e WHERE e.tenant_id = o.tenant_id AND e.order_id = o.id
                  AND e.kind IN ('cod_collected', 'cod_released')
            ) booked (own, other)
            WHERE tenant_id = ANY(:tenants) AND payment_method = 'cod'
              AND (booked.own <> courier_holds OR booked.other <> 0
                   OR (awaits_remittance AND courier_account_id IS NULL OR courier_holds
                       <> greatest(outstanding - uncollected, 0) * awaits_remittance::int)
                      AND NOT is_test AND derived_version = version AND NOT EXISTS (
                          SELECT FROM queue_messages q  -- this task follows a migrated order
                          WHERE q.tenant_id = o.tenant_id AND q.queue = 'crm_tasks'
                            AND q.kind = 'order.expire' AND q.key = o.id::text))
            """,
    ),
    Rule(
        name="advance-wrong",
        invariant="An order, its payments and the ledger agree on what the shop has advanced, and a"
        " paid order has repaid it.",
        query=f"""
            WITH noted AS (
                SELECT tenant_id, key::uuid AS id, sum(value::bigint) AS amount
                FROM payments, jsonb_each_text(advances) WHERE tenant_id = ANY(:tenants)
                GROUP BY 1, 2
            ), posted AS (
                SELECT tenant_id, payment_id AS id, sum(amount) AS amount FROM ledger_entries
                WHERE tenant_id = ANY(:tenants) AND account = 'advanced' GROUP BY 1, 2
            )
            SELECT tenant_id, ARRAY['order:' || id] AS ids,
                   'is ' || status || ' with ' || advanced || ' advanced; its payments say '
                   || coalesce(n.amount, 0) AS detail
            FROM orders LEFT JOIN noted n USING (tenant_id, id)
            WHERE tenant_id = ANY(:tenants)
              AND (advanced <> coalesce(n.amount, 0) OR advanced < 0
                   OR advanced > 0 AND status IN ({sql_list(PAID_STATUSES)}))
            UNION ALL
            SELECT tenant_id, ARRAY['payment:' || id],
                   'says ' || advanced || ' advanced; entries come to ' || coalesce(l.amount, 0)
            FROM payments LEFT JOIN posted l USING (tenant_id, id)
            WHERE tenant_id = ANY(:tenants) AND advanced <> coalesce(l.amount, 0)
            """,  # noqa: S608 - constants
    ),
)
