"""Reads a custom tool's response as untrusted data, and decides what a reply may state from it.

A result never becomes a text of the shop, an order or a product in the turn's facts. It therefore
cannot support a discount, a payment, a total or a price.
"""

import re
from collections.abc import Iterator
from itertools import takewhile
from typing import Any, Final
from urllib.parse import urlsplit

import orjson

from commerce_agent.domain.services.guardrails.links import link_fact
from commerce_agent.domain.services.guardrails.scan import Scan, scan
from commerce_agent.domain.services.text.untrusted import neutralize
from commerce_agent.domain.value_objects.custom_tool import ToolDefinition
from commerce_agent.domain.value_objects.facts import Fact, FactKind, LabelledAmount, TurnFacts

_MAX_DEPTH: Final = 12
_CODE: Final = re.compile(r"[A-Za-z0-9][A-Za-z0-9_/-]{0,40}")
_MINUS: Final = re.compile(r"(?:(?<!\d)[-\u2212]|\bminus )(?:[a-z$]{1,3}\.? ?)?\Z", re.IGNORECASE)
"""Ends where the digits of a negative amount begin: "-", "-Rp", "Rp-", "minus Rp"."""
_NUMBER: Final = re.compile(r"\d{1,15}(?:\.\d{1,2})?")
_PLAIN_LINK: Final = re.compile(r"https://[A-Za-z0-9.-]+(?:[/?#][^\s<>\"\\]*)?")
_MAX_CODE_DIGITS: Final = 7
"""A longer number could be presented as an account or a phone number."""


def read_result(body: bytes) -> Any:
    """Return a response's JSON, or else its text, with every string neutralized."""
    try:
        return _neutralized(orjson.loads(body), _MAX_DEPTH)
    except orjson.JSONDecodeError:
        return neutralize(body.decode(errors="replace"))


def result_facts(data: Any, tool: ToolDefinition, currency: str) -> TurnFacts:
    """Return the codes, links and amounts of a result that a reply may repeat."""
    texts = list(dict.fromkeys(_texts(data)))
    priced = (f"{currency} {text}" if _NUMBER.fullmatch(text) else text for text in texts)
    found = scan(";\n".join(priced), currency)
    amounts = set(_positive_amounts(found))
    return TurnFacts(
        values=tuple(dict.fromkeys((*_codes(texts, found), *_links(texts, tool)))),
        labelled_amounts=tuple(
            LabelledAmount(tool.amount_words, each) for each in sorted(amounts) if tool.amount_words
        ),
    )


def _positive_amounts(found: Scan) -> Iterator[int]:
    """Skip negative amounts. The reply check reads no signs, so a debt could pass as credit."""
    for each in found.amounts:
        currency = "".join(takewhile(lambda c: not c.isdigit(), found.text[each.start : each.end]))
        lead = found.text[max(0, each.start - 12) : each.start] + currency
        if each.value.isdigit() and not _MINUS.search(lead):
            yield int(each.value)


def _codes(texts: list[str], found: Scan) -> Iterator[Fact]:
    for code in (*filter(_CODE.fullmatch, texts), *(each.value for each in found.codes)):
        if sum(map(str.isdigit, code)) <= _MAX_CODE_DIGITS:
            yield Fact(FactKind.ORDER_NUMBER, code.lower())
        elif any(map(str.isalpha, code)):
            yield Fact(FactKind.LONG_CODE, code.lower())


def _links(texts: list[str], tool: ToolDefinition) -> Iterator[Fact]:
    for word in " ".join(texts).split():
        if _PLAIN_LINK.fullmatch(word) and urlsplit(word).hostname in tool.link_hosts:
            yield link_fact(word)


def _neutralized(value: Any, depth: int) -> Any:
    if isinstance(value, dict | list) and depth == 0:
        return "…"
    if isinstance(value, dict):
        return {neutralize(key): _neutralized(each, depth - 1) for key, each in value.items()}
    if isinstance(value, list):
        return [_neutralized(each, depth - 1) for each in value]
    return neutralize(value) if isinstance(value, str) else value


def _texts(value: Any) -> Iterator[str]:
    """Yield every string and number of a JSON value as text."""
    if isinstance(value, dict | list):
        for each in value.values() if isinstance(value, dict) else value:
            yield from _texts(each)
    elif isinstance(value, float):
        yield f"{value:.2f}".removesuffix(".00")
    elif isinstance(value, str | int) and not isinstance(value, bool):
        yield str(value).strip()
