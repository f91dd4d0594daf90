"""Days on which no webhook ever arrives: the poller alone brings our books to the provider's."""

import random

import pytest

from commerce_agent.application.ports.payments.gateway import TransactionState
from commerce_agent.domain.value_objects.ids import CustomerId
from tests.support import rows
from tests.support.commerce.payments.shop import PRICE, PaymentEnv

_S = TransactionState
_UNPAID = (_S.PENDING, _S.PAID, _S.PAID, _S.FAILED, _S.EXPIRED)
_NEXT = {
    _S.UNKNOWN: _UNPAID,
    _S.PENDING: _UNPAID,
    _S.EXPIRED: (_S.PAID,),
    _S.PAID: (_S.FAILED, _S.PARTLY_REFUNDED, _S.REFUNDED),
    _S.PARTLY_REFUNDED: (_S.REFUNDED,),
}


@pytest.mark.parametrize("seed", [1, 2])
async def test_with_all_webhooks_lost_our_books_are_the_provider_s(
    payment_env: PaymentEnv, seed: int
) -> None:
    rng = random.Random(seed)
    references = []
    for number in range(8):
        address = f"{number}@c.us"
        customer = CustomerId(
            await rows.a_customer(payment_env.db, payment_env.tenant_id, address=address)
        )
        order = await payment_env.confirmed(quantity=1, customer=customer)
        references.append(
            (await payment_env.payments.start(payment_env.tenant_id, order.id)).reference
        )
    for _ in range(6):
        await payment_env.later(minutes=rng.choice([1, 10, 25]))
        for reference in rng.sample(references, 3):
            _happens(payment_env, reference, rng)
        payment_env.provider.away = rng.random() < 0.3
        await payment_env.work()
    payment_env.provider.away = False
    for _ in range(8):  # the next day has gone by
        await payment_env.later(hours=5)
        await payment_env.work(most=200)

    ours = {
        row["reference"]: (row["captured"], row["refunded"])
        for row in await payment_env.db.fetch("SELECT reference, captured, refunded FROM payments")
    }
    assert ours == {reference: _truth(payment_env, reference) for reference in references}
    open_ones = "SELECT count(*) FROM payments WHERE status IN ('starting', 'open')"
    assert await payment_env.db.fetchval(open_ones) == 0


def _happens(payment_env: PaymentEnv, reference: str, rng: random.Random) -> None:
    """Something that a provider could say after what it said before."""
    known = payment_env.provider.statuses.get(reference)
    before = known.state if known is not None else _S.UNKNOWN
    if before in _NEXT:
        state = rng.choice(_NEXT[before])
        part = PRICE // 2 if state is _S.PARTLY_REFUNDED else None
        payment_env.provider.say(reference, state, refunded=part)


def _truth(payment_env: PaymentEnv, reference: str) -> tuple[int, int]:
    """What came in and went back, by the provider's books."""
    known = payment_env.provider.statuses.get(reference)
    if known is None or not known.state.has_money:
        return 0, 0
    if known.state is _S.REFUNDED:
        return PRICE, PRICE
    return PRICE, known.refunded.amount if known.refunded else 0
