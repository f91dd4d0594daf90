"""Runs every audit rule against one snapshot of the database."""

from collections.abc import Collection, Mapping
from uuid import UUID

import asyncpg

from ai_platform.audit import (
    bank_lines,
    books,
    broadcasts,
    callbacks,
    cod,
    delivery,
    follow_ups,
    helpdesk,
    inbox_and_queue,
    jobs,
    messages,
    orders,
    payment_methods,
    payments,
    proposals,
    returns,
    sends,
    shipments,
    tenancy,
    turns,
    vouchers,
)
from ai_platform.audit.rules import Bounds, Rule, Violation

RULES: tuple[Rule, ...] = (
    *inbox_and_queue.RULES,
    *messages.RULES,
    *turns.RULES,
    *sends.RULES,
    *follow_ups.RULES,
    *proposals.RULES,
    *broadcasts.RULES,
    *jobs.RULES,
    *callbacks.RULES,
    *orders.RULES,
    *vouchers.RULES,
    *delivery.RULES,
    *shipments.RULES,
    *bank_lines.RULES,
    *payments.RULES,
    *payment_methods.RULES,
    *cod.RULES,
    *books.RULES,
    *returns.RULES,
    *helpdesk.RULES,
    *tenancy.RULES,
)
_ROWS_AT_ONCE = 500
_TENANTS = """
    SELECT id FROM tenants
    UNION SELECT tenant_id FROM queue_messages
    UNION SELECT tenant_id FROM inbox_events WHERE state = 'received'
    """
"""Includes deleted tenants, since the inbox and the queue have no foreign key."""


async def audit_database(
    connection: asyncpg.Connection,
    *,
    tenants: Collection[UUID] | None = None,
    settled: bool = False,
    bounds: Bounds | None = None,
    rules: Collection[Rule] = RULES,
) -> list[Violation]:
    """Return the violations of the given tenants, or of all. The connection must see every tenant.

    With ``settled``, unfinished work is a violation too. All rules read one snapshot, or run in the
    caller's transaction if one is open.
    """
    if not connection.is_in_transaction():
        async with connection.transaction(isolation="repeatable_read", readonly=True):
            return await audit_database(
                connection, tenants=tenants, settled=settled, bounds=bounds, rules=rules
            )
    # fresh tables have no statistics, and the planner would then join them row by row
    await connection.execute("SET LOCAL enable_nestloop = off")
    # an unavoidable nested loop then gets a huge cost estimate, which triggers JIT compilation that
    # takes longer than the rule itself
    await connection.execute("SET LOCAL jit = off")
    bounds = bounds or Bounds()
    if tenants is None:
        tenants = [row["id"] for row in await connection.fetch(_TENANTS)]
    values = {
        "tenants": list(tenants),
        "settled": settled,
        "late": bounds.late,
        "since": bounds.faults_until,
    }
    return [
        violation for rule in rules for violation in await _violations(connection, rule, values)
    ]


async def _violations(
    connection: asyncpg.Connection, rule: Rule, values: Mapping[str, object]
) -> list[Violation]:
    query, arguments = rule.bind(values)
    if rule.judge is None:
        found = [(row, row["detail"]) for row in await connection.fetch(query, *arguments)]
    else:
        rows = connection.cursor(query, *arguments, prefetch=_ROWS_AT_ONCE)
        found = [(row, detail) async for row in rows if (detail := rule.judge(dict(row)))]
    return [
        Violation(rule=rule.name, tenant_id=row["tenant_id"], ids=tuple(row["ids"]), detail=detail)
        for row, detail in found
    ]
