"""Validation of a custom tool's schema and arguments, and reading of its untrusted response.

A provider that rejects one schema rejects every model call of the shop. Only a conservative subset
of JSON Schema 2020-12 is therefore accepted. It has no ``$ref``, so nothing is ever fetched.

A result never becomes a text of the shop, an order or a product in the turn's facts. It therefore
cannot support a discount, a payment, a total or a price.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache
from itertools import takewhile
from typing import Any, Final
from urllib.parse import urlsplit

import jsonschema_rs

from commerce_agent.domain.services.reply_check.links import link_fact
from commerce_agent.domain.services.reply_check.scan import Scan, scan
from commerce_agent.domain.services.text.untrusted import neutralize
from commerce_agent.domain.value_objects.custom_tool import ToolDefinition
from commerce_agent.domain.value_objects.replies import Fact, FactKind, LabelledAmount, TurnFacts
from shared.kernel.errors import Detail, Invalid
from shared.kernel.json_codec import decode_json, encode_json

MAX_SCHEMA_BYTES: Final = 4000
MAX_ARGUMENT_BYTES: Final = 8000
_MAX_SCHEMA_DEPTH: Final = 5
_PROPERTY_NAME: Final = re.compile(r"[A-Za-z0-9_.-]{1,64}")
_ROOT_KEYWORDS: Final = frozenset(
    {"type", "title", "description", "properties", "required", "additionalProperties"}
)
_KEYWORDS: Final = _ROOT_KEYWORDS | {
    *("enum", "const", "default", "anyOf", "format", "pattern", "minLength", "maxLength"),
    *("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf"),
    *("items", "minItems", "maxItems"),
}


class BadToolSchema(Invalid):
    code = "bad_tool_schema"
    message = "The JSON schema cannot be used."


class BadToolArguments(Invalid):
    code = "bad_tool_arguments"
    message = "The arguments do not match the tool's schema."


def parse_schema(schema: Mapping[str, Any]) -> str:
    """Validate a schema and return it as text. Unless it says otherwise, it refuses unknown names.

    Raises:
        BadToolSchema: the detail names the place and the cause.
    """
    if schema.get("type") != "object":
        raise BadToolSchema('the schema must have "type": "object"')
    root = {key: value for key, value in schema.items() if key != "$schema"}
    root.setdefault("properties", {})
    root.setdefault("additionalProperties", False)
    _check_subset(root, ("schema",), _ROOT_KEYWORDS, depth=1)
    text = _to_json(root, MAX_SCHEMA_BYTES)
    if text is None:
        raise BadToolSchema(
            Detail("the schema must be JSON of at most %(limit)s bytes", limit=MAX_SCHEMA_BYTES)
        )
    try:
        _validator(text)
    except jsonschema_rs.ValidationError as error:
        location = _path(("schema", *error.instance_path))
        raise BadToolSchema(Detail("%(place)s is not valid JSON Schema", place=location)) from error
    return text


def check_arguments(schema: str, arguments: Mapping[str, Any]) -> None:
    """Validate a call's arguments. Raises `BadToolArguments`, without repeating their values."""
    if _to_json(arguments, MAX_ARGUMENT_BYTES) is None:
        raise BadToolArguments(f"the arguments must be JSON of at most {MAX_ARGUMENT_BYTES} bytes")
    errors = list(_validator(schema).iter_errors(dict(arguments)))[:3]
    if errors:
        problems = (f"{_path(e.instance_path) or 'arguments'}: {e.message}" for e in errors)
        raise BadToolArguments("; ".join(problem[:200] for problem in problems))


@lru_cache(maxsize=256)
def _validator(schema: str) -> jsonschema_rs.Draft202012Validator:
    return jsonschema_rs.Draft202012Validator(
        decode_json(schema),
        validate_formats=True,
        pattern_options=jsonschema_rs.RegexOptions(),  # linear time: no pattern stalls a worker
        mask="the value",
        offline=True,
    )


def _check_subset(
    node: object, path: tuple[str, ...], keywords: frozenset[str], *, depth: int
) -> None:
    location = _path(path)
    if depth > _MAX_SCHEMA_DEPTH:
        raise BadToolSchema(Detail("%(place)s is nested too deeply", place=location))
    if not isinstance(node, dict):
        raise BadToolSchema(Detail("%(place)s is not valid JSON Schema", place=location))
    if unknown := sorted(node.keys() - keywords):
        raise BadToolSchema(
            Detail(
                "%(place)s uses %(name)s, which is not supported there",
                place=location,
                name=unknown[0][:40],
            )
        )
    if not node.keys() & {"type", "anyOf"}:
        raise BadToolSchema(Detail('%(place)s needs "type"', place=location))
    kinds = node.get("type")
    if "array" in (kinds if isinstance(kinds, list) else [kinds]) and "items" not in node:
        raise BadToolSchema(Detail('%(place)s needs "items"', place=location))
    properties = node.get("properties", {})
    options = node.get("anyOf", [])
    required = node.get("required", [])
    others = node.get("additionalProperties", False)
    shapes = ((properties, dict), (options, list), (required, list), (others, bool))
    if not all(isinstance(value, shape) for value, shape in shapes):
        raise BadToolSchema(Detail("%(place)s is not valid JSON Schema", place=location))
    if not all(_PROPERTY_NAME.fullmatch(name) for name in properties):
        raise BadToolSchema(
            Detail(
                "%(place)s has a property name with other than letters, digits or _", place=location
            )
        )
    if not all(isinstance(name, str) and name in properties for name in required):
        raise BadToolSchema(
            Detail("%(place)s requires a property that it does not define", place=location)
        )
    children = [
        *properties.items(),
        *(("anyOf", each) for each in options),
        *([("items", node["items"])] if "items" in node else []),
    ]
    for name, child in children:
        _check_subset(child, (*path, name), _KEYWORDS, depth=depth + 1)


def _to_json(value: Mapping[str, Any], max_bytes: int) -> str | None:
    try:
        data = encode_json(dict(value))
    except ValueError, RecursionError:  # half of a surrogate pair, or too deep
        return None
    return data.decode() if len(data) <= max_bytes else None


def _path(parts: Iterable[str | int]) -> str:
    return ".".join(map(str, parts))


_MAX_RESULT_DEPTH: Final = 12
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
        return _neutralized(decode_json(body), _MAX_RESULT_DEPTH)
    except ValueError:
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
