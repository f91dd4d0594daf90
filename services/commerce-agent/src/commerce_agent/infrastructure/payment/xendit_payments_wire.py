"""Request bodies and webhooks of Xendit's payment sessions and payment requests."""

import re
from collections.abc import Mapping
from datetime import UTC, datetime, timedelta
from typing import Any, Final

from commerce_agent.application.ports.payments.gateway import (
    Notification,
    PaymentPage,
    ProviderRefused,
    ProviderUnavailable,
    Transaction,
)
from commerce_agent.domain.value_objects.payments import PaymentCode, PaymentMethod
from commerce_agent.infrastructure.payment.wire import (
    read_id,
    read_nested,
    read_reference,
    read_text,
    write_amount,
)

COUNTRIES: Final[Mapping[str, str]] = {
    "IDR": "ID", "PHP": "PH", "VND": "VN", "THB": "TH", "SGD": "SG", "MYR": "MY",
}  # fmt: skip
"""The country that a session needs, by currency."""

_MIN_SESSION_LIFETIME: Final = timedelta(minutes=11)
"""A shorter session may be refused. The status sync cancels it at the page's closing time."""
_SHORTER_LIFETIMES: Final = (timedelta(hours=24), timedelta(hours=6), timedelta(hours=1))
_USUAL_LIFETIME: Final = timedelta(minutes=30)
"""That of the sessions in Xendit's examples. It also serves if an expiry was too soon."""
_MARK: Final = "platform_reference"
"""The metadata key that marks a session or request as made here."""
_SUFFIXED_REFERENCE: Final = re.compile(r"([A-Za-z0-9-]+-[A-Z0-9]{4}-[A-Z]+)_.+")


def session_ends(page: PaymentPage) -> list[datetime]:
    """Return the expiries to ask for in turn, because Xendit documents no longest session."""
    ends = (page.opens_at + lifetime for lifetime in _SHORTER_LIFETIMES)
    earlier = [end for end in ends if end < page.closes_at]
    return [page.closes_at, *earlier, page.opens_at + _USUAL_LIFETIME]


def session_body(page: PaymentPage) -> dict[str, Any]:
    """Build the request for a hosted payment page."""
    body = _common(page) | {
        "session_type": "PAY",
        "mode": "PAYMENT_LINK",
        "amount": write_amount(page.amount),
        "locale": "id",
        "expires_at": _time(max(page.closes_at, page.opens_at + _MIN_SESSION_LIFETIME)),
    }
    if page.return_url and page.return_url.startswith("https://"):
        body |= {"success_return_url": page.return_url, "cancel_return_url": page.return_url}
    return body


def payment_request_body(page: PaymentPage, method: PaymentMethod) -> dict[str, Any]:
    """Build the request for a QRIS code or a virtual account."""
    if page.amount.currency != "IDR":
        raise ProviderRefused("QRIS and virtual accounts take rupiah only", reason="currency")
    properties = {}  # a QRIS code takes no expiry: it lasts 48 hours unless it is cancelled
    if method.bank:
        properties["expires_at"] = _time(page.closes_at)
        # Banks show this name to the payer, and accept only letters and spaces.
        name = " ".join(re.findall("[A-Za-z]+", page.customer_name))[:20].strip()
        properties["display_name"] = name if len(name) >= 3 else "Pelanggan"
    return _common(page) | {
        "type": "PAY",
        "request_amount": write_amount(page.amount),
        "channel_code": f"{method.bank.upper()}_VIRTUAL_ACCOUNT" if method.bank else "QRIS",
        "channel_properties": properties,
    }


def read_code(request: dict[str, Any], method: PaymentMethod) -> Transaction:
    """Read the code of a new payment request. Raises `ProviderUnavailable` if it has none."""
    wanted = "VIRTUAL_ACCOUNT_NUMBER" if method.bank else "QR_STRING"
    actions = request.get("actions")
    request_id = read_id(request, "payment_request_id")
    for action in actions if isinstance(actions, list) and request_id else ():
        is_wanted = isinstance(action, dict) and action.get("descriptor") == wanted
        if is_wanted and (value := read_text(action, "value")):
            return Transaction(url="", provider_id=request_id, code=PaymentCode(value))
    raise ProviderUnavailable("Xendit created a payment request but returned no code")


def our_reference(reference: str) -> str:
    """Remove the suffix that Xendit may give the reference of a session's payment request."""
    found = _SUFFIXED_REFERENCE.fullmatch(reference)
    return found[1] if found else reference


def read_payment_event(event: str, data: dict[str, Any]) -> Notification:
    """Parse a session, payment or payment request event. Raises `ProviderRefused`."""
    request_id = read_id(data, "payment_request_id")
    provider_id = request_id or read_id(data, "payment_session_id")
    reference = read_reference(data, "reference_id", allow_foreign=bool(provider_id))
    return Notification(
        our_reference(reference),
        provider_id,
        transaction_id=request_id,
        reports_settlement=event in ("payment.capture", "payment_session.completed"),
        confirms_setup=event.startswith("payment_session.") and _is_made_here(data),
    )


def read_dispute_event(event: str, dispute: dict[str, Any]) -> Notification:
    """Parse a dispute's event. Raises `ProviderRefused`."""
    reference = read_reference(dispute, "reference_id", allow_foreign=True)
    return Notification(our_reference(reference), reports_dispute=event != "dispute.won")


def _is_made_here(data: dict[str, Any]) -> bool:
    return _MARK in read_nested(data, "metadata")


def _common(page: PaymentPage) -> dict[str, Any]:
    return {
        "reference_id": page.reference,
        "country": COUNTRIES[page.amount.currency],
        "currency": page.amount.currency,
        "capture_method": "AUTOMATIC",
        "description": page.description,
        "metadata": {_MARK: page.reference},
    }


def _time(moment: datetime) -> str:
    return moment.astimezone(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
