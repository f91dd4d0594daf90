"""The little that code reads of a yes in free wording. The checking model judges the rest."""

import re
from typing import Final

from commerce_agent.domain.services.delivery.schedule import is_only_time
from commerce_agent.domain.services.intents.order_confirmation import (
    ASSENT,
    agrees,
    is_plain_yes,
    plain_words,
    without_yes,
)
from commerce_agent.domain.services.reply_check.visible_text import visible_text

_TIME: Final = re.compile(
    r"(?i)\b(?:(?:nanti|besok|lusa|tomorrow) )?(?:jam|pukul|at) (?:setengah )?\d\d?(?:[.:]\d\d)?"
    r"(?: ?(?:an|am|pm|pagi|siang|sore|malam))?(?: ya)?\b"
)
_NAME: Final = re.compile(r"(?i:atas nama|a\.n\.?|a/n|under the name) \w+(?: [A-Z][a-z]+)?")
_LINK: Final = re.compile(
    r"(?i)\b(?:minta|kirim|send(?: me)? the)(?: payment)? link\w*(?: pembayaran\w*)?"
)
_CLAUSE_END: Final = re.compile(r"(?i)[,;!\n]|(?<!\ba)(?<!\ba\.n)\.(?!\d)")


def is_quote(quote: str, text: str) -> bool:
    """Check that the quoted words occur in the text in order, ignoring case and punctuation."""
    quote, text = (visible_text(each).strip().lower() for each in (quote, text))
    words, whole = (" ".join(re.findall(r"[^\W_]+", each)) for each in (quote, text))
    return f" {words} " in f" {whole} " if words else bool(quote) and quote in text  # an emoji


def opens_with_yes(text: str) -> bool:
    """Check that the first clause is a yes to whatever was asked, as in "ya, tambah 2"."""
    clause = _CLAUSE_END.split(visible_text(text).strip())[0]
    return is_plain_yes(clause, "") and not ASSENT.isdisjoint(plain_words(clause))


def time_and_name(text: str) -> list[str]:
    """Return the clauses that give only a time or a name, as typed but without the yes."""
    clauses = map(without_yes, _CLAUSE_END.split(visible_text(text)))
    return [
        each for each in clauses if _NAME.match(each) or (_TIME.search(each) and is_only_time(each))
    ]


def agrees_with_details(text: str, code: str, delivery: str, address: str) -> bool:
    """Check for a plain yes with nothing but a time, a name or a request for the payment link."""
    rest = visible_text(text)
    details = time_and_name(text)
    for clause in details:
        rest = rest.replace(clause, _NAME.sub(" ", _TIME.sub(" ", clause)))
    is_yes = agrees if details else is_plain_yes  # thanks beside a pick-up time are no goodbye
    return is_yes(_LINK.sub(" ", rest), code, delivery, address)
