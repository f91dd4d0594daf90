"""Raises a doubt about a plain statement of stock or of a variant that the catalogue contradicts.

What a statement is about is a guess from its wording, so none is vetoed. The checking model judges
every other statement about stock without a hint.
"""

import re
from collections.abc import Iterable, Iterator, Sequence

from commerce_agent.domain.services.reply_check.clauses import Clause
from commerce_agent.domain.services.reply_check.evidence import Evidence, Problem, Topic
from commerce_agent.domain.services.reply_check.mentions import (
    Mention,
    Products,
    full_name,
    is_model_number,
    keys,
)
from commerce_agent.domain.services.reply_check.parsing import (
    STOCK_BEFORE,
    ParsedText,
    Range,
    products_of,
    within,
)
from commerce_agent.domain.services.reply_check.scan import Span
from commerce_agent.domain.services.reply_check.vocabulary import NOT, UNIT, is_filler, words
from commerce_agent.domain.services.text.measures import Count
from commerce_agent.domain.value_objects.replies import FactKind, ProductFact
from llm_worker.domain.services.doubts import Doubt, DoubtKind

_MAX_LISTED = 6
_LEFT = words(r"left | in\sstock | remaining | available | tersisa | tersedia")
_PIECES = words(f"{UNIT} | more")
_PREDICATE = words(
    r"""(?P<out>habis | abis | kehabisan | kosong | (?:sold|r[au]n)\s?out | sold | unavailable
        | out\sof(?:\sstock)?)
    | (?P<in>ready(?:\ssto[c]?k)? | redi | in\sstock | masih\s(?:ada|banyak|tersedia|aman)
        | still\s(?:have|available) | sto[c]?k\w*\s(?:masih\s)?(?:ada|aman|banyak) | ada\sstok\w*)
    | ada | tersedia | available | punya | have | comes?\sin"""
)
_EVERY = words(r"semua\w* | all | both | keduanya | dua-duanya")
_PLAIN = words(
    rf"""{_PREDICATE.pattern} | {NOT.pattern} | {_EVERY.pattern} | m?emang | kebetulan | ternyata
    | tipe | colou?r\w* | banyak | plenty | don | doesn | isn | aren | do | does"""
)
_QUALIFIES = words(
    r"""lain\w* | other\w* | kecuali | selain | except | hampir | almost | kemarin | sempat | tadi
    | depan | besok | lusa | next | tomorrow | restoc?k\w* | po | pre-?order | tanggal | tgl | jam
    | keranjang\w* | pesanan\w* | cart | basket | order | katalog | menu | mirip | pengganti\w*
    | (?<=ready\s)(?:lagi|kembali|dalam|in\s\d) | (?:sisanya|selebihnya)(?!\D*\d)"""
)
"""Words that make a statement about another time or another thing."""
_NAMED_VALUE = re.compile(
    r"(?<![\w'/.-])(?P<size>X{1,4}[SL]|[2-6]XL|[SML])(?![\w'.]\w|\w)"
    r"|\b(?i:ukuran|size)\s(?P<sized>\d\d|(?i:x{0,4}[sl]|m|[2-6]xl))\b(?!\s?(?:[cm]m|ml|g|x))"
    r"|\b(?i:warna|colou?r|varian|rasa)\s(?P<named>[A-Z][a-z]+)"
    r"|\bwarna\s(?P<colour>hitam|putih|merah|kuning|hijau|biru|ungu|pink|oranye|cokelat)\b"
)
_ASKS_STOCK = words(r"ready | sto[c]?k\w* | masih\sada")
_TOPIC = re.compile(r"\W*(?:kalau|kalo|klo)\b", re.IGNORECASE)


def check_stock(reply: ParsedText, evidence: Evidence) -> Iterator[Problem]:
    """Yield a doubt for each count or plain statement that seems to contradict the catalogue."""
    for span, fact in (*_wrong_counts(reply, evidence), *_wrong_statements(reply, evidence)):
        quoted = reply.quote(span)
        doubt = Doubt(DoubtKind.STOCK, quoted, f"{fact}.")
        yield Problem(FactKind.NUMBER, quoted, fact, Topic.STOCK, doubt)


