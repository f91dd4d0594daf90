"""The database's graph of a payment's states is the code's."""

import asyncpg
import pytest

from commerce_agent.domain.value_objects.payments import TRANSITIONS, PaymentStatus
from tests.support import rows
from tests.support.servers.postgres import TestDatabase


def _way(target: PaymentStatus) -> tuple[PaymentStatus, ...]:
    """The shortest way there from the start."""
    ways: dict[PaymentStatus, tuple[PaymentStatus, ...]] = {PaymentStatus.STARTING: ()}
    while target not in ways:
        ways |= {
            after: (*way, after)
            for before, way in ways.items()
            for after in sorted(TRANSITIONS[before])
            if after not in ways
        }
    return ways[target]


@pytest.mark.parametrize("start", PaymentStatus)
async def test_the_trigger_and_the_status_agree_on_every_pair(
    test_database: TestDatabase, start: PaymentStatus
) -> None:
    payment = await rows.a_payment(test_database, await rows.a_tenant(test_database))
    move = "UPDATE payments SET status = $2 WHERE id = $1"
    for target in PaymentStatus:
        await test_database.execute(
            "SET session_replication_role = replica; UPDATE payments SET status = 'starting'"
        )
        for step in _way(start):
            await test_database.execute(move, payment, step.value)
        if start.can_become(target) or target is start:
            await test_database.execute(move, payment, target.value)
            continue
        with pytest.raises(asyncpg.CheckViolationError) as refused:
            await test_database.execute(move, payment, target.value)
        assert refused.value.message == f"a payment cannot go from {start} to {target}"
        assert refused.value.constraint_name == "payments_follow_the_graph"


async def test_an_order_has_one_open_payment(test_database: TestDatabase) -> None:
    """The index alone."""
    tenant_id = await rows.a_tenant(test_database)
    payment = await rows.a_payment(test_database, tenant_id)
    order = await test_database.fetchval("SELECT order_id FROM payments WHERE id = $1", payment)

    with pytest.raises(asyncpg.UniqueViolationError, match="uq_payments_open"):
        await rows.a_payment(test_database, tenant_id, order_id=order)
    await test_database.execute("UPDATE payments SET status = 'expired'")
    await rows.a_payment(test_database, tenant_id, order_id=order)
