"""The offline model's placeholder text and structured output for LLM jobs."""

import math
from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from typing import Any

from langchain_core.messages import BaseMessage, SystemMessage

from offline_model.dialogue import Dialogue

_DISCLAIMERS: Mapping[str, str] = {
    "id": "Ini jawaban dari model demo offline. Model ini bekerja dengan aturan sederhana tanpa "
    "model bahasa, jadi permintaan ini tidak benar-benar dikerjakan. Pilih konfigurasi dengan "
    "penyedia model untuk mendapatkan jawaban yang sesungguhnya.",
    "en": "This answer comes from the offline demo model. It follows simple rules and has no "
    "language model behind it, so this request was not really worked on. Choose a configuration "
    "with a model provider to get a real answer.",
}


def is_job(messages: Sequence[BaseMessage], dialogue: Dialogue) -> bool:
    """Detect a job: there is a system prompt, and it names no shop."""
    has_instructions = any(isinstance(message, SystemMessage) for message in messages[:1])
    return has_instructions and not dialogue.shop.name


def complete_job(language: str) -> str:
    """Return the demo disclaimer. It repeats nothing from the request."""
    return _DISCLAIMERS[language]


_HARMLESS = ("allow", "allowed", "safe", "ok", "pass", "approved", "valid", "main", "none", "low")


PLACEHOLDER = "offline demo"
"""The text in a job's structured output."""
_FORMATS: Mapping[str, str] = {
    "date": "2000-01-01",
    "date-time": "2000-01-01T00:00:00Z",
    "time": "00:00:00Z",
    "email": "demo@example.com",
    "uri": "https://example.com/",
    "uuid": "00000000-0000-4000-8000-000000000000",
}
_MAX_DEPTH = 12
_MAX_VALUES = 2000
"""A recursive schema could otherwise ask for millions."""


def fill(schema: Mapping[str, Any], text: str) -> dict[str, Any]:
    """Generate a value for every required property, preferring harmless enum options."""
    definitions = {**schema.get("definitions", {}), **schema.get("$defs", {})}
    budget = iter(range(1, _MAX_VALUES))
    value = _value("", {"type": "object", **schema}, definitions, text, _MAX_DEPTH, budget)
    return value if isinstance(value, dict) else {}


def _value(
    name: str,
    schema: Any,
    definitions: Mapping[str, Any],
    text: str,
    depth: int,
    budget: Iterator[int],
) -> Any:
    if not (depth and next(budget, 0) and isinstance(schema, Mapping)):
        return None
    inner = partial(_value, definitions=definitions, text=text, depth=depth - 1, budget=budget)
    if "$ref" in schema:
        return inner(name, definitions.get(str(schema["$ref"]).rpartition("/")[2]))
    for choice in ("anyOf", "oneOf", "allOf"):
        if options := schema.get(choice):
            is_deep = depth < _MAX_DEPTH // 2  # a recursive schema ends in its last option, null
            return inner(name, options[-1 if is_deep else 0])
    if "const" in schema:
        return schema["const"]
    if options := schema.get("enum"):
        return next((each for each in options if str(each).lower() in _HARMLESS), options[0])

    kind = schema.get("type")
    match kind[0] if isinstance(kind, list) else kind:
        case "boolean":
            return any(word in name.lower() for word in _HARMLESS)
        case "integer" | "number":
            lowest = schema.get("minimum", schema.get("exclusiveMinimum", -1) + 1)
            return min(max(lowest, 0), schema.get("maximum", math.inf))
        case "array":
            return [
                inner(name, schema.get("items")) for _ in range(min(schema.get("minItems", 0), 3))
            ]
        case "object":
            properties = schema.get("properties", {})
            required = schema.get("required", list(properties))
            return {each: inner(each, properties[each]) for each in required if each in properties}
        case "null":
            return None
        case _:
            return _FORMATS.get(schema.get("format", ""), text[: schema.get("maxLength", 500)])
