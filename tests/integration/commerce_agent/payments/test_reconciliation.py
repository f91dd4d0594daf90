"""The day after: what the poller has missed is found, put right and written down."""

from commerce_agent.infrastructure.persistence.payments.queries import SqlPaymentQueries
from commerce_agent.infrastructure.persistence.sweeps import SqlSweeper
from tests.integration.commerce_agent.payments.conftest import PRICE, Till


async def test_a_day_is_compared_once_with_the_provider_s_books(till: Till) -> None:
    """One payment agrees; of the other nobody has heard that it was paid."""
    sweeper = SqlSweeper(till.database)
    order, agreed = await till.started(quantity=1)
    till.provider.pay(agreed.reference)
    await till.payments.status(till.tenant_id, order.id)
    other, missed = await till.started(quantity=2)
    till.provider.pay(missed.reference)
    assert await sweeper.reconcile_payments() == 0

    await till.db.execute("UPDATE payments SET check_at = NULL")
    await till.db.execute("DELETE FROM queue_messages")
    await till.later(hours=24)
    assert await sweeper.reconcile_payments() == 1
    await till.work()
    assert await sweeper.reconcile_payments() == 0

    queries = SqlPaymentQueries(till.database)
    [day] = (await queries.reconciliations(till.tenant_id)).data
    assert (day.checked, day.done_at is not None) == (2, True)
    [difference] = day.differences
    assert (difference.payment_id, difference.reference) == (missed.id, missed.reference)
    assert (difference.ours.captured, difference.theirs.captured) == (0, 2 * PRICE)
    assert (await till.standing(other))[0] == "paid"


async def test_a_provider_that_is_away_is_compared_with_later(till: Till) -> None:
    await till.started()
    await till.db.execute("DELETE FROM queue_messages")
    till.provider.away = True
    await till.later(hours=24)
    sweeper = SqlSweeper(till.database)
    await sweeper.reconcile_payments()
    await till.work()
    assert await till.db.fetchval("SELECT count(*) FROM reconciliations") == 0

    till.provider.away = False
    await till.later(minutes=16)
    await till.work()

    assert await till.db.fetchval("SELECT checked FROM reconciliations") == 1
