"""Maps a tenant's custom tools to and from their JSON column."""

from collections.abc import Iterable, Mapping
from dataclasses import asdict
from datetime import datetime
from typing import Any
from uuid import UUID

from commerce_agent.domain.value_objects.custom_tool import CustomTool, ToolDefinition

_CIPHERTEXTS = ("secret_ciphertext", "auth_ciphertext", "previous_secret_ciphertext")


def custom_tools_row(tools: Iterable[CustomTool]) -> list[dict[str, Any]]:
    return [
        {
            "id": str(tool.id),
            **asdict(tool.definition),
            **{name: value.hex() for name in _CIPHERTEXTS if (value := getattr(tool, name))},
            "previous_valid_until": (until := tool.previous_valid_until) and until.isoformat(),
        }
        for tool in tools
    ]


def to_custom_tools(stored: Iterable[Mapping[str, Any]]) -> tuple[CustomTool, ...]:
    return tuple(map(_to_tool, stored))


def _to_tool(stored: Mapping[str, Any]) -> CustomTool:
    until = stored["previous_valid_until"]
    return CustomTool(
        id=UUID(stored["id"]),
        definition=ToolDefinition(
            name=stored["name"],
            description=stored["description"],
            url=stored["url"],
            parameters=stored["parameters"],
            timeout_seconds=stored["timeout_seconds"],
            active=stored["active"],
            auth_header=stored["auth_header"],
            amount_words=tuple(stored["amount_words"]),
            link_hosts=tuple(stored["link_hosts"]),
        ),
        previous_valid_until=datetime.fromisoformat(until) if until else None,
        **{name: bytes.fromhex(stored[name]) for name in _CIPHERTEXTS if name in stored},
    )
