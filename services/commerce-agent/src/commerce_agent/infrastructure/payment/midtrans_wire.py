"""Midtrans's requests and responses, and their translation.

Status responses and notifications share one format. The sandbox provider produces it too, so it
exercises this code.
"""

import hmac
from collections.abc import Mapping
from datetime import datetime, timedelta, timezone
from hashlib import sha512
from typing import Any, Final

from commerce_agent.application.ports.payments.gateway import (
    Notification,
    TransactionState,
    TransactionStatus,
)
from commerce_agent.domain.value_objects.payments import PaymentCode, PaymentMethod
from commerce_agent.infrastructure.payment.wire import (
    read_event,
    read_id,
    read_money,
    read_nested,
    read_object,
    read_reference,
    read_text,
)
from shared.kernel.money import Money

JAKARTA: Final = timezone(timedelta(hours=7))
"""The time zone of Midtrans timestamps, which carry no offset."""
TIME: Final = "%Y-%m-%d %H:%M:%S"
CURRENCY: Final = "IDR"
"""Pages are created in rupiah only, and some responses omit the currency."""
REFERENCE_FIELD: Final = "custom_field1"
"""Repeats our reference: the status of a DANA payment may have its own id in ``order_id``."""

_DASHBOARD_TEST_PREFIX: Final = "payment_notif_test_"
_SETTLED: Final = ("settlement", "capture")

_STATES: Final[Mapping[str, TransactionState]] = {
    "authorize": TransactionState.PENDING,
    "pending": TransactionState.PENDING,
    "deny": TransactionState.FAILED,
    "failure": TransactionState.FAILED,
    "cancel": TransactionState.CANCELLED,
    "expire": TransactionState.EXPIRED,
    "refund": TransactionState.REFUNDED,
    "partial_refund": TransactionState.PARTLY_REFUNDED,
    "chargeback": TransactionState.DISPUTED,
    "partial_chargeback": TransactionState.DISPUTED,
}


def signature(order_id: str, status_code: str, gross_amount: str, key: str) -> str:
    """Compute Midtrans' ``signature_key``.

    It does not cover the transaction status, which is one reason to fetch the status separately.
    """
    payload = f"{order_id}{status_code}{gross_amount}{key}"
    return sha512(payload.encode("utf-8", "surrogatepass")).hexdigest()


def is_signed(body: bytes, *keys: str) -> bool:
    """Check whether one of the keys signed this notification."""
    try:
        payload = read_object(body)
    except ValueError:
        return False
    given = read_text(payload, "signature_key").encode("utf-8", "surrogatepass")
    covered = [read_text(payload, name) for name in ("order_id", "status_code", "gross_amount")]
    expected = [signature(covered[0], covered[1], covered[2], key).encode() for key in keys]
    return any(hmac.compare_digest(each, given.lower()) for each in expected)


def read_notification(body: bytes) -> Notification:
    """Parse a notification. Raises `ProviderRefused` if it names no payment."""
    payload = read_event(body)
    transaction_id = read_id(payload, "transaction_id")
    reference = read_reference(payload, "order_id", allow_foreign=bool(transaction_id))
    is_test = reference.startswith(_DASHBOARD_TEST_PREFIX)
    return Notification(
        reference,
        transaction_id,
        transaction_id=transaction_id,
        reports_settlement=_state(payload) is TransactionState.PAID and not is_test,
    )


def read_status(body: dict[str, Any], *, is_production: bool) -> TransactionStatus:
    """Parse ``body``, the body of a status response for an existing payment."""
    currency = read_text(body, "currency") or CURRENCY
    gross = read_money(read_text(body, "gross_amount"), currency)
    if gross is not None and gross.amount <= 0:
        gross = None
    fee = _customer_fee(body, gross) if gross else None
    asked = Money(gross.amount - fee.amount, gross.currency) if gross and fee else gross
    state = _state(body)
    refunded = _refunded(body, currency)
    if refunded is None and state is TransactionState.REFUNDED:
        refunded = asked
    return TransactionStatus(
        reference=_reference(body),
        state=state,
        amount=asked,
        customer_fee=fee,
        refunded=refunded,
        unreadable=_unreadable(body),
        provider_id=read_text(body, "transaction_id"),
        method=_method(body),
        is_production=is_production,
        paid_at=_parse_time(
            read_text(body, "settlement_time") or read_text(body, "transaction_time")
        )
        if state is TransactionState.PAID
        else None,
        raw=body,
    )


