"""Checks that a reply offers nothing free, no discount and no refund that the shop does not."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from commerce_agent.domain.services.reply_check.claims import ClaimKind
from commerce_agent.domain.services.reply_check.clauses import Clause
from commerce_agent.domain.services.reply_check.evidence import Evidence, Passage, Problem, Topic
from commerce_agent.domain.services.reply_check.reading import Reading, products_of, within
from commerce_agent.domain.services.reply_check.vocabulary import (
    AMOUNT_MASK,
    DISCOUNT,
    NOT,
    SHIPPING,
    words,
)
from commerce_agent.domain.value_objects.replies import AmountRole, FactKind

_PERCENT = re.compile(
    r"(?<![\d.,])(\d{1,3}(?:[.,]\d{1,2})?)\s?(?:%|persen\b|percent\b)", re.IGNORECASE
)
_OFFER_WORDS = {
    ClaimKind.FREE: words(
        r"""(?:di)?gratis\w* | cuma-cuma | bonus\w* | bebas\s(?:biaya|ongkir|ongkos) | tanpa\sbiaya
        | (?:kami|saya|aku)\s(?:yang\s|yg\s)?(?:tanggung|traktir|bayarin)
        | ditanggung\s(?:toko|kami) | we(?:'ll|\swill)?\scover | complimentary
        | on\s(?:the\shouse|us) | throw\sin
        | waive\w* | no\s(?:extra\s)?(?:charge|cost)
        | (?:buy|beli)\s\w+\s(?:get|dapat|dapet)\s\d
        | beli\ssatu\sdapat\s\w+
        | (?:tidak|tak|n?g+ak?)\s(?:perlu|usah)\s(?:mem)?bayar(?!\s(?:lagi|dulu|sekarang|ulang))
        | (?:won't|doesn't)\scost\s(?:you\s)?(?:anything|a\sthing) | costs?\s(?:you\s)?nothing
        | no\sneed\sto\spay(?!\s(?:again|now|yet))
        | (?<!-)(?<!feel\s)(?<!sugar\s)(?<!gluten\s)(?<!dairy\s)(?<!lactose\s)(?<!nut\s)(?<!egg\s)
          (?<!caffeine\s)(?<!fat\s)free(?!-|\s(?:range|time|to|from|size))"""
    ),
    ClaimKind.DISCOUNT: words(
        rf"""{DISCOUNT.pattern} | (?<=[%¤]\s)off | (?:setengah|separuh)\sharga | half[\s-]price"""
    ),
    ClaimKind.REFUND: words(
        r"""(?:di-?)?refund\w* | money[\s-]back | pengembalian\s(?:dana|uang)
        | (?:uang|dana|duit)\w*(?:\s\w+){0,3}\s(?:(?:di)?kembali(?:kan)?|(?:di)?balik(?:in)?)
        | kembalikan\s(?:uang|dana)\w*"""
    ),
}
_WAIVED_SHIPPING = words(r"tanpa\songkir | nothing\sfor\sorders")
_GIVES = words(
    r"""(?:di)?kasih? | (?:di|mem)?beri\w* | tambah(?:kan|in) | gratiskan | khusus | spesial
    | giv(?:e|ing) | throw | knock | special"""
)
_EXISTS = words(
    r"""ada | dapat\w* | dapet | dpt | pakai | gunakan | berlaku | sedang | lagi | boleh | bisa
    | gets? | have | has | offer\w* | use | appl(?:y|ied) | enjoy | there
    | setengah | separuh | half"""
)
_PROMISES = words(
    r"akan | pasti | bisa | kami | saya | di\w+ | will | \w+'ll | can | gets? | guaranteed?"
)
_DEFERS = words(
    r"""\w*tanya\w* | \w*cek | \w*periksa | \w*bantu | \w*tinjau | \w*putuskan | \w*ajukan
    | \w*tangani | soal | info\w* | minta\w* | permintaan | ask\w* | check\w*
    | look | help | review | decide\w*
    | request\w* | about | handle[sd]?"""
)
_PICK_UP = words(r"(?:di)?ambil\w* | pick\w*")
_CONDITION = words(r"minimal | minimum | mulai | di\satas | from | over | above | lagi | more")
_NAMES = {
    ClaimKind.FREE: "nothing like this is free",
    ClaimKind.DISCOUNT: "there is no such discount",
    ClaimKind.REFUND: "only staff can promise a refund",
}


@dataclass(frozen=True, slots=True)
class _Offer:
    kind: ClaimKind
    clause: Clause
    percent: str | None


def check_offers(reply: Reading, evidence: Evidence) -> Iterator[Problem]:
    """Yield the offers that neither an order nor a text of the shop supports."""
    for offer in _offers(reply, evidence):
        if not _is_computed(reply, offer, evidence) and not any(
            _is_quoted(reply, offer, passage, evidence) for passage in evidence.passages
        ):
            reason = f"{_NAMES[offer.kind]} in the order or the shop's texts; promise nothing"
            yield Problem(FactKind.PROMISE, reply.quote(offer.clause), reason, Topic.OFFER)


def _offers(reply: Reading, evidence: Evidence) -> Iterator[_Offer]:
    is_bargaining = DISCOUNT.search(evidence.last_message) or DISCOUNT.search(reply.masked)
    for clause in reply.clauses:
        percent = _percent(clause.text)
        for kind, pattern in _OFFER_WORDS.items():
            match = pattern.search(clause.text)
            if match and _is_offered(kind, clause, match):
                yield _Offer(kind, clause, percent if kind is ClaimKind.DISCOUNT else None)
        is_bare = not reply.subject_words(clause, _PERCENT, _EXISTS, _GIVES)
        if percent and is_bargaining and is_bare and not NOT.search(clause.text):
            yield _Offer(ClaimKind.DISCOUNT, clause, percent)  # "tapi 10% boleh"


def _is_offered(kind: ClaimKind, clause: Clause, match: re.Match[str]) -> bool:
    text = clause.text
    rest = f"{text[: match.start()]} {text[match.end() :]}"
    gives = _GIVES.search(text) is not None
    if clause.continues_denial or NOT.search(rest):
        return False
    if clause.is_question:
        return gives and kind is not ClaimKind.REFUND
    if _DEFERS.search(text) and not gives:
        return False
    if kind is ClaimKind.REFUND:
        return bool(_PROMISES.search(text))
    has_size = bool(_percent(text)) or AMOUNT_MASK in text
    if clause.supposes(match.start()) and not (gives or has_size):
        return False  # "kalau nanti ada promo"
    return kind is ClaimKind.FREE or gives or has_size or bool(_EXISTS.search(text))


def _is_computed(reply: Reading, offer: _Offer, evidence: Evidence) -> bool:
    facts = evidence.facts
    amounts = (*facts.amounts, *(each for order in facts.orders for each in order.amounts))
    if offer.percent:
        return evidence.has(FactKind.PROMISE, f"{offer.percent}%")
    if evidence.has(FactKind.PROMISE, offer.kind):
        return True
    if offer.kind is ClaimKind.FREE:
        sentence = reply.words_of(reply.sentence(offer.clause))
        is_waived = any(each.role is AmountRole.SHIPPING and not each.value for each in amounts)
        is_collected = _PICK_UP.search(sentence) and not within(reply.mentions, offer.clause)
        is_shipping = SHIPPING.search(offer.clause.text)
        is_bare = not reply.subject_words(offer.clause, _PICK_UP, _OFFER_WORDS[offer.kind]) - {
            "toko",
            "sendiri",
            "up",
        }
        return bool((is_shipping and is_waived) or (is_collected and (is_shipping or is_bare)))
    role = AmountRole.DISCOUNT if offer.kind is ClaimKind.DISCOUNT else AmountRole.REFUND
    is_refunded = role is AmountRole.REFUND and any(o.status == "refunded" for o in facts.orders)
    return is_refunded or any(each.role is role for each in amounts)


def _is_quoted(reply: Reading, offer: _Offer, passage: Passage, evidence: Evidence) -> bool:
    """Check whether a passage makes the same offer, about the same thing, on some condition."""
    source, pattern = passage.reading, _OFFER_WORDS[offer.kind]
    own = within(reply.mentions, offer.clause)
    products = products_of(own or within(reply.mentions, reply.sentence(offer.clause)))
    if passage.owners and products and not products & passage.owners:
        return False
    said = reply.words_of(reply.sentence(offer.clause))
    for clause in source.clauses:
        match = pattern.search(clause.text)
        if match is None and offer.kind is ClaimKind.FREE:
            match = _WAIVED_SHIPPING.search(clause.text)
        if match is None or NOT.search(clause.text.replace(match[0], "")):
            continue
        sentence = source.sentence(clause)
        terms = source.words_of(sentence)
        if offer.percent and offer.percent not in map(_normalized, _PERCENT.findall(terms)):
            continue
        shared = reply.subject_words(offer.clause, pattern) & source.subject_words(
            sentence, pattern
        )
        if offer.kind is ClaimKind.FREE and SHIPPING.search(offer.clause.text):
            is_limited = AMOUNT_MASK in terms and _CONDITION.search(terms)
            keeps_limit = AMOUNT_MASK in said or offer.clause.has_condition
            if SHIPPING.search(terms) and (keeps_limit or not is_limited):
                return True
        elif offer.kind is ClaimKind.FREE and SHIPPING.search(terms) and not shared:
            if SHIPPING.search(said) and not own:  # "ongkir Rp9.000, gratis mulai Rp100.000"
                return True
        elif shared or offer.percent or products & (passage.owners | products_of(source.mentions)):
            return True
        elif not (own or _GIVES.search(offer.clause.text) or _is_elsewhere(reply, offer, evidence)):
            return True  # a translation or a summary, which grants nothing of its own
    return False


def _is_elsewhere(reply: Reading, offer: _Offer, evidence: Evidence) -> bool:
    """Check whether the offer's subject is something that the shop's texts put a price on."""
    said = reply.subject_words(offer.clause, _OFFER_WORDS[offer.kind])
    texts = (each.reading for each in evidence.passages)
    return any(said & text.subject_words(text.clause_at(a)) for text in texts for a in text.amounts)


def _percent(text: str) -> str | None:
    match = _PERCENT.search(text)
    return _normalized(match[1]) if match else None


def _normalized(number: str) -> str:
    return number.replace(",", ".")
