"""The contract of the payment gateway port, for the HTTP providers and the sandbox."""

from collections.abc import AsyncIterator
from contextlib import aclosing
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import partial
from typing import Protocol, TypeAlias

import pytest
import pytest_asyncio

from commerce_agent.application.ports.payments.accounts import AccountKeys
from commerce_agent.application.ports.payments.gateway import (
    AccountRefused,
    BadPage,
    PaymentGateway,
    ProviderRefused,
    ProviderUnavailable,
    ReferenceTaken,
    TransactionState,
)
from commerce_agent.application.ports.payments.stores import SandboxState
from commerce_agent.application.services.payments.payment_account_service import (
    PaymentAccountService,
)
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payments import PaymentProvider
from commerce_agent.infrastructure.payment.payment_gateways import PaymentProviders
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp
from commerce_agent.infrastructure.payment.sandbox_client import notification
from commerce_agent.infrastructure.payment.sandbox_payments import SqlSandboxPayments
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from shared.kernel.ids import TenantId, new_id
from shared.kernel.money import Money
from shared.persistence.database import Database
from shared.security.crypto import KeyRing
from tests.support import rows
from tests.support.fakes.fake_midtrans import FakeMidtrans
from tests.support.fakes.fake_provider import FakeProvider
from tests.support.fakes.fake_waha import Hang, Reset, Status
from tests.support.fakes.fake_xendit_payments import FakeXenditPayments
from tests.support.live.payment_pages import a_page, assert_unknown, assert_unpaid, rupiah
from tests.support.servers.postgres import TestDatabase

TENANT = TenantId(new_id())
ACCOUNT = PaymentAccountId(new_id())


class Outside(Protocol):
    """The customer, and what the provider tells the shop."""

    async def pay(self, reference: str, amount: int | None = None) -> None: ...

    async def end_page(self, reference: str) -> None: ...

    async def webhook(self, reference: str) -> tuple[dict[str, str], bytes]: ...


@dataclass
class OverHttp:
    provider: FakeProvider

    async def pay(self, reference: str, amount: int | None = None) -> None:
        self.provider.pay(reference, amount)

    async def end_page(self, reference: str) -> None:
        if isinstance(self.provider, FakeMidtrans):
            self.provider.choose(reference)  # before that Midtrans knows of no payment
        self.provider.end_page(reference)

    async def webhook(self, reference: str) -> tuple[dict[str, str], bytes]:
        return self.provider.webhook(reference)


@dataclass
class InSandbox:
    payments: SqlSandboxPayments
    keys: AccountKeys

    async def _become(self, reference: str, state: SandboxState, paid: Money | None = None) -> None:
        payment = await self.payments.find(self.keys.tenant_id, self.keys.account_id, reference)
        assert payment is not None
        await self.payments.set_state(payment, state, paid=paid)

    async def pay(self, reference: str, amount: int | None = None) -> None:
        await self._become(reference, SandboxState.PAID, rupiah(amount or 125_000))

    async def end_page(self, reference: str) -> None:
        await self._become(reference, SandboxState.EXPIRED)

    async def webhook(self, reference: str) -> tuple[dict[str, str], bytes]:
        payment = await self.payments.find(self.keys.tenant_id, self.keys.account_id, reference)
        assert payment is not None
        return {}, notification(payment, self.keys.secret_key)


@dataclass
class Wired:
    gateway: PaymentGateway
    outside: Outside


@pytest_asyncio.fixture(loop_scope="session")
async def midtrans() -> AsyncIterator[Wired]:
    async with FakeMidtrans() as fake, aclosing(ProviderHttp([fake.host])) as http:
        yield Wired(connected(fake, http), OverHttp(fake))


@pytest_asyncio.fixture(loop_scope="session")
async def xendit() -> AsyncIterator[Wired]:
    async with FakeXenditPayments() as fake, aclosing(ProviderHttp([fake.host])) as http:
        yield Wired(connected(fake, http), OverHttp(fake))


