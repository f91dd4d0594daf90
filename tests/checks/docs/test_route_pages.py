"""The route reference shows what an OpenAPI document says, and each schema only once."""

import runpy
from pathlib import Path
from typing import Any

import pytest

GENERATOR = Path(__file__).parents[3] / ".ci" / "route_pages.py"


def reference(name: str) -> dict[str, str]:
    return {"$ref": f"#/components/schemas/{name}"}


def json_of(name: str) -> dict[str, Any]:
    return {"content": {"application/json": {"schema": reference(name)}}}


ADD_ITEM = {
    "tags": ["shop items"],
    "operationId": "add_item",
    "summary": "Add an item",
    "description": "Add an item.\n\nReturns 409 `sku_taken` for <b>, or for `<b>`.",
    "security": [{"HTTPBearer": ["products:write"]}, {"HTTPBearer": ["stock:write"]}],
    "parameters": [
        {"name": "wait", "in": "query", "schema": {"type": "integer", "maximum": 60, "default": 0}}
    ],
    "x-codeSamples": [{"lang": "sh", "source": "curl --json '[1]'"}],
    "requestBody": {"required": True, **json_of("NewItem")},
    "responses": {"201": json_of("Item"), "422": {}, "409": {}},
}
GET_OFFER = {
    "tags": ["offers"],
    "operationId": "get_offer",
    "summary": "Get the offer",
    "description": "Get the offer.",
    "security": [{"HTTPBearer": ["simulator"]}, {}],
    "responses": {"200": json_of("Item"), "503": {}},
}
SCHEMAS = {
    "NewItem": {
        "required": ["sku"],
        "properties": {
            "sku": {"type": "string", "maxLength": 1000, "description": "A | B\nor C."},
            "price": {"anyOf": [reference("Money"), {"type": "null"}]},
            "sizes": {"type": "array", "items": reference("Size"), "maxItems": 2},
        },
    },
    "Item": {"properties": {"price": reference("Money")}},
    "Money": {"properties": {"amount": {"type": "integer", "minimum": 0.0}}},
    "Size": {"type": "string", "enum": ["S", "M"]},
    "Problem": {"properties": {"code": {"type": "string"}}},
}


@pytest.fixture(scope="module")
def pages() -> dict[str, str]:
    document = {
        "info": {"description": "Send a key."},
        "paths": {"/items": {"post": ADD_ITEM}, "/offer": {"get": GET_OFFER}},
        "components": {"schemas": SCHEMAS},
    }
    route_pages = runpy.run_path(str(GENERATOR))["route_pages"]
    return {page.file_name: page.text for page in route_pages(document)}


def test_the_index_links_to_a_page_for_each_tag(pages: dict[str, str]) -> None:
    assert list(pages) == ["index.md", "offers.md", "shop-items.md"]
    assert "- [Shop items](shop-items.md)" in pages["index.md"]


@pytest.mark.parametrize(
    "line",
    [
        "## Add an item {#add_item}",
        "`POST /items`",
        "Returns 409 `sku_taken` for &#60;b>, or for `<b>`.",
        "**Scope:** `products:write` or `stock:write`",
        "| `wait` | integer (at most 60) | In the query. Default: `0`. |",
        "| `sku` (required) | string (maximum length 1,000) | A &#124; B or C. |",
        "| `price` | [`Money`](offers.md#schema-Money) or null |  |",
        '| `sizes` | list of (`"S"`, `"M"`) (maximum items 2) |  |',
        "**Response 201:** `application/json`, as [`Item`](offers.md#schema-Item)",
        "**Errors** ([`Problem`](index.md#schema-Problem)): 409, 422",
    ],
)
def test_an_operation_is_described(pages: dict[str, str], line: str) -> None:
    assert line in pages["shop-items.md"].splitlines()


def test_an_example_is_shown_unescaped(pages: dict[str, str]) -> None:
    assert "**Example:**\n\n```sh\ncurl --json '[1]'\n```" in pages["shop-items.md"]
    assert "Example" not in pages["offers.md"]


def test_an_optional_key_is_described(pages: dict[str, str]) -> None:
    assert "**Scope:** `simulator`, or no key in [some cases](index.md)" in pages["offers.md"]


def test_a_shared_schema_is_shown_once(pages: dict[str, str]) -> None:
    assert "### `Money` {#schema-Money}" in pages["offers.md"]
    assert "".join(pages.values()).count("| `amount` | integer (at least 0) |") == 1
