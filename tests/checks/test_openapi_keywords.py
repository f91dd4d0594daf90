"""The OpenAPI check refuses schema keywords that clients would ignore, and closed responses."""

import runpy
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

CHECK = Path(__file__).parents[2] / ".ci" / "check_openapi.py"

Json = dict[str, Any]
Check = Callable[[Json], list[str]]


@pytest.fixture(scope="module")
def unknown_keywords() -> Check:
    check: Check = runpy.run_path(str(CHECK))["unknown_keywords"]
    return check


def with_component(schema: Json) -> Json:
    return {"components": {"schemas": {"Item": schema}}}


@pytest.mark.parametrize(
    "keyword", ["ge", "le", "gt", "lt", "min_length", "max_length", "multiple_of", "max_digits"]
)
def test_pydantics_name_for_a_constraint_is_refused(unknown_keywords: Check, keyword: str) -> None:
    operation = {"parameters": [{"name": "limit", "schema": {keyword: 1}}]}

    [problem] = unknown_keywords({"paths": {"/items": {"get": operation}}})

    assert problem.startswith(f"# paths /items get parameters 0: `{keyword}` is not")


def test_a_keyword_is_found_inside_a_component(unknown_keywords: Check) -> None:
    sizes = {"anyOf": [{"items": {"additionalProperties": {"le": 9}}}, {"type": "null"}]}

    [problem] = unknown_keywords(with_component({"properties": {"sizes": sizes}}))

    assert problem.startswith("Item.sizes: `le` is not")


def test_field_names_values_and_extensions_are_not_keywords(unknown_keywords: Check) -> None:
    schema = {
        "properties": {"max_length": {"type": "integer", "minimum": 1}},
        "additionalProperties": False,
        "default": {"max_length": 5},
        "examples": [{"max_length": 5}],
        "x-unit": "characters",
    }

    assert unknown_keywords(with_component(schema)) == []


def test_only_a_request_may_forbid_further_fields() -> None:
    closed_responses = runpy.run_path(str(CHECK))["closed_responses"]
    item = {"$ref": "#/components/schemas/Item"}
    body = {"content": {"application/json": {"schema": {"items": item}}}}
    components = with_component({"properties": {"price": {"additionalProperties": False}}})

    def check(operation: Json) -> list[str]:
        found: list[str] = closed_responses(components | {"paths": {"/": {"post": operation}}})
        return found

    assert check({"requestBody": body, "responses": {}}) == []
    assert check({"responses": {"200": body}}) == [
        "Item.price forbids further fields, but is part of a response."
    ]
