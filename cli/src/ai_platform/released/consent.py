"""Word rules for a yes in free wording. The platform asks the checking model instead."""

import re
from dataclasses import dataclass
from enum import StrEnum
from typing import Final

from commerce_agent.domain.services.intents.consent import (
    agrees_with_details,
    is_quote,
    time_and_name,
)
from commerce_agent.domain.services.intents.order_confirmation import agrees, unknown_words

MAX_LENGTH: Final = 400


class Objection(StrEnum):
    """The reason a message is not an unconditional yes."""

    REFUSAL = "refusal"
    DOUBT = "doubt"
    POSTPONEMENT = "postponement"
    CHANGE = "change"


@dataclass(frozen=True, slots=True, kw_only=True)
class Terms:
    """The parts of a recap that a customer may repeat without changing anything."""

    code: str = ""
    delivery: str = ""
    address: str = ""
    product: str = ""
    numbers: frozenset[int] = frozenset()


_SIGNS: Final = {
    Objection.REFUSAL: r"tidak|e?n?g+a+k?|gajadi|bukan|belum|jangan|salah|batal\w*|cancel|no|not"
    r"|\w+n't",
    Objection.POSTPONEMENT: r"dulu|nanti|besok|tunggu|(?:se)?bentar|kabar\w+|later|tomorrow|wait"
    r"|hold|let me",
    Objection.CHANGE: r"tambah\w*|ganti|ubah|kurang\w*|lagi|diskon|gratis|add|change|instead"
    r"|make it|jl|alamat\w*",
    Objection.DOUBT: r"tapi|kalau|kalo|asal|mungkin|kayaknya|\w*mahal\w*|pikir\w*|hm+|mana|but|if"
    r"|maybe",
}


def find_objection(text: str, terms: Terms) -> Objection | None:
    """Return the first sign that the customer is not agreeing to the recap as it stands."""
    if agrees_with_details(text, terms.code, terms.delivery, terms.address):
        return None
    rest = " ".join(other_words(text, terms))
    for objection, signs in _SIGNS.items():
        if re.search(rf"\b(?:{signs})\b", rest):
            return objection
    if "?" in text or len(text) > MAX_LENGTH:
        return Objection.DOUBT
    numbers = {int(each) for each in re.findall(r"\d{1,15}", rest)}
    other_way = r"\b(?:di)?(?:ambil|pick)" if terms.delivery == "shipping" else r"ant[ae]r|deliver"
    is_other_way = terms.delivery and re.search(other_way, text.lower())
    return Objection.CHANGE if numbers - terms.numbers or is_other_way else None


def has_yes(text: str, terms: Terms) -> bool:
    """Check whether a clause starts with a yes."""
    starts = (each.split()[:length] for each in _clauses(text) for length in (1, 2, 3))
    return any(agrees(" ".join(each), terms.code) for each in starts)


def unquoted_remarks(text: str, quote: str, terms: Terms) -> list[str]:
    """Return the clauses that are neither a yes, a detail nor quoted as consent."""
    return [
        clause.lower()
        for clause in _clauses(text)
        if not agrees_with_details(f"ya, {clause}", terms.code, terms.delivery, terms.address)
        and not all(is_quote(word, quote) for word in other_words(clause, terms))
    ]


def details(text: str, terms: Terms) -> list[str]:
    """Return the clauses that say more than yes, as typed."""
    return [
        each for each in _clauses(text) if time_and_name(each) or unquoted_remarks(each, "", terms)
    ]


def other_words(text: str, terms: Terms) -> list[str]:
    """Return the words that may name a product: all but assent, times and the customer's name."""
    for clause in time_and_name(text):
        text = text.replace(clause, " ")
    return [word for word in unknown_words(text) if word != terms.code.lower()]


def _clauses(text: str) -> list[str]:
    return [each.strip() for each in re.split(r"[,;!\n]|(?<=\w\w)\. ", text) if each.strip()]
