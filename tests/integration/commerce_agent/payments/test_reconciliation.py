"""The day after: what the poller has missed is found, put right and written down."""

from commerce_agent.infrastructure.persistence.payments.queries import SqlPaymentQueries
from commerce_agent.infrastructure.persistence.sweeps import SqlSweeper
from tests.support.commerce.payments.shop import PRICE, PaymentEnv


async def test_a_day_is_compared_once_with_the_providers_books(payment_env: PaymentEnv) -> None:
    """One payment agrees; of the other nobody has heard that it was paid."""
    sweeper = SqlSweeper(payment_env.database)
    order, agreed = await payment_env.started(quantity=1)
    payment_env.provider.pay(agreed.reference)
    await payment_env.payments.status(payment_env.tenant_id, order.id)
    other, missed = await payment_env.started(quantity=2)
    payment_env.provider.pay(missed.reference)
    assert await sweeper.reconcile_payments() == 0

    await payment_env.db.execute("UPDATE payments SET check_at = NULL")
    await payment_env.db.execute("DELETE FROM queue_messages")
    await payment_env.later(hours=24)
    assert await sweeper.reconcile_payments() == 1
    await payment_env.work()
    assert await sweeper.reconcile_payments() == 0

    queries = SqlPaymentQueries(payment_env.database)
    [day] = (await queries.reconciliations(payment_env.tenant_id)).data
    assert (day.checked, day.done_at is not None) == (2, True)
    [difference] = day.differences
    assert (difference.payment_id, difference.reference) == (missed.id, missed.reference)
    assert (difference.ours.captured, difference.theirs.captured) == (0, 2 * PRICE)
    assert (await payment_env.standing(other))[0] == "paid"


async def test_a_provider_that_is_away_is_compared_with_later(payment_env: PaymentEnv) -> None:
    await payment_env.started()
    await payment_env.db.execute("DELETE FROM queue_messages")
    payment_env.provider.away = True
    await payment_env.later(hours=24)
    sweeper = SqlSweeper(payment_env.database)
    await sweeper.reconcile_payments()
    await payment_env.work()
    assert await payment_env.db.fetchval("SELECT count(*) FROM reconciliations") == 0

    payment_env.provider.away = False
    await payment_env.later(minutes=16)
    await payment_env.work()

    assert await payment_env.db.fetchval("SELECT checked FROM reconciliations") == 1
