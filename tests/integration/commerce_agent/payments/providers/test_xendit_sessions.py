"""Payment links at Xendit, which are payment sessions."""

from collections.abc import AsyncIterator

import pytest
import pytest_asyncio

from commerce_agent.application.services.payments.payment_account_service import PaymentAccountProbe
from shared.health.checks import read_health
from tests.support.commerce.payments.shop import PaymentEnv
from tests.support.commerce.payments.wired_shop import WiredShop, wire
from tests.support.fakes.fake_waha import Status
from tests.support.fakes.fake_xendit_payments import FakeXenditPayments

Shop = WiredShop[FakeXenditPayments]
PAID_ONCE = {"captured": 130_000, "allocated": -130_000}


@pytest_asyncio.fixture(loop_scope="session")
async def shop(payment_env: PaymentEnv) -> AsyncIterator[Shop]:
    async with wire(payment_env, FakeXenditPayments()) as wired:
        yield wired


def probe_of(shop):
    return PaymentAccountProbe(shop.payment_env.gateways, shop.payment_env.gateways.accounts.uow)


async def is_warned(shop):
    health = await read_health(shop.payment_env.database, None)
    problems = health.by_shop().get(shop.payment_env.tenant_id, [])
    return "xendit_setup" in [problem.kind for problem in problems]


@pytest.mark.parametrize("step", [1, -1], ids=["session first", "capture first"])
async def test_the_two_webhooks_of_one_payment_count_once(shop: Shop, step):
    _, payment = await shop.payment_env.started()
    assert (payment.provider_id[:3], shop.fake.invoices) == ("ps-", {})
    shop.fake.pay(payment.reference)

    for build in [shop.fake.webhook, shop.fake.capture_webhook][::step]:
        await shop.receive(build(payment.reference))

    assert (await shop.payment_env.money(), await shop.payment_env.tickets()) == (PAID_ONCE, [])


async def test_a_capture_that_the_status_does_not_confirm_pays_nothing(shop: Shop):
    order, payment = await shop.payment_env.started()
    shop.fake.choose(payment.reference)

    await shop.receive(shop.fake.capture_webhook(payment.reference, status="SUCCEEDED"))

    assert await shop.payment_env.standing(order) == ("confirmed", 10, 2)
    assert await shop.payment_env.tickets() == ["unconfirmed"]


async def test_cancelling_closes_the_session_and_its_account_and_late_money_is_seen(shop: Shop):
    payment_env = shop.payment_env
    fake = shop.fake
    order, payment = await payment_env.started()
    fake.choose(payment.reference, "BCA_VIRTUAL_ACCOUNT")

    await payment_env.orders.cancel(payment_env.tenant_id, order.id, actor="Ani")
    closed = (fake.session(payment.reference), fake.request(payment.reference))
    assert [each["status"] for each in closed] == ["CANCELED", "CANCELED"]

    fake.pay(payment.reference)
    await shop.wait(minutes=6)
    assert await payment_env.tickets() == ["paid_after_cancellation"]


async def test_refunds_from_here_and_from_the_dashboard_add_up(shop: Shop):
    _, payment = await shop.payment_env.started()
    shop.fake.pay(payment.reference)
    await shop.notify(payment.reference)

    await shop.payment_env.payments.refund(
        shop.payment_env.tenant_id, payment.id, amount=5_000, actor="Ani"
    )
    await shop.receive(shop.fake.refund_in_dashboard(payment.reference, 700))

    assert (await shop.payment_env.payment(payment)).balance.refunded == 5_700
    assert await shop.payment_env.tickets() == ["refunded_elsewhere"]


async def test_the_key_test_reaches_xendit(shop: Shop):
    probe = probe_of(shop)
    account = shop.payment_env.account
    assert await probe.ask(account.tenant_id, account.id) is None

    shop.fake.key = "another"
    assert (await probe.ask(account.tenant_id, account.id)).code == "payment_account_refused"


async def test_an_account_that_made_invoices_is_warned_until_it_passes_the_test(shop: Shop):
    account = shop.payment_env.account
    await shop.payment_env.db.execute("UPDATE payment_accounts SET needs_setup = true")
    for refusal in (Status(404, body={"error_code": "NOT_FOUND"}), Status(403, body={})):
        shop.fake.fault("/sessions", refusal)
        assert await probe_of(shop).ask(account.tenant_id, account.id) is not None
        assert await is_warned(shop)

    assert await probe_of(shop).ask(account.tenant_id, account.id) is None

    assert not await is_warned(shop)
    assert [session["status"] for session in shop.fake.sessions.values()] == ["CANCELED"]


async def test_the_webhook_of_a_session_ends_the_warning(shop: Shop):
    await shop.payment_env.db.execute("UPDATE payment_accounts SET needs_setup = true")
    _, payment = await shop.payment_env.started()
    shop.fake.pay(payment.reference)
    assert await is_warned(shop)

    await shop.notify(payment.reference)

    assert not await is_warned(shop)


@pytest.mark.parametrize(
    ("outcome", "amount", "status", "left"),
    [("WON", 130_000, "paid", 130_000), ("LOST", 30_000, "partly_refunded", 100_000)],
)
async def test_polling_follows_a_dispute(shop: Shop, outcome, amount, status, left):
    env = shop.payment_env
    _, payment = await env.started()
    shop.fake.pay(payment.reference)
    await shop.notify(payment.reference)

    shop.fake.dispute(payment.reference, "ACTION_REQUIRED", amount)
    await shop.wait(minutes=6)
    shop.fake.fault("/v1/disputes", Status(500))
    await shop.wait(minutes=30)
    assert ((await env.payment(payment)).status, await env.tickets()) == ("disputed", ["disputed"])

    await shop.receive(shop.fake.dispute(payment.reference, outcome, amount))
    decided = await env.payment(payment)
    assert (decided.status, decided.balance.left) == (status, left)


async def test_a_disputes_webhook_opens_a_ticket_if_the_key_cannot_read_it(shop: Shop):
    shop.fake.may_read_disputes = False
    _, payment = await shop.payment_env.started()
    shop.fake.pay(payment.reference)
    await shop.notify(payment.reference)

    await shop.receive(shop.fake.dispute(payment.reference, "ACTION_REQUIRED", 130_000))

    assert (await shop.payment_env.money(), await shop.payment_env.tickets()) == (
        PAID_ONCE,
        ["disputed"],
    )
