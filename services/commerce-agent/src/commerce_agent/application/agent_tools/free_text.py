"""Texts that a model passes on for the customer, and that come back in the shop's own words: an
address, a note. What a draft may not say must not take this way round."""

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.domain.services.guardrails.reply_check import find_claims
from commerce_agent.domain.services.guardrails.visible_text import visible_text
from commerce_agent.domain.value_objects.facts import FactKind
from shared.kernel.errors import Invalid

_NEVER = frozenset({FactKind.URL, FactKind.PROMISE})
_DIGITS = frozenset({FactKind.NUMBER, FactKind.PHONE, FactKind.ACCOUNT})
_TELLING = 8
"""So many last digits say whose number it is, whatever stands before them."""


class UnsafeFreeText(Invalid):
    """Pass on the customer's own words only: no link, no amount, no number of your own."""

    code = "not_their_words"
    message = "Pass on the customer's own words only: no link, no amount, no number of your own."


def validate_free_text(context: AgentContext, text: str) -> str:
    """The text, if the customer may have written it. Raises `UnsafeFreeText`."""
    if not is_harmless(text, context.written, currency=context.currency):
        raise UnsafeFreeText
    return text


def is_harmless(text: str, written: str, *, currency: str) -> bool:
    """Whether a text holds no link, amount or promise, and of long numbers only those ``written``
    by the customer: their house, postcode and telephone. Streets are called "Pahlawan Seribu"."""
    digits = "".join(filter(str.isdecimal, visible_text(written)))
    for claim in find_claims(text, currency=currency):
        is_number = bool(claim.kinds & _DIGITS)
        if is_number and claim.value[-_TELLING:] not in digits:
            return False
        is_name = claim.text.isalpha() and claim.text.lower() in written.lower()
        is_amount = claim.kind is FactKind.AMOUNT and not (is_number or is_name)
        if claim.kind in _NEVER or is_amount:
            return False
    return True
