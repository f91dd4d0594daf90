"""Checks statements about what the basket holds, and what was added to it or removed."""

import re
from collections import Counter

from commerce_agent.domain.services.reply_check.clauses import Clause
from commerce_agent.domain.services.reply_check.evidence import Evidence
from commerce_agent.domain.services.reply_check.mentions import full_name
from commerce_agent.domain.services.reply_check.reading import Range, Reading, within
from commerce_agent.domain.services.reply_check.subjects import Subject, subject_of
from commerce_agent.domain.services.reply_check.vocabulary import DONE, HAPPENED, NOT, PAST, words
from commerce_agent.domain.value_objects.order_status import OrderStatus

_BASKET = words(r"keranjang\w* | troli | cart | basket")
_ADDS = words(r"(?:di)?(?:masuk|tambah)(?:kan|in)? | (?:di|ter)?catat | added | put | popped")
_INCREASES = words(r"(?:di)?tambah\w* | added")
_NOT_IMPERATIVE = words(r"saya | aku | kami | added | di(?:masuk|tambah)kan")
_HOLDS = re.compile(r"\b(?:ada|berisi|isinya|in|has|have|contains)\b|:\s*\S", re.IGNORECASE)
_REMOVES = words(r"(?:di)?(?:hapus|keluarkan|kosongkan) | kosong | removed | empty | taken\sout")


def is_about_basket(reply: Reading, clause: Clause) -> bool:
    if _BASKET.search(clause.text):
        return True
    adds = _ADDS.search(clause.text)
    if adds is None or subject_of(clause.text.replace("¤", " ")) in (Subject.MONEY, Subject.OTHER):
        return False
    is_unambiguous = adds[0].lower().endswith(("kan", "in", "added"))
    return bool(within(reply.mentions, clause)) or (
        is_unambiguous
        and bool(within(reply.counts, clause) or not reply.subject_words(clause, _ADDS))
    )


def basket_contradiction(reply: Reading, clause: Clause, evidence: Evidence) -> str | None:
    """Return why a clause about the basket is untrue, or ``None`` if it holds."""
    if removes := _REMOVES.search(clause.text):
        return _removal(reply, clause, evidence) if clause.asserts(removes.start()) else None
    adds = _ADDS.search(clause.text)
    names_basket = _BASKET.search(clause.text)
    match = adds or (names_basket and (_HOLDS.search(clause.text) or DONE.search(clause.text)))
    if not match or not clause.asserts(match.start()):
        return None
    if adds and not (HAPPENED.search(clause.text) or _NOT_IMPERATIVE.search(clause.text)):
        return None  # an imperative: "tambahkan ke keranjang"
    baskets = [each for each in evidence.facts.orders if each.status is OrderStatus.DRAFT]
    orders = baskets or [
        each for each in evidence.facts.orders if each.status is OrderStatus.CONFIRMED
    ]
    lines = [line for order in orders for line in order.lines]
    held: Counter[str] = Counter()
    for line in lines:
        held[line.name] += line.quantity
    reason = "the basket holds " + (
        ", ".join(f"{n} x {name}" for name, n in held.items()) or "nothing"
    )
    if not held:
        return f"{reason}; add the products with a tool first"
    for mention in within(reply.mentions, _with_joined(reply, clause)):
        if (
            not mention.is_full
            and not mention.is_variant
            and reply.subject_words(clause, _ADDS, _BASKET)
        ):
            continue
        names = set(map(full_name, mention.products))
        counts = [held[name] for name in names if name in held]
        said = reply.quantity(mention) or 0
        is_part = _INCREASES.search(clause.text) and said < sum(counts)  # 2 added to a line of 1
        each_line = (line.quantity for line in lines if line.name in names)
        if not counts or not (is_part or said in (0, *counts, *each_line, sum(counts))):
            return reason
    return None


def _removal(reply: Reading, clause: Clause, evidence: Evidence) -> str | None:
    """Check "sudah dihapus dari keranjang". With a count, a part of the line may remain."""
    baskets = (each for each in evidence.facts.orders if each.status is OrderStatus.DRAFT)
    held = {line.name for basket in baskets for line in basket.lines}
    for mention in within(reply.mentions, clause)[:1]:
        names = set(map(full_name, mention.products))
        if names and names <= held and not reply.quantity(mention) and PAST.search(clause.text):
            return f"{min(names)} is still in the basket; remove it with a tool first"
    return None


def _with_joined(reply: Reading, clause: Clause) -> Range:
    """Widen a clause over the bare names next to it: "2 donat, 1 kopi dan teh sudah masuk"."""
    same = [each for each in reply.clauses if each.sentence == clause.sentence]
    first = last = same.index(clause)

    def is_bare(other: Clause) -> bool:
        return not (reply.subject_words(other) or NOT.search(other.text) or other.is_question)

    while first > 0 and is_bare(same[first - 1]):
        first -= 1
    while last + 1 < len(same) and is_bare(same[last + 1]):
        last += 1
    return Range(same[first].start, same[last].end)
