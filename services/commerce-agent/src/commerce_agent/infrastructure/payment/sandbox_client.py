"""The sandbox: a built-in payment provider that moves no money.

It uses Midtrans' message format and parser, so testing with it exercises the Midtrans flow.
"""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import KW_ONLY, dataclass
from typing import Any, Final

from commerce_agent.application.ports.payments.gateway import (
    Notification,
    PaymentPage,
    ProviderRefused,
    ReferenceTaken,
    Transaction,
    TransactionState,
    TransactionStatus,
)
from commerce_agent.application.ports.payments.stores import (
    SandboxPayment,
    SandboxPaymentEnded,
    SandboxPayments,
    SandboxState,
)
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payments import PaymentCode
from commerce_agent.domain.value_objects.tenants.locale import minor_digits
from commerce_agent.infrastructure.payment.midtrans_wire import (
    JAKARTA,
    TIME,
    is_signed,
    read_notification,
    read_status,
    signature,
)
from shared.kernel.ids import TenantId
from shared.kernel.json_codec import encode_json
from shared.kernel.money import Money

PATH: Final = "/pay/"
"""The payment page's path on the gateway, followed by the page's code."""

_MIDTRANS_STATUSES: Final[Mapping[SandboxState, tuple[str, str]]] = {
    SandboxState.OPEN: ("201", "pending"),
    SandboxState.FAILED: ("202", "deny"),
    SandboxState.PAID: ("200", "settlement"),
    SandboxState.CANCELLED: ("200", "cancel"),
    SandboxState.EXPIRED: ("202", "expire"),
}
"""Midtrans' status code and transaction status."""


@dataclass(eq=False, repr=False)
class SandboxClient:
    """A `PaymentGateway` for the sandbox, which makes no network calls.

    ``base_url`` is the gateway's external URL.
    """

    payments: SandboxPayments
    _: KW_ONLY
    tenant_id: TenantId
    account_id: PaymentAccountId
    key: str
    base_url: str

    @property
    def is_production(self) -> bool:
        return False

    async def create_transaction(self, page: PaymentPage) -> Transaction:
        payment = await self.payments.open(self.tenant_id, self.account_id, page)
        if payment.state is not SandboxState.OPEN or payment.amount != page.amount:
            raise ReferenceTaken
        url = f"{self.base_url}{PATH}{payment.code}"
        code = None
        if page.method is not None:
            # No bank has accounts that begin with zeros, and the QR code opens the payment page.
            code = PaymentCode(f"0000{payment.id.int % 10**12:012}" if page.method.bank else url)
        return Transaction(url=url, provider_id=str(payment.id), code=code)

    async def check_transaction_status(
        self, reference: str, provider_id: str = ""
    ) -> TransactionStatus:
        payment = await self.payments.find(self.tenant_id, self.account_id, reference)
        if payment is None:
            return TransactionStatus(reference=reference, state=TransactionState.UNKNOWN, raw={})
        return read_status(_body(payment), is_production=False)

    async def cancel(self, reference: str, provider_id: str = "") -> TransactionStatus:
        return await self._end(reference, SandboxState.CANCELLED)

    async def expire(self, reference: str, provider_id: str = "") -> TransactionStatus:
        return await self._end(reference, SandboxState.EXPIRED)

    async def refund(
        self, reference: str, amount: Money, *, key: str, reason: str, provider_id: str = ""
    ) -> TransactionStatus:
        payment = await self.payments.find(self.tenant_id, self.account_id, reference)
        if payment is None:
            raise ProviderRefused("there is no such payment", reason="unknown")
        try:
            await self.payments.refund(payment, amount, key=key)
        except SandboxPaymentEnded as error:
            raise ProviderRefused(reason=error.detail) from error
        return await self.check_transaction_status(reference)

    def is_genuine(self, headers: Mapping[str, str], body: bytes) -> bool:
        return is_signed(body, self.key)

    def parse_notification(self, headers: Mapping[str, str], body: bytes) -> Notification:
        return read_notification(body)

    async def _end(self, reference: str, state: SandboxState) -> TransactionStatus:
        payment = await self.payments.find(self.tenant_id, self.account_id, reference)
        if payment is not None and payment.state.can_be_paid:
            with suppress(SandboxPaymentEnded):  # paid concurrently; the status will show it
                await self.payments.set_state(payment, state)
        return await self.check_transaction_status(reference)


def notification(payment: SandboxPayment, key: str) -> bytes:
    """Build a payment's notification, signed like Midtrans'."""
    body = _body(payment)
    signed = signature(body["order_id"], body["status_code"], body["gross_amount"], key)
    return encode_json(body | {"signature_key": signed})


def _body(payment: SandboxPayment) -> dict[str, Any]:
    code, status = _MIDTRANS_STATUSES[payment.state]
    if payment.refunded.amount:
        whole = payment.refunded == payment.paid
        status = "refund" if whole else "partial_refund"
    moment = payment.changed_at.astimezone(JAKARTA).strftime(TIME)
    body = {
        "transaction_time": moment,
        "transaction_status": status,
        "transaction_id": str(payment.id),
        "status_code": code,
        "status_message": "sandbox payment notification",
        "payment_type": "sandbox",
        "order_id": payment.reference,
        "gross_amount": _amount(payment.paid or payment.amount),
        "currency": payment.amount.currency,
        "fraud_status": "accept",
    }
    if payment.state is SandboxState.PAID:
        body["settlement_time"] = moment
    if payment.refunded.amount:
        body["refund_amount"] = _amount(payment.refunded)
    return body


def _amount(money: Money) -> str:
    """Format an amount with decimals, which Midtrans uses even for rupiah."""
    digits = minor_digits(money.currency)
    whole, rest = divmod(money.amount, 10**digits)
    return f"{whole}.{rest:0{digits}}" if digits else f"{whole}.00"
