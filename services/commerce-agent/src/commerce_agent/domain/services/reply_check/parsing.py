"""The structure of a text: its clauses, the products that they mention, amounts and counts."""

import re
from bisect import bisect_right
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import filterfalse

from commerce_agent.domain.services.reply_check.clauses import Clause, split_clauses
from commerce_agent.domain.services.reply_check.mentions import Mention, ProductIndex, Products
from commerce_agent.domain.services.reply_check.scan import MASK, Span, mask, scan
from commerce_agent.domain.services.reply_check.vocabulary import (
    AMOUNT_MASK,
    MASKS,
    UNIT,
    content_words,
)
from commerce_agent.domain.services.text.measures import Count
from commerce_agent.domain.value_objects.catalogue.units import Units

_WORDS_BEFORE = 9
_WORDS_AFTER = 5
_FLAGS = re.IGNORECASE | re.VERBOSE
_NOT_A_COUNT = re.compile(
    r"""[.:/]\d | \s?(?:% | (?:persen|menit|jam|hari|minggu|bulan|tahun|minutes?|mins?|hours?|days?
    |weeks?|km|ml|gr?|gram|kg|cm|oz|am|pm|wib|pagi|siang|sore|malam)\b)""",
    _FLAGS,
)
_LABEL = re.compile(
    r"(?:\b(?:jam|pukul|no|nomor|tanggal|tgl|the|this|that|which)\.?\s|\d:)\Z", _FLAGS
)
_LIST_NUMBER = re.compile(r"^\W{0,3}(\d{1,2})[.)\]]\s", re.MULTILINE)
_DOZEN = re.compile(r"\s?(?:lusin|dozen)\b", _FLAGS)
_COUNT_WORDS = re.compile(r"\b(?:selusin|a\sdozen|(?P<two>sepasang|keduanya|both))\b", _FLAGS)
_BEFORE_NAME = re.compile(rf"\s?[x×]?\s?(?:(?:lusin|dozen|{UNIT})\s)?(?:of\s)?(?:the\s)?", _FLAGS)
STOCK_BEFORE = re.compile(
    rf"""\b(?: (?P<word>stok|stock|persediaan)(?:nya)?[\s:]+(?:[\w{MASKS}]+\s){{0,4}}
        | (?:sisa(?:nya)?|tersisa|tinggal|masih\s(?:ada|punya)|tersedia|ready|available
            |(?:cuma|hanya)\s(?:ada|punya)|we(?:'ve|\s(?:still|only))?\s(?:have|got))
          [\s:]+(?:(?:sekitar|only|just|about|ada)\s)? )\Z""",
    _FLAGS,
)
_PIECES_AFTER = re.compile(rf"\s(?:{UNIT}|left|in\sstock)\b", _FLAGS)
_CONTENT_BEFORE = re.compile(r"(?:\b(?:(?:ber)?isi(?:nya)?|of|holds|contains)\s|[@=]\s?)\Z", _FLAGS)
_PRICE_WORD = re.compile(r"harga|price|cost|@", _FLAGS)
_AFTER_NAME = re.compile(r"(?:nya)?[\s:(-]{0,3}(?:[x×]\s?|sebanyak\s)?", _FLAGS)


