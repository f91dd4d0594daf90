"""Lossless parsing of payment providers' JSON. Numbers are preserved as text."""

import json
import re
from decimal import Decimal
from typing import Any

from commerce_agent.application.ports.payments.gateway import ProviderRefused
from commerce_agent.domain.value_objects.tenants.locale import (
    UnknownCurrency,
    currency,
    minor_digits,
)
from shared.kernel.money import Money

_REFERENCE = re.compile(r"[A-Za-z0-9-]{1,50}")
_ID = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.:~=+-]{0,127}")
_UNSTORABLE = re.compile(r"[\x00\ud800-\udfff]")
"""JSON can hold these characters, and PostgreSQL cannot."""
_MAX_FOREIGN_REFERENCE_LENGTH = 255
_MAX_AMOUNT = Decimal(10**18)


def read_object(body: bytes) -> dict[str, Any]:
    """Parse a JSON object, leaving every number as its original text.

    Signatures are computed over that text, and money must never be a float.

    Raises:
        ValueError: the body is not a JSON object.
    """
    try:
        read = json.loads(body.decode(), parse_float=str, parse_int=str, parse_constant=str)
    except RecursionError as error:
        raise ValueError("nested too deeply") from error
    if not isinstance(read, dict):
        raise ValueError("not an object")
    return read


def read_event(body: bytes) -> dict[str, Any]:
    """Parse a webhook body. Raises `ProviderRefused` if it is not a JSON object."""
    try:
        return read_object(body)
    except ValueError as error:
        raise ProviderRefused("the notification is not a JSON object", reason=str(error)) from error


def read_text(body: dict[str, Any], name: str) -> str:
    """Return a text field, or an empty string if it is missing or has another type."""
    value = body.get(name)
    return _UNSTORABLE.sub("\N{REPLACEMENT CHARACTER}", value) if isinstance(value, str) else ""


def read_nested(body: dict[str, Any], *path: str) -> dict[str, Any]:
    """Return the object at this path, or an empty one."""
    for name in path:
        inner = body.get(name)
        body = inner if isinstance(inner, dict) else {}
    return body


def read_id(body: dict[str, Any], name: str) -> str:
    """Return a provider's id that is safe to store and to put into a URL, or an empty string."""
    value = read_text(body, name)
    return value if _ID.fullmatch(value) else ""


def read_reference(body: dict[str, Any], name: str, *, allow_foreign: bool = False) -> str:
    """Return one of our references. Raises `ProviderRefused` for what cannot be one.

    ``allow_foreign`` also accepts what another system that uses the same account, such as a till
    or a website, may call a payment.
    """
    reference = read_text(body, name)
    is_foreign = reference.isprintable() and 0 < len(reference) <= _MAX_FOREIGN_REFERENCE_LENGTH
    if not (_REFERENCE.fullmatch(reference) or (allow_foreign and is_foreign)):
        raise ProviderRefused(
            "the notification has no valid payment reference", reason=f"no {name}"
        )
    return reference


def read_money(amount: str, code: str) -> Money | None:
    """Parse an amount and currency, such as ``"154600.00"`` and ``"IDR"``.

    Returns ``None`` if the amount is invalid in that currency, such as a fraction of a rupiah.
    """
    try:
        unit = currency(code)
        minor = Decimal(amount).scaleb(minor_digits(unit))
    except ArithmeticError, UnknownCurrency:
        return None
    if not minor.is_finite() or abs(minor) >= _MAX_AMOUNT or minor != minor.to_integral_value():
        return None
    return Money(int(minor), unit)


def write_amount(money: Money) -> int | float:
    """Convert to a JSON number in the currency's major unit; an integer for rupiah."""
    digits = minor_digits(money.currency)
    return money.amount if digits == 0 else float(Decimal(money.amount).scaleb(-digits))
