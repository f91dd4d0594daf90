"""Midtrans client: Snap for hosted payment pages, the Core API for codes, status and refunds."""

import re
from collections.abc import Mapping
from dataclasses import replace
from datetime import timedelta
from typing import Any, Final
from urllib.parse import quote, urlsplit

import structlog

from commerce_agent.application.ports.payments.gateway import (
    AccountRefused,
    MethodNotActivated,
    Notification,
    PaymentItem,
    PaymentPage,
    ProviderRefused,
    ProviderUnavailable,
    ReferenceTaken,
    Transaction,
    TransactionState,
    TransactionStatus,
)
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.infrastructure.payment.midtrans_wire import (
    CURRENCY,
    JAKARTA,
    REFERENCE_FIELD,
    TIME,
    charge_fields,
    is_signed,
    read_code,
    read_notification,
    read_status,
)
from commerce_agent.infrastructure.payment.provider_http import (
    TIMEOUT,
    ProviderHttp,
    ProviderResponse,
    raise_for_provider_status,
)
from commerce_agent.infrastructure.payment.wire import read_id, read_text
from shared.kernel.json_codec import encode_json
from shared.kernel.money import Money

log = structlog.get_logger()

_SERVERS: Final = {
    True: ("https://app.midtrans.com", "https://api.midtrans.com"),
    False: ("https://app.sandbox.midtrans.com", "https://api.sandbox.midtrans.com"),
}
"""The Snap and Core API base URLs, keyed by ``is_production``."""
_MAX_PAGE_LIFETIME: Final = timedelta(days=7)
_MAX_BODY_BYTES: Final = 16_000
_MAX_NAME_LENGTH: Final = 50
_DUPLICATE_ORDER_ID: Final = re.compile(
    r"order_id.*(sudah digunakan|already|taken|used)", re.IGNORECASE
)
_NO_FUNDS = 414
_FOUND_BY_ORDER_ID: Final = (
    "credit_card", "gopay", "shopeepay", "other_qris", "bca_va", "bni_va", "bri_va", "permata_va",
    "cimb_va", "other_va", "echannel", "indomaret", "alfamart", "akulaku", "kredivo",
)  # fmt: skip
"""Snap's methods that polling finds. Only a notification names a DANA or BI-SNAP payment's id."""


