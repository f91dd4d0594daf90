"""The reply check: compares a draft's tokens and plain statements with the facts of its turn.

`parsing` gives the draft its structure. Each ``*_check`` module then judges one kind of statement,
and vetoes what it can disprove: an amount, a code or a link. What it could only guess from the
wording, such as a stock or an order's state, is a doubt.
Meaning, such as a policy or a promise, is for the checking model.
"""

import re
import unicodedata
from collections.abc import Iterable, Iterator

from commerce_agent.domain.services.reply_check.amount_check import check_amounts
from commerce_agent.domain.services.reply_check.evidence import Evidence, Problem
from commerce_agent.domain.services.reply_check.mentions import full_name
from commerce_agent.domain.services.reply_check.parsing import ParsedText
from commerce_agent.domain.services.reply_check.scan import MASK, Scan, Value, overlap, scan
from commerce_agent.domain.services.reply_check.state_check import check_free_shipping, check_state
from commerce_agent.domain.services.reply_check.stock_check import check_stock
from commerce_agent.domain.services.reply_check.vocabulary import NOT, words
from commerce_agent.domain.services.text.map_links import read_map_link
from commerce_agent.domain.services.text.whatsapp_markup import to_whatsapp
from commerce_agent.domain.value_objects.replies import FactKind, TurnFacts

MAX_DRAFT_LENGTH = 6000
"""In characters. A longer draft is not a usable chat reply."""
MAX_CLAUSES = 300

_TOOL_OUTPUT = re.compile(
    r"""
      [{}] | ``` | </?[a-z_|][\w|:-]{1,40}(?:\s[^<>\n]{0,80})?/?>   # braces, fences, tags
    | \[(?![^\[\]\n]{1,200}\]) | \[\s*(?:\]|["']) | ^\s*\]          # an open, empty or quoted list
    | "\w{1,40}"\s?:\s?(?:["\[\d]|true|false|null)                  # a JSON member
    | \b\w{1,40}\s?[:=]\s?(?:true|false|null)\b | \[/?(?:TOOL|INST)\w*\]
    | \[[^\[\]\n]{1,60}(?:\.\.\.|…)\]                                # a progress note
    | (?i:\b(?:tool|function)\s(?:result|output|call|response)s?\s?:)
    | (?<![\w@/.=-])[a-z]{2,20}(?:_[a-z]{2,20}){1,5}(?![\w@/-]|\.\w) # a tool's or an error's name
    | (?i:\A(?:null|undefined)\s*\Z)                                # a bare value
    | (?i:\A(?:(?:api\s?)?(?:error|exception)(?:\scode)?\s?[:=] | traceback\s\(
        | internal\sserver\serror | service\sunavailable | bad\sgateway | gateway\stime-?out
        | (?:rate\slimit|quota)\s(?:exceeded|reached)))             # a server's error and more text
    """,
    re.VERBOSE | re.MULTILINE,
)
_HANDLE = re.compile(r"p\d{1,3}[a-z]{0,2}")
_DIRECTS = words(
    r"""transfer\w* | tf | rek\w* | \w*bayar\w* | pay\w* | account | bca | bri | bni | mandiri | ovo
    | gopay | dana\w* | uang\w* | duit\w* | setor\w* | money | bank | bsi | va(?!-)
    | norek | a[./]n | admin\w* | cs | (?:nomor|wa|toko|tim)\skami | kami\sdi | our | us
    | (?<!kami\s)(?<!saya\s)(?<!kurir\s)(?<!akan\s)hubungi"""
)
"""Words that present a number as the shop's, or as a place to send money."""
_ADDRESS = words(r"jl | jalan | blok | block | alamat\w* | address | unit | \w*antar | \w*kirim")
_CODES = (FactKind.ORDER_NUMBER, FactKind.PRODUCT_CODE)
_UNSOURCED = re.compile("error(?! voucher)|name|description|delivery")
_ACCOUNT_DIGITS = 8
_REASONS = {
    FactKind.URL: "no tool or text of the shop gave this link",
    FactKind.PHONE: "neither the shop's number nor the customer's own, read back to them",
    FactKind.ACCOUNT: "no tool or text of the shop gave this number",
    FactKind.ORDER_NUMBER: "no tool gave this number or code",
    FactKind.PRODUCT_CODE: "codes are for tools; name products by their names",
}


def check_reply(
    draft: str, facts: TurnFacts, *, currency: str = "IDR", has_blocks: bool = False
) -> list[Problem]:
    """Return a Markdown draft's vetoes and doubts, each with its reason; empty if it has none.

    ``has_blocks`` means that text written by code is sent with it, so it may be a mere lead-in.
    """
    if (length := draft_length(draft)) > MAX_DRAFT_LENGTH:
        return [Problem(FactKind.NUMBER, f"{length} characters", "too long for a chat reply")]
    evidence = Evidence(facts, currency, has_blocks=has_blocks)
    reply = ParsedText(to_whatsapp(draft), evidence.index, currency, evidence.topic)
    if max(len(reply.clauses), len(reply.counts), len(reply.mentions)) > MAX_CLAUSES:
        return [Problem(FactKind.NUMBER, f"{length} characters", "too long for a chat reply")]
    checks = (_check_values, check_amounts, check_stock, check_state, check_free_shipping)
    problems = [
        *_tool_output(draft, facts),
        *(p for check in checks for p in check(reply, evidence)),
    ]
    return list(dict.fromkeys(problems))


