"""Checks plain statements about a product or variant: its count, "ready", "habis", "tidak ada"."""

import re
from collections.abc import Iterator, Sequence

from commerce_agent.domain.services.reply_check.clauses import Clause
from commerce_agent.domain.services.reply_check.evidence import Evidence, Problem, Topic
from commerce_agent.domain.services.reply_check.figures import find_subjects
from commerce_agent.domain.services.reply_check.mentions import Mention, Products, full_name, keys
from commerce_agent.domain.services.reply_check.parsing import (
    STOCK_BEFORE,
    ParsedText,
    Range,
    products_of,
    within,
)
from commerce_agent.domain.services.reply_check.scan import Span
from commerce_agent.domain.services.reply_check.stock_claim import (
    StockClaim,
    describe_stock,
    names_product,
)
from commerce_agent.domain.services.reply_check.vocabulary import NOT, UNIT, is_filler, words
from commerce_agent.domain.services.text.measures import Count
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
            if count.is_measure and not any(product.unit.name for product in products):
                continue  # a size
            stocks = [each.stock for each in products if each.stock is not None]
            is_known = bool(stocks) and count.value in (*stocks, round(sum(stocks), 3))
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
    at = count.start - clause.start
    rest = Range(count.end, clause.end)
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
        self._reply = reply
        self._clause = clause
        self._match = match
        self._evidence = evidence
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

        claim = self._claim()
        reasons = [claim.contradiction(variants) for variants in self._subjects()]
        is_every = claim.is_about_all and self._own
        if reasons and (any if is_every else all)(reasons):
            reason = next(filter(None, reasons))
            yield Problem(FactKind.NUMBER, self._reply.quote(self._span), reason, Topic.STOCK)

        facts = self._evidence.facts
        is_guess = not (self._evidence.index.products or facts.knowledge) and self._match["in"]
        if is_guess and self._affirms and _ASKS_STOCK.search(self._evidence.last_message):
            yield _problem(self._reply, self._clause, frozenset())

    def _is_plain(self) -> bool:
        reply = self._reply
        clause = self._clause
        match = self._match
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
        catalogue = self._evidence.index.products
        names = sorted(_names(self._subject_variants()))
        return [
            frozenset(variant for variant in catalogue if variant.name == name) for name in names
        ]

    def _subject_variants(self) -> Products:
        reply = self._reply
        earlier = within(reply.mentions, Range(0, self._span.start))
        if not (self._own or self._values):  # "Ready kak!"
            return products_of(earlier[-1:]) or reply.about | products_of(reply.mentions[:1])

        named = [mention for mention in self._own if names_product(reply, mention)]
        if named:
            before_stock_word = [mention for mention in named if mention.start < self._at]
            return products_of(before_stock_word[-1:] or named)

        discussed = self._discussed_variants(earlier)
        own = products_of(self._own)
        if _names(own) & _names(discussed):
            return discussed
        return own or discussed or self._evidence.index.products  # another product's colour

    def _discussed_variants(self, earlier: Sequence[Mention]) -> Products:
        """Return what the reply named last, or else what the customer did."""
        reply = self._reply
        named = [mention for mention in earlier if names_product(reply, mention)]
        recent = self._evidence.customer[:3]
        asked = [text.mentions[-1] for text in recent if text.mentions]
        return products_of(named[-1:]) or reply.about or products_of(asked[:1])

    def _claim(self) -> StockClaim:
        return StockClaim(
            reply=self._reply,
            evidence=self._evidence,
            position=self._at,
            mentions=self._own,
            values=self._values,
            affirms=self._affirms,
            is_about_all=self._is_about_all(),
            is_about_existence=self._is_about_existence(),
        )

    def _is_about_all(self) -> bool:
        return bool(_EVERY.search(self._clause.text))

    def _is_about_existence(self) -> bool:
        if not self._affirms or self._match["in"]:
            return False

        names_follow = any(mention.start > self._at for mention in self._own)
        if names_follow and not self._is_about_all():
            return True

        sentence = self._reply.sentence(self._clause)
        later = self._reply.masked[self._clause.end : sentence.end]
        is_sold_out_later = any(match["out"] for match in _PREDICATE.finditer(later))
        return is_sold_out_later or bool(NOT.search(later))


def _names(variants: Products) -> set[str]:
    return {variant.name for variant in variants}


def _problem(reply: ParsedText, clause: Clause, products: Products) -> Problem:
    return Problem(FactKind.NUMBER, reply.quote(clause), describe_stock(products), Topic.STOCK)
