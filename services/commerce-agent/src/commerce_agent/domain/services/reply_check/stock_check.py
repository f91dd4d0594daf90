"""Checks what a reply says about stock: counts, "available" and "sold out"."""

import re
from collections.abc import Iterator

from commerce_agent.domain.services.reply_check.clauses import Clause
from commerce_agent.domain.services.reply_check.evidence import Evidence, Problem, Topic
from commerce_agent.domain.services.reply_check.figures import find_subjects
from commerce_agent.domain.services.reply_check.mentions import Products, full_name
from commerce_agent.domain.services.reply_check.reading import (
    Count,
    Range,
    Reading,
    products_of,
    within,
)
from commerce_agent.domain.services.reply_check.vocabulary import MASKS, NOT, UNIT, words
from commerce_agent.domain.value_objects.replies import FactKind

_FLAGS = re.IGNORECASE | re.VERBOSE
_STOCK_BEFORE = re.compile(
    rf"""\b(?: (?:stok|stock|persediaan)(?:nya)?[\s:]+(?:[\w{MASKS}]+\s){{0,4}}
        | (?:sisa(?:nya)?|tersisa|tinggal|masih\s(?:ada|punya)|tersedia|ready|down\sto|available
            |(?:cuma|hanya)\s(?:ada|punya)|we(?:'ve|\s(?:still|only))?\s(?:have|got))
          [\s:]+(?:(?:sekitar|only|just|about|ada)\s)? )\Z""",
    _FLAGS,
)
_STOCK_AFTER = words(r"left | in\sstock | remaining | available | tersisa | tersedia")
_PIECES = re.compile(rf"\s?(?:{UNIT}\b|more\b)?(?:\sof\b)?", _FLAGS)
_IN_STOCK = words(
    r"""ready | redi | tersedia | available | in\sstock | masih\s(?:ada|banyak) | still\shave
    | sto[c]?k\w*\s(?:masih\s)?(?:ada|aman|banyak) | ada\sstok\w* | plenty
    | (?<=■\s)ada(?=(?:\s(?:kok|dong|nih|ya|kak|bang|gan|sis|bu|pak))*\W*\Z)"""
)
_SOLD_OUT = words(
    r"habis | abis | kehabisan | kosong | (?:sold|r[au]n)\s?out | out\sof(?:\sstock)? | unavailable"
)
_STOCK_WORD = words(r"sto[c]?k\w* | sisa\w* | tersisa | ready")
_KINDS = words(
    r"pilihan | ukuran | varian | rasa | warna | jenis | macam | model | kinds? | sizes?"
)
_EVERY = words(r"semua\w* | all | both | keduanya | dua-duanya")
_ASKS_STOCK = words(r"ready | sto[c]?k\w* | masih\sada")
_BASKET = words(r"keranjang\w* | pesanan\w* | cart | basket | order")


def check_stock(reply: Reading, evidence: Evidence) -> Iterator[Problem]:
    """Yield the statements about stock that the catalogue does not support."""
    since = 0
    for count in reply.counts:
        if _is_stock_count(reply, count):
            products = _counted(reply, count, since) or reply.about or evidence.index.products
            since = count.end
            stocks = [each.stock for each in products if each.stock is not None]
            is_known = count.value in stocks or (bool(stocks) and count.value == sum(stocks))
            if not (is_known or evidence.has(FactKind.NUMBER, str(count.value))):
                yield _problem(reply, reply.clause_at(count), products)
    for clause in reply.clauses:
        yield from _check_availability(reply, clause, evidence)


