"""A shop's custom tools as the model sees them."""

from collections.abc import Sequence
from functools import lru_cache
from typing import Any, Final
from uuid import UUID

from commerce_agent.application.ports.turns.shop_agent import (
    JournalStep,
    ToolRequest,
    ToolResultStep,
)
from commerce_agent.domain.value_objects.custom_tool import PREFIX, CustomTool
from commerce_agent.infrastructure.llm.tools.offer import ToolSettings, offered
from commerce_agent.infrastructure.llm.tools.tool_registry import ToolRegistry
from shared.kernel.json_codec import decode_json

MAX_CUSTOM_CALLS: Final = 4
"""Per turn, so that slow endpoints leave time for the reply and results do not fill the prompt."""


@lru_cache(maxsize=256)
def schemas_with(
    registry: ToolRegistry, tools: tuple[CustomTool, ...], shape: ToolSettings | None = None
) -> list[dict[str, Any]]:
    """Return the built-in schemas that a shop of this shape can use, followed by its own.

    The list is cached because the model's binding to its tools is cached by the list's identity.
    """
    built_in = offered(registry.all_schemas, shape) if shape else registry.all_schemas
    return [*built_in, *map(_schema, tools)]


def custom_results(steps: Sequence[JournalStep]) -> list[str]:
    """Return the results of a turn's calls to custom tools."""
    results = (step for step in steps if isinstance(step, ToolResultStep))
    return [step.result for step in results if step.request.name.startswith(PREFIX)]


def repeated_call(steps: Sequence[JournalStep], request: ToolRequest) -> UUID | None:
    """Return the id of the turn's latest call with this name and these arguments, if it failed."""
    results = (step for step in reversed(steps) if isinstance(step, ToolResultStep))
    for done in results:
        if (done.request.name, done.request.args) == (request.name, request.args):
            call_id = done.details.get("call_id")
            return UUID(call_id) if call_id else None
    return None


def _schema(tool: CustomTool) -> dict[str, Any]:
    definition = tool.definition
    function = {
        "name": definition.prompt_name,
        "description": definition.description,
        "parameters": decode_json(definition.parameters),
    }
    return {"type": "function", "function": function}
