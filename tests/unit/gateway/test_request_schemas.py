"""Rules for every request body in the OpenAPI document."""

import re
from functools import cache

import pytest

from gateway.main import create_api

AMOUNTS = {"MoneyAmount", "MoneyAmountInput", "PriceAmount", "PriceAmountInput", "PriceUpdate"}
NOT_MONEY = re.compile(
    r"""(\w+_)?(minutes?|seconds|days|grams|tokens|quantity|orders|retries|version)
    | on_hand | low_stock_at | lines | written_off | most_per_line | most_holds | max_uses\w*
    | percent | priority | first_reply | resolution | ai_returns_after | daily_limit
    | min_answer_length | tokens_per_day | concurrency | (order_)?steps | count | exactly
    | seed | n""",
    re.VERBOSE,
)
"""The integer fields that count something else. Any other integer is taken for money."""


@cache
def document():
    return create_api().openapi()


def operations():
    return [each for methods in document()["paths"].values() for each in methods.values()]


def bodies(part):
    return [media.get("schema", {}) for media in part.get("content", {}).values()]


def values(schema, path, seen):
    """Yield the path of each value in a schema, with the types and schema names it may have."""
    options = schema.get("anyOf") or schema.get("oneOf") or [schema]
    yield path, {each.get("type") or each.get("$ref", "").rpartition("/")[2] for each in options}
    for option in options:
        name = option.get("$ref", "").rpartition("/")[2]
        if name and name not in AMOUNTS | seen:
            seen.add(name)
            yield from values(document()["components"]["schemas"][name], name, seen)
        for field, inner in option.get("properties", {}).items():
            yield from values(inner, f"{path}.{field}", seen)
        for inner in (option.get("items"), option.get("additionalProperties")):
            if isinstance(inner, dict):
                yield from values(inner, path, seen)


def values_of(parts):
    seen = set()
    return [value for part in parts for body in bodies(part) for value in values(body, "", seen)]


@pytest.mark.slow
def test_every_money_field_of_a_request_takes_both_shapes():
    money = [
        (path, types)
        for path, types in values_of(each.get("requestBody", {}) for each in operations())
        if types & AMOUNTS
        or ("integer" in types and not NOT_MONEY.fullmatch(path.rpartition(".")[2]))
    ]

    assert len(money) > 45
    one_shape = [path for path, types in money if not ("integer" in types and types & AMOUNTS)]
    assert one_shape == [], "annotate it with MoneyInput, or add it to NOT_MONEY"


def test_a_money_field_of_a_response_has_one_shape():
    found = values_of(part for each in operations() for part in each["responses"].values())
    assert [path for path, types in found if "integer" in types and types & AMOUNTS] == []


def test_money_refuses_further_fields_only_in_a_request():
    schemas = document()["components"]["schemas"]

    assert schemas["MoneyAmountInput"]["additionalProperties"] is False
    assert "additionalProperties" not in schemas["MoneyAmount"]


def test_an_optional_body_is_a_plain_object():
    requests = {each["operationId"]: each.get("requestBody", {}) for each in operations()}

    assert not requests["start_ai_test_run"].get("required")
    assert bodies(requests["start_ai_test_run"]) == [
        {"$ref": "#/components/schemas/AiTestRunCreate"}
    ]
    assert [
        name
        for name, request in requests.items()
        for body in bodies(request)
        if {"type": "null"} in body.get("anyOf", ())
    ] == []
