"""The offline model's placeholder text and structured output for LLM jobs."""

from collections.abc import Mapping, Sequence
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


def answer_job(language: str) -> str:
    """Return the demo disclaimer. It repeats nothing from the request."""
    return _DISCLAIMERS[language]


_HARMLESS = ("allow", "allowed", "safe", "ok", "pass", "approved", "valid", "main", "none", "low")


def fill(schema: Mapping[str, Any], text: str) -> dict[str, Any]:
    """Generate a value for every required property, preferring harmless enum options."""
    definitions = schema.get("$defs", {})
    properties: Mapping[str, Any] = schema.get("properties", {})
    required = schema.get("required", list(properties))
    return {
        name: _value(name, properties[name], definitions, text)
        for name in required
        if name in properties
    }


def _value(name: str, schema: Mapping[str, Any], definitions: Mapping[str, Any], text: str) -> Any:
    if "$ref" in schema:
        schema = definitions.get(str(schema["$ref"]).rpartition("/")[2], {})
    for choice in ("anyOf", "oneOf", "allOf"):
        if schema.get(choice):
            return _value(name, schema[choice][0], definitions, text)
    if "const" in schema:
        return schema["const"]
    if schema.get("enum"):
        options = schema["enum"]
        return next((each for each in options if str(each).lower() in _HARMLESS), options[0])
    match schema.get("type"):
        case "boolean":
            return any(word in name.lower() for word in _HARMLESS)
        case "integer" | "number":
            return schema.get("minimum", 0)
        case "array":
            return []
        case "object":
            return fill({**schema, "$defs": definitions}, text)
        case "null":
            return None
        case _:
            return text[: schema.get("maxLength", 500)]
