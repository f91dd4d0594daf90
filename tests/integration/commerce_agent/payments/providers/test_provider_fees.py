"""What a provider keeps of a payment is an expense."""

from commerce_agent.application.ports.payments.gateway import TransactionState
from tests.support.commerce.payments.wired_shop import wire
from tests.support.fakes.fake_xendit_payments import FakeXenditPayments

RATE = "UPDATE payment_accounts SET fee = 2000, fee_basis_points = 290"


async def fees(payment_env):
    rows = await payment_env.db.fetch("SELECT amount FROM expenses ORDER BY position")
    return [row["amount"] for row in rows]


async def test_the_shops_rate_is_booked_once_and_undone_by_a_reversal(payment_env):
    await payment_env.db.execute(RATE)
    _, payment = await payment_env.started()
    payment_env.provider.pay(payment.reference)

    for _ in range(2):
        await payment_env.notify(payment.reference)
        await payment_env.work()
    assert await fees(payment_env) == [5_770]

    await payment_env.later(minutes=1)
    payment_env.provider.say(payment.reference, TransactionState.CANCELLED)
    await payment_env.notify(payment.reference, transaction_status="cancel")
    await payment_env.work()
    assert await fees(payment_env) == [5_770, -5_770]


async def test_a_reported_fee_replaces_the_rate_and_stays_after_a_refund(payment_env):
    async with wire(payment_env, FakeXenditPayments()) as shop:
        await payment_env.db.execute(RATE)
        _, payment = await shop.invoiced()
        shop.fake.invoice_fee = 4_440
        shop.fake.pay(payment.reference)
        await shop.notify(payment.reference)

        await shop.receive(shop.fake.refund_in_dashboard(payment.reference, 130_000))

        assert (await shop.payment_env.payment(payment)).balance.refunded == 130_000
        assert await fees(payment_env) == [4_440]
