"""The knowledge passages behind a reply, read from its turn's journal."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any
from uuid import UUID

import orjson

from commerce_agent.domain.value_objects.facts import FactKind


@dataclass(frozen=True, slots=True, kw_only=True)
class SourceRow:
    entry_id: UUID
    title: str
    text: str
    relevant: bool


def sources_of(tool_steps: Iterable[tuple[Mapping[str, Any], str | None]]) -> list[SourceRow]:
    """Pair the passages in each tool step's result with the entry ids in its stored body."""
    sources: dict[SourceRow, None] = {}
    for body, result in tool_steps:
        ids = [value for kind, value in body.get("facts", ()) if kind == FactKind.SOURCE]
        if not ids:
            continue
        shown = orjson.loads(result or body["result"])
        for entry_id, passage in zip(ids, shown.get("related") or shown["passages"], strict=True):
            sources[SourceRow(entry_id=UUID(entry_id), relevant=shown["found"], **passage)] = None
    return list(sources)
