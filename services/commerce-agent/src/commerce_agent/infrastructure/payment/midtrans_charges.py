"""Midtrans Core API charges: a QRIS code or a virtual account without a payment page."""

from typing import Any

from commerce_agent.domain.value_objects.payment_code import PaymentCode
from commerce_agent.domain.value_objects.payment_method import PaymentMethod
from commerce_agent.infrastructure.payment.wire import read_text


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