@pytest_asyncio.fixture(loop_scope="session")
async def sandbox(database: Database, test_database: TestDatabase) -> Wired:
    uow = partial(SqlUnitOfWork, database)
    keyring = KeyRing(rows.MASTER_KEY)
    accounts = PaymentAccountService(uow, keyring, utc_now)
    tenant = await rows.a_tenant(test_database)
    account = await accounts.ensure_sandbox(tenant)
    assert account is not None
    keys = await accounts.keys_of(tenant, account.id)
    payments = SqlSandboxPayments(database)
    providers = PaymentProviders(http=ProviderHttp([]), sandbox=payments, base_url="http://toko")
    return Wired(providers.connect(keys), InSandbox(payments, keys))


@pytest.fixture(params=["midtrans", "xendit", "sandbox"])
def wired(request: pytest.FixtureRequest) -> Wired:
    """The gateway of one account, connected as the platform connects it."""
    made: Wired = request.getfixturevalue(request.param)
    return made


def connected(fake: FakeMidtrans | FakeXenditPayments, http: ProviderHttp) -> PaymentGateway:
    is_midtrans = isinstance(fake, FakeMidtrans)
    providers = PaymentProviders(
        http=http,
        sandbox=None,  # type: ignore[arg-type]
        base_url="",
        midtrans_server=fake.url,
        xendit_server=fake.url,
    )
    keys = AccountKeys(
        tenant_id=TENANT,
        account_id=ACCOUNT,
        provider=PaymentProvider.MIDTRANS if is_midtrans else PaymentProvider.XENDIT,
        is_production=False,
        secret_key=fake.key,
        webhook_secret=None if isinstance(fake, FakeMidtrans) else fake.token,
    )
    return providers.connect(keys)


async def test_a_page_is_opened_and_not_paid_yet(wired: Wired) -> None:
    page = a_page()
    await assert_unpaid(wired.gateway, page, await wired.gateway.create_transaction(page))


async def test_asked_again_there_is_still_one_page_to_pay_on(wired: Wired) -> None:
    page = a_page()
    await wired.gateway.create_transaction(page)

    made = await wired.gateway.create_transaction(page)
    await wired.outside.pay(page.reference)
    status = await wired.gateway.expire(page.reference, made.provider_id)

    assert (status.state, status.amount) == (TransactionState.PAID, rupiah(125_000))


async def test_paid_transaction_reports_its_amount_and_time(wired: Wired) -> None:
    page = a_page()
    made = await wired.gateway.create_transaction(page)
    await wired.outside.pay(page.reference, 124_999)

    status = await wired.gateway.check_transaction_status(page.reference, made.provider_id)

    assert (status.state, status.reference) == (TransactionState.PAID, page.reference)
    assert status.amount == rupiah(124_999)
    assert status.refunded in (None, rupiah(0))
    assert status.provider_id
    assert status.method
    assert status.paid_at is not None
    assert abs(status.paid_at - datetime.now(UTC)) < timedelta(minutes=5)


@pytest.mark.parametrize("wired", ["midtrans", "sandbox"], indirect=True)
async def test_a_reference_that_was_paid_makes_no_second_page(wired: Wired) -> None:
    page = a_page()
    await wired.gateway.create_transaction(page)
    await wired.outside.pay(page.reference)

    with pytest.raises(ReferenceTaken):
        await wired.gateway.create_transaction(page)


async def test_unknown_reference_has_the_state_unknown(wired: Wired) -> None:
    await assert_unknown(wired.gateway)


async def test_a_page_whose_time_is_over_is_expired(wired: Wired) -> None:
    page = a_page()
    made = await wired.gateway.create_transaction(page)
    await wired.outside.end_page(page.reference)

    status = await wired.gateway.check_transaction_status(page.reference, made.provider_id)

    assert status.state is TransactionState.EXPIRED


async def test_money_goes_back_once_for_each_key(wired: Wired) -> None:
    page = a_page()
    made = await wired.gateway.create_transaction(page)
    await wired.outside.pay(page.reference)
    refund = partial(
        wired.gateway.refund, page.reference, reason="salah kirim", provider_id=made.provider_id
    )

    part = await refund(rupiah(25_000), key="r1")
    again = await refund(rupiah(25_000), key="r1")
    with pytest.raises(ProviderRefused):
        await refund(rupiah(100_001), key="r2")
    rest = await refund(rupiah(100_000), key="r3")

    for told in (part, again):
        assert (told.state, told.refunded) == (TransactionState.PARTLY_REFUNDED, rupiah(25_000))
        assert told.amount == rupiah(125_000)
    assert (rest.state, rest.refunded) == (TransactionState.REFUNDED, rupiah(125_000))


