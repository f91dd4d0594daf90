"""Reads, expires and refunds invoices, the payment pages of Xendit's old API. None is made."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final
from urllib.parse import quote, urlencode

from commerce_agent.application.ports.payments.gateway import (
    Notification,
    ProviderRefused,
    TransactionState,
    TransactionStatus,
)
from commerce_agent.infrastructure.payment.wire import (
    read_id,
    read_money,
    read_nested,
    read_reference,
    read_text,
)
from commerce_agent.infrastructure.payment.xendit_api import (
    XenditApi,
    error_reason,
    listed_objects,
    parse_time,
)
from commerce_agent.infrastructure.payment.xendit_refunds import XenditRefunds
from shared.kernel.money import Money

_STATES: Final[Mapping[str, TransactionState]] = {
    "PAID": TransactionState.PAID,
    "SETTLED": TransactionState.PAID,
    "PENDING": TransactionState.PENDING,
    "EXPIRED": TransactionState.EXPIRED,
}
"""In order of precedence: of two invoices with one reference, the paid one counts."""
_DASHBOARD_TEST_REFERENCE: Final = "invoice_123124123"


def read_invoice_event(invoice: dict[str, Any]) -> Notification:
    """Parse an invoice's webhook. Raises `ProviderRefused`.

    The id is left out. With it, an invoice of the shop's website would be looked up in the old
    API, for which Xendit charges a monthly fee.
    """
    reference = read_reference(invoice, "external_id", allow_foreign=bool(read_id(invoice, "id")))
    is_paid = _STATES.get(read_text(invoice, "status")) is TransactionState.PAID
    is_test = reference == _DASHBOARD_TEST_REFERENCE
    return Notification(reference, reports_settlement=is_paid and not is_test)


@dataclass(frozen=True, slots=True)
class XenditInvoices:
    """An account's invoices. Several can have one reference, so each method considers them all."""

    api: XenditApi
    is_production: bool

    async def status(self, reference: str) -> TransactionStatus:
        for invoice in await self._invoices(reference):
            return await self._status(invoice)
        return TransactionStatus(
            reference=reference,
            state=TransactionState.UNKNOWN,
            is_production=self.is_production,
            raw={},
        )

    async def expire(self, reference: str) -> None:
        """Expire the open invoices. That fails for one that was just paid, as its status shows."""
        for invoice in await self._invoices(reference):
            if read_text(invoice, "status") == "PENDING":
                path = f"/invoices/{quote(read_text(invoice, 'id'))}/expire!"
                await self.api.request("POST", path)

    async def refund(self, reference: str, amount: Money, *, key: str, reason: str) -> None:
        invoice: dict[str, Any] = next(iter(await self._invoices(reference)), {})
        await self._refunds(invoice, reference).refund(amount, key=key, reason=reason)

    async def _invoices(self, reference: str) -> Sequence[dict[str, Any]]:
        """List the invoices with this reference, in order of precedence."""
        query = urlencode({"external_id": reference, "limit": 10})
        response = await self.api.request("GET", f"/v2/invoices?{query}")
        if response.status >= 400:
            raise ProviderRefused(reason=error_reason(response))
        order = list(_STATES)
        return sorted(
            (
                invoice
                for invoice in listed_objects(response)
                if invoice.get("external_id") == reference
            ),
            key=lambda invoice: (
                order.index(read_text(invoice, "status"))
                if read_text(invoice, "status") in _STATES
                else len(order)
            ),
        )

    async def _status(self, invoice: dict[str, Any]) -> TransactionStatus:
        status = read_text(invoice, "status")
        unit = _currency(invoice)
        state = _STATES.get(status, TransactionState.PENDING)
        unreadable = "" if status in _STATES else f"Xendit sent an unknown status: {status}."
        paid = read_text(invoice, "paid_amount") or read_text(invoice, "amount")
        reference = read_text(invoice, "external_id")
        found = TransactionStatus(
            reference=reference,
            state=state,
            amount=read_money(paid, unit),
            provider_fee=read_money(read_text(invoice, "fees_paid_amount"), unit),
            unreadable=unreadable,
            provider_id=read_text(invoice, "id"),
            method=read_text(invoice, "payment_channel") or read_text(invoice, "payment_method"),
            is_production=self.is_production,
            paid_at=parse_time(read_text(invoice, "paid_at")),
            raw=invoice,
        )
        return await self._refunds(invoice, reference).add_to(found, unit)

    def _refunds(self, invoice: dict[str, Any], reference: str) -> XenditRefunds:
        return XenditRefunds(self.api, "invoice_id", read_text(invoice, "id"), reference)


def _currency(invoice: dict[str, Any]) -> str:
    """Read an invoice's currency. The field is optional, so the metadata repeats it."""
    noted = read_text(read_nested(invoice, "metadata"), "currency")
    return read_text(invoice, "currency") or noted or "IDR"
