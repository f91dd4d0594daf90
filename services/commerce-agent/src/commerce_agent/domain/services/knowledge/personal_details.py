"""Detection of details that usually belong to one customer, and so not in the shop's knowledge."""

import re
from collections.abc import Iterable, Sequence
from enum import StrEnum
from typing import Final

from commerce_agent.domain.services.reply_check.links import (
    ContactKind,
    find_addresses,
    find_long_numbers,
)
from commerce_agent.domain.services.reply_check.scan import MASK, mask, scan
from commerce_agent.domain.services.reply_check.visible_text import visible_text
from commerce_agent.domain.services.reply_check.vocabulary import PERCENT
from commerce_agent.domain.value_objects.text import tidy_line
from shared.kernel import limits
from shared.kernel.errors import Invalid

ORDER_NUMBER: Final = re.compile(r"\b\d*[A-Z][A-Z0-9]*-\d{4}-\d{4,}\b", re.IGNORECASE)
_PAYMENT_LINK: Final = re.compile(r"midtrans|xendit|xen\.to|\b(?:pay|payment|checkout|invoice)s?\b")
_RUPIAH: Final = re.compile(r"\b(?:Rp|IDR)\.? ?[\d.,]+", re.IGNORECASE)
_MIN_DIGITS: Final = 9
"""More than a date or "08.00-17.00" has."""
_NAME_WORD: Final = re.compile(r"[^\W\d_]{3,}")


class PersonalDetail(StrEnum):
    NAME = "name"
    ORDER_NUMBER = "order_number"
    PHONE_NUMBER = "phone_number"
    PAYMENT_LINK = "payment_link"
    ACCOUNT_NUMBER = "account_number"


class HasPersonalDetails(Invalid):
    """``data`` has the ``field`` and its ``details``."""

    code = "personal_details"
    message = (
        "This has details of one customer, which the AI may tell any customer."
        " Remove them, or send is_for_everyone."
    )


def refuse_personal_details(names: Sequence[str], **texts: str) -> None:
    """Raise `HasPersonalDetails` for the first field that has some."""
    for field, text in texts.items():
        if details := find_personal_details(text, names):
            raise HasPersonalDetails(field=field, details=details)


def find_personal_details(text: str, names: Iterable[str] = ()) -> list[PersonalDetail]:
    """List the kinds of detail that a text contains. ``names`` are of the customers concerned."""
    text = visible_text(text)
    rest, order_numbers = ORDER_NUMBER.subn(" ", _RUPIAH.sub(" ", text))
    numbers = {each.kind for each in find_long_numbers(rest) if len(each.value) >= _MIN_DIGITS}
    links = [each.value for each in find_addresses(text)]
    found = {
        PersonalDetail.NAME: not _words(text).isdisjoint(_words(" ".join(names))),
        PersonalDetail.ORDER_NUMBER: order_numbers > 0,
        PersonalDetail.PHONE_NUMBER: ContactKind.PHONE in numbers,
        PersonalDetail.PAYMENT_LINK: any(map(_PAYMENT_LINK.search, links)),
        PersonalDetail.ACCOUNT_NUMBER: ContactKind.ACCOUNT in numbers,
    }
    return [detail for detail, is_there in found.items() if is_there]


def without_details(question: str) -> str:
    """Drop a question's amounts, links and numbers, which as a title would be the shop's facts."""
    found = scan(PERCENT.sub(" ", ORDER_NUMBER.sub(" ", question)), "IDR")
    text = mask(mask(found.text, found.amounts), found.long_numbers)
    return tidy_line(text.replace(MASK, " "), max_length=limits.KNOWLEDGE_TITLE)


def without_names(text: str, names: Iterable[str]) -> str:
    """Drop the words of these names, in any case: people rarely capitalise in a chat."""
    known = _words(" ".join(names))
    rest = _NAME_WORD.sub(lambda word: "" if word[0].casefold() in known else word[0], text)
    return " ".join(rest.split())


def names_a_price(text: str) -> bool:
    """Check for an amount or a percentage, which staff may have meant for one customer."""
    return bool(PERCENT.search(text) or scan(text, "IDR").amounts)


def _words(text: str) -> set[str]:
    return set(_NAME_WORD.findall(text.casefold()))