async def test_a_webhook_is_genuine_only_with_the_accounts_secret(wired: Wired) -> None:
    page = a_page()
    await wired.gateway.create_transaction(page)
    await wired.outside.pay(page.reference)
    headers, body = await wired.outside.webhook(page.reference)

    assert wired.gateway.is_genuine(headers, body)
    assert wired.gateway.parse_notification(headers, body).reference == page.reference
    forged = body.replace(page.reference.encode(), b"KB-2611-0001-x7k2-a")
    other = {name: f"{value}x" for name, value in headers.items()}
    assert not wired.gateway.is_genuine(other, forged)
    assert not wired.gateway.is_genuine({}, forged)


@pytest.mark.parametrize(
    "body",
    [
        b"",
        b"null",
        b"[]",
        b"\xff\xfe{}",
        b"[" * 100_000,
        b'{"order_id": {}, "external_id": [1], "signature_key": 5}',
        b'{"order_id": "\\u0000", "external_id": "a/b", "signature_key": "\\ud800"}',
        b'{"order_id": 1.5e999999999, "data": {"reference_id": null}}',
        b"{" + b'"a":{' * 50_000,
    ],
)
async def test_malformed_notification_is_refused(wired: Wired, body: bytes) -> None:
    assert not wired.gateway.is_genuine({}, body)
    with pytest.raises(ProviderRefused):
        wired.gateway.parse_notification({}, body)


def test_a_page_that_no_provider_would_make_does_not_exist() -> None:
    now = datetime.now(UTC)
    with pytest.raises(BadPage):
        a_page(amount=rupiah(125_001))
    with pytest.raises(BadPage):
        a_page(opens_at=now, closes_at=now + timedelta(minutes=5))


# -- what only a network can do ---------------------------------------------------------------

Away: TypeAlias = tuple[FakeProvider, PaymentGateway]


@pytest_asyncio.fixture(loop_scope="session", params=[FakeMidtrans, FakeXenditPayments])
async def away(
    request: pytest.FixtureRequest,
) -> AsyncIterator[Away]:
    """A provider in trouble."""
    fake = request.param()
    async with fake, aclosing(ProviderHttp([fake.host])) as http:
        yield fake, connected(fake, http)


@pytest.mark.parametrize(
    "fault",
    [Reset(), Status(500), Status(503), Status(429), Status(302), Status(200, b"<html>")],
    ids=lambda fault: f"{type(fault).__name__} {getattr(fault, 'status', '')}",
)
async def test_no_clear_answer_is_unavailable_and_asked_once(away: Away, fault: object) -> None:
    fake, gateway = away
    fake.fault("", fault)  # type: ignore[arg-type]

    with pytest.raises(ProviderUnavailable):
        await gateway.check_transaction_status("KB-1")

    assert len(fake.calls) == 1


async def test_nobody_waits_for_ever() -> None:
    short = timedelta(milliseconds=300)
    async with FakeMidtrans() as fake, aclosing(ProviderHttp([fake.host], timeout=short)) as http:
        fake.fault("", Hang())

        with pytest.raises(ProviderUnavailable):
            await connected(fake, http).check_transaction_status("KB-1")


async def test_a_key_that_the_provider_does_not_know_is_refused(
    away: Away,
) -> None:
    fake, gateway = away
    fake.key = "another"

    with pytest.raises(AccountRefused):
        await gateway.check_transaction_status("KB-1")
    with pytest.raises(AccountRefused):
        await gateway.create_transaction(a_page())


async def test_creating_a_page_succeeds_after_a_lost_response(
    away: Away,
) -> None:
    fake, gateway = away
    page = a_page()
    fake.fault("/transactions" if isinstance(fake, FakeMidtrans) else "/sessions", Reset(done=True))

    with pytest.raises(ProviderUnavailable):
        await gateway.create_transaction(page)
    made = await gateway.create_transaction(page)

    assert made.url


async def test_without_a_public_address_midtrans_offers_only_what_polling_finds(midtrans) -> None:
    page = a_page()
    await midtrans.gateway.create_transaction(page)

    for method in ("dana", "danamon", "bsi", "seabank"):
        with pytest.raises(AssertionError, match="does not offer"):
            midtrans.outside.provider.pay(page.reference, method=method)
