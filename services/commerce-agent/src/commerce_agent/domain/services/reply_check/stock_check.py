"""Checks plain statements about a product or variant: its count, "ready", "habis", "tidak ada"."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence

from commerce_agent.domain.services.reply_check.clauses import Clause
from commerce_agent.domain.services.reply_check.evidence import Evidence, Problem, Topic
from commerce_agent.domain.services.reply_check.figures import find_subjects
from commerce_agent.domain.services.reply_check.mentions import (
    Mention,
    Products,
    axes,
    full_name,
    is_model_number,
    keys,
)
from commerce_agent.domain.services.reply_check.parsing import (
    STOCK_BEFORE,
    Count,
    ParsedText,
    Range,
    products_of,
    within,
)
from commerce_agent.domain.services.reply_check.scan import Span
from commerce_agent.domain.services.reply_check.vocabulary import NOT, UNIT, is_filler, words
from commerce_agent.domain.value_objects.replies import FactKind

_LEFT = words(r"left | in\sstock | remaining | available | tersisa | tersedia")
_PIECES = words(f"{UNIT} | more")
_IN_STOCK = r"""ready(?:\ssto[c]?k)? | redi | in\sstock | masih\s(?:ada|banyak|tersedia|aman)
    | still\s(?:have|available) | sto[c]?k\w*\s(?:masih\s)?(?:ada|aman|banyak) | ada\sstok\w*"""
_PREDICATE = words(
    rf"""(?P<out>habis | abis | kehabisan | kosong | (?:sold|r[au]n)\s?out | sold | unavailable
        | out\sof(?:\sstock)?)
    | (?P<in>{_IN_STOCK}) | ada | tersedia | available | punya | have | comes?\sin"""
)
_PLAIN = words(
    rf"""{_PREDICATE.pattern} | {NOT.pattern} | semua\w* | both | keduanya | lengkap | m?emang
    | kebetulan | ternyata | sementara | pilihan\w* | tipe | type | model | colou?r\w* | banyak
    | plenty | don | doesn | isn | aren | do | does | already | moment | kabar | gudang | toko"""
)
_QUALIFIES = words(
    r"""lain\w* | other\w* | kecuali | selain | except | hampir | almost | kemarin | sempat | tadi
    | depan | besok | lusa | next | tomorrow | restoc?k\w* | po | pre-?order | tanggal | tgl | jam
    | keranjang\w* | pesanan\w* | cart | basket | order | katalog | menu | mirip | pengganti\w*
    | (?<=ready\s)(?:lagi|kembali|dalam|in\s\d)"""
)
"""Words that make a statement about another time or another thing."""
_EVERY = words(r"semua\w* | all | both | keduanya | dua-duanya")
_NAMED_VALUE = re.compile(
    r"(?<![\w'/.-])(?P<size>X{1,4}[SL]|[2-6]XL|[SML])(?![\w'.]\w|\w)"
    r"|\b(?i:ukuran|size)\s(?P<sized>\d\d|(?i:x{0,4}[sl]|m|[2-6]xl))\b(?!\s?(?:[cm]m|ml|g|x))"
    r"|\b(?i:warna|colou?r|varian|rasa)\s(?P<named>[A-Z][a-z]+)"
    r"|\bwarna\s(?P<colour>hitam|putih|merah|kuning|hijau|biru|ungu|pink|oranye|cokelat)\b"
)
_ASKS_STOCK = words(r"ready | sto[c]?k\w* | masih\sada")
_TOPIC = re.compile(r"\W*(?:kalau|kalo|klo)\b", re.IGNORECASE)


def check_stock(reply: ParsedText, evidence: Evidence) -> Iterator[Problem]:
    """Yield the plain statements about stock and variants that the catalogue contradicts."""
    since = 0
    for count in reply.counts:
        if _is_stock_count(reply, count):
            products = _counted(reply, count, since) or reply.about or evidence.index.products
            since = count.end
            stocks = [each.stock for each in products if each.stock is not None]
            is_known = count.value in stocks or (bool(stocks) and count.value == sum(stocks))
            # "tinggal 39 dan 40" names sizes
            is_known |= not _PIECES.match(reply.text, count.end + 1) and any(
                str(count.value) in keys(full_name(each)) for each in products if count.value > 9
            )
            if not (is_known or evidence.has(FactKind.NUMBER, str(count.value))):
                yield _problem(reply, reply.clause_at(count), products)
    for clause in reply.clauses:
        matches = list(_PREDICATE.finditer(clause.text))
        if matches and len({bool(each["out"]) for each in matches}) == 1:
            yield from _Statement(reply, clause, matches[-1], evidence).problems()


def _is_stock_count(reply: ParsedText, count: Count) -> bool:
    clause = reply.clause_at(count)
    at, rest = count.start - clause.start, Range(count.end, clause.end)
    if clause.is_conditional(at) or clause.denies(at) or _QUALIFIES.search(clause.text):
        return False
    is_kinds = re.match(r"\s(?:ukuran|warna|varian|rasa|size)", reply.words_of(rest), re.IGNORECASE)
    before = STOCK_BEFORE.search(clause.text[:at][-80:])
    # after "stok", one unknown word is a unit
    if is_kinds or len(reply.subject_words(rest, _LEFT, _PIECES)) > bool(before and before["word"]):
        return False  # "masih ada 3 pilihan"
    is_list = len({each.name for each in products_of(within(reply.mentions, rest))}) > 1
    is_stock = _LEFT.search(reply.words_of(rest)) or before
    return bool(is_stock) and not is_list and not _EVERY.fullmatch(reply.quote(count))


def _counted(reply: ParsedText, count: Count, since: int) -> Products:
    clause = reply.clause_at(count)
    own = within(reply.mentions, Range(max(clause.start, since), count.start))
    own = own[-1:] or within(reply.mentions, Range(count.end, clause.end))[:1]
    prices = [each.end for each in reply.amounts if each.end <= count.start]
    return products_of(own or find_subjects(reply, count, max([since, *prices[-1:]]))[0])


class _Statement:
    """A clause with a word for stock, and the bare lists of names on either side of it."""

    def __init__(
        self, reply: ParsedText, clause: Clause, match: re.Match[str], evidence: Evidence
    ) -> None:
        self._reply, self._clause, self._match, self._evidence = reply, clause, match, evidence
        self._at = clause.start + match.start()
        is_denied = clause.denies(match.start()) or clause.text.startswith(" no ", match.end())
        self._affirms = bool(match["out"]) == is_denied
        self._span = self._with_lists()
        self._own = within(reply.mentions, self._span)
        text = reply.text[self._span.start : self._span.end]
        self._values = {
            each[each.lastgroup or 0]
            for each in _NAMED_VALUE.finditer(text)
            if len(each[0]) == 1 or not (is_filler(each[0].split()[-1]) or _PLAIN.search(each[0]))
        }

    def problems(self) -> Iterator[Problem]:
        if not self._is_plain():
            return
        groups, facts = self._subjects(), self._evidence.facts
        reasons = [self._contradiction(each) for each in groups]
        is_every = _EVERY.search(self._clause.text) and self._own
        if reasons and (any if is_every else all)(reasons):
            reason = next(filter(None, reasons))
            yield Problem(FactKind.NUMBER, self._reply.quote(self._span), reason, Topic.STOCK)
        is_guess = not (self._evidence.index.products or facts.knowledge) and self._match["in"]
        if is_guess and self._affirms and _ASKS_STOCK.search(self._evidence.last_message):
            yield _problem(self._reply, self._clause, frozenset())

    def _is_plain(self) -> bool:
        reply, clause, match = self._reply, self._clause, self._match
        sentence = reply.sentence(clause)
        is_bare = not self._other_words(clause)
        # "Kalau Sage L masih ready" names a topic if no consequence follows
        is_topic = is_bare and clause.end == sentence.end and _TOPIC.match(reply.words_of(sentence))
        if not (clause.is_factual(match.end()) or (is_topic and not clause.is_question)):
            return False
        if _QUALIFIES.search(clause.text) or clause.text.rstrip().endswith(":"):
            return False
        if _EVERY.search(clause.text) and _QUALIFIES.search(reply.words_of(sentence)):
            return False
        if self._affirms:
            return is_bare or bool(match["in"] and any(each.start < self._at for each in self._own))
        is_named = bool(match["out"] or self._own)
        is_alone = match["out"] or not self._other_words(Range(sentence.start, clause.start))
        return is_bare and is_named and bool(is_alone) and not within(reply.counts, clause)

    def _other_words(self, span: Span) -> frozenset[str]:
        return self._reply.subject_words(span, _NAMED_VALUE, _PLAIN)

    def _with_lists(self) -> Range:
        """Widen the clause over "Sage, Hitam dan Mocca", unless another statement may own them."""
        reply = self._reply
        same = [each for each in reply.clauses if each.sentence == self._clause.sentence]
        first = last = at = same.index(self._clause)

        def is_name(other: Clause) -> bool:
            says_more = _PREDICATE.search(other.text) or NOT.search(other.text)
            has_numbers = any((within(reply.amounts, other), within(reply.counts, other)))
            return not (says_more or has_numbers or other.is_question or self._other_words(other))

        def names_follow(other: Clause) -> bool:
            match = _PREDICATE.search(other.text)
            return bool(
                match and within(reply.mentions, Range(other.start + match.end(), other.end))
            )

        while first > 0 and is_name(same[first - 1]):
            first -= 1
        while last + 1 < len(same) and is_name(same[last + 1]):
            last += 1
        if first > 0 and names_follow(same[first - 1]):
            first = at
        is_shared = last + 1 < len(same) and _PREDICATE.search(same[last + 1].text)
        if is_shared or not names_follow(self._clause):
            last = at
        return Range(same[first].start, same[last].end)

    def _subjects(self) -> list[Products]:
        """Return all variants of each product that the statement may be about."""
        reply, index = self._reply, self._evidence.index
        earlier = within(reply.mentions, Range(0, self._span.start))[::-1]
        asked = (each for text in self._evidence.customer[:3] for each in text.mentions[::-1])
        named = [each for each in self._own if self._is_name(each)]
        if not (named or self._own or self._values):  # "Ready kak!"
            products = products_of(earlier[:1]) or reply.about | products_of(reply.mentions[:1])
        elif named:
            products = products_of([each for each in named if each.start < self._at][-1:] or named)
        else:
            context = [each for each in earlier if self._is_name(each)][:1]
            products = products_of(context) or reply.about or products_of([*asked][:1])
            own = products_of(self._own)
            if not {each.name for each in own} & {each.name for each in products}:
                products = own or products or index.products  # another product's colour
        names = sorted({each.name for each in products})
        return [frozenset(each for each in index.products if each.name == name) for name in names]

    def _is_name(self, mention: Mention) -> bool:
        mentioned = keys(self._reply.quote(mention))
        return not mention.products or any(mentioned & keys(each.name) for each in mention.products)

    def _contradiction(self, variants: Products) -> str | None:
        reply, product = self._reply, min(variants, key=full_name)
        named = _named_values(reply, self._own, variants)
        is_every = bool(_EVERY.search(self._clause.text))
        elsewhere = _named_values(reply, reply.mentions, variants)
        if not (self._own or self._values):  # "Semua ukuran ready", "XL Rp199.000 (habis)"
            before = within(reply.mentions, Range(0, self._at))
            named = elsewhere if is_every else _named_values(reply, before[-1:], variants)
        for text in self._evidence.customer[:1]:
            asked = _named_values(text, text.mentions, variants)
            named |= {axis: asked[axis] for axis in asked.keys() - elsewhere.keys()}
        meant = frozenset(
            each
            for each in variants
            if all(n not in named or value in named[n] for n, value in enumerate(axes(each)))
        )
        if (missing := self._missing(variants)) or not meant:
            offered = ", ".join(sorted(each.variant for each in variants)[:40])
            reason = f"{product.name} has no {missing or 'such variant'}; it has {offered}"
            return reason if self._affirms and product.variant and (missing or self._own) else None
        later = reply.masked[self._clause.end : reply.sentence(self._clause).end]
        is_listing = any(each.start > self._at for each in self._own) and not is_every
        is_taken_back = any(each["out"] for each in _PREDICATE.finditer(later)) or NOT.search(later)
        if self._affirms and not self._match["in"] and (is_listing or is_taken_back):
            return None  # "ada ukuran M dan L" says that they exist, not that they are in stock
        agree = {each: each.in_stock in (self._affirms, None) for each in meant}
        by_value = defaultdict(list)
        for each in meant:
            for value in enumerate(axes(each)):
                by_value[value].append(agree[each])
        if is_every:  # without a colour, it may be about any one
            is_open = not self._own if named else len(axes(product)) > 1
            holds = any(map(all, by_value.values())) if is_open else all(agree.values())
        else:
            own = _named_values(reply, self._own, variants)
            availability = (by_value.get((n, value), [True]) for n in own for value in own[n])
            holds = any(agree.values()) and all(map(any, availability))
            if not self._affirms and own and self._is_whole(variants, named):
                holds = all(agree.values())
        wrong = frozenset(each for each in meant if not agree[each])
        return None if holds else _problem(reply, self._clause, wrong).reason

    def _is_whole(self, variants: Products, named: dict[int, set[str]]) -> bool:
        """Check that no text of the chat narrows a colour down to a size, or a size to a colour."""
        texts = (self._reply, *self._evidence.customer)
        others = {n for each in texts for n in _named_values(each, each.mentions, variants)}
        is_alone = len(self._reply.clauses) == 1 and not self._evidence.facts.orders
        return is_alone and others <= named.keys()

    def _missing(self, variants: Products) -> str:
        """Return a size, colour or model that the statement names and the product lacks."""
        reply = self._reply
        texts = (f"{full_name(each)} {each.description} {each.surcharges}" for each in variants)
        known = keys(" ".join(set(texts)))
        foreign = (each for each in self._own if not each.products & variants)
        others = (reply.quote(each) for each in foreign if not self._is_name(each))
        mentioned = {*self._values, *others}
        for each in self._own:  # "iPhone 15" among variants "iPhone 13" and "iPhone 14"
            number = re.match(r" ([A-Z]?\d+\w?)\b", reply.text[each.end :])
            if number:  # after a product's name, bare digits may be a quantity
                names = (full_name(v) if number[1][0].isalpha() else v.variant for v in variants)
                mentioned |= {number[1]} if is_model_number(reply.quote(each), names) else set()
        return ", ".join(sorted(each for each in mentioned if not keys(each) <= known))


def _named_values(
    text: ParsedText, mentions: Sequence[Mention], variants: Products
) -> dict[int, set[str]]:
    """Return the values of a product's axes that the mentions name, by axis."""
    named = defaultdict(set)
    for mention in mentions:
        mentioned = keys(text.quote(mention))
        for each in mention.products & variants:
            for axis, value in enumerate(axes(each)):
                if (mentioned - keys(each.name)) & keys(value):
                    named[axis].add(value)
    return dict(named)


def _problem(reply: ParsedText, clause: Clause, products: Products) -> Problem:
    known = sorted((each for each in products if each.in_stock is not None), key=full_name)[:3]
    stock = "; ".join(
        f"{full_name(each)} is made to order: it has no count and never sells out"
        if each.is_made_to_order
        else f"{full_name(each)} has {each.stock} in stock"
        for each in known
    )
    reason = stock or "no tool gave this stock; look it up"
    return Problem(FactKind.NUMBER, reply.quote(clause), reason, Topic.STOCK)
