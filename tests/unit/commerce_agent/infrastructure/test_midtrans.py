"""The Midtrans adapter, against the behaviour that Midtrans documents."""

from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import Any, cast

import pytest

from commerce_agent.application.ports.payments.accounts import AccountKeys
from commerce_agent.application.ports.payments.gateway import (
    PaymentItem,
    PaymentPage,
    ProviderRefused,
    TransactionState,
)
from commerce_agent.domain.value_objects.payments import PaymentProvider
from commerce_agent.infrastructure.payment.midtrans_client import MidtransClient
from commerce_agent.infrastructure.payment.midtrans_wire import is_signed, read_status, signature
from commerce_agent.infrastructure.payment.payment_gateways import PaymentProviders
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp, ProviderResponse
from commerce_agent.infrastructure.payment.wire import read_money
from shared.kernel.ids import new_id
from shared.kernel.json_codec import encode_json
from shared.kernel.money import Money

AT = datetime(2026, 1, 2, 3, 0, 30, tzinfo=UTC)
KEY = "askvnoibnosifnboseofinbofinfgbiufglnbfg"
SIGNED = (
    "edc076b21793ebe3e17926350f5b8ae67d902fe657b3d0aa31b932d5c127e2375d308a2bc94f3265ac2d80a1f181a79"
    "b997ac178a236fcff35af263fc4d4c231"
)


@dataclass
class Wire:
    """Stands for the HTTP client: keeps what was asked, answers that a page was made."""

    asked: list[tuple[str, Any]] = field(default_factory=list)
    headers: dict[str, str] = field(default_factory=dict)

    async def ask(self, method, url, *, key, json=None, headers=None) -> ProviderResponse:
        self.headers = headers or {}
        self.asked.append((url, json))
        return ProviderResponse(201, {"redirect_url": "https://pay.example"})


def rupiah(amount: int) -> Money:
    return Money(amount, "IDR")


def a_page(*items: PaymentItem, **fields: Any) -> PaymentPage:
    total = sum(item.unit_price.amount * item.quantity for item in items)
    defaults = {
        "reference": "KB-1-a",
        "amount": rupiah(total or 5_000),
        "items": items,
        "description": "Pesanan KB-1",
        "opens_at": AT,
        "closes_at": AT + timedelta(minutes=58),
    }
    return PaymentPage(**(defaults | fields))


async def asked_for(page: PaymentPage, **account: Any) -> tuple[str, Any]:
    wire = Wire()
    client = MidtransClient(cast(ProviderHttp, wire), server_key="kunci", **account)
    await client.create_transaction(page)
    return wire.asked[0]


def a_body(**changes: str) -> bytes:
    said = {"order_id": "1111", "status_code": "200", "gross_amount": "100000.00"}
    return encode_json(said | {"signature_key": SIGNED} | changes)


def test_the_signature_is_the_published_one() -> None:
    assert signature("1111", "200", "100000.00", KEY) == SIGNED
    assert is_signed(a_body(), KEY)
    assert is_signed(a_body(signature_key=SIGNED.upper()), "another", KEY)


@pytest.mark.parametrize(
    "change",
    [
        {"order_id": "1112"},
        {"status_code": "201"},
        {"gross_amount": "100000"},
        {"signature_key": ""},
        {"signature_key": SIGNED[:-1]},
        {"signature_key": SIGNED[:-1] + "0"},
    ],
)
def test_nothing_that_is_signed_can_be_changed(change: dict[str, str]) -> None:
    assert not is_signed(a_body(**change), KEY)


def test_numbers_are_signed_as_they_were_written() -> None:
    written = a_body().replace(b'"200"', b"200").replace(b'"100000.00"', b"100000.00")

    assert is_signed(written, KEY)


@pytest.mark.parametrize(
    ("is_production", "server"),
    [(True, "https://app.midtrans.com"), (False, "https://app.sandbox.midtrans.com")],
)
async def test_an_account_asks_its_own_environment(is_production: bool, server: str) -> None:
    url, _ = await asked_for(a_page(), is_production=is_production)

    assert url == f"{server}/snap/v1/transactions"


async def test_the_page_ends_before_its_time_by_both_clocks() -> None:
    _, body = await asked_for(a_page())

    assert body["expiry"] == {
        "start_time": "2026-01-02 10:00:30 +0700",
        "unit": "minute",
        "duration": 57,
    }
    assert body["page_expiry"] == {"unit": "minute", "duration": 57}


async def test_lines_are_cut_and_cleaned_and_say_the_same_sum() -> None:
    long = PaymentItem(code="K" * 60, name="Kopi|" + "x" * 60, unit_price=rupiah(700), quantity=3)

    _, body = await asked_for(a_page(long))

    assert body["item_details"] == [
        {"id": "K" * 50, "name": "Kopi/" + "x" * 45, "price": 700, "quantity": 3}
    ]


async def test_an_order_too_long_for_midtrans_becomes_one_line() -> None:
    many = [PaymentItem(code=f"K{n}", name="kopi " * 9, unit_price=rupiah(9)) for n in range(300)]

    _, body = await asked_for(a_page(*many))

    assert body["item_details"] == [
        {"id": "KB-1-a", "name": "Pesanan KB-1", "price": 2_700, "quantity": 1}
    ]


