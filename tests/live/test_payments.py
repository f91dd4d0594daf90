"""Midtrans and Xendit: the part of the gateway contract that needs nobody to pay."""

from contextlib import aclosing
from functools import partial

import pytest

from commerce_agent.application.ports.payments.gateway import (
    AccountRefused,
    PageCancellation,
    TransactionState,
)
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp
from shared.kernel.ids import new_id
from tests.support.live.payment_pages import a_page, assert_unknown, assert_unpaid, gateway_of

CODES = [each.value for each in PaymentMethod if each.endswith("_va") or each == "dynamic_qris"]
BOTH = pytest.mark.parametrize("account", ["midtrans", "xendit"], indirect=True)


@pytest.fixture
async def connect(account):
    async with aclosing(ProviderHttp(account.hosts)) as http:
        yield partial(gateway_of, account, http)


@pytest.fixture
async def create():
    """Create a payment, and close it after the check."""
    opened = []

    async def create(gateway, **fields):
        page = a_page(f"LIVE-{new_id().hex[-12:]}-a", customer_phone="", **fields)
        opened.append((gateway, page, await gateway.create_transaction(page)))
        return opened[-1][1:]

    yield create
    for gateway, page, made in opened:
        state = (await gateway.expire(page.reference, made.provider_id)).state
        if state is TransactionState.UNKNOWN and isinstance(gateway, PageCancellation):
            assert await gateway.cancel_page(made), "the page stays open for an hour"
        else:
            assert state in (TransactionState.EXPIRED, TransactionState.CANCELLED)


@pytest.mark.quick
@pytest.mark.parametrize(
    ("account", "kind"),
    [("midtrans", "snap"), ("xendit", "session")],
    indirect=["account"],
)
async def test_a_page_is_opened_and_not_paid_yet(connect, create, kind):
    gateway = connect()
    await assert_unpaid(gateway, *await create(gateway))


@pytest.mark.parametrize("method", CODES)
@BOTH
async def test_a_code_waits_for_its_amount(connect, create, method):
    page, made = await create(connect(), method=PaymentMethod(method))

    status = await connect().check_transaction_status(page.reference, made.provider_id)

    assert made.code.value.startswith("000201") or made.code.value.isdecimal()
    assert (status.state, status.reference) == (TransactionState.PENDING, page.reference)
    assert (status.amount, status.unreadable) == (page.amount, "")


@BOTH
async def test_unknown_reference_has_the_state_unknown(connect):
    await assert_unknown(connect())


@BOTH
async def test_a_wrong_key_is_told_apart(connect, account):
    with pytest.raises(AccountRefused):
        await connect(account.wrong_key).check_transaction_status("KB-1")
