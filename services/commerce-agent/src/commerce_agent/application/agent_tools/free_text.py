"""Validation of free text that the model passes on for the customer, such as an address or note.

The platform repeats this text in its own messages, so it must not become a way around the reply
check.
"""

import re

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.domain.services.reply_check.claims import find_claims
from commerce_agent.domain.services.reply_check.visible_text import visible_text
from commerce_agent.domain.services.text.map_links import read_map_link
from commerce_agent.domain.value_objects.replies import FactKind
from shared.kernel.errors import Invalid

_FORBIDDEN_KINDS = frozenset({FactKind.URL, FactKind.PROMISE})
_NUMBER_KINDS = frozenset({FactKind.NUMBER, FactKind.PHONE, FactKind.ACCOUNT})
_CASH = re.compile(
    r"\b(?:uang|duit|pecahan|kembalian|tunai|cash|change)(?: ?nya| saya| dari| for| of)* "
    r"(?:rp\.? ?)?\d[\d.,]*(?: ?(?:rb|ribu|k)\b)?",
    re.IGNORECASE,
)
"""The cash that a customer will bring. It says nothing about the price."""
_SIGNIFICANT_DIGITS = 8
"""This many trailing digits identify a number, whatever its prefix."""


class UnsafeFreeText(Invalid):
    code = "not_their_words"
    message = "Pass on the customer's own words only: no link, no amount, no number of your own."


def validate_free_text(context: AgentContext, text: str) -> str:
    """Return the text if the customer could have written it, else raise `UnsafeFreeText`."""
    rest = without_own_details(text, context.written)
    if not is_harmless(rest, context.written, currency=context.currency):
        raise UnsafeFreeText
    return text


def without_own_details(text: str, written: str) -> str:
    """Remove the map links and the cash ("uang 100rb") that the customer wrote themselves."""
    own = written.lower()
    text = _CASH.sub(lambda cash: "" if cash[0].lower() in own else cash[0], text)
    words = (word for word in text.split() if not (word in written and read_map_link(word)))
    return " ".join(words)


def is_harmless(text: str, written: str, *, currency: str) -> bool:
    """Check that a text holds no link, amount or claim, and no long number of the model's own.

    Numbers that occur in ``written``, the customer's text, are allowed: house number, postcode,
    phone. So are their number words, as in the street name "Pahlawan Seribu".
    """
    digits = "".join(filter(str.isdecimal, visible_text(written)))
    for claim in find_claims(text, currency=currency):
        is_number = bool(claim.kinds & _NUMBER_KINDS)
        if is_number and claim.value[-_SIGNIFICANT_DIGITS:] not in digits:
            return False
        is_name = claim.text.isalpha() and claim.text.lower() in written.lower()
        is_amount = claim.kind is FactKind.AMOUNT and not (is_number or is_name)
        if claim.kind in _FORBIDDEN_KINDS or is_amount:
            return False
    return True
