"""Validation of free text that the model passes on for the customer, such as an address or note.

The platform repeats this text in its own messages, so it must not become a way around the reply
check. What the customer wrote herself passes, and only what the model added is scanned.
"""

import re
from collections.abc import Iterator

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.domain.services.reply_check.claims import Claim, find_claims
from commerce_agent.domain.services.reply_check.visible_text import visible_text
from commerce_agent.domain.value_objects.replies import FactKind
from shared.kernel.errors import Invalid

_FORBIDDEN_KINDS = frozenset({FactKind.URL, FactKind.PROMISE})
_NUMBER_KINDS = frozenset({FactKind.NUMBER, FactKind.PHONE, FactKind.ACCOUNT})
_SIGNIFICANT_DIGITS = 8
"""This many trailing digits identify a number, whatever its prefix."""


class UnsafeFreeText(Invalid):
    code = "not_their_words"
    message = "Pass on the customer's own words only: no link, amount, code or number of your own."


def validate_free_text(context: AgentContext, text: str) -> str:
    """Return the text if the model added nothing harmful to it, else raise `UnsafeFreeText`."""
    blocks = "\n".join(context.background.blocks)
    if not adds_no_claim(text, context.written, currency=context.currency, blocks=blocks):
        raise UnsafeFreeText
    return text


def adds_no_claim(text: str, written: str, *, currency: str, blocks: str = "") -> bool:
    """Check that each link, amount, claim, code and long number of a text is in ``written``.

    A code may also come from ``blocks``, the platform's own texts, as her order's number does.
    """
    own = visible_text(written)
    if _is_quoted(visible_text(text), own):
        return True
    return all(_is_quoted(each.text, own) for each in _claims(text, written, currency, blocks))


def is_harmless(text: str, written: str, *, currency: str) -> bool:
    """Check that a text holds no link, amount or claim, and no code or long number of its own.

    Numbers that occur in ``written``, the customer's text, are allowed: house number, postcode,
    phone. So are their number words, as in the street name "Pahlawan Seribu".
    """
    return not any(_claims(text, written, currency))


def _claims(text: str, written: str, currency: str, blocks: str = "") -> Iterator[Claim]:
    own = visible_text(written)
    digits = "".join(filter(str.isdecimal, own))
    for claim in find_claims(text, currency=currency):
        is_number = bool(claim.kinds & _NUMBER_KINDS)
        is_other_number = is_number and claim.value[-_SIGNIFICANT_DIGITS:] not in digits
        is_name = claim.text.isalpha() and claim.text.lower() in written.lower()
        is_amount = claim.kind is FactKind.AMOUNT and not (is_number or is_name)
        is_code = claim.kind is FactKind.ORDER_NUMBER  # also a voucher's or a recap's code
        is_other_code = is_code and not _has_code(f"{own}\n{blocks}", claim.value)
        if claim.kind in _FORBIDDEN_KINDS or is_amount or is_other_number or is_other_code:
            yield claim


def _has_code(text: str, code: str) -> bool:
    """Check for a code with any punctuation inside, but not as a part of a longer number."""
    spaced = r"[\W_]*".join(filter(str.isalnum, code))
    return re.search(rf"(?<!\d){spaced}(?!\d)", text, re.IGNORECASE) is not None


def _is_quoted(part: str, text: str) -> bool:
    """Check for whole words and numbers of a text, in any case and with any spacing."""
    characters = "".join(part.split()).strip(".,;:!?")
    spaced = r"\s*".join(map(re.escape, characters))
    pattern = rf"(?<!\w)(?<!\d[.,](?=\d)){spaced}(?!\w|(?<=\d)[.,]\d)"
    return re.search(pattern, text, re.IGNORECASE) is not None
