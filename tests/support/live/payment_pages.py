"""A payment page, and the checks of the gateway contract that a real sandbox can pass too."""

from datetime import UTC, datetime, timedelta

from commerce_agent.application.ports.payments.accounts import AccountKeys
from commerce_agent.application.ports.payments.gateway import (
    PaymentGateway,
    PaymentItem,
    PaymentPage,
    Transaction,
    TransactionState,
)
from commerce_agent.domain.value_objects.payments import PaymentProvider
from commerce_agent.infrastructure.payment.payment_gateways import PaymentProviders
from shared.kernel.ids import new_id
from shared.kernel.money import Money


def gateway_of(account, http, key=None) -> PaymentGateway:
    """Connect as the platform does. Never as production, which keeps Midtrans on its sandbox."""
    keys = AccountKeys(
        tenant_id=new_id(),
        account_id=new_id(),
        provider=PaymentProvider(account.provider),
        is_production=False,
        secret_key=key or account.key,
    )
    server = {f"{account.provider}_server": account.url}
    return PaymentProviders(http=http, sandbox=None, base_url="", **server).connect(keys)


def rupiah(amount: int) -> Money:
    return Money(amount, "IDR")


def a_page(reference: str = "KB-2611-0042-x7k2-a", **fields: object) -> PaymentPage:
    now = datetime.now(UTC)
    defaults: dict[str, object] = {
        "reference": reference,
        "amount": rupiah(125_000),
        "items": [
            PaymentItem(code="KOPI-250", name="Kopi 250g", unit_price=rupiah(60_000), quantity=2),
            PaymentItem(code="ongkir", name="Ongkir", unit_price=rupiah(15_000)),
            PaymentItem(code="diskon", name="Diskon", unit_price=rupiah(-10_000)),
        ],
        "description": "Pesanan KB-2611-0042",
        "customer_name": "Ani",
        "customer_phone": "+62811234567",
        "opens_at": now,
        "closes_at": now + timedelta(minutes=58),
    }
    return PaymentPage(**(defaults | fields))  # type: ignore[arg-type]


async def assert_unpaid(gateway: PaymentGateway, page: PaymentPage, made: Transaction) -> None:
    status = await gateway.check_transaction_status(page.reference, made.provider_id)

    assert made.url.startswith(("http://", "https://"))
    assert status.state in (TransactionState.UNKNOWN, TransactionState.PENDING)
    assert (status.reference, status.is_production) == (page.reference, False)


async def assert_unknown(gateway: PaymentGateway) -> None:
    for ask in (gateway.check_transaction_status, gateway.cancel, gateway.expire):
        status = await ask("KB-2611-9999-a")
        assert (status.state, status.amount) == (TransactionState.UNKNOWN, None)
