"""Parsing of phone numbers in contact lists: pasted, reformatted by Excel, or several per cell."""

import re
import unicodedata
from typing import Final

import phonenumbers
from phonenumbers import PhoneNumberType

from commerce_agent.domain.services.imports.cells import Cell, read_code
from commerce_agent.domain.value_objects.customers.phone import BadPhone, Phone, parse_phone
from shared.kernel.errors import Detail

_PREFIX: Final = re.compile(r"^['’`=\" ]*(?:tel:|(?:https?://)?wa\.me/)?", re.IGNORECASE)
_SUFFIX: Final = re.compile(r"(?:\"|@c\.us|@s\.whatsapp\.net|\s*\([a-z ]+\))$", re.IGNORECASE)
_AS_FLOAT: Final = re.compile(r"(\+?\d{7,}|\d{1,3}(?:,\d{3}){2,})[.,]0{1,3}")
_GROUPED: Final = re.compile(r"\d{1,3}(?:,\d{3}){2,}")
_BETWEEN_NUMBERS: Final = re.compile(r":::|[/,;|\n]| atau | or ")
_MIN_DIGITS: Final = 7
_MOBILE: Final = (PhoneNumberType.MOBILE, PhoneNumberType.FIXED_LINE_OR_MOBILE)


def split_phones(cell: Cell) -> list[str]:
    """The numbers in a cell, as text. Raises `BadCell` if Excel has cut off digits."""
    text = read_code(cell)
    parts = [part.strip() for part in _BETWEEN_NUMBERS.split(text) if part.strip()]
    if parts and all(sum(map(str.isdigit, part)) >= _MIN_DIGITS for part in parts):
        return parts
    return [text]


def read_phone(text: str) -> Phone:
    """Read one number. Without ``+`` or ``0`` in front it may be Indonesian or international.

    Raises:
        BadPhone: it is not a phone number, or its country is unclear.
    """
    written = _clean(text)
    digits = re.sub(r"\D", "", written)
    try:
        if "/" in written and len(written.rpartition("/")[2].strip()) < 4:
            raise BadPhone  # "0812345678/79" stands for two numbers
        if digits.startswith("00") and _is_valid(f"+{digits[2:]}"):
            return parse_phone(f"+{digits[2:]}")
        if "+" in written or digits.startswith("0"):
            return parse_phone(written)
        if digits.startswith("62") and not re.search(r"[^\d\s().\-/]", written):
            return parse_phone(digits)
        national = parse_phone(written) if len(digits) < 13 else parse_phone(f"+{written}")
    except BadPhone as error:
        raise BadPhone(Detail("%(text)s is not a phone number", text=repr(text[:40]))) from error
    # Excel drops the 0 of 0812…, and WhatsApp writes foreign numbers without their +
    candidates = [number for number in (national, f"+{digits}") if _is_valid(number)]
    if mobile := next(filter(is_mobile, candidates), None):
        return parse_phone(mobile)
    if len(candidates) == 1:
        return parse_phone(candidates[0])
    if national.startswith("+628"):
        return national
    detail = Detail(
        "the country of %(text)s is unclear: start it with + and the country code",
        text=repr(text[:40]),
    )
    raise BadPhone(detail)


def is_written_as_mobile(text: str) -> bool:
    """Tell whether a text is an Indonesian mobile number with its 0 or 62.

    Other forms prove nothing: the part number "0242235666" would be a landline.
    """
    try:
        phone = read_phone(text)
    except BadPhone:
        return False
    return re.sub(r"\D", "", text).startswith(("08", "628")) and is_mobile(phone)


def is_mobile(phone: str) -> bool:
    """Tell whether an E.164 number belongs to a range of mobile numbers."""
    return phonenumbers.number_type(phonenumbers.parse(phone)) in _MOBILE


def _is_valid(phone: str) -> bool:
    try:
        return phonenumbers.is_valid_number(phonenumbers.parse(phone))
    except phonenumbers.NumberParseException:
        return False


def _clean(text: str) -> str:
    plain = "".join(
        "-" if unicodedata.category(character) == "Pd" or character == "\u2212" else character
        for character in unicodedata.normalize("NFKC", text[:100])
        if unicodedata.category(character) != "Cf"
    )
    plain = _SUFFIX.sub("", _PREFIX.sub("", plain)).strip()
    if match := _AS_FLOAT.fullmatch(plain):
        plain = match[1]
    return plain.replace(",", "") if _GROUPED.fullmatch(plain) else plain
