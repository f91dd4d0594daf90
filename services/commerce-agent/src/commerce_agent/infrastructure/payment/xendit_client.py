"""Xendit client, which uses invoices as hosted payment pages."""

import hmac
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any, Final
from urllib.parse import quote, urlencode

import structlog

from commerce_agent.application.ports.payment_gateway import (
    AccountRefused,
    Notification,
    PaymentPage,
    ProviderRefused,
    ProviderUnavailable,
    ReferenceTaken,
    Transaction,
    TransactionState,
    TransactionStatus,
)
from commerce_agent.infrastructure.payment.provider_http import (
    TIMEOUT,
    ProviderHttp,
    ProviderResponse,
)
from commerce_agent.infrastructure.payment.wire import (
    read_event,
    read_id,
    read_money,
    read_nested,
    read_reference,
    read_text,
    write_amount,
)
from shared.kernel.money import Money

log = structlog.get_logger()

_SERVER: Final = "https://api.xendit.co"
_MAX_ITEMS: Final = 75
_STATES: Final[Mapping[str, TransactionState]] = {
    "PAID": TransactionState.PAID,
    "SETTLED": TransactionState.PAID,
    "PENDING": TransactionState.PENDING,
    "EXPIRED": TransactionState.EXPIRED,
}
"""In order of precedence: of two invoices with one reference, the paid one counts."""
_RETRYABLE_ERRORS: Final = frozenset({"INSUFFICIENT_BALANCE", "REFUND_IN_PROGRESS"})
_FAILED_REFUND_STATUSES: Final = frozenset({"FAILED", "CANCELLED"})
"""Statuses of refunds that were accepted but failed later."""
_REFUNDS_PER_PAGE: Final = 50
_MAX_REFUND_PAGES: Final = 10
_NO_INVOICE: Final = "0" * 24
_DASHBOARD_TEST_REFERENCE: Final = "invoice_123124123"


