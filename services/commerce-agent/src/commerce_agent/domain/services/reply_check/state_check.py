"""Checks statements about the basket, orders, payments and hand-overs against their state.

A statement is a predicate ("masuk", "shipped") with a subject ("uang", "order") in a clause that
asserts it. A clause without a subject takes the previous one, or the customer's. A clause about an
unpaid payment or an unplaced order that fits no predicate must still be recognisably harmless.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import islice

from commerce_agent.domain.services.reply_check.basket_check import (
    basket_contradiction,
    is_about_basket,
)
from commerce_agent.domain.services.reply_check.claims import ClaimKind
from commerce_agent.domain.services.reply_check.clauses import Clause
from commerce_agent.domain.services.reply_check.evidence import Evidence, Problem, Topic
from commerce_agent.domain.services.reply_check.hand_over_check import hand_over_contradiction
from commerce_agent.domain.services.reply_check.payment_claims import (
    awaits_confirmation,
    denies_debt,
    denies_payment,
    may_confirm_payment,
    only_agrees,
)
from commerce_agent.domain.services.reply_check.payment_words import THANKS
from commerce_agent.domain.services.reply_check.reading import Range, Reading, within
from commerce_agent.domain.services.reply_check.subjects import (
    NOUNS,
    Subject,
    asked_about,
    subject_of,
)
from commerce_agent.domain.services.reply_check.vocabulary import DONE, HAPPENED, NOT, PAST, words
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.replies import AmountFact, AmountRole, FactKind, OrderFact

_READS_AS_PAID = (
    "This could be read as a confirmed payment; say plainly that it has not arrived, or how to pay"
)


_MAX_MATCHES = 8
_IN_GENERAL = words(
    r"""lewat | via | melalui | pakai | setiap | tiap | hanya | tunai | dalam\s\d+ | cash
    | otomatis | automatically | by | within | every | daily | only | usually | upfront
    | in\sadvance | on\sdelivery | at\spick\w*"""
)
_SUCCEEDED = r"""(?:\s(?:kakak|anda|sudah|udah|telah|kami|is|was|has|been))*
    \s(?:berhasil|sukses|selesai|beres|disetujui|complete\w*|done|confirmed|successful|approved)"""
_THANKS_FOR = r"(?:terima\s?kasih|makasih|trims|thanks?(?:\syou)?)(?:\s\w+){0,3}\s"


@dataclass(frozen=True, slots=True)
class _Predicate:
    kind: ClaimKind
    pattern: re.Pattern[str]
    subject: Subject | None = None
    """The subject that it needs, or ``None`` if it is unambiguous."""
    needs_aspect: bool = True
    """True if it is a claim only with "sudah", "sedang", "has been" and the like."""
    is_default: bool = False
    """True if, while the chat is about its subject, only a known other noun makes it harmless."""


_PREDICATES = (
    _Predicate(
        ClaimKind.REFUND,
        words(r"(?:di|ter)-?refund | refund(?:ed)? | (?:di)?kembalikan | (?:di)?balik(?:in)?"),
    ),
    _Predicate(
        ClaimKind.REFUND,
        words(rf"pengembalian\w*(?:\s(?:dana|uang)\w*)?{_SUCCEEDED}"),
        needs_aspect=False,
    ),
    _Predicate(
        ClaimKind.CANCELLED,
        words(rf"(?:pembatalan\w*(?:\spesanan\w*)?|cancellation){_SUCCEEDED}"),
        needs_aspect=False,
    ),
    _Predicate(
        ClaimKind.REFUND,
        words(r"kembali | back(?!\sto\syou\b) | returned | reversed | reimbursed | (?:di)?ganti"),
        Subject.MONEY,
    ),
    _Predicate(
        ClaimKind.PAID,
        words(
            rf"""lunas | terbayar\w* | (?<!be\s)paid(?!\sorders) | settled
            | (?:have|got)\syour\s(?:payment|money|transfer)(?!\s(?:link|proof|receipt))
            | {_THANKS_FOR}
            (?:(?:(?:atas|untuk|buat)\s)?(?<!bukti\s)(?:pembayaran|transfer)\w*
            | for\s(?:\w+\s){{0,2}}(?:payment|paying|transfer))"""
        ),
        needs_aspect=False,
    ),
    _Predicate(
        ClaimKind.PAID,
        words(rf"""{DONE.pattern}(?:\s\w+)?\s(?:(?:di|me[m]?)?(?:bayar|lunasi)\w* | tf
            | transfer(?!-proof|\s(?:data|file)))"""),
    ),
    _Predicate(
        ClaimKind.PAID,
        words(
            r"""masuk | (?:di|ke)terima | (?:kami|saya|aku)\sterima | sukses | berhasil | beres
            | ter(?:konfirmasi|verifikasi|deteksi) | di(?:konfirmasi|verifikasi) | valid | clear
            | (?:ke|di|ter)-?(?:confirm|verif|acc) | received | arrived | landed | confirmed
            | verified | success\w* | succeeded | cleared | completed?(?!\s(?:your|the))
            | credited | approved
            | (?:went|gone|came|come|made\sit)\s(?:through|in) | got(?=\s(?:it|your|the))
            | (?:I|we)\s(?:can\s)?see(?=\s(?:it|your|the|a)\b)"""
        ),
        Subject.MONEY,
        needs_aspect=False,
        is_default=True,
    ),
    _Predicate(
        ClaimKind.PAID,
        words(
            r"""(?:men|t)erima(?!\s?kasih) | sampai | n?yampe | sampe | aman | sesuai | oke?
            | selesai | cocok | konfirmasi | verifikasi | (?:ke|ter)li?h?at(?:an)? | mendarat
            | dapat | (?:ter)?catat | muncul | accepted
            | processed | done | in(?=\W*\Z) | reached"""
        ),
        Subject.MONEY,
    ),
    _Predicate(
        ClaimKind.CANCELLED,
        words(r"(?:di)?batal(?:kan|in)? | (?:di-?\s?)?cancel | cancell?ed | called\soff"),
    ),
    _Predicate(
        ClaimKind.CANCELLED,
        words(r"hangus\w* | (?:di)?(?:stop|hentikan) | void\w* | withdrawn | stopped | scrapped"),
        Subject.ORDER,
    ),
    _Predicate(
        ClaimKind.DELIVERED,
        words(r"sampai | tiba | diterima\s(?:di|oleh) | delivered | arrived"),
        Subject.ORDER,
    ),
    _Predicate(
        ClaimKind.SENT,
        words(
            r"""otw | (?:dalam|di)\s(?:perjalanan|jalan) | on\s(?:its|the|their)\sway
            | out\sfor\sdelivery | shipped"""
        ),
        needs_aspect=False,
    ),
    _Predicate(
        ClaimKind.SENT,
        words(
            r"""(?:di|ter)?kirim(?:kan)? | (?:di)?antar(?:kan)? | berangkat | meluncur | menuju
            | di\stangan\skurir | (?:di)?serahkan | dijemput | sent | dispatched"""
        ),
        Subject.ORDER,
    ),
    _Predicate(
        ClaimKind.PREPARED,
        words(
            r"""(?:di)?proses | (?:di)?siap(?:kan|in)
            | (?<=ah\s)siap(?!\s(?:di-?)?(?:checkout|konfirmasi|bayar))
            | (?:di)?kemas | (?:di-?)?packing
            | (?:sedang|lagi)\s(?:kami\s|di)buat\w* | processed | prepar(?:ed|ing) | packed
            | wrapped | baked | dibungkus
            | ready(?!\sto\s(?:be|confirm|order|place))"""
        ),
        Subject.ORDER,
    ),
    _Predicate(
        ClaimKind.ORDERED,
        words(r"dikonfirmasi | terkonfirmasi | confirmed | placed"),
        Subject.ORDER,
        needs_aspect=False,
    ),
    _Predicate(
        ClaimKind.ORDERED,
        words(
            r"""(?:di|ter)buat | buat(?:kan|in) | (?:di)?bikin\w*
            | (?:kami|saya)\sbuat | (?:di|ter)?catat | masuk
            | (?:di)?terima(?!\s?kasih) | konfirmasi | created | received
            | (?:went|gone)\sthrough"""
        ),
        Subject.ORDER,
    ),
    _Predicate(
        ClaimKind.ORDERED,
        words(
            r"""pesankan | orderkan | pesenin | (?<=ah\s)dipesan
            | (?<!full\s)(?<!fully\s)(?:di-?)?book(?:ing|ed)"""
        ),
    ),
)
"""Tried in order; the first that fits a clause is its statement."""

_S = OrderStatus
_PAID = frozenset({_S.PAID, _S.PROCESSING, _S.SHIPPED, _S.DELIVERED, _S.REFUNDED})
_TRUE_IN: Mapping[ClaimKind, frozenset[OrderStatus]] = {
    ClaimKind.ORDERED: _PAID | {_S.CONFIRMED},
    ClaimKind.PAID: _PAID,
    ClaimKind.PREPARED: frozenset({_S.PROCESSING, _S.SHIPPED, _S.DELIVERED}),
    ClaimKind.SENT: frozenset({_S.SHIPPED, _S.DELIVERED}),
    ClaimKind.DELIVERED: frozenset({_S.DELIVERED}),
    ClaimKind.CANCELLED: frozenset({_S.CANCELLED, _S.EXPIRED}),
    ClaimKind.REFUND: frozenset({_S.REFUNDED}),
}
_STATUS_TEXTS = {_S.DRAFT: "only a basket, not placed or paid", _S.CONFIRMED: "placed and NOT paid"}

_DEPOSIT = words(r"dp(?:-?nya)? | uang\smuka\w* | deposit\w* | down\spayment")
_IN_FULL = words(r"\w*lunas\w* | penuh | semua\w* | seluruh\w* | full\w* | settled")

_ORDER_IS = words(
    rf"""(?:pesanan|pesenan|order|checkout)\w*(?:\s(?!yang|yg)\w+)?\s{DONE.pattern}
    | (?:your|the)\sorder(?:\s(?:is|has\sbeen|was)|'s)\s(?:now\s|all\s)?(?:\w+ed|in(?=\W*\Z)|set)
    | (?:I|we)(?:'ve|\shave)\s(?:\w+ed|got|sent|put)\s(?:your|the)\sorder"""
)
_EDITED = words(
    rf"""\w*(?:ubah|ganti|perbarui|update|tambah|hapus|kurang|sesuai|rangkum|rekap|hitung)\w*
    | lengkap | benar | betul | pas | termasuk | memenuhi | mencapai | dapat | bisa | siap
    | changed | adjusted | noted | checked | edited | saved | cleared | emptied | {NOT.pattern}
    | ¤+"""
)


def check_state(reply: Reading, evidence: Evidence) -> Iterator[Problem]:
    """Yield the statements that the state of the basket, the orders or the chat contradicts."""
    subject = next(filter(None, map(asked_about, evidence.facts.customer[:-4:-1])), None)
    if subject is None and any(each.status is _S.CONFIRMED for each in evidence.facts.orders):
        subject = Subject.MONEY
    for clause in reply.clauses:
        if reason := hand_over_contradiction(reply, clause, evidence):
            topic = Topic.HAND_OVER
        elif is_about_basket(reply, clause):
            topic, reason = Topic.BASKET, basket_contradiction(reply, clause, evidence)
        else:
            topic = Topic.ORDER
            reason = (
                _order_state(reply, clause, subject, evidence)
                or _unclear_payment(reply, clause, subject, evidence)
                or _unclear_order(clause, evidence)
            )
        if reason:
            yield Problem(FactKind.PROMISE, reply.quote(clause), reason, topic)
        if (named := subject_of(clause.text)) is not None:
            subject = named


def _order_state(
    reply: Reading, clause: Clause, earlier: Subject | None, evidence: Evidence
) -> str | None:
    for predicate in _PREDICATES:
        for match in islice(predicate.pattern.finditer(clause.text), _MAX_MATCHES):
            if not _is_stated(reply, clause, predicate, match, earlier):
                continue
            orders = _with_stated_total(reply, clause, evidence.orders_at(reply, clause))
            if not clause.denies(match.end()):
                if predicate.kind is ClaimKind.PAID and _states_part(reply, clause, orders):
                    continue
                if reason := _contradiction(predicate.kind, orders, evidence):
                    return reason
            elif predicate.kind is ClaimKind.PAID and _is_all_paid(orders):
                return _describe(orders)
    return None


def _unclear_payment(
    reply: Reading, clause: Clause, earlier: Subject | None, evidence: Evidence
) -> str | None:
    """While nothing is paid, refuse whatever could be read as a confirmation."""
    orders = _with_stated_total(reply, clause, evidence.orders_at(reply, clause))
    state = _contradiction(ClaimKind.PAID, orders, evidence)
    if state is None or _states_part(reply, clause, orders):
        return None
    is_owed = any(each.status is _S.CONFIRMED for each in orders)
    is_implied = (subject_of(clause.text) or earlier) is Subject.MONEY and any(
        map(NOUNS[Subject.MONEY].search, evidence.facts.customer[-2:])
    )
    if (
        (is_owed and denies_debt(clause))
        or may_confirm_payment(reply, clause, evidence.payment_stage, is_implied=is_implied)
        or (
            clause is reply.clauses[0]
            and not evidence.has_blocks
            and only_agrees(reply)
            and awaits_confirmation(evidence.facts.customer)
        )
    ):
        return f"{state}. {_READS_AS_PAID}"
    return None


def _states_part(reply: Reading, clause: Clause, orders: Sequence[OrderFact]) -> bool:
    """Check whether a clause confirms only the part that has arrived, by its amount or as "DP"."""
    parts = {str(each.part_paid) for each in orders if each.part_paid}
    if not parts or _IN_FULL.search(clause.text) or denies_debt(clause):
        return False
    said = [each.value for each in within(reply.amounts, clause)]
    return said[0] in parts if said else _DEPOSIT.search(clause.text) is not None


def _unclear_order(clause: Clause, evidence: Evidence) -> str | None:
    """While nothing is placed, all that can have happened to "the order" is an edit."""
    match = _ORDER_IS.search(clause.text)
    if not match or not clause.asserts(match.end()) or _EDITED.search(clause.text):
        return None
    if any(each.status is not _S.DRAFT for each in evidence.facts.orders):
        return None
    return _contradiction(ClaimKind.ORDERED, evidence.facts.orders, evidence)


def _with_stated_total(reply: Reading, clause: Clause, orders: list[OrderFact]) -> list[OrderFact]:
    """Narrow the orders to those whose total the clause names, if it names one."""
    said = {each.value for each in within(reply.amounts, clause)}
    totals = {AmountFact(AmountRole.TOTAL, int(each)) for each in said if each.isdigit()}
    return [each for each in orders if totals.intersection(each.amounts)] or orders


def _is_stated(
    reply: Reading,
    clause: Clause,
    predicate: _Predicate,
    match: re.Match[str],
    earlier: Subject | None,
) -> bool:
    text = clause.text
    if not clause.is_factual(match.start() + len(match[0].split()[0])):
        return False
    if predicate.kind is ClaimKind.PAID and THANKS.search(text) and denies_payment(reply):
        return False  # "terima kasih sudah transfer, tapi dananya belum masuk"
    if _IN_GENERAL.search(text, match.end()) and not PAST.search(text):
        return False  # "pembayaran diterima lewat QRIS"
    has_aspect = HAPPENED.search(text, 0, match.end()) is not None
    if predicate.needs_aspect and not has_aspect:
        return False
    subject = subject_of(text, Range(*match.span()))
    if subject is None and predicate.subject is Subject.MONEY:
        subject = subject_of(match[0])  # the pattern may include its subject
    if predicate.subject is None:
        return subject is not Subject.OTHER or predicate.kind is ClaimKind.PAID
    if subject is Subject.ORDER and predicate.subject is Subject.MONEY:
        # "pesanan dan pembayarannya sudah diterima"
        rest = NOUNS[Subject.OTHER].sub("", text[: match.start()]).replace("¤", "")
        return NOUNS[Subject.MONEY].search(rest) is not None
    if subject is None and has_aspect:
        if within(reply.mentions, clause):
            subject = Subject.ORDER
        elif predicate.is_default or not reply.subject_words(clause, predicate.pattern, DONE, NOT):
            subject = earlier
    return subject is predicate.subject


def _contradiction(kind: ClaimKind, orders: Sequence[OrderFact], evidence: Evidence) -> str | None:
    holds = any(each.status in _TRUE_IN[kind] for each in orders)
    if kind is not ClaimKind.PAID:  # a cash or COD order is shipped before it is paid
        holds = holds or any(each.unpaid_progress in _TRUE_IN[kind] for each in orders)
    if kind is ClaimKind.REFUND:  # perhaps a part of the money
        amounts = (*evidence.facts.amounts, *(each for o in orders for each in o.amounts))
        holds = holds or any(each.role is AmountRole.REFUND for each in amounts)
    if kind is ClaimKind.PAID and any(each.status is _S.CONFIRMED for each in orders):
        holds = False  # an earlier, paid order is not what the customer is asking about
    return None if holds or evidence.has(FactKind.PROMISE, kind) else _describe(orders)


def _is_all_paid(orders: Sequence[OrderFact]) -> bool:
    return bool(orders) and all(each.status.is_paid for each in orders)


def _describe(orders: Sequence[OrderFact]) -> str:
    states = (
        f"{each.number or 'the order'} is {_STATUS_TEXTS.get(each.status, each.status)}"
        + (f" in full (only {each.part_paid} has arrived)" if each.part_paid else "")
        + (f", though {each.unpaid_progress}" if each.unpaid_progress else "")
        for each in orders[:3]
    )
    return "; ".join(states) or "there is no such order and no payment"
