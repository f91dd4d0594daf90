"""Validation against the JSON schemas that jobs bring. A schema never makes a request."""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import lru_cache
from itertools import islice
from typing import Any, Final
from urllib.parse import unquote

import jsonschema_rs

from shared.kernel.json_codec import decode_json, encode_json

MAX_SCHEMA_BYTES: Final = 100_000
MAX_SCHEMA_NODES: Final = 5000
"""Counted with each reference expanded, since a few nested ones can multiply the work."""
_MAX_DESCRIBED_WORK: Final = 10_000_000
"""Nodes times characters. Listing errors can cost that much, again for each recursion."""
_MAX_PROBLEMS: Final = 5
_MAX_PROBLEM_LENGTH: Final = 200
_DEFINITIONS: Final = ("$defs", "definitions")


@dataclass(frozen=True, slots=True)
class JsonSchema:
    """A compiled schema of a JSON object."""

    _validator: Any
    _nodes: int
    _is_recursive: bool

    @staticmethod
    def of(schema: Mapping[str, Any]) -> JsonSchema:
        """Compile a schema. Raises `ValueError` with a message for the user."""
        try:
            return _compile(encode_json(schema))
        except RecursionError as error:
            raise ValueError("the schema is nested too deeply") from error

    def check(self, text: str) -> None:
        """Raise `ValueError` unless the text is a JSON object that fits."""
        value = decode_json(text)
        if not isinstance(value, dict):
            raise ValueError("it is not a JSON object")
        if self._validator.is_valid(value):
            return
        levels = _depth(value) if self._is_recursive else 1
        if self._nodes**levels * len(text) > _MAX_DESCRIBED_WORK:
            raise ValueError("a value is missing, or not allowed")
        errors = islice(self._validator.iter_errors(value), _MAX_PROBLEMS)
        raise ValueError("; ".join(map(_describe, errors)))


@lru_cache(maxsize=64)
def _compile(text: bytes) -> JsonSchema:
    if len(text) > MAX_SCHEMA_BYTES:
        raise ValueError(f"the schema must have at most {MAX_SCHEMA_BYTES} bytes")
    schema = decode_json(text)
    if schema.get("type", "object") != "object":
        raise ValueError('the schema must have "type": "object"')
    size = _Size(schema)
    nodes = size.of(schema)
    if nodes > MAX_SCHEMA_NODES:
        raise ValueError(f"with its references the schema has over {MAX_SCHEMA_NODES} parts")

    try:
        validator = jsonschema_rs.validator_for(
            schema,
            validate_formats=True,
            # Zod's patterns have lookaheads, which the linear engine refuses.
            pattern_options=jsonschema_rs.FancyRegexOptions(backtrack_limit=100_000),
            mask="the value",
            offline=True,
        )
    except jsonschema_rs.ValidationError as error:
        raise ValueError(f"this is not valid JSON Schema: {_describe(error)}") from error
    return JsonSchema(validator, nodes, size.is_recursive)


class _Size:
    """Counts the objects of a schema, with each reference in place of its target."""

    def __init__(self, root: Mapping[str, Any]) -> None:
        self._root = root
        self._sizes: dict[str, int | None] = {}
        self.is_recursive = False

    def of(self, node: object) -> int:
        if isinstance(node, list):
            return sum(map(self.of, node))
        if not isinstance(node, dict):
            return 0
        if any(isinstance(node.get(name), str) for name in ("$dynamicRef", "$recursiveRef")):
            raise ValueError("$dynamicRef and $recursiveRef are not supported; use $ref")
        is_root = node is self._root
        inner = (value for name, value in node.items() if not (is_root and name in _DEFINITIONS))
        reference = node.get("$ref")
        target = self._of_reference(reference) if isinstance(reference, str) else 0
        return 1 + target + sum(map(self.of, inner))

    def _of_reference(self, reference: str) -> int:
        if reference not in self._sizes:
            self._sizes[reference] = None
            self._sizes[reference] = self.of(self._target(reference))
        size = self._sizes[reference]
        self.is_recursive |= size is None
        return size or 0

    def _target(self, reference: str) -> object:
        start, *steps = unquote(reference).split("/")
        node: Any = self._root if start == "#" else None
        try:
            for step in steps:
                name = step.replace("~1", "/").replace("~0", "~")
                node = node[int(name) if isinstance(node, list) else name]
        except LookupError, TypeError, ValueError:
            node = None
        if node is None:
            raise ValueError(f"$ref {reference[:100]} does not point to a part of this schema")
        return node


def _depth(value: object) -> int:
    level = [value]
    depth = 0
    while containers := [each for each in level if isinstance(each, dict | list)]:
        level = [
            x for each in containers for x in (each.values() if isinstance(each, dict) else each)
        ]
        depth += 1
    return depth


def _describe(error: jsonschema_rs.ValidationError) -> str:
    place = ".".join(map(str, error.instance_path))
    return f"{place}: {error.message}".removeprefix(": ")[:_MAX_PROBLEM_LENGTH]
