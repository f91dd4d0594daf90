"""Validate the gateway's OpenAPI document. With a path as argument, also write it there."""

import json
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from openapi_spec_validator import OpenAPIV31SpecValidator

from gateway.main import create_api

SCHEMA_MAPS = {"$defs", "properties", "patternProperties", "dependentSchemas"}
SCHEMA_LISTS = {"allOf", "anyOf", "oneOf", "prefixItems"}
SINGLE_SCHEMAS = {
    "items", "contains", "additionalProperties", "propertyNames", "not", "if", "then", "else",
    "unevaluatedItems", "unevaluatedProperties", "contentSchema",
}  # fmt: skip
KEYWORDS = SCHEMA_MAPS | SCHEMA_LISTS | SINGLE_SCHEMAS | {
    "$schema", "$id", "$ref", "$anchor", "$dynamicRef", "$dynamicAnchor", "$vocabulary", "$comment",
    "type", "enum", "const", "format", "contentEncoding", "contentMediaType",
    "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf",
    "minLength", "maxLength", "pattern",
    "minItems", "maxItems", "uniqueItems", "minContains", "maxContains",
    "minProperties", "maxProperties", "required", "dependentRequired",
    "title", "description", "default", "examples", "deprecated", "readOnly", "writeOnly",
    "discriminator", "xml", "externalDocs", "example",
}  # fmt: skip
"""The keywords of JSON Schema 2020-12, and the four that OpenAPI 3.1 adds."""


def problems(document: dict[str, Any]) -> list[str]:
    """Return what a validator or a client generator would reject or ignore."""
    found = [error.message for error in OpenAPIV31SpecValidator(document).iter_errors()]
    schemas = document["components"]["schemas"]
    titles = Counter(schema.get("title", name) for name, schema in schemas.items())
    found += [f"Two schemas are called {title}: rename one" for title, n in titles.items() if n > 1]
    return found + unknown_keywords(document) + closed_responses(document)


def closed_responses(document: dict[str, Any]) -> list[str]:
    """Report each schema of a response or a webhook that forbids further fields."""
    components = document["components"]["schemas"]
    pending = list(root_schemas(document.get("webhooks"), "webhooks"))
    for path, operations in document["paths"].items():
        for method, operation in operations.items():
            pending += root_schemas(operation["responses"], f"{method} {path}")

    found = []
    reached = set()
    for root_place, root in pending:  # grows with each component that is reached
        for place, schema in nested_schemas(root, root_place):
            if False in (schema.get("additionalProperties"), schema.get("unevaluatedProperties")):
                found.append(f"{place} forbids further fields, but is part of a response.")
            name = schema.get("$ref", "").rpartition("/")[2]
            if name and name not in reached:
                reached.add(name)
                pending.append((name, components[name]))
    return found


def unknown_keywords(document: dict[str, Any]) -> list[str]:
    """Report each keyword that is not standard. Validators allow it, and clients ignore it.

    Pydantic writes its own name for a constraint, such as ``ge``, if it follows a validator.
    """
    return [
        f"{place}: `{keyword}` is not a JSON Schema keyword."
        " If it is a constraint, put it before the validators in `Annotated`."
        for root_place, root in root_schemas(document, "#")
        for place, schema in nested_schemas(root, root_place)
        for keyword in schema
        if keyword not in KEYWORDS and not keyword.startswith("x-")
    ]


def root_schemas(node: Any, place: str) -> Iterator[tuple[str, Any]]:
    """Yield the place and schema of each component, parameter, header and body."""
    if isinstance(node, list):
        node = dict(enumerate(node))
    if not isinstance(node, dict):
        return
    for key, value in node.items():
        if key == "schema":
            yield place, value
        elif key == "schemas":
            yield from value.items()
        elif key not in ("example", "examples"):
            yield from root_schemas(value, f"{place} {key}")


def nested_schemas(schema: Any, place: str) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield a schema and all schemas inside it, each with its place."""
    if not isinstance(schema, dict):  # `true` and `false` are schemas too
        return
    yield place, schema
    for keyword, value in schema.items():
        if keyword in SCHEMA_MAPS:
            for name, inner in value.items():
                yield from nested_schemas(inner, f"{place}.{name}")
        elif keyword in SCHEMA_LISTS:
            for inner in value:
                yield from nested_schemas(inner, place)
        elif keyword in SINGLE_SCHEMAS:
            yield from nested_schemas(value, place)


def main() -> None:
    document = create_api().openapi()
    for path in sys.argv[1:]:
        Path(path).write_text(json.dumps(document, indent=2))
    sys.exit("\n".join(problems(document)) or None)


if __name__ == "__main__":
    main()