def _state(payload: dict[str, Any]) -> TransactionState:
    status = read_text(payload, "transaction_status")
    if status not in _SETTLED:
        return _STATES.get(status, TransactionState.PENDING)
    if read_text(payload, "status_code") != "200":
        return TransactionState.PENDING
    if status == "settlement":  # a settlement is paid whatever its fraud status
        return TransactionState.PAID
    match read_text(payload, "fraud_status"):
        case "" | "accept":
            return TransactionState.PAID
        case "deny":
            return TransactionState.FAILED
    return TransactionState.PENDING  # a card payment that awaits manual review


def _reference(payload: dict[str, Any]) -> str:
    order_id = read_text(payload, "order_id")
    if order_id == read_text(payload, "transaction_id"):
        return read_text(payload, REFERENCE_FIELD) or order_id
    return order_id


def _customer_fee(payload: dict[str, Any], gross: Money) -> Money | None:
    """Return the fee that Midtrans added to the bill, if its breakdown adds up."""
    # The documentation has the breakdown at the top level; real responses have it in metadata.
    breakdown = read_nested(payload, "metadata", "extra_info", "gross_amount_info") or read_nested(
        payload, "extra_info", "gross_amount_info"
    )
    original = read_money(read_text(breakdown, "original_amount"), gross.currency)
    stated = read_money(read_text(breakdown, "customer_imposed_payment_fee"), gross.currency)
    fee = stated if original is None else Money(gross.amount - original.amount, gross.currency)
    if fee is None or stated not in (None, fee) or not 0 < fee.amount < gross.amount:
        return None
    return fee


def _refunded(payload: dict[str, Any], currency: str) -> Money | None:
    """Return the total of all refunds; without one, the sum of a complete list of them."""
    total = read_money(read_text(payload, "refund_amount"), currency)
    listed = payload.get("refunds")
    if total is not None or not isinstance(listed, list) or not listed:
        return total
    total = Money(0, currency)
    for refund in listed:
        text = read_text(refund, "refund_amount") if isinstance(refund, dict) else ""
        amount = read_money(text, currency)
        if amount is None:
            return None
        total = Money(total.amount + amount.amount, amount.currency)
    return total


def _unreadable(payload: dict[str, Any]) -> str:
    status = read_text(payload, "transaction_status")
    if status not in (*_STATES, *_SETTLED):
        return f"Midtrans sent an unknown transaction_status: {status}."
    if status == "settlement" and read_text(payload, "status_code") != "200":
        return "Midtrans sent a settlement whose status_code is not 200."
    return ""


def _method(payload: dict[str, Any]) -> str:
    kind = read_text(payload, "payment_type")
    accounts = payload.get("va_numbers")
    if isinstance(accounts, list) and accounts and isinstance(accounts[0], dict):
        return read_text(accounts[0], "bank") + "_va"
    if read_text(payload, "permata_va_number"):
        return "permata_va"
    return read_text(payload, "store") or kind


def _parse_time(text: str) -> datetime | None:
    try:
        return datetime.strptime(text, TIME).replace(tzinfo=JAKARTA)
    except ValueError:
        return None


def charge_fields(method: PaymentMethod, reference: str) -> dict[str, Any]:
    """Return the fields of a charge request that select the payment method."""
    if method is PaymentMethod.MANDIRI_VA:
        bill = {"bill_info1": "Pesanan:", "bill_info2": reference[:30]}
        return {"payment_type": "echannel", "echannel": bill}
    if method.bank:
        return {"payment_type": "bank_transfer", "bank_transfer": {"bank": method.bank.lower()}}
    return {"payment_type": "qris", "qris": {"acquirer": "gopay"}}


def read_code(charge: dict[str, Any]) -> PaymentCode | None:
    """Read the code from a charge's response. Each bank has it in a different field."""
    accounts = charge.get("va_numbers")
    account = accounts[0] if isinstance(accounts, list) and accounts else None
    value = (
        read_text(charge, "qr_string")
        or read_text(charge, "permata_va_number")
        or read_text(charge, "bill_key")
        or (read_text(account, "va_number") if isinstance(account, dict) else "")
    )
    return PaymentCode(value, read_text(charge, "biller_code")) if value else None
