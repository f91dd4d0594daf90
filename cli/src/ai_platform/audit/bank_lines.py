"""Audit rules for bank lines."""

from ai_platform.audit.rules import Rule
from commerce_agent.application.tasks import BANK_MATCH_TASK

RULES = (
    Rule(
        name="bank-line-differs",
        invariant="The entries that explain a bank line add up to its amount.",
        query="""
            WITH entries (tenant_id, id, amount, account) AS (
                SELECT tenant_id, id, captured, NULL FROM payments WHERE tenant_id = ANY(:tenants)
                UNION ALL
                -- the parts of a refund can leave different accounts
                SELECT tenant_id, r.id, -r.amount, money_account_key(
                    coalesce(r.method, p.method), coalesce(r.paid_from, p.paid_into),
                    CASE WHEN r.method IS NULL THEN p.account_id END)
                FROM payments p, jsonb_to_recordset(payouts) r (
                    id uuid, amount bigint, method text, paid_from text, reversed_at timestamptz)
                WHERE tenant_id = ANY(:tenants) AND r.reversed_at IS NULL
                UNION ALL
                SELECT tenant_id, source_id, -amount, NULL FROM expenses
                WHERE tenant_id = ANY(:tenants) AND source = 'manual'
                UNION ALL
                SELECT tenant_id, coalesce(reverses, id), amount, NULL FROM account_entries
                WHERE tenant_id = ANY(:tenants)
            )
            SELECT l.tenant_id, ARRAY['bank_line:' || l.id] AS ids,
                   'is ' || l.amount || ', its entries ' || coalesce(sum(e.amount), 0) AS detail
            FROM bank_lines l
            JOIN money_accounts a ON a.tenant_id = l.tenant_id AND a.id = l.account_id
            LEFT JOIN bank_line_links k ON k.tenant_id = l.tenant_id AND k.line_id = l.id
            LEFT JOIN entries e ON e.tenant_id = k.tenant_id AND e.id = k.entry_id
                AND coalesce(e.account, a.key) = a.key
            WHERE l.tenant_id = ANY(:tenants)
            GROUP BY l.tenant_id, l.id
            HAVING CASE WHEN l.is_explained THEN abs(l.amount - coalesce(sum(e.amount), 0)) >= 1
                        ELSE count(k.entry_id) > 0 END
            """,
    ),
    Rule(
        name="bank-line-stalled",
        invariant="A bank line that may pay an order is matched, or has a task.",
        query=f"""
            SELECT l.tenant_id, ARRAY['bank_line:' || l.id] AS ids, 'is not matched' AS detail
            FROM bank_lines l
            WHERE l.tenant_id = ANY(:tenants) AND l.awaits_match
              AND NOT EXISTS (SELECT FROM queue_messages q
                              WHERE q.tenant_id = l.tenant_id AND q.kind = '{BANK_MATCH_TASK}')
            """,  # noqa: S608 - a constant
    ),
)