class XenditClient:
    """A `PaymentGateway` for one Xendit secret key, which also selects test or live mode.

    Xendit does not guarantee that ``external_id`` is unique. The reference is therefore looked up
    before an invoice is created, and every operation considers all invoices with that reference.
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
        self._http = http
        self._key = secret_key
        self._token = callback_token
        self._is_production = is_production
        self._server = server or _SERVER

    @property
    def is_production(self) -> bool:
        return self._is_production

    async def create_transaction(self, page: PaymentPage) -> Transaction:
        for invoice in await self._invoices(page.reference):
            if read_text(invoice, "status") != "PENDING":
                raise ReferenceTaken
            return _transaction(invoice)
        response = await self._request("POST", "/v2/invoices", json=_invoice(page))
        if response.status >= 400:
            raise ProviderRefused(reason=_reason(response))
        return _transaction(response.body)

    async def check_transaction_status(
        self, reference: str, provider_id: str = ""
    ) -> TransactionStatus:
        for invoice in await self._invoices(reference):
            return await self._status(invoice)
        return TransactionStatus(
            reference=reference,
            state=TransactionState.UNKNOWN,
            is_production=self._is_production,
            raw={},
        )

    async def cancel(self, reference: str, provider_id: str = "") -> TransactionStatus:
        """Expire the invoice, because Xendit cannot cancel one."""
        return await self.expire(reference, provider_id)

    async def expire(self, reference: str, provider_id: str = "") -> TransactionStatus:
        for invoice in await self._invoices(reference):
            if read_text(invoice, "status") == "PENDING":
                # fails if it was paid in the meantime; the status will show it
                await self._request("POST", f"/invoices/{quote(read_text(invoice, 'id'))}/expire!")
        return await self.check_transaction_status(reference)

    async def refund(
        self, reference: str, amount: Money, *, key: str, reason: str, provider_id: str = ""
    ) -> TransactionStatus:
        invoice: dict[str, Any] = next(iter(await self._invoices(reference)), {})
        invoice_id = read_text(invoice, "id")
        existing = await self._refunds(invoice)
        refund = next((each for each in existing if _has_key(each, key)), None)
        if refund is None:
            created = await self._create_refund(
                invoice_id, reference, amount, key=key, reason=reason
            )
            # a reused key returns the original response; the list has the current status
            refund = next(
                (each for each in existing if each.get("id") == created.get("id")), created
            )
        if refund.get("status") in _FAILED_REFUND_STATUSES:
            raise ProviderRefused(reason=read_text(refund, "failure_code") or "the refund failed")
        return await self.check_transaction_status(reference)

    def is_genuine(self, headers: Mapping[str, str], body: bytes) -> bool:
        """Check the callback token. It is static and does not sign the body."""
        given = headers.get("x-callback-token", "").encode()
        return bool(self._token) and hmac.compare_digest(str(self._token).encode(), given)

    def parse_notification(self, headers: Mapping[str, str], body: bytes) -> Notification:
        """Parse an invoice webhook, or a refund or session event."""
        payload = read_event(body)
        # the documentation's refund events have a second envelope inside the first
        inner = read_nested(payload, "data", "data") or read_nested(payload, "data")
        if "external_id" in payload or not inner:
            invoice_id = read_id(payload, "id")
            reference = read_reference(payload, "external_id", allow_foreign=bool(invoice_id))
            is_paid = _STATES.get(read_text(payload, "status")) is TransactionState.PAID
            is_test = reference == _DASHBOARD_TEST_REFERENCE
            return Notification(reference, invoice_id, reports_settlement=is_paid and not is_test)
        if invoice_id := read_id(inner, "invoice_id"):
            return Notification("", invoice_id)  # a refund's reference_id is arbitrary
        return Notification(read_reference(inner, "reference_id"))

    async def _create_refund(
        self, invoice_id: str, reference: str, amount: Money, *, key: str, reason: str
    ) -> dict[str, Any]:
        body = {
            "invoice_id": invoice_id,
            "reference_id": reference,  # its webhook names the payment by this
            "amount": write_amount(amount),
            "currency": amount.currency,
            "reason": "REQUESTED_BY_CUSTOMER",
            "metadata": {"reason": reason[:500], "key": key},
        }
        response = await self._request(
            "POST", "/refunds", json=body, headers={"idempotency-key": key}
        )
        if read_text(response.body, "error_code") in _RETRYABLE_ERRORS:
            raise ProviderUnavailable("this cannot be refunded at the moment", reason=response.body)
        if (
            response.status >= 400 and response.status != 409
        ):  # 409: the key was used, so it happened
            raise ProviderRefused(reason=_reason(response))
        return response.body

    async def _invoices(self, reference: str) -> Sequence[dict[str, Any]]:
        """List the invoices with this reference, in order of precedence."""
        query = urlencode({"external_id": reference, "limit": 10})
        response = await self._request("GET", f"/v2/invoices?{query}")
        if response.status >= 400:
            raise ProviderRefused(reason=_reason(response))
        order = list(_STATES)
        return sorted(
            (invoice for invoice in _objects(response) if invoice.get("external_id") == reference),
            key=lambda invoice: (
                order.index(read_text(invoice, "status"))
                if read_text(invoice, "status") in _STATES
                else len(order)
            ),
        )

    async def _status(self, invoice: dict[str, Any]) -> TransactionStatus:
        status, unit = read_text(invoice, "status"), _currency(invoice)
        state = _STATES.get(status, TransactionState.PENDING)
        unreadable = "" if status in _STATES else f"Xendit sent an unknown status: {status}."
        paid = read_text(invoice, "paid_amount") or read_text(invoice, "amount")
        amount, refunded, refunds_unavailable = read_money(paid, unit), None, False
        if state is TransactionState.PAID:
            try:
                refunds = await self._refunds(invoice)
            except (ProviderUnavailable, ProviderRefused) as error:
                # the invoice is paid all the same
                log.warning("payment_refunds_unavailable", reason=error.code)
                refunds, refunds_unavailable = (), True
            done = [
                read_money(read_text(refund, "amount"), unit)
                if refund.get("status") == "SUCCEEDED"
                else None
                for refund in refunds
                if read_text(refund, "status") not in ("PENDING", *_FAILED_REFUND_STATUSES)
            ]
            if None in done:
                unreadable = "Xendit lists a refund without a readable amount or status."
            total = sum(money.amount for money in done if money is not None)
            refunded = Money(total, unit) if total else None
        if refunded is not None:
            whole = refunded == amount
            state = TransactionState.REFUNDED if whole else TransactionState.PARTLY_REFUNDED
        return TransactionStatus(
            reference=read_text(invoice, "external_id"),
            state=state,
            amount=amount,
            refunded=refunded,
            refunds_unavailable=refunds_unavailable,
            unreadable=unreadable,
            provider_id=read_text(invoice, "id"),
            method=read_text(invoice, "payment_channel") or read_text(invoice, "payment_method"),
            is_production=self._is_production,
            paid_at=_parse_time(read_text(invoice, "paid_at")),
            raw=invoice,
        )

    async def _refunds(self, invoice: dict[str, Any]) -> Sequence[dict[str, Any]]:
        """List an invoice's refunds. Empty if the key lacks permission to read them."""
        try:
            listed = await self._list_refunds(read_text(invoice, "id"))
            matches = [_is_refund_of(refund, invoice) for refund in listed]
            # Xendit is retiring a refund's invoice_id. Without it only the list's filter ties a
            # refund to the invoice, so check that the filter has not been retired with it.
            is_filtered = None in matches and not await self._list_refunds(_NO_INVOICE)
        except AccountRefused:
            return ()
        return [
            refund
            for refund, match in zip(listed, matches, strict=True)
            if match or (match is None and is_filtered)
        ]

    async def _list_refunds(self, invoice_id: str) -> list[dict[str, Any]]:
        found: dict[str, dict[str, Any]] = {}
        query: dict[str, object] = {"invoice_id": invoice_id, "limit": _REFUNDS_PER_PAGE}
        for _ in range(_MAX_REFUND_PAGES):
            response = await self._request("GET", f"/refunds?{urlencode(query)}")
            if response.status >= 400 and response.status != 404:
                raise ProviderRefused(reason=_reason(response))
            page = {read_text(refund, "id"): refund for refund in _objects(response)}
            found |= page
            if not page or response.body.get("has_more") is not True:
                break
            query["after_id"] = next(reversed(page))
        return list(found.values())

    async def _request(
        self,
        method: str,
        path: str,
        *,
        json: object = None,
        headers: Mapping[str, str] | None = None,
    ) -> ProviderResponse:
        url = self._server + path
        return await self._http.ask(method, url, key=self._key, json=json, headers=headers)