def draft_length(draft: str) -> int:
    """Return the length after NFKC, in which one ligature expands to up to 18 letters."""
    return max(len(draft), len(unicodedata.normalize("NFKC", draft[:MAX_DRAFT_LENGTH])))


def _tool_output(draft: str, facts: TurnFacts) -> Iterator[Problem]:
    """Find JSON, markup and identifiers, unless they are quoted from a name or a message."""
    names = (f"{each.name} {each.variant}" for each in facts.products)
    own = "\n".join((*facts.shop, *facts.knowledge, *facts.customer, *names))
    for match in _TOOL_OUTPUT.finditer(draft):
        if not (match[0].replace("_", "").isalpha() and match[0] in own):
            excerpt = draft[max(0, match.start() - 20) : match.end() + 20].strip()
            yield Problem(FactKind.PRODUCT_CODE, excerpt, "this is tool output; write plain words")
            return


def _check_values(reply: ParsedText, evidence: Evidence) -> Iterator[Problem]:
    """Check links, codes, phone and account numbers."""
    for value in _values(reply.scan):
        if _HANDLE.fullmatch(value.text):  # unless it is part of a name: "Huawei p30"
            is_known = any(each.is_full and overlap(each, value) for each in reply.mentions)
        else:
            is_known = _is_shops(value, evidence) or _is_read_back(value, reply, evidence)
        if not is_known:
            yield Problem(value.kind, value.text, _REASONS[value.kind])


def _values(found: Scan) -> tuple[Value, ...]:
    return (*found.links, *found.codes, *found.long_numbers)


def _is_in(value: Value, texts: Iterable[str]) -> bool:
    """Check whether a code is a word of a text, however the text introduces it."""
    word = re.compile(rf"(?<![\w-]){re.escape(value.value)}(?![\w-])", re.IGNORECASE)
    return value.kind in _CODES and any(map(word.search, texts))


def _is_shops(value: Value, evidence: Evidence) -> bool:
    facts = evidence.facts
    # an error may repeat what the model made up, and a block what the customer wrote
    given = (text for name, text in evidence.fields if not _UNSOURCED.search(name))
    numbers = [each for order in facts.orders for each in (order.number, order.tracking)]
    known = {each.value for each in facts.values if each.kind in _REASONS}
    digits = value.kind is not FactKind.URL and re.sub(r"\D", "", value.text)
    for order in facts.orders:  # "JNE 9988 776 655", with or without the courier and the spaces
        if digits and digits in (re.sub(r"\D", "", order.tracking), *order.tracking.split()):
            return True
        known.update(each.value for each in _values(scan(order.tracking, evidence.currency)))
    return (
        value.value in known
        or _is_in(value, (*numbers, *facts.shop, *facts.knowledge))
        or _is_in(value, (*given, *(facts.blocks if value.value.count("-") == 2 else ())))
        or any(
            value.value == each.value
            for passage in evidence.passages
            if not passage.owners  # a catalogue entry must not be able to redirect customers
            for each in _values(passage.reading.scan)
        )
    )


def _is_read_back(value: Value, reply: ParsedText, evidence: Evidence) -> bool:
    """Check for a customer's, a product's or a custom tool's value that is no place to pay."""
    is_customers = _is_customers(value, evidence)
    if value.kind is FactKind.URL:
        return _is_map_link_or_email(value) and is_customers and not _directs_anywhere(reply)

    clause = reply.clause_at(value)
    span = reply.sentence(clause)
    # a number on a line of its own is introduced by the lines above it
    start = span.start if reply.subject_words(span) else 0
    sentence = reply.masked[start : span.end]

    is_short = value.kind in _CODES and sum(map(str.isdigit, value.value)) < _ACCOUNT_DIGITS
    if not is_short and _DIRECTS.search(f"{sentence} {value.text}"):
        return False
    if _is_from_catalogue_or_tool(value, evidence):
        return True
    if not is_customers:
        return False

    is_unconfirmed = NOT.search(sentence) or _ADDRESS.search(sentence) or clause.is_question
    return value.kind is not FactKind.ORDER_NUMBER or bool(is_unconfirmed)


def _is_customers(value: Value, evidence: Evidence) -> bool:
    facts = evidence.facts
    texts = (*evidence.customer, *map(evidence.read, facts.blocks))  # blocks repeat their words
    if _is_in(value, facts.customer):
        return True
    return any(value.value == written.value for text in texts for written in _values(text.scan))


def _is_map_link_or_email(link: Value) -> bool:
    if read_map_link(link.text):
        return True
    return link.value.find("@") > 0 and "/" not in link.value


def _directs_anywhere(reply: ParsedText) -> bool:
    """Check whether a clause presents a masked value as the shop's, or as a place to pay."""
    return any(_DIRECTS.search(clause.text) for clause in reply.clauses if MASK in clause.text)


def _is_from_catalogue_or_tool(value: Value, evidence: Evidence) -> bool:
    products = evidence.index.products
    catalogue = {f"{full_name(product)} {product.description}" for product in products}
    return _is_in(value, catalogue) or evidence.has(FactKind.LONG_CODE, value.value)
