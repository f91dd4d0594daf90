"""Validate responses against a release's OpenAPI schemas, as a generated client would."""

import json
import re
from functools import cache
from pathlib import Path

from jsonschema_rs import Draft202012Validator

_REF = "#/components/schemas/"
_ANNOTATIONS = ("title", "description", "examples", "default")


def response_schemas(document):
    """Return operation → status → media type → schema, and reference → schema for their parts."""
    found = {
        f"{method.upper()} {path}": {
            status: {
                media_type.partition(";")[0]: _without_annotations(media.get("schema", {}))
                for media_type, media in response.get("content", {}).items()
            }
            for status, response in operation["responses"].items()
            if status.startswith("2")
        }
        for path, methods in document["paths"].items()
        for method, operation in methods.items()
    }
    wanted = {f"{_REF}Problem"} | _references(found)
    while missing := wanted - found.keys():
        for reference in missing:
            schema = document["components"]["schemas"][reference.removeprefix(_REF)]
            found[reference] = _without_annotations(schema)
            wanted |= _references(schema)
    return found


def _references(schema):
    return set(re.findall(f'"({_REF}[^"]+)"', json.dumps(schema)))


def _without_annotations(schema):
    if isinstance(schema, list):
        return list(map(_without_annotations, schema))
    if not isinstance(schema, dict):
        return schema
    kept = {key: _without_annotations(v) for key, v in schema.items() if key not in _ANNOTATIONS}
    if "properties" in schema:  # a field may have an annotation's name
        fields = schema["properties"].items()
        kept["properties"] = {name: _without_annotations(field) for name, field in fields}
    return kept


class ResponseSchemas:
    """The schemas of one release, as `response_schemas` gives them."""

    def __init__(self, recorded):
        parts = {key.removeprefix(_REF): v for key, v in recorded.items() if key.startswith(_REF)}
        self._components = {"components": {"schemas": parts}}
        self._responses = {key: v for key, v in recorded.items() if not key.startswith(_REF)}
        # "/orders/place" comes before "/orders/{order_id}"
        operations = sorted(self._responses, key=lambda operation: operation.count("{"))
        self._patterns = {key: re.compile(re.sub(r"\{\w+\}", "[^/]+", key)) for key in operations}
        self._validators = {}

    def violations(self, response):
        """Describe each way in which a response differs from its schema."""
        called = f"{response.request.method} {response.request.url.path}"
        matching = (key for key, pattern in self._patterns.items() if pattern.fullmatch(called))
        operation = next(matching, None)
        if operation is None:
            return {f"{called}: no such operation"}

        media_type = response.headers.get("content-type", "").partition(";")[0]
        if response.is_success:
            content = self._responses[operation].get(str(response.status_code))
        else:
            content = {"application/problem+json": {"$ref": f"{_REF}Problem"}}
        if content is None or (response.content and media_type not in content):
            return {f"{operation}: unexpected {response.status_code} with {media_type}"}
        if not media_type.endswith("json"):
            return set()

        errors = self._validator(content[media_type]).iter_errors(response.json())
        return {f"{operation}: {text}" for error in errors for text in _describe(error)}

    def _validator(self, schema):
        key = json.dumps(schema)
        if key not in self._validators:
            self._validators[key] = Draft202012Validator(
                schema | self._components, validate_formats=True
            )
        return self._validators[key]


def _describe(error):
    """Name a field and its fault. For a field that may be null, that of its other type."""
    if error.schema_path[-1] == "anyOf":
        return [text for inner in error.kind.context[0] for text in _describe(inner)]
    field = ".".join(part for part in error.instance_path if isinstance(part, str)) or "body"
    if error.schema_path[-1] == "enum":
        return [f"{field} has the new value {error.instance!r}"]
    return [f"{field}: {error.message}"]


@cache
def schemas_of(commit):
    path = Path(__file__).with_name("releases") / commit / "responses.json"
    return ResponseSchemas(json.loads(path.read_text()))