def _wrong_counts(reply: ParsedText, evidence: Evidence) -> Iterator[tuple[Span, str]]:
    for count in filter(lambda each: _is_stock_count(reply, each), reply.counts):
        clause = reply.clause_at(count)
        earlier = within(reply.mentions, Range(0, count.start))
        named = within(earlier, clause)[-1:] or within(reply.mentions, clause)[:1]
        if not named:  # a description between a name and its count may mention other products
            named = within(earlier, reply.sentence(clause)) or earlier[-1:]
        products = products_of(named) or reply.about or evidence.index.products
        if count.is_measure and not any(product.unit.name for product in products):
            continue  # a size

        stocks = [each.stock for each in products if each.stock is not None]
        is_stock = bool(stocks) and count.value in (*stocks, round(sum(stocks), 3))
        is_size = any(str(count.value) in keys(full_name(each)) for each in products)
        is_size &= count.value > 9 and not _PIECES.match(reply.text, count.end + 1)
        if not (is_stock or is_size or evidence.has(FactKind.NUMBER, str(count.value))):
            yield clause, _describe_stock(products)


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


def _wrong_statements(reply: ParsedText, evidence: Evidence) -> Iterator[tuple[Span, str]]:
    stating = [clause for clause in reply.clauses if _PREDICATE.search(clause.text)]
    since = 0
    for clause in stating:
        matches = list(_PREDICATE.finditer(clause.text))
        match = matches[-1]
        span = _with_list(reply, clause, match)
        earlier = within(reply.mentions, Range(since, span.start))
        since = span.end
        is_denied = clause.denies(match.start()) or clause.text.startswith(" no ", match.end())
        affirms = bool(match["out"]) == is_denied
        is_mixed = len({bool(each["out"]) for each in matches}) > 1
        if is_mixed or not _is_plain(reply, clause, match, affirms=affirms):
            continue

        if missing := _missing_variant(reply, span, evidence):
            if affirms:
                yield span, missing
        elif not evidence.index.products:
            is_asked = _ASKS_STOCK.search(evidence.last_message) and not evidence.facts.knowledge
            if affirms and match["in"] and is_asked:
                yield span, _describe_stock(())
        elif not affirms or match["in"] or not _only_lists(reply, clause, match, stating):
            # What she asked about fills in a size or colour, unless the reply contrasts variants.
            asked = [reply.about] if len(stating) == 1 else []
            context = [*(each.products for each in reversed(earlier)), *asked]
            if wrong := _contradicting(reply, span, context, affirms=affirms):
                yield span, _describe_stock(wrong)


def _contradicting(
    reply: ParsedText, span: Span, context: Sequence[Products], *, affirms: bool
) -> list[ProductFact]:
    """Return the variants of the first mention for which a statement cannot be true.

    A mention is narrowed by the others ("Sage ready ukuran M dan L"), and then by ``context``.
    """
    named = [each.products for each in within(reply.mentions, span)]
    if not affirms and named and not frozenset.intersection(*named):
        return []  # perhaps a combination that does not exist
    says_all = bool(_EVERY.search(reply.words_of(span)))
    is_flat_denial = not (affirms or reply.about or reply.clauses[1:])
    for variants in named or context[:1]:
        for other in named if named and says_all else (*named, *context):
            variants = variants & other or variants
        wrong = [each for each in variants if each.in_stock is (not affirms)]
        if wrong and (says_all or is_flat_denial or len(wrong) == len(variants)):
            return wrong
    return []


def _is_plain(reply: ParsedText, clause: Clause, match: re.Match[str], *, affirms: bool) -> bool:
    """Check that a clause states something as a fact, now, and of nothing but products."""
    sentence = reply.sentence(clause)
    is_bare = not _other_words(reply, clause)
    # "Kalau Sage L masih ready" names a topic if no consequence follows
    is_topic = is_bare and clause.end == sentence.end and _TOPIC.match(reply.words_of(sentence))
    if not (clause.is_factual(match.end()) or (is_topic and not clause.is_question)):
        return False
    scope = reply.words_of(sentence) if _EVERY.search(clause.text) else clause.text
    if _QUALIFIES.search(scope) or clause.text.rstrip().endswith(":"):
        return False
    if affirms:
        subject = within(reply.mentions, Range(clause.start, clause.start + match.start()))
        return is_bare or bool(match["in"] and subject)
    is_named = match["out"] or within(reply.mentions, clause)
    is_alone = match["out"] or not _other_words(reply, Range(sentence.start, clause.start))
    return bool(is_bare and is_named and is_alone) and not within(reply.counts, clause)


