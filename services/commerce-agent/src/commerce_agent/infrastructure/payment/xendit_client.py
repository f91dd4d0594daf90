"""Xendit client: payment sessions for links, payment requests for codes."""

import hmac
from collections.abc import Mapping
from dataclasses import replace
from typing import Any, Final
from urllib.parse import quote

from commerce_agent.application.ports.payments.gateway import (
    Notification,
    PaymentPage,
    ProviderRefused,
    ProviderUnavailable,
    Transaction,
    TransactionState,
    TransactionStatus,
)
from commerce_agent.domain.value_objects.payments import XENDIT_SESSION_PREFIX, is_xendit_invoice
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp
from commerce_agent.infrastructure.payment.wire import (
    read_event,
    read_id,
    read_money,
    read_nested,
    read_reference,
    read_text,
)
from commerce_agent.infrastructure.payment.xendit_api import (
    SERVER,
    XenditApi,
    error_reason,
    parse_time,
)
from commerce_agent.infrastructure.payment.xendit_disputes import add_disputes
from commerce_agent.infrastructure.payment.xendit_invoices import XenditInvoices, read_invoice_event
from commerce_agent.infrastructure.payment.xendit_payments_wire import (
    COUNTRIES,
    our_reference,
    payment_request_body,
    read_code,
    read_dispute_event,
    read_payment_event,
    session_body,
    session_ends,
)
from commerce_agent.infrastructure.payment.xendit_refunds import XenditRefunds
from shared.kernel.money import Money

_REQUESTS: Final = "/v3/payment_requests"
_VERSION: Final = {"api-version": "2024-11-11"}
_NO_SESSION: Final = XENDIT_SESSION_PREFIX + "0" * 24
_STATES: Final[Mapping[str, TransactionState]] = {
    "ACTIVE": TransactionState.PENDING,
    "PENDING": TransactionState.PENDING,
    "REQUIRES_ACTION": TransactionState.PENDING,
    "ACCEPTING_PAYMENTS": TransactionState.PENDING,
    "AUTHORIZED": TransactionState.PENDING,
    "COMPLETED": TransactionState.PAID,
    "SUCCEEDED": TransactionState.PAID,
    "FAILED": TransactionState.FAILED,
    "CANCELED": TransactionState.CANCELLED,
    "EXPIRED": TransactionState.EXPIRED,
}
"""The statuses of sessions and of payment requests."""


