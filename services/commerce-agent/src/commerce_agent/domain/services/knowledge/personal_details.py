"""Detection of details that usually belong to one customer, and so not in the shop's knowledge."""

import re
from enum import StrEnum
from typing import Final

from commerce_agent.domain.services.reply_check.scan import scan
from commerce_agent.domain.value_objects.replies import FactKind

_ORDER_NUMBER: Final = re.compile(r"\b\d*[A-Z][A-Z0-9]*-\d{4}-\d{4,}\b", re.IGNORECASE)
_PAYMENT_LINK: Final = re.compile(r"midtrans|xendit|xen\.to|\b(?:pay|payment|checkout|invoice)s?\b")


class PersonalDetail(StrEnum):
    ORDER_NUMBER = "order_number"
    PHONE_NUMBER = "phone_number"
    PAYMENT_LINK = "payment_link"
    ACCOUNT_NUMBER = "account_number"


def find_personal_details(text: str) -> list[PersonalDetail]:
    """List the kinds of detail that a text contains."""
    values = scan(text, "IDR")  # amounts are only skipped, so any currency will do
    numbers = {each.kind for each in values.long_numbers}
    links = [each.value for each in values.links]
    found = {
        PersonalDetail.ORDER_NUMBER: bool(_ORDER_NUMBER.search(values.text)),
        PersonalDetail.PHONE_NUMBER: FactKind.PHONE in numbers,
        PersonalDetail.PAYMENT_LINK: any(map(_PAYMENT_LINK.search, links)),
        PersonalDetail.ACCOUNT_NUMBER: FactKind.ACCOUNT in numbers,
    }
    return [detail for detail, is_found in found.items() if is_found]
