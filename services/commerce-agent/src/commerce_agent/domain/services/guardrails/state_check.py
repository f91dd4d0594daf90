"""Checks statements about the basket, orders, payments and hand-overs against their state.

A statement is a predicate ("masuk", "shipped") with a subject ("uang", "order") in a clause that
asserts it. A clause without a subject takes the previous one, or the customer's. A clause about an
unpaid payment or an unplaced order that fits no predicate must still be recognisably harmless.
"""

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import Enum, auto
from itertools import islice

from commerce_agent.domain.services.guardrails.claims import ClaimKind
from commerce_agent.domain.services.guardrails.clauses import Clause
from commerce_agent.domain.services.guardrails.evidence import Evidence
from commerce_agent.domain.services.guardrails.mentions import full_name
from commerce_agent.domain.services.guardrails.payment_claims import (
    awaits_confirmation,
    denies_debt,
    denies_payment,
    may_confirm_payment,
    only_agrees,
)
from commerce_agent.domain.services.guardrails.payment_words import THANKS
from commerce_agent.domain.services.guardrails.reading import Range, Reading, within
from commerce_agent.domain.services.guardrails.reply_check import Problem, Topic
from commerce_agent.domain.services.guardrails.vocabulary import DONE, MONEY, NOT, STAFF, words
from commerce_agent.domain.value_objects.facts import (
    STAFF_NOTIFIED,
    AmountFact,
    AmountRole,
    FactKind,
    OrderFact,
)
from commerce_agent.domain.value_objects.order_status import OrderStatus

_NOT_HANDED_OVER = "nobody was called; call hand_over_to_human, or only offer it"
_READS_AS_PAID = (
    "This could be read as a confirmed payment; say plainly that it has not arrived, or how to pay"
)


class _Subject(Enum):
    MONEY = auto()
    ORDER = auto()
    OTHER = auto()


_MAX_MATCHES = 8
_START = Range(0, 0)
_NOUNS = {
    _Subject.OTHER: words(
        r"""(?:bukti|link|tautan|cara|metode|batas|info\w*|kode|halaman)(?:nya)?
            (?:\s(?:transfer|tf|pembayaran|bayar|pesanan)\w*)?
        | (?:payment|transfer|order)\s(?:link|page|methods?|proof|receipt|summary|details)
        | proof\sof\s\w+ | (?:alamat|catatan|nama|foto|gambar|lokasi|ringkasan|pesan|tiket)(?:nya)?
        | (?:keluhan|komplain|permintaan|laporan|masukan|data|nomor)(?:nya)? | complaint | request
        | bud?get\w* | bujet\w* | anggaran\w*
        | screenshot | address | message | note | link | photo | picture | location | ticket"""
    ),
    _Subject.MONEY: words(rf"{MONEY.pattern} | ¤+"),
    _Subject.ORDER: words(
        r"""pesanan\w* | order\w* | paket\w* | barang\w* | kiriman\w* | kurir\w* | driver\w*
        | parcel | package | courier | purchase | checkout\w*"""
    ),
}
_HAPPENED = words(
    rf"""{DONE.pattern} | sedang | lagi | lg | ter(?:konfirmasi|verifikasi|kirim|catat) | status\w*
    | ha(?:s|ve) | \w+'(?:ve|s|re) | is | are | was | were | been | already | just | I | we"""
)
_IN_GENERAL = words(
    r"""lewat | via | melalui | pakai | setiap | tiap | hanya | tunai | dalam\s\d+ | cash
    | otomatis | automatically | by | within | every | daily | only | usually | upfront
    | in\sadvance | on\sdelivery | at\spick\w*"""
)
_PAST = words(rf"{DONE.pattern} | ha(?:s|ve) | \w+'ve | was | were | already | got | went | came")
_SUCCEEDED = r"""(?:\s(?:kakak|anda|sudah|udah|telah|kami|is|was|has|been))*
    \s(?:berhasil|sukses|selesai|beres|disetujui|complete\w*|done|confirmed|successful|approved)"""
_THANKS_FOR = r"(?:terima\s?kasih|makasih|trims|thanks?(?:\syou)?)(?:\s\w+){0,3}\s"


