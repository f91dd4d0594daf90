"""A response that a release's schema refuses is found."""

import httpx2
import pytest

from tests.compat.schemas import ResponseSchemas, response_schemas

MONEY = {"$ref": "#/components/schemas/Money"}
ORDER = {
    "title": "Order",
    "required": ["title"],
    "properties": {
        "title": {"type": "string", "description": "A field with an annotation's name."},
        "status": {"enum": ["open"]},
        "lines": {"type": "array", "items": {"anyOf": [MONEY, {"type": "null"}]}},
    },
}


def returning(schema):
    return {"get": {"responses": {"200": {"content": {"application/json": {"schema": schema}}}}}}


DOCUMENT = {
    "paths": {"/orders/{id}": returning(ORDER), "/orders/count": returning({"type": "integer"})},
    "components": {
        "schemas": {
            "Money": {"properties": {"amount": {"type": "integer"}}, "additionalProperties": False},
            "Problem": {"required": ["code"]},
        }
    },
}


def violations(path, body, status=200, media_type="application/json"):
    request = httpx2.Request("GET", f"http://127.0.0.1{path}?limit=1")
    headers = {"content-type": media_type}
    response = httpx2.Response(status, json=body, headers=headers, request=request)
    return ResponseSchemas(response_schemas(DOCUMENT)).violations(response)


def test_a_valid_response_has_no_violations():
    assert (
        violations("/orders/1", {"title": "a", "lines": [{"amount": 1}, None], "new": 1}) == set()
    )
    assert violations("/orders/count", 3) == set()
    assert violations("/orders/1", {"code": "gone"}, 404, "application/problem+json") == set()


@pytest.mark.parametrize(
    ("fields", "fault"),
    [
        ({"title": None}, "title: null is not of type"),
        ({"status": "void"}, "status has the new value 'void'"),
        ({"lines": [{"amount": 2.5}]}, "lines.amount: 2.5 is not of type"),
        ({"lines": [{"amount": 2, "exact": 2.5}]}, "lines: Additional properties"),
    ],
)
def test_a_wrong_field_is_named(fields, fault):
    [found] = violations("/orders/1", {"title": "a"} | fields)
    assert found.startswith(f"GET /orders/{{id}}: {fault}")


@pytest.mark.parametrize(
    ("path", "status", "media_type", "fault"),
    [
        ("/carts", 200, "application/json", "no such operation"),
        ("/orders/1", 202, "application/json", "unexpected 202"),
        ("/orders/1", 500, "application/json", "unexpected 500"),
        ("/orders/1", 404, "application/problem+json", '"code" is a required property'),
    ],
)
def test_a_wrong_kind_of_response_is_named(path, status, media_type, fault):
    [found] = violations(path, {"title": "a"}, status, media_type)
    assert fault in found