def _invoice(page: PaymentPage) -> dict[str, Any]:
    lifetime = page.closes_at - page.opens_at - TIMEOUT  # counted from when the call arrives
    body: dict[str, Any] = {
        "external_id": page.reference,
        "amount": write_amount(page.amount),
        "currency": page.amount.currency,
        "description": page.description,
        "invoice_duration": int(lifetime.total_seconds()),
        # no notification preference: Xendit would write to the customer by itself
        "should_send_email": False,
        "locale": "id",
        "metadata": {"currency": page.amount.currency},
    }
    if page.customer_name:
        body["customer"] = {"given_names": page.customer_name[:255]}
    if page.return_url:
        body |= {"success_redirect_url": page.return_url, "failure_redirect_url": page.return_url}
    # items are for display only, and the page cannot show a discount
    if len(page.items) <= _MAX_ITEMS and all(i.unit_price.amount >= 0 for i in page.items):
        body["items"] = [
            {
                "reference_id": item.code[:255],
                "name": item.name[:255] or item.code,
                "price": write_amount(item.unit_price),
                "quantity": item.quantity,
            }
            for item in page.items
        ]
    return body


def _transaction(invoice: dict[str, Any]) -> Transaction:
    url = read_text(invoice, "invoice_url")
    if not url:
        raise ProviderUnavailable("Xendit created an invoice but returned no URL")
    return Transaction(url=url, provider_id=read_text(invoice, "id"))


def _currency(invoice: dict[str, Any]) -> str:
    """Read an invoice's currency. The field is optional, so the metadata repeats it."""
    noted = read_text(read_nested(invoice, "metadata"), "currency")
    return read_text(invoice, "currency") or noted or "IDR"


def _is_refund_of(refund: dict[str, Any], invoice: dict[str, Any]) -> bool | None:
    """Match a refund to an invoice by its own fields. ``None``: they do not say."""
    if invoice_id := read_text(refund, "invoice_id"):
        return invoice_id == invoice.get("id")
    return True if refund.get("reference_id") == invoice.get("external_id") else None


def _objects(response: ProviderResponse) -> Iterable[dict[str, Any]]:
    """Return the objects of a list response, in either of Xendit's formats."""
    found = response.body.get("list") or response.body.get("data")
    return [each for each in found if isinstance(each, dict)] if isinstance(found, list) else []


def _has_key(refund: dict[str, Any], key: str) -> bool:
    noted = refund.get("metadata")
    return isinstance(noted, dict) and noted.get("key") == key


def _reason(response: ProviderResponse) -> str:
    code = read_text(response.body, "error_code") or f"status {response.status}"
    return f"{code}: {read_text(response.body, 'message')}"


def _parse_time(written: str) -> datetime | None:
    try:
        moment = datetime.fromisoformat(written)
    except ValueError:
        return None
    return moment if moment.tzinfo else None