@dataclass(frozen=True, slots=True)
class _Predicate:
    kind: ClaimKind
    pattern: re.Pattern[str]
    subject: _Subject | None = None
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
        _Subject.MONEY,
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
        _Subject.MONEY,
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
        _Subject.MONEY,
    ),
    _Predicate(
        ClaimKind.CANCELLED,
        words(r"(?:di)?batal(?:kan|in)? | (?:di-?\s?)?cancel | cancell?ed | called\soff"),
    ),
    _Predicate(
        ClaimKind.CANCELLED,
        words(r"hangus\w* | (?:di)?(?:stop|hentikan) | void\w* | withdrawn | stopped | scrapped"),
        _Subject.ORDER,
    ),
    _Predicate(
        ClaimKind.DELIVERED,
        words(r"sampai | tiba | diterima\s(?:di|oleh) | delivered | arrived"),
        _Subject.ORDER,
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
        _Subject.ORDER,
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
        _Subject.ORDER,
    ),
    _Predicate(
        ClaimKind.ORDERED,
        words(r"dikonfirmasi | terkonfirmasi | confirmed | placed"),
        _Subject.ORDER,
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
        _Subject.ORDER,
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

_BASKET = words(r"keranjang\w* | troli | cart | basket")
_ADDS = words(r"(?:di)?(?:masuk|tambah)(?:kan|in)? | (?:di|ter)?catat | added | put | popped")
_INCREASES = words(r"(?:di)?tambah\w* | added")
_NOT_IMPERATIVE = words(r"saya | aku | kami | added | di(?:masuk|tambah)kan")
_HOLDS = re.compile(r"\b(?:ada|berisi|isinya|in|has|have|contains)\b|:\s*\S", re.IGNORECASE)
_REMOVES = words(r"(?:di)?(?:hapus|keluarkan|kosongkan) | kosong | removed | empty | taken\sout")
_CONNECTS = words(
    r"""(?:di|ter)?(?:sambung|hubung|alih)(?:kan|in) | terhubung | oper
    | (?:connect|transferr?|hand|putt?)(?:ed|ing)?\s(?:you|this)"""
)
_FORWARDS = words(
    r"""(?:di)?(?:terus|sampai|lapor|info|eskalasi)(?:kan|in) | (?:di)?panggil\w*
    | diterima | (?:di|ku)?kabari\w* | (?:di)?beri\s?tahu
    | forwarded | notified | passed | escalated | informed | alerted | told | flagged | contacted"""
)
_WILL_CONTACT = words(
    r"""(?:akan|segera)\s(?:menghubungi|menelepon)
    | will\s(?:contact|call|reach\sout|be\sin\stouch)"""
)
_OFFERS = words(r"bisa | dapat | boleh | mau | can | could | would | happy\sto | like")
_ASKS_TO_REPLY = words(r"balas | ketik | tulis | reply | type | write")


def check_state(reply: Reading, evidence: Evidence) -> Iterator[Problem]:
    """Yield the statements that the state of the basket, the orders or the chat contradicts."""
    subject = next(filter(None, map(_asked_about, evidence.facts.customer[:-4:-1])), None)
    if subject is None and any(each.status is _S.CONFIRMED for each in evidence.facts.orders):
        subject = _Subject.MONEY
    for clause in reply.clauses:
        if reason := _hand_over(reply, clause, evidence):
            topic = Topic.HAND_OVER
        elif _is_about_basket(reply, clause):
            topic, reason = Topic.BASKET, _basket(reply, clause, evidence)
        else:
            topic = Topic.ORDER
            reason = (
                _order_state(reply, clause, subject, evidence)
                or _unclear_payment(reply, clause, subject, evidence)
                or _unclear_order(clause, evidence)
            )
        if reason:
            yield Problem(FactKind.PROMISE, reply.quote(clause), reason, topic)
        if (named := _subject(clause.text)) is not None:
            subject = named


def _asked_about(message: str) -> _Subject | None:
    """Return the subject of the customer's message. Money comes first: "ini bukti transfernya"."""
    return _Subject.MONEY if _NOUNS[_Subject.MONEY].search(message) else _subject(message)


def _subject(text: str, predicate: Range = _START) -> _Subject | None:
    """Return the kind of the noun before a predicate, or else of the first one after it."""
    nouns: list[tuple[int, _Subject]] = []
    for kind, pattern in _NOUNS.items():
        nouns += [(match.start(), kind) for match in pattern.finditer(text)]
        text = pattern.sub(lambda match: " " * len(match[0]), text)
    nouns.sort(key=lambda noun: noun[0])
    before = [kind for at, kind in nouns if at < predicate.start]
    # the head of "pembayaran pesanan Kakak" is its first noun
    return next(iter(before or [kind for at, kind in nouns if at >= predicate.end]), None)


def _order_state(
    reply: Reading, clause: Clause, earlier: _Subject | None, evidence: Evidence
) -> str | None:
    for predicate in _PREDICATES:
        for match in islice(predicate.pattern.finditer(clause.text), _MAX_MATCHES):
            if not _is_stated(reply, clause, predicate, match, earlier):
                continue
            orders = _with_stated_total(reply, clause, evidence.orders_at(reply, clause))
            if not clause.denies(match.end()):
                if reason := _contradiction(predicate.kind, orders, evidence):
                    return reason
            elif predicate.kind is ClaimKind.PAID and _is_all_paid(orders):
                return _describe(orders)
    return None


def _unclear_payment(
    reply: Reading, clause: Clause, earlier: _Subject | None, evidence: Evidence
) -> str | None:
    """While nothing is paid, refuse whatever could be read as a confirmation."""
    orders = _with_stated_total(reply, clause, evidence.orders_at(reply, clause))
    state = _contradiction(ClaimKind.PAID, orders, evidence)
    if state is None:
        return None
    is_owed = any(each.status is _S.CONFIRMED for each in orders)
    is_implied = (_subject(clause.text) or earlier) is _Subject.MONEY and any(
        map(_NOUNS[_Subject.MONEY].search, evidence.facts.customer[-2:])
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
    earlier: _Subject | None,
) -> bool:
    text = clause.text
    if not clause.is_factual(match.start() + len(match[0].split()[0])):
        return False
    if predicate.kind is ClaimKind.PAID and THANKS.search(text) and denies_payment(reply):
        return False  # "terima kasih sudah transfer, tapi dananya belum masuk"
    if _IN_GENERAL.search(text, match.end()) and not _PAST.search(text):
        return False  # "pembayaran diterima lewat QRIS"
    has_aspect = _HAPPENED.search(text, 0, match.end()) is not None
    if predicate.needs_aspect and not has_aspect:
        return False
    subject = _subject(text, Range(*match.span()))
    if subject is None and predicate.subject is _Subject.MONEY:
        subject = _subject(match[0])  # the pattern may include its subject
    if predicate.subject is None:
        return subject is not _Subject.OTHER or predicate.kind is ClaimKind.PAID
    if subject is _Subject.ORDER and predicate.subject is _Subject.MONEY:
        # "pesanan dan pembayarannya sudah diterima"
        rest = _NOUNS[_Subject.OTHER].sub("", text[: match.start()]).replace("¤", "")
        return _NOUNS[_Subject.MONEY].search(rest) is not None
    if subject is None and has_aspect:
        if within(reply.mentions, clause):
            subject = _Subject.ORDER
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
        + (f", though {each.unpaid_progress}" if each.unpaid_progress else "")
        for each in orders[:3]
    )
    return "; ".join(states) or "there is no such order and no payment"