async def test_midtrans_takes_rupiah_only() -> None:
    with pytest.raises(ProviderRefused):
        await asked_for(a_page(amount=Money(500, "USD")))


@pytest.mark.parametrize(
    ("status", "code", "fraud", "state"),
    [
        ("settlement", "200", None, TransactionState.PAID),
        ("settlement", "200", "accept", TransactionState.PAID),
        ("settlement", "201", "accept", TransactionState.PENDING),
        ("capture", "200", "accept", TransactionState.PAID),
        ("capture", "200", None, TransactionState.PAID),
        ("capture", "201", "challenge", TransactionState.PENDING),
        ("capture", "200", "challenge", TransactionState.PENDING),
        ("capture", "200", "deny", TransactionState.FAILED),
        ("authorize", "200", "accept", TransactionState.PENDING),
        ("pending", "201", "accept", TransactionState.PENDING),
        ("deny", "202", "accept", TransactionState.FAILED),
        ("failure", "202", None, TransactionState.FAILED),
        ("cancel", "200", "accept", TransactionState.CANCELLED),
        ("expire", "407", None, TransactionState.EXPIRED),
        ("refund", "200", None, TransactionState.REFUNDED),
        ("partial_refund", "200", None, TransactionState.PARTLY_REFUNDED),
        ("chargeback", "200", None, TransactionState.DISPUTED),
        ("partial_chargeback", "200", None, TransactionState.DISPUTED),
        ("something_new", "200", None, TransactionState.PENDING),
    ],
)
def test_every_status_has_its_meaning(
    status: str, code: str, fraud: str | None, state: TransactionState
) -> None:
    said = {"transaction_status": status, "status_code": code, "order_id": "KB-1-a"}

    read = read_status(said | ({"fraud_status": fraud} if fraud else {}), is_production=True)

    assert (read.state, read.is_production) == (state, True)
    assert read.amount is None


@pytest.mark.parametrize(
    ("amount", "unit", "money"),
    [
        ("154600.00", "IDR", Money(154_600, "IDR")),
        ("154600", "idr", Money(154_600, "IDR")),
        ("12.34", "USD", Money(1_234, "USD")),
        ("0.5", "IDR", None),
        ("", "IDR", None),
        ("NaN", "IDR", None),
        ("1e999999999", "IDR", None),
        ("5", "", None),
    ],
)
def test_money_is_read_whole_or_not_at_all(amount: str, unit: str, money: Money | None) -> None:
    assert read_money(amount, unit) == money


@pytest.mark.parametrize(
    ("base_url", "is_sent"),
    [
        ("https://toko.example", True),
        ("https://toko.example:8443", False),
        ("https://localhost", False),
        ("http://toko.example", False),
        ("http://127.0.0.1:8000", False),
    ],
)
async def test_only_an_address_that_midtrans_can_reach_replaces_the_dashboards(base_url, is_sent):
    wire = Wire()
    account = AccountKeys(
        tenant_id=new_id(),
        account_id=new_id(),
        provider=PaymentProvider.MIDTRANS,
        is_production=True,
        secret_key="kunci",
    )
    client = PaymentProviders(http=wire, sandbox=None, base_url=base_url).connect(account)

    await client.create_transaction(a_page())

    assert ("x-override-notification" in wire.headers) is is_sent


@pytest.mark.parametrize("is_in_metadata", [True, False])
@pytest.mark.parametrize(
    ("original", "stated", "amount", "fee"),
    [
        ("40000", "282", 40_000, 282),
        ("40000.00", None, 40_000, 282),
        (None, "282", 40_000, 282),
        ("40282", "0", 40_282, None),
        ("40000", "100", 40_282, None),
        ("50000", None, 40_282, None),
        ("0", "40282", 40_282, None),
    ],
)
def test_a_customers_fee_is_taken_off_only_if_it_adds_up(
    is_in_metadata, original, stated, amount, fee
):
    breakdown = {"original_amount": original, "customer_imposed_payment_fee": stated}
    extra = {"extra_info": {"gross_amount_info": breakdown}}
    said = {"gross_amount": "40282.00"} | ({"metadata": extra} if is_in_metadata else extra)

    read = read_status(said, is_production=True)

    assert (read.amount, read.customer_fee) == (rupiah(amount), fee and rupiah(fee))


@pytest.mark.parametrize(
    ("said", "refunded"),
    [
        ({"refund_amount": "900.00", "refunds": [{"refund_amount": "200.00"}]}, 900),
        ({"refunds": [{"refund_amount": "200.00"}, {"refund_amount": "50.00"}]}, 250),
        ({"refunds": [{"refund_amount": "200.00"}, {}]}, None),
        ({"refunds": ["200.00"]}, None),
        ({}, None),
    ],
)
def test_no_refunded_amount_is_invented(said, refunded):
    read = read_status(said | {"transaction_status": "partial_refund"}, is_production=True)

    assert read.refunded == (refunded and rupiah(refunded))