class MidtransClient:
    """A `PaymentGateway` for one Midtrans server key.

    Midtrans returns HTTP 200 for errors too, so the body's ``status_code`` decides. ``provider_id``
    is the transaction id, the only way to look up DANA and BI-SNAP payments.
    """

    def __init__(
        self,
        http: ProviderHttp,
        *,
        server_key: str,
        signature_key: str | None = None,
        is_production: bool = False,
        server: str | None = None,
        notification_url: str | None = None,
    ) -> None:
        """Create a client.

        ``signature_key`` is accepted for notifications in addition to the server key. ``server``
        replaces Midtrans' base URLs. ``notification_url`` overrides the dashboard's URL for these
        payments only, so a shop's website can keep using the dashboard's. Without it, pages offer
        only the methods that need no notification.
        """
        self._http = http
        self._notification_url = notification_url
        self._key = server_key
        self._signature_keys = (server_key, *((signature_key,) if signature_key else ()))
        self._is_production = is_production
        self._snap_url, self._core_url = (server, server) if server else _SERVERS[is_production]

    @property
    def is_production(self) -> bool:
        return self._is_production

    async def create_transaction(self, page: PaymentPage) -> Transaction:
        if page.method is not None:
            return await self._charge(page, page.method)
        body = _snap_request(page, is_notified=self._notification_url is not None)
        response = await self._create(f"{self._snap_url}/snap/v1/transactions", body)
        link = read_text(response.body, "redirect_url")
        if response.status == 201 and link:
            return Transaction(url=link, page_token=read_text(response.body, "token"))
        reason = _error_messages(response)
        if response.status == 406 or _DUPLICATE_ORDER_ID.search(reason):
            raise ReferenceTaken(reason=reason)
        if response.status < 400:
            raise ProviderUnavailable("Midtrans created a payment page but returned no URL")
        raise ProviderRefused(reason=reason or f"status {response.status}")

    async def check_transaction_status(
        self, reference: str, provider_id: str = ""
    ) -> TransactionStatus:
        code, payload = await self._core_api("GET", provider_id or reference, "status")
        if code == 404:  # also while the customer has not chosen how to pay
            return TransactionStatus(
                reference=reference,
                state=TransactionState.UNKNOWN,
                is_production=self._is_production,
                raw=payload,
            )
        if not read_text(payload, "transaction_status"):
            raise ProviderRefused(reason=read_text(payload, "status_message") or f"status {code}")
        return read_status(payload, is_production=self._is_production)

    async def cancel(self, reference: str, provider_id: str = "") -> TransactionStatus:
        return await self._end(reference, provider_id, "cancel")

    async def expire(self, reference: str, provider_id: str = "") -> TransactionStatus:
        return await self._end(reference, provider_id, "expire")

    async def cancel_page(self, page: Transaction) -> bool:
        """Cancel a Snap page by its token: the Core API knows no page without a chosen method."""
        # A page stored without its token has it at the end of its link.
        token = page.page_token or urlsplit(page.url).path.rstrip("/").rpartition("/")[2]
        url = f"{self._snap_url}/snap/v1/transactions/{quote(token, safe='')}/cancel"
        try:
            try:
                response = await self._http.ask("POST", url, key=self._key, json={})
            except AccountRefused:
                # For this endpoint alone the documentation shows the bare key instead of Basic.
                bare = {"authorization": self._key}
                response = await self._http.ask("POST", url, key=self._key, json={}, headers=bare)
        except (ProviderUnavailable, AccountRefused) as error:
            log.warning("payment_page_not_cancelled", reason=error.code)
            return False
        return (
            "canceled_at" in response.body or "already cancel" in _error_messages(response).lower()
        )

    async def refund(
        self, reference: str, amount: Money, *, key: str, reason: str, provider_id: str = ""
    ) -> TransactionStatus:
        body = {"refund_key": key, "amount": amount.amount, "reason": reason[:255]}
        code, payload = await self._core_api("POST", provider_id or reference, "refund", body)
        # nothing was refunded, and the key makes a retry idempotent
        if code == 404 and provider_id:
            return await self.refund(reference, amount, key=key, reason=reason)
        if code == _NO_FUNDS:
            raise ProviderUnavailable("the account does not hold enough to refund this now")
        if code >= 400:
            raise ProviderRefused(reason=read_text(payload, "status_message") or f"status {code}")
        status = await self.check_transaction_status(reference, provider_id)
        if status.state is TransactionState.PARTLY_REFUNDED and status.refunded is None:
            # Without the amount from the refund's own response, it would be asked for again.
            accepted = read_status(payload, is_production=self._is_production)
            return replace(status, refunded=accepted.refunded)
        return status

    def is_genuine(self, headers: Mapping[str, str], body: bytes) -> bool:
        return is_signed(body, *self._signature_keys)

    def parse_notification(self, headers: Mapping[str, str], body: bytes) -> Notification:
        return read_notification(body)

    async def _charge(self, page: PaymentPage, method: PaymentMethod) -> Transaction:
        response = await self._create(f"{self._core_url}/v2/charge", _charge_request(page, method))
        # Midtrans answers 402 until it has activated the Core API and this method:
        # https://github.com/Midtrans/midtrans-nodejs-client/issues/93
        if _core_status(response) == 402:
            raise MethodNotActivated(
                "The key works. Ask Midtrans to activate the Core API and this payment method.",
                status=402,
            )
        status, payload = _core_result(response)
        if status == 406:
            raise ReferenceTaken(reason=read_text(payload, "status_message"))
        if status != 201:
            raise ProviderRefused(reason=read_text(payload, "status_message") or f"status {status}")
        code = read_code(payload)
        if code is None:
            raise ProviderRefused(reason="Midtrans created a charge but returned no code")
        return Transaction(url="", provider_id=read_id(payload, "transaction_id"), code=code)

    async def _create(self, url: str, body: dict[str, Any]) -> ProviderResponse:
        override = self._notification_url
        headers = {"x-override-notification": override} if override else None
        return await self._http.ask("POST", url, key=self._key, json=body, headers=headers)

    async def _end(self, reference: str, provider_id: str, action: str) -> TransactionStatus:
        """Cancel or expire a payment, then fetch its status.

        The response is ignored: 407 is normal, and 412 means that it was too late.
        """
        await self._core_api("POST", provider_id or reference, action)
        return await self.check_transaction_status(reference, provider_id)

    async def _core_api(
        self, method: str, payment: str, action: str, json: object = None
    ) -> tuple[int, dict[str, Any]]:
        url = f"{self._core_url}/v2/{quote(payment, safe='')}/{action}"
        return _core_result(await self._http.ask(method, url, key=self._key, json=json))


