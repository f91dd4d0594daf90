"""The reply check: compares what a draft says with the facts of its turn.

`reading` gives the draft its structure. Each ``*_check`` module then judges one kind of statement.
"""

import re
import unicodedata
from collections.abc import Iterator

from commerce_agent.domain.services.reply_check.amount_check import check_amounts
from commerce_agent.domain.services.reply_check.evidence import Evidence, Problem
from commerce_agent.domain.services.reply_check.offer_check import check_offers
from commerce_agent.domain.services.reply_check.reading import Reading
from commerce_agent.domain.services.reply_check.scan import MASK, Scan, Value, overlap
from commerce_agent.domain.services.reply_check.state_check import check_state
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
    """,
    re.VERBOSE | re.MULTILINE,
)
_HANDLE = re.compile(r"p\d{1,3}[a-z]{0,2}")
_DIRECTS = words(
    r"""transfer\w* | tf | rek\w* | \w*bayar\w* | pay\w* | account | bca | bri | bni | mandiri | ovo
    | gopay | dana | admin\w* | cs | (?:nomor|wa|toko|tim)\skami | kami\sdi | our | us
    | (?<!kami\s)(?<!saya\s)(?<!kurir\s)(?<!akan\s)hubungi"""
)
"""Words that present a number as the shop's, or as a place to send money."""
_ADDRESS = words(r"jl | jalan | blok | block | alamat\w* | address | unit | \w*antar | \w*kirim")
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
    """Return what a Markdown draft must not say, each with its reason; empty if it may be sent.

    ``has_blocks`` means that text written by code is sent with it, so it may be a mere lead-in.
    """
    if (length := draft_length(draft)) > MAX_DRAFT_LENGTH:
        return [Problem(FactKind.NUMBER, f"{length} characters", "too long for a chat reply")]
    evidence = Evidence(facts, currency, has_blocks=has_blocks)
    reply = Reading(to_whatsapp(draft), evidence.index, currency, evidence.topic)
    if max(len(reply.clauses), len(reply.counts), len(reply.mentions)) > MAX_CLAUSES:
        return [Problem(FactKind.NUMBER, f"{length} characters", "too long for a chat reply")]
    checks = (_check_values, check_amounts, check_stock, check_state, check_offers)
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


def _check_values(reply: Reading, evidence: Evidence) -> Iterator[Problem]:
    """Check links, codes, phone and account numbers."""
    for value in _values(reply.scan):
        is_name = value.kind is FactKind.PRODUCT_CODE and any(
            each.is_full and overlap(each, value) for each in reply.mentions
        )
        if not (
            is_name
            or _is_shops(value, evidence)
            or _is_customers(value, reply, evidence)
            or _is_reference(value, reply, evidence)
        ):
            yield Problem(value.kind, value.text, _REASONS[value.kind])


def _values(found: Scan) -> tuple[Value, ...]:
    return (*found.links, *found.codes, *found.long_numbers)


def _is_shops(value: Value, evidence: Evidence) -> bool:
    if value.kind is FactKind.PRODUCT_CODE and _HANDLE.fullmatch(value.text):
        return False
    facts = evidence.facts
    known = {each.lower() for order in facts.orders for each in (order.number, order.tracking)}
    known |= {re.sub(r"\A[A-Za-z]+", "", order.tracking) for order in facts.orders}
    known |= {each.value for each in facts.values if each.kind in _REASONS}
    return value.value in known or any(
        value.value == each.value
        for passage in evidence.passages
        # a catalogue entry must not be able to redirect customers
        for each in (
            passage.reading.scan.codes if passage.owners else _values(passage.reading.scan)
        )
    )


def _is_reference(value: Value, reply: Reading, evidence: Evidence) -> bool:
    """Check for a custom tool's long code that is not presented as a place to pay or call."""
    if not evidence.has(FactKind.LONG_CODE, value.value):
        return False
    sentence = reply.words_of(reply.sentence(reply.clause_at(value)))
    return not _DIRECTS.search(f"{sentence} {value.text}")


def _is_customers(value: Value, reply: Reading, evidence: Evidence) -> bool:
    """Check whether the reply reads the customer's own detail back, as theirs."""
    if not any(
        value.value == each.value for text in evidence.customer for each in _values(text.scan)
    ):
        return False
    if value.kind is FactKind.URL:
        is_own = read_map_link(value.text) or (value.value.find("@") > 0 and "/" not in value.value)
        masked = (each for each in reply.clauses if MASK in each.text)
        return bool(is_own) and not any(_DIRECTS.search(each.text) for each in masked)
    clause = reply.clause_at(value)
    sentence = reply.words_of(reply.sentence(clause))
    if value.kind is FactKind.PRODUCT_CODE:
        return True
    if value.kind is FactKind.ORDER_NUMBER:
        return bool(NOT.search(sentence) or _ADDRESS.search(sentence) or clause.is_question)
    return not _DIRECTS.search(sentence)