def _only_lists(
    reply: ParsedText, clause: Clause, match: re.Match[str], stating: Sequence[Clause]
) -> bool:
    """Check for "ada ukuran M dan L" or "ada, tapi habis", which say only that goods exist."""
    return _names_follow(reply, clause, match) or any(
        other.sentence == clause.sentence and other.start > clause.start for other in stating
    )


def _names_follow(reply: ParsedText, clause: Clause, match: re.Match[str]) -> bool:
    return bool(within(reply.mentions, Range(clause.start + match.end(), clause.end)))


def _other_words(reply: ParsedText, span: Span) -> frozenset[str]:
    return reply.subject_words(span, _NAMED_VALUE, _PLAIN)


def _with_list(reply: ParsedText, clause: Clause, match: re.Match[str]) -> Span:
    """Widen "ready ukuran M" over ", L dan XL", unless a later statement may own those."""
    end = clause.end
    later = within(reply.clauses, Range(clause.end, reply.sentence(clause).end))
    for other in later if _names_follow(reply, clause, match) else ():
        if _PREDICATE.search(other.text) or NOT.search(other.text):
            return clause
        if other.is_question or _other_words(reply, other):
            break
        end = other.end
    return Range(clause.start, end)


def _missing_variant(reply: ParsedText, span: Span, evidence: Evidence) -> str | None:
    """Say so if a span names a size, colour or model that none of the discussed products has."""
    mentions = within(reply.mentions, Range(0, span.end))
    whole = [each for each in mentions if _is_name(reply, each)]
    own = within(whole, span)
    catalogue = evidence.index.products
    names = {each.name for each in products_of(own or whole[-1:]) or reply.about or catalogue}
    variants = [each for each in catalogue if each.name in names]
    if not variants or not all(each.variant for each in variants):
        return None

    text = reply.text[span.start : span.end]
    values = {each[each.lastgroup or 0] for each in _NAMED_VALUE.finditer(text)}
    values = {each for each in values if len(each) == 1 or not is_filler(each)}
    for mention in within(mentions, span):  # the 15 of "iPhone 15", among iPhone 13 and iPhone 14
        number = re.match(r" (([A-Z])?\d+\w?)\b", reply.text[mention.end :])
        # after a product's name, bare digits may be a quantity
        models = (full_name(each) if number and number[2] else each.variant for each in variants)
        if number and is_model_number(reply.quote(mention), models):
            values.add(number[1])

    texts = {f"{full_name(each)} {each.description} {each.surcharges}" for each in variants}
    known = keys(" ".join(texts))
    missing = sorted(each for each in values if not (keys(each) <= known or _PLAIN.search(each)))
    offered = ", ".join(sorted({each.variant for each in variants})[:40])
    subject = " or ".join(sorted(names)[:_MAX_LISTED])
    return f"{subject} has no {', '.join(missing)}; it has {offered}" if missing else None


def _is_name(reply: ParsedText, mention: Mention) -> bool:
    """Check that a mention is a product's name, and not only a size or a colour."""
    return any(keys(reply.quote(mention)) & keys(each.name) for each in mention.products)


def _describe_stock(products: Iterable[ProductFact]) -> str:
    known = sorted((each for each in products if each.in_stock is not None), key=full_name)
    stock = "; ".join(f"{full_name(each)} {_stock_of(each)}" for each in known[:_MAX_LISTED])
    return stock or "no tool gave this stock; look it up"


def _stock_of(product: ProductFact) -> str:
    if product.stock is not None:
        return f"has {product.stock} {product.unit.name}".rstrip() + " in stock"
    if product.is_made_to_order:
        return "is made to order: it has no count and never sells out"
    return "is available, and the shop does not count it"
