"""Detection of details that usually belong to one customer, and so not in the shop's knowledge."""

import re
from enum import StrEnum
from typing import Final

from commerce_agent.domain.services.guardrails.links import (
    ContactKind,
    find_addresses,
    find_long_numbers,
)
from commerce_agent.domain.services.guardrails.visible_text import visible_text

_ORDER_NUMBER: Final = re.compile(r"\b\d*[A-Z][A-Z0-9]*-\d{4}-\d{4,}\b", re.IGNORECASE)
_PAYMENT_LINK: Final = re.compile(r"midtrans|xendit|xen\.to|\b(?:pay|payment|checkout|invoice)s?\b")
_MIN_PHONE_DIGITS: Final = 9
"""More than a date or "08.00-17.00" has."""


class PersonalDetail(StrEnum):
    ORDER_NUMBER = "order_number"
    PHONE_NUMBER = "phone_number"
    PAYMENT_LINK = "payment_link"


def find_personal_details(text: str) -> list[PersonalDetail]:
    """List the kinds of detail that a text contains."""
    text = visible_text(text)
    phones = (each.value for each in find_long_numbers(text) if each.kind is ContactKind.PHONE)
    links = [each.value for each in find_addresses(text)]
    found = {
        PersonalDetail.ORDER_NUMBER: _ORDER_NUMBER.search(text) is not None,
        PersonalDetail.PHONE_NUMBER: any(len(each) >= _MIN_PHONE_DIGITS for each in phones),
        PersonalDetail.PAYMENT_LINK: any(map(_PAYMENT_LINK.search, links)),
    }
    return [detail for detail, is_there in found.items() if is_there]