def _core_status(response: ProviderResponse) -> int:
    status_code = read_text(response.body, "status_code")
    return int(status_code) if re.fullmatch("[0-9]{3}", status_code) else response.status


def _core_result(response: ProviderResponse) -> tuple[int, dict[str, Any]]:
    code = _core_status(response)
    raise_for_provider_status(code)
    if code in (402, 410):
        raise AccountRefused(read_text(response.body, "status_message"), status=code)
    return code, response.body


def _error_messages(response: ProviderResponse) -> str:
    messages = response.body.get("error_messages")
    return "; ".join(map(str, messages)) if isinstance(messages, list) else ""


def _snap_request(page: PaymentPage, *, is_notified: bool) -> dict[str, Any]:
    opens_at, minutes = _lifetime(page)
    fields: dict[str, Any] = {
        # without a start time, a bank transfer's expiry starts when the customer selects it
        "expiry": {"start_time": opens_at, "unit": "minute", "duration": minutes},
        "page_expiry": {"unit": "minute", "duration": minutes},
        "credit_card": {"secure": True},
    }
    if not is_notified:
        fields["enabled_payments"] = _FOUND_BY_ORDER_ID
    if page.return_url:
        fields["callbacks"] = {"finish": page.return_url}
    return _request(page, fields)


def _charge_request(page: PaymentPage, method: PaymentMethod) -> dict[str, Any]:
    opens_at, minutes = _lifetime(page)
    expiry = {"order_time": opens_at, "expiry_duration": minutes, "unit": "minute"}
    return _request(page, charge_fields(method, page.reference) | {"custom_expiry": expiry})


def _lifetime(page: PaymentPage) -> tuple[str, int]:
    """Return the start time and the minutes for which the payment is open."""
    # the page's lifetime starts when the request arrives
    lifetime = page.closes_at - page.opens_at - TIMEOUT
    minutes = min(lifetime, _MAX_PAGE_LIFETIME) // timedelta(minutes=1)
    return f"{page.opens_at.astimezone(JAKARTA).strftime(TIME)} +0700", minutes


def _request(page: PaymentPage, fields: dict[str, Any]) -> dict[str, Any]:
    if page.amount.currency != CURRENCY:
        raise ProviderRefused("Midtrans takes rupiah only", reason="currency")
    body: dict[str, Any] = {
        "transaction_details": {"order_id": page.reference, "gross_amount": page.amount.amount},
        "item_details": [_line(item) for item in page.items],
        "customer_details": _customer(page),
        REFERENCE_FIELD: page.reference,
        **fields,
    }
    if len(encode_json(body)) > _MAX_BODY_BYTES:
        whole = PaymentItem(code=page.reference, name=page.description, unit_price=page.amount)
        body["item_details"] = [_line(whole)]
    return body


def _customer(page: PaymentPage) -> dict[str, str]:
    details = {"first_name": page.customer_name[:255], "phone": page.customer_phone[:255]}
    return {name: value for name, value in details.items() if value}


def _line(item: PaymentItem) -> dict[str, Any]:
    """Build a line item, truncated as in Midtrans' SDK. A ``|`` breaks in-store payments."""
    name = item.name.replace("|", "/").strip() or item.code
    return {
        "id": item.code[:_MAX_NAME_LENGTH],
        "name": name[:_MAX_NAME_LENGTH],
        "price": item.unit_price.amount,
        "quantity": item.quantity,
    }