class XenditClient:
    """A `PaymentGateway` for one Xendit account. A payment's id decides which API is asked.

    Sessions and payment requests cannot be found by reference. If the response to a create call is
    lost, a second object is created; nobody has the first one's link or code, so nobody pays it.
    """

    def __init__(
        self,
        http: ProviderHttp,
        *,
        secret_key: str,
        callback_token: str | None = None,
        is_production: bool = False,
        server: str | None = None,
    ) -> None:
        """Without ``callback_token`` every webhook is rejected. ``server`` overrides the URL."""
        self.is_production = is_production
        self._api = XenditApi(http, secret_key, server or SERVER)
        self._invoices = XenditInvoices(self._api, is_production)
        self._token = callback_token

    async def create_transaction(self, page: PaymentPage) -> Transaction:
        if page.method is not None:
            body = payment_request_body(page, page.method)
            response = await self._api.request("POST", _REQUESTS, json=body, headers=_VERSION)
            if response.status >= 400:
                raise ProviderRefused(reason=error_reason(response))
            return read_code(response.body, page.method)
        if page.amount.currency not in COUNTRIES:
            raise ProviderRefused(reason=f"No payment sessions in {page.amount.currency}")
        return await self._create_session(page)

    async def check_transaction_status(
        self, reference: str, provider_id: str = ""
    ) -> TransactionStatus:
        if is_xendit_invoice(provider_id):
            status = await self._invoices.status(reference)
        else:
            status = await self._status(reference, provider_id)
        return await add_disputes(self._api, status)

    async def _status(self, reference: str, provider_id: str) -> TransactionStatus:
        # Without an id there is nothing to find, but the request still tests the key.
        session, request = await self._load(provider_id or _NO_SESSION)
        # Money can reach a session's virtual account after the session has ended.
        source = request if not session or _state(request) is TransactionState.PAID else session
        if not source:
            return TransactionStatus(
                reference=reference,
                state=TransactionState.UNKNOWN,
                is_production=self.is_production,
                raw={},
            )
        state = _state(source)
        written = read_text(source, "status")
        currency = read_text(source, "currency") or "IDR"
        amount = read_text(source, "request_amount") or read_text(source, "amount")
        request_id = read_id(source, "payment_request_id")
        is_paid = state is TransactionState.PAID
        status = TransactionStatus(
            reference=our_reference(read_text(session or request, "reference_id")),
            state=state,
            amount=read_money(amount, currency),
            # One payment has one id, whether its session or its request is asked.
            provider_id=request_id if is_paid and request_id else provider_id,
            method=read_text(request, "channel_code").lower().replace("_virtual_account", "_va"),
            unreadable="" if written in _STATES else f"Xendit sent an unknown status: {written}.",
            is_production=self.is_production,
            paid_at=parse_time(read_text(source, "updated")) if is_paid else None,
            raw=source,
        )
        if not request_id:
            return status
        return await self._refunds(request_id, status.reference).add_to(status, currency)

    async def cancel(self, reference: str, provider_id: str = "") -> TransactionStatus:
        return await self.expire(reference, provider_id)

    async def expire(self, reference: str, provider_id: str = "") -> TransactionStatus:
        """Cancel the session and its payment request, because neither can be expired early."""
        if is_xendit_invoice(provider_id):
            await self._invoices.expire(reference)
            return await self.check_transaction_status(reference, provider_id)
        session, request = await self._load(provider_id or _NO_SESSION)
        responses = []
        if _state(session) is TransactionState.PENDING:
            path = f"/sessions/{quote(provider_id)}/cancel"
            responses.append(await self._api.request("POST", path))
        if _state(request) is TransactionState.PENDING:
            path = f"{_REQUESTS}/{quote(read_id(request, 'payment_request_id'))}/cancel"
            responses.append(await self._api.request("POST", path, headers=_VERSION))
        status = await self.check_transaction_status(reference, provider_id)
        # Either call also fails if the customer has just paid, which the status shows.
        errors = [error_reason(each) for each in responses if each.status >= 400]
        if errors and status.state is TransactionState.PENDING:
            return replace(
                status, unreadable=f"It can still be paid. Cancelling failed: {errors[0]}"
            )
        return status

    async def refund(
        self, reference: str, amount: Money, *, key: str, reason: str, provider_id: str = ""
    ) -> TransactionStatus:
        if is_xendit_invoice(provider_id):
            await self._invoices.refund(reference, amount, key=key, reason=reason)
            return await self.check_transaction_status(reference, provider_id)
        _, request = await self._load(provider_id or _NO_SESSION)
        request_id = read_id(request, "payment_request_id")
        if not request_id:
            raise ProviderRefused(reason="Xendit has no payment request for this payment")
        await self._refunds(request_id, reference).refund(amount, key=key, reason=reason)
        return await self.check_transaction_status(reference, provider_id)

    def is_genuine(self, headers: Mapping[str, str], body: bytes) -> bool:
        """Check the callback token. It is static and does not sign the body."""
        given = headers.get("x-callback-token", "").encode()
        return bool(self._token) and hmac.compare_digest(str(self._token).encode(), given)

    def parse_notification(self, headers: Mapping[str, str], body: bytes) -> Notification:
        payload = read_event(body)
        event = read_text(payload, "event")
        # the documentation's refund events have a second envelope inside the first
        data = read_nested(payload, "data", "data") or read_nested(payload, "data")
        if event.startswith("dispute."):
            return read_dispute_event(event, data or payload)
        if event.startswith("payment"):
            return read_payment_event(event, data)
        if "external_id" in payload or not data:
            return read_invoice_event(payload)

        # A refund's reference_id is arbitrary, unless it was requested here.
        if invoice_id := read_id(data, "invoice_id"):
            return Notification("", invoice_id)
        request_id = read_id(data, "payment_request_id")
        if request_id and "key" not in read_nested(data, "metadata"):
            return Notification("", request_id)
        return Notification(read_reference(data, "reference_id"))

    async def _create_session(self, page: PaymentPage) -> Transaction:
        for closes_at in session_ends(page):
            body = session_body(replace(page, closes_at=closes_at))
            response = await self._api.request("POST", "/sessions", json=body)
            is_expiry_refused = response.status == 400 and "expir" in error_reason(response).lower()
            if not is_expiry_refused:
                break

        if response.status == 404:
            raise ProviderRefused(reason="Ask Xendit to switch on payment sessions")
        if response.status >= 400:
            raise ProviderRefused(reason=error_reason(response))

        url = read_text(response.body, "payment_link_url")
        session_id = read_id(response.body, "payment_session_id")
        if not url or not session_id:
            raise ProviderUnavailable("Xendit created a session but returned no URL")
        return Transaction(url=url, provider_id=session_id, closes_at=closes_at)

    async def _load(self, provider_id: str) -> tuple[dict[str, Any], dict[str, Any]]:
        """Fetch a session and its latest payment request, or a request alone. Empty if unknown."""
        session = {}
        request_id = provider_id
        if provider_id.startswith(XENDIT_SESSION_PREFIX):
            session = await self._get(f"/sessions/{quote(provider_id)}")
            request_id = read_id(session, "payment_request_id")
        if not request_id:
            return session, {}
        return session, await self._get(f"{_REQUESTS}/{quote(request_id)}", _VERSION)

    async def _get(self, path: str, headers: Mapping[str, str] | None = None) -> dict[str, Any]:
        response = await self._api.request("GET", path, headers=headers)
        if response.status == 404:
            return {}
        if response.status >= 400:
            raise ProviderRefused(reason=error_reason(response))
        return response.body

    def _refunds(self, request_id: str, reference: str) -> XenditRefunds:
        return XenditRefunds(self._api, "payment_request_id", request_id, reference)


def _state(found: dict[str, Any]) -> TransactionState:
    if not found:
        return TransactionState.UNKNOWN
    return _STATES.get(read_text(found, "status"), TransactionState.PENDING)
