"""Audit rules for proposals."""

from ai_platform.audit.rules import Rule

RULES = (
    Rule(
        name="proposal-record-mismatch",
        invariant="A proposal has its order or receipt exactly if staff accepted or edited it.",
        query="""
            SELECT p.tenant_id, ARRAY['proposal:' || p.id] AS ids,
                   p.status || ' ' || p.kind AS detail
            FROM proposals p
            LEFT JOIN orders o ON o.tenant_id = p.tenant_id AND NOT o.is_voided
                 AND o.id = CASE WHEN p.kind = 'order' AND p.status <> 'recorded_elsewhere'
                                 THEN coalesce(p.recorded_as, p.id) ELSE p.id END
            LEFT JOIN payments r ON r.tenant_id = p.tenant_id AND r.id = p.recorded_as
                 AND p.status <> 'recorded_elsewhere'
            WHERE p.tenant_id = ANY(:tenants) AND p.kind IN ('order', 'payment')
              AND (p.status IN ('accepted', 'edited')) <> (coalesce(o.id, r.id) IS NOT NULL)
            """,
    ),
)
