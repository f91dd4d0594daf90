"""Midtrans Snap: a hosted page for each payment, and the Core API for what became of it."""

import re
from collections.abc import Mapping
from dataclasses import replace
from datetime import timedelta
from functools import partial
from typing import Any, Final
from urllib.parse import quote, urlsplit

import orjson
import structlog

from commerce_agent.application.ports.payment_gateway import (
    AccountRefused,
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
from commerce_agent.infrastructure.payment.midtrans_wire import (
    CURRENCY,
    JAKARTA,
    REFERENCE_FIELD,
    TIME,
    is_signed,
    read_notification,
    read_status,
)
from commerce_agent.infrastructure.payment.provider_http import (
    TIMEOUT,
    ProviderHttp,
    ProviderResponse,
    raise_for_provider_status,
)
from commerce_agent.infrastructure.payment.wire import read_text
from shared.kernel.money import Money

log = structlog.get_logger()

_SERVERS: Final = {
    True: ("https://app.midtrans.com", "https://api.midtrans.com"),
    False: ("https://app.sandbox.midtrans.com", "https://api.sandbox.midtrans.com"),
}
"""Of the pages and of the Core API, by whether money moves."""
_LONGEST_PAGE: Final = timedelta(days=7)
_LONGEST_BODY: Final = 16_000
_NAME: Final = 50
_USED: Final = re.compile(r"order_id.*(sudah digunakan|already|taken|used)", re.IGNORECASE)
_EXPIRED, _UNCHANGEABLE, _NO_FUNDS = 407, 412, 414


class MidtransClient:
    """Keeps the promises of `PaymentGateway` for one server key.

    Midtrans answers HTTP 200 also where it refuses: the ``status_code`` of the body counts.
    ``provider_id`` is a transaction id here. DANA and BI-SNAP payments are found by nothing else.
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
        """``signature_key`` signs notifications beside the server key. ``server`` takes the place
        of Midtrans' own addresses. ``notification_url`` replaces the dashboard's for our payments,
        so that a shop's website can keep using that one."""
        self._http = http
        self._notification_url = notification_url
        self._key = server_key
        self._signature_keys = (server_key, *((signature_key,) if signature_key else ()))
        self._is_production = is_production
        self._pages, self._core = (server, server) if server else _SERVERS[is_production]

    @property
    def is_production(self) -> bool:
        return self._is_production

    async def create_transaction(self, page: PaymentPage) -> Transaction:
        url = f"{self._pages}/snap/v1/transactions"
        create = partial(self._http.ask, "POST", url, key=self._key, json=_page(page))
        if self._notification_url:
            create = partial(create, headers={"x-override-notification": self._notification_url})
        answer = await create()
        link = read_text(answer.body, "redirect_url")
        if answer.status == 201 and link:
            return Transaction(url=link, page_token=read_text(answer.body, "token"))
        reason = _error_messages(answer)
        if answer.status == 406 or _USED.search(reason):
            raise ReferenceTaken(reason=reason)
        if answer.status < 400:
            raise ProviderUnavailable("Midtrans made a page and did not say where")
        raise ProviderRefused(reason=reason or f"status {answer.status}")

    async def check_transaction_status(
        self, reference: str, provider_id: str = ""
    ) -> TransactionStatus:
        code, said = await self._core_api("GET", provider_id or reference, "status")
        if code == 404:  # also while the customer has not chosen how to pay
            return TransactionStatus(
                reference=reference,
                state=TransactionState.UNKNOWN,
                is_production=self._is_production,
                raw=said,
            )
        if not read_text(said, "transaction_status"):
            raise ProviderRefused(reason=read_text(said, "status_message") or f"status {code}")
        return read_status(said, is_production=self._is_production)

    async def cancel(self, reference: str, provider_id: str = "") -> TransactionStatus:
        return await self._end(reference, provider_id, "cancel")

    async def expire(self, reference: str, provider_id: str = "") -> TransactionStatus:
        return await self._end(reference, provider_id, "expire")

    async def cancel_page(self, page: Transaction) -> bool:
        """Cancel a Snap page by its token: the Core API knows no page without a chosen method."""
        # A page stored without its token has it at the end of its link.
        token = page.page_token or urlsplit(page.url).path.rstrip("/").rpartition("/")[2]
        url = f"{self._pages}/snap/v1/transactions/{quote(token, safe='')}/cancel"
        try:
            try:
                answer = await self._http.ask("POST", url, key=self._key, json={})
            except AccountRefused:
                # For this endpoint alone the documentation shows the bare key instead of Basic.
                bare = {"authorization": self._key}
                answer = await self._http.ask("POST", url, key=self._key, json={}, headers=bare)
        except (ProviderUnavailable, AccountRefused) as error:
            log.warning("payment_page_not_cancelled", reason=error.code)
            return False
        return "canceled_at" in answer.body or "already cancel" in _error_messages(answer).lower()

    async def refund(
        self, reference: str, amount: Money, *, key: str, reason: str, provider_id: str = ""
    ) -> TransactionStatus:
        body = {"refund_key": key, "amount": amount.amount, "reason": reason[:255]}
        code, said = await self._core_api("POST", provider_id or reference, "refund", body)
        if code == 404 and provider_id:  # nothing has happened, and the key guards a second try
            return await self.refund(reference, amount, key=key, reason=reason)
        if code == _NO_FUNDS:
            raise ProviderUnavailable("the account does not hold enough to refund this now")
        if code >= 400:
            raise ProviderRefused(reason=read_text(said, "status_message") or f"status {code}")
        status = await self.check_transaction_status(reference, provider_id)
        if status.state is TransactionState.PARTLY_REFUNDED and status.refunded is None:
            # Without the amount from the refund's own response, it would be asked for again.
            accepted = read_status(said, is_production=self._is_production)
            return replace(status, refunded=accepted.refunded)
        return status

    def is_genuine(self, headers: Mapping[str, str], body: bytes) -> bool:
        return is_signed(body, *self._signature_keys)

    def parse_notification(self, headers: Mapping[str, str], body: bytes) -> Notification:
        return read_notification(body)

    async def _end(self, reference: str, provider_id: str, how: str) -> TransactionStatus:
        """Whatever is answered (407 is usual, 412 says that it is too late), the status tells."""
        await self._core_api("POST", provider_id or reference, how)
        return await self.check_transaction_status(reference, provider_id)

    async def _core_api(
        self, method: str, payment: str, action: str, json: object = None
    ) -> tuple[int, dict[str, Any]]:
        url = f"{self._core}/v2/{quote(payment, safe='')}/{action}"
        answer = await self._http.ask(method, url, key=self._key, json=json)
        written = read_text(answer.body, "status_code")
        code = int(written) if re.fullmatch("[0-9]{3}", written) else answer.status
        raise_for_provider_status(code)
        if code in (402, 410):
            raise AccountRefused(read_text(answer.body, "status_message"), status=code)
        return code, answer.body


def _error_messages(answer: ProviderResponse) -> str:
    messages = answer.body.get("error_messages")
    return "; ".join(map(str, messages)) if isinstance(messages, list) else ""


def _page(page: PaymentPage) -> dict[str, Any]:
    if page.amount.currency != CURRENCY:
        raise ProviderRefused("Midtrans takes rupiah only", reason="currency")
    # the page's own clock starts when the call arrives
    lives = page.closes_at - page.opens_at - TIMEOUT
    minutes = min(lives, _LONGEST_PAGE) // timedelta(minutes=1)
    opens_at = page.opens_at.astimezone(JAKARTA).strftime(TIME)
    body: dict[str, Any] = {
        "transaction_details": {"order_id": page.reference, "gross_amount": page.amount.amount},
        "item_details": [_line(item) for item in page.items],
        "customer_details": _customer(page),
        # without a start the clock of a bank transfer begins when the customer chooses it
        "expiry": {"start_time": f"{opens_at} +0700", "unit": "minute", "duration": minutes},
        "page_expiry": {"unit": "minute", "duration": minutes},
        "credit_card": {"secure": True},
        REFERENCE_FIELD: page.reference,
    }
    if page.return_url:
        body["callbacks"] = {"finish": page.return_url}
    if len(orjson.dumps(body)) > _LONGEST_BODY:
        whole = PaymentItem(code=page.reference, name=page.description, unit_price=page.amount)
        body["item_details"] = [_line(whole)]
    return body


def _customer(page: PaymentPage) -> dict[str, str]:
    told = {"first_name": page.customer_name[:255], "phone": page.customer_phone[:255]}
    return {name: value for name, value in told.items() if value}


def _line(item: PaymentItem) -> dict[str, Any]:
    """Names are cut as Midtrans' own library cuts them; a vertical bar breaks a shop counter's."""
    name = item.name.replace("|", "/").strip() or item.code
    return {
        "id": item.code[:_NAME],
        "name": name[:_NAME],
        "price": item.unit_price.amount,
        "quantity": item.quantity,
    }