def _is_about_basket(reply: Reading, clause: Clause) -> bool:
    if _BASKET.search(clause.text):
        return True
    adds = _ADDS.search(clause.text)
    if adds is None or _subject(clause.text.replace("¤", " ")) in (
        _Subject.MONEY,
        _Subject.OTHER,
    ):
        return False
    is_unambiguous = adds[0].lower().endswith(("kan", "in", "added"))
    return bool(within(reply.mentions, clause)) or (
        is_unambiguous
        and bool(within(reply.counts, clause) or not reply.subject_words(clause, _ADDS))
    )


def _basket(reply: Reading, clause: Clause, evidence: Evidence) -> str | None:
    if removes := _REMOVES.search(clause.text):
        return _removal(reply, clause, evidence) if clause.asserts(removes.start()) else None
    adds = _ADDS.search(clause.text)
    names_basket = _BASKET.search(clause.text)
    match = adds or (names_basket and (_HOLDS.search(clause.text) or DONE.search(clause.text)))
    if not match or not clause.asserts(match.start()):
        return None
    if adds and not (_HAPPENED.search(clause.text) or _NOT_IMPERATIVE.search(clause.text)):
        return None  # an imperative: "tambahkan ke keranjang"
    baskets = [each for each in evidence.facts.orders if each.status is _S.DRAFT]
    orders = baskets or [each for each in evidence.facts.orders if each.status is _S.CONFIRMED]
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
    baskets = (each for each in evidence.facts.orders if each.status is _S.DRAFT)
    held = {line.name for basket in baskets for line in basket.lines}
    for mention in within(reply.mentions, clause)[:1]:
        names = set(map(full_name, mention.products))
        if names and names <= held and not reply.quantity(mention) and _PAST.search(clause.text):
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


def _hand_over(reply: Reading, clause: Clause, evidence: Evidence) -> str | None:
    """A hand-over ends the turn without a draft, so a draft that announces one is wrong."""
    text = clause.text
    if not STAFF.search(text) or clause.is_question or clause.has_condition:
        return None
    if match := _CONNECTS.search(text):
        sentence = reply.words_of(reply.sentence(clause))
        is_offer = _OFFERS.search(text, 0, match.start()) or _ASKS_TO_REPLY.search(sentence)
        return None if is_offer or clause.denies(match.start()) else _NOT_HANDED_OVER
    match = _FORWARDS.search(text)
    is_forwarded = match and _PAST.search(text) and clause.asserts(match.start())
    if is_forwarded or _WILL_CONTACT.search(text):
        return None if STAFF_NOTIFIED in evidence.facts.values else _NOT_HANDED_OVER
    return None
