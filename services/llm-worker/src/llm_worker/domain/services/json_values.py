"""Reads values from a model's response, in which JSON may stand between fences and prose."""

from json import JSONDecodeError, JSONDecoder


def json_value_at(key: str, text: str) -> object:
    """Return the value of ``key`` in the JSON objects of a text; ``None`` unless they agree."""
    found = []
    for start in (at for at, character in enumerate(text) if character == "{"):
        try:
            data, _ = JSONDecoder().raw_decode(text, start)
        except JSONDecodeError, RecursionError:
            continue
        if key in data:
            found.append(data[key])
    return found[0] if found and all(each == found[0] for each in found) else None
