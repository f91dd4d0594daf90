"""Phone number parsing and normalization to E.164."""

import re
from typing import NewType

import phonenumbers

from shared.kernel import limits
from shared.kernel.errors import Invalid

Phone = NewType("Phone", str)
"""E.164: ``+628123456789``."""


_PHONE_TEXT = re.compile(rf"[\d\s+().\-/]{{3,{limits.PHONE}}}")
"""Excludes letters, which `phonenumbers` would convert to keypad digits."""
_COPIED_MARKS = re.compile(r"[\u200e-\u2015\u202a-\u202e]")
"""A number copied from WhatsApp or the contacts has direction marks and non-breaking hyphens."""


class BadPhone(Invalid):
    code = "bad_phone"
    message = "Invalid phone number."


def parse_phone(text: str, *, region: str = "ID") -> Phone:
    """Parse a phone number; one without a country code belongs to ``region``.

    Raises:
        BadPhone: the text is not a possible phone number.
    """
    digits = _COPIED_MARKS.sub(" ", text).strip()
    if not _PHONE_TEXT.fullmatch(digits):
        raise BadPhone
    # WhatsApp writes international numbers without the plus sign.
    if region == "ID" and digits.startswith("62"):
        digits = f"+{digits}"
    try:
        number = phonenumbers.parse(digits, region)
    except phonenumbers.NumberParseException as error:
        raise BadPhone from error
    if not phonenumbers.is_possible_number(number):
        raise BadPhone
    return Phone(phonenumbers.format_number(number, phonenumbers.PhoneNumberFormat.E164))


def is_in_numbering_plan(phone: Phone) -> bool:
    """Check the prefix and its length. A mistyped number fails, and so may a new prefix."""
    return phonenumbers.is_valid_number(phonenumbers.parse(phone))


def phone_search_digits(text: str) -> str | None:
    """Return the digits to look for in stored numbers, or ``None`` if the text is no number.

    ``0812-34``, ``+62 812 34`` and ``81234`` all match ``+6281234…``: separators are dropped, and
    so is the trunk prefix 0, even after the country code.
    """
    if not _PHONE_TEXT.fullmatch(_COPIED_MARKS.sub(" ", text).strip()):
        return None
    digits = re.sub(r"[^0-9]", "", text)
    return re.sub(r"^(62)?0(?=[1-9])", r"\1", digits) or None
