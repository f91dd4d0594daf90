"""Reasoning and signatures that must be replayed to the provider with earlier messages.

They travel as one opaque ASCII text, so a journal stores them byte for byte. The text names the
model and server it came from, and is never sent to another one.
"""

import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from langchain_core.messages import AIMessage, BaseMessage, ToolMessage

_DATA = "provider_data"
_CALL_IDS = "provider_call_ids"


@dataclass(frozen=True, slots=True)
class Replayed:
    """A message of the conversation, with the data that its provider sent with it."""

    message: BaseMessage
    data: Mapping[str, Any] = field(default_factory=dict)
    call_ids: Sequence[str] = ()
    """The provider's own ids of the message's tool calls, in their order."""


def encode(origin: str, data: Mapping[str, Any]) -> str:
    """Return the text that stands for ``data`` from ``origin``; empty if there is no data."""
    return json.dumps({"origin": origin, "data": data}) if data else ""


def provider_data_of(message: BaseMessage) -> str:
    """Return the encoded data of a message; empty if it has none."""
    return str(message.additional_kwargs.get(_DATA, ""))


def carrying(provider_data: str, call_ids: Sequence[str] = ()) -> dict[str, Any]:
    """Return the ``additional_kwargs`` of a message that carries ``provider_data``.

    ``call_ids`` are the original ids of its tool calls, where the message has renamed them.
    """
    return {_DATA: provider_data, _CALL_IDS: list(call_ids)} if provider_data else {}


def replay(messages: Iterable[BaseMessage], origin: str | None) -> list[Replayed]:
    """Pair the messages with the data that came from ``origin``; ``None`` leaves all data out.

    Signatures may refer to the ids of tool calls, so those calls get their original ids back,
    unless an earlier call has the same one.
    """
    replayed: list[Replayed] = []
    used: set[str] = set()
    renamed: dict[str, str] = {}
    for message in messages:
        if isinstance(message, ToolMessage) and message.tool_call_id in renamed:
            result = message.model_copy(update={"tool_call_id": renamed[message.tool_call_id]})
            replayed.append(Replayed(result))
        elif isinstance(message, AIMessage):
            data = _decode(provider_data_of(message), origin)
            present = [call["id"] or "" for call in message.tool_calls]
            original = message.additional_kwargs.get(_CALL_IDS) or present
            ids = original if data and used.isdisjoint(original) else present
            renamed = dict(zip(present, ids, strict=True))
            used.update(ids)
            calls = [{**call, "id": renamed[call["id"] or ""]} for call in message.tool_calls]
            replayed.append(Replayed(AIMessage(message.text, tool_calls=calls), data, original))
        else:
            replayed.append(Replayed(message))
    return replayed


def _decode(provider_data: str, origin: str | None) -> Mapping[str, Any]:
    stored = json.loads(provider_data) if provider_data else None
    return stored["data"] if stored and stored["origin"] == origin else {}