def _is_stock_count(reply: Reading, count: Count) -> bool:
    clause = reply.clause_at(count)
    at = count.start - clause.start
    if clause.supposes(at) or clause.denies(at) or _BASKET.search(clause.text):
        return False
    if _EVERY.fullmatch(reply.quote(count)):
        return False
    pieces = _PIECES.match(reply.masked, count.end)
    assert pieces is not None
    rest = Range(pieces.end(), max(clause.end, pieces.end()))
    has_unit = bool(pieces[0].strip())
    others = reply.subject_words(rest, _STOCK_AFTER)
    if not has_unit and (len(others) > 1 or _KINDS.search(reply.words_of(rest))):
        return False  # "masih ada 3 pilihan"
    if not has_unit and others:  # an unknown word is a unit only after a word for stock
        return _STOCK_WORD.search(clause.text, 0, at) is not None
    if has_unit and clause.text[:at].strip().lower() == "ada":
        return _IN_STOCK.search(reply.words_of(reply.sentence(clause))) is not None
    if _STOCK_AFTER.search(reply.words_of(rest)):
        return True
    if not has_unit and len({each.name for each in products_of(within(reply.mentions, rest))}) > 1:
        return False  # "we have 3 croissants: …"
    return _STOCK_BEFORE.search(clause.text, max(0, at - 80), at) is not None


def _counted(reply: Reading, count: Count, since: int) -> Products:
    clause = reply.clause_at(count)
    if not within(reply.mentions, Range(clause.start, count.start)) and (
        after := within(reply.mentions, Range(count.end, clause.end))
    ):
        return after[0].products
    own = within(reply.mentions, Range(max(clause.start, since), count.start))
    if own and own[-1].is_variant:
        return own[-1].products
    prices = [each.end for each in reply.amounts if each.end <= count.start]
    return products_of(find_subjects(reply, count, max([since, *prices[-1:]]))[0])


def _check_availability(reply: Reading, clause: Clause, evidence: Evidence) -> Iterator[Problem]:
    sold_out = _SOLD_OUT.search(clause.text)
    match = sold_out or _IN_STOCK.search(clause.text)
    if match is None or not clause.is_factual(match.end()):
        return
    is_available = (sold_out is None) != clause.denies(match.start())
    says_more = bool(reply.subject_words(clause, _SOLD_OUT, _IN_STOCK, NOT, _EVERY))
    own = within(reply.mentions, clause)
    if says_more and not (is_available and any(each.is_full for each in own)):
        return  # "QRIS tersedia", "ukuran jumbo tidak tersedia"
    if not is_available and within(reply.counts, clause):
        return  # "10 pcs tidak tersedia"
    products = _described(reply, clause, clause.start + match.start())
    agree = [each.in_stock == is_available for each in products if each.in_stock is not None]
    if agree:
        if not (all(agree) if _EVERY.search(clause.text) else any(agree)):
            yield _problem(reply, clause, products)
    elif is_available and _is_unchecked(evidence):
        yield _problem(reply, clause, products)


def _is_unchecked(evidence: Evidence) -> bool:
    """Check whether the customer asked about stock and the model has looked nothing up."""
    facts = evidence.facts
    return not (facts.products or facts.knowledge) and bool(
        _ASKS_STOCK.search(evidence.last_message)
    )


def _described(reply: Reading, clause: Clause, at: int) -> Products:
    """Return the products that a word such as "habis" can refer to."""
    if own := within(reply.mentions, clause):
        before = [each for each in own if each.start < at]
        return (before[-1] if before else own[0]).products
    later = within(reply.mentions, Range(clause.end, len(reply.text)))
    earlier = within(reply.mentions, Range(0, clause.start))
    line = within(earlier, Range(reply.text.rfind("\n", 0, at) + 1, at))
    if line:  # "**Kopi** - Panas Rp18.000 · Dingin Rp20.000 (habis)"
        return products_of(line[-1:] if line[-1].is_full else line)
    return products_of(earlier[-1:]) or reply.about | products_of(later[:1])


def _problem(reply: Reading, clause: Clause, products: Products) -> Problem:
    known = sorted((each for each in products if each.in_stock is not None), key=full_name)[:3]
    stock = "; ".join(
        f"{full_name(each)} is made to order: it has no count and never sells out"
        if each.is_made_to_order
        else f"{full_name(each)} has {each.stock} in stock"
        for each in known
    )
    reason = stock or "no tool gave this stock; look it up"
    return Problem(FactKind.NUMBER, reply.quote(clause), reason, Topic.STOCK)