class ParsedText:
    """A text read against the products of a turn. All offsets refer to ``text``."""

    def __init__(
        self, text: str, index: ProductIndex, currency: str, about: Products = frozenset()
    ) -> None:
        """``about`` holds the products that the text is about until it names one."""
        self.about = about
        self.scan = found = scan(text, currency)
        self.text = found.text
        self._stocks = {each.stock for each in index.products}
        names = index.find(found.text, about)  # "4K" is no amount in "Monitor 4K"
        digits = (each for each in found.amounts if found.text[each.start].isdigit())
        inner = [e for e in digits for n in names if n.start < e.start < e.end <= n.end]
        definite = [each for each in found.amounts if not (each.is_bare or each in inner)]
        suffixes = (index.measures.per_unit(found.text, amount.end) for amount in definite)
        self.per_units = {suffix.start: suffix for suffix in suffixes if suffix}
        """The units of prices, by the end of their amounts."""
        prices: list[Span] = [*definite, *self.per_units.values()]
        self.mentions = index.find(mask(found.text, prices), about) if prices else names
        named = mask(found.text, self.mentions)
        self._list_numbers = {match.start(1) for match in _LIST_NUMBER.finditer(found.text)}
        amounts = [
            each
            for each in _outermost(found.amounts)
            if named[each.start] != MASK and each.start not in self._list_numbers
        ]
        large = [count for each in amounts if (count := self._large_count(each))]
        self.amounts = [each for each in amounts if not within(large, each)]
        hidden: list[Span] = [*found.codes, *found.long_numbers]
        names = [each for each in self.mentions if each.is_full]
        self.masked = mask(mask(found.text, [*hidden, *names]), self.amounts, AMOUNT_MASK)
        """``text`` without amounts, codes and product names, whose words claim nothing."""
        self._rest = mask(mask(self.masked, self.mentions), self.per_units.values())
        measures = list(filter(self._is_count, index.measures.find(mask(self._rest, large))))
        self._rest = mask(self._rest, measures)
        self.clauses = split_clauses(self.masked)
        self._starts = [each.start for each in self.clauses]
        self._contents = {product.holds for product in index.products if product.holds}
        counts = filterfalse(self._is_content, {*self._counts(), *large, *measures})
        self.counts = sorted(counts, key=lambda each: each.start)

    def clause_at(self, span: Span) -> Clause:
        return self.clauses[max(0, bisect_right(self._starts, span.start) - 1)]

    def sentence(self, clause: Clause) -> Span:
        """Return the span of a clause's sentence."""
        same = [each for each in self.clauses if each.sentence == clause.sentence]
        return Range(same[0].start, same[-1].end)

    def words_of(self, span: Span) -> str:
        """Return a span's words, with amounts and names masked."""
        return self.masked[span.start : span.end]

    def quote(self, span: Span) -> str:
        return self.text[span.start : span.end].strip()[:80]

    def around(self, span: Span) -> str:
        """Return a span with the nearest words of its sentence."""
        sentence = self.sentence(self.clause_at(span))
        before = self.text[sentence.start : span.start].split(" ")[-_WORDS_BEFORE:]
        after = self.text[span.end : sentence.end].split(" ")[:_WORDS_AFTER]
        return f"{' '.join(before)}{self.text[span.start : span.end]}{' '.join(after)}".strip()

    def subject_words(self, span: Span, *without: re.Pattern[str]) -> frozenset[str]:
        """Return what a span speaks of besides products, amounts and the given words."""
        text = self._rest[span.start : span.end]
        for pattern in without:
            text = pattern.sub(" ", text)
        return content_words(text)

    def quantity(self, mention: Mention) -> Units | None:
        """Return the count that stands next to a name: "2 donat", "donat x2"."""
        return next(iter(self.quantities(mention)), None)

    def quantities(self, mention: Mention) -> tuple[Units, ...]:
        """Return the counts right before and right after a name, in that order."""
        before = (
            count
            for count in self.counts
            if count.end <= mention.start
            and _BEFORE_NAME.fullmatch(self.text, count.end, mention.start)
        )
        after = (
            count
            for count in self.counts
            if count.start >= mention.end
            and _AFTER_NAME.fullmatch(self.text, mention.end, count.start)
        )
        return tuple(count.value for count in (*before, *after))

    def _large_count(self, number: Span) -> Count | None:
        """Read "stok 1.200" and "1.000 pcs" as counts, although they are written like amounts."""
        digits = re.sub(r"[.,](?=\d{3})", "", self.quote(number))
        before = self.text[max(0, number.start - 40) : number.start]
        if not digits.isdecimal() or _PRICE_WORD.search(before[-20:]):
            return None
        is_named = any(each.start == number.end + 1 for each in self.mentions)
        is_pieces = _PIECES_AFTER.match(self.text, number.end) or (is_named and int(digits) < 5000)
        match = STOCK_BEFORE.search(before)
        is_stock = match and (match["word"] or int(digits) in self._stocks)
        return Count(number.start, number.end, int(digits)) if is_stock or is_pieces else None

    def _is_content(self, count: Count) -> bool:
        """Check for the 40 of "1 dus isi 40", which is neither ordered nor in stock."""
        if count.value not in self._contents:
            return False
        return bool(_CONTENT_BEFORE.search(self.text, max(0, count.start - 12), count.start))

    def _is_count(self, number: Span) -> bool:
        """Check that a number is no time, size or position in a list."""
        return not (
            number.start in self._list_numbers
            or _NOT_A_COUNT.match(self._rest, number.end)
            or _LABEL.search(self._rest, max(0, number.start - 9), number.start)
        )

    def _counts(self) -> Iterator[Count]:
        text = self._rest
        for number in self.scan.numbers:
            start = number.start
            end = number.end
            if (
                text[start] in (MASK, AMOUNT_MASK)
                or text[max(0, start - 2) : end] == f"{MASK} one"  # "the large one"
                or not self._is_count(number)
            ):
                continue
            value = number.value * 12 if _DOZEN.match(text, end) else number.value
            if value == int(value):
                yield Count(start, end, int(value))
        for match in _COUNT_WORDS.finditer(text):
            yield Count(*match.span(), 2 if match["two"] else 12)


@dataclass(frozen=True, slots=True)
class Range:
    start: int
    end: int


def within[S: Span](spans: Iterable[S], outer: Span) -> list[S]:
    """Return the spans that start inside another."""
    return [each for each in spans if outer.start <= each.start < outer.end]


def products_of(mentions: Iterable[Mention]) -> Products:
    return frozenset(product for each in mentions for product in each.products)


def _outermost[S: Span](spans: Iterable[S]) -> Iterator[S]:
    """Sort spans and drop those inside another: "Rp 50" is also found in "Rp 50 000"."""
    end = 0
    for span in sorted(spans, key=lambda each: (each.start, -each.end)):
        if span.end > end:
            end = span.end
            yield span
