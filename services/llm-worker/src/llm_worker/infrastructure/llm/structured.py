"""Structured output: requesting, parsing and repairing JSON that follows a schema."""

import json
from collections.abc import Sequence
from typing import Any

from langchain_core.messages import AIMessage, BaseMessage, HumanMessage, SystemMessage
from langchain_core.utils.function_calling import convert_to_openai_tool
from pydantic import BaseModel, ValidationError

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.value_objects.model_options import StructuredOutput
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.infrastructure.llm.completions import Completion, embedded_objects
from llm_worker.infrastructure.llm.response_validator import InvalidResponse

_WITH_SCHEMAS = (ProviderType.OPENAI, ProviderType.ANTHROPIC, ProviderType.OPENAI_COMPATIBLE)


class OutputSchema[F: BaseModel]:
    """The schema of a structured completion. ``tools`` holds it as a tool definition."""

    def __init__(self, model: type[F]) -> None:
        tool = convert_to_openai_tool(model)
        self.tools: Sequence[dict[str, Any]] = [tool]
        self._model = model
        self._name = tool["function"]["name"]
        self._schema_instruction = schema_instruction(tool["function"]["parameters"])

    def read(self, completion: Completion) -> F:
        """Parse the output from a tool call or from JSON in the text.

        Raises:
            ValueError: the output is missing or does not match the schema.
        """
        for call in completion.tool_calls:
            if call.name == self._name and call.problem is None:
                return self._model.model_validate(call.args)
        objects = embedded_objects(completion.text)
        if not objects:
            raise ValueError("there is no JSON object in the answer")
        return self._model.model_validate(objects[-1])

    def question(self, system: str, text: str | list[Any], *, in_words: bool) -> list[BaseMessage]:
        """Build the prompt from a text or parts. ``in_words`` describes the schema in it."""
        if in_words and isinstance(text, str):
            text = f"{text}\n\n{self._schema_instruction}"
        elif in_words:
            text = [*text, {"type": "text", "text": self._schema_instruction}]
        return [SystemMessage(system), HumanMessage(text)]

    def repair_messages(self, completion: Completion | None, error: Exception) -> list[BaseMessage]:
        """Build the follow-up messages that ask the model to repair invalid output."""
        return repair_messages(completion, error, self._schema_instruction)


def repair_messages(
    completion: Completion | None, error: Exception, instruction: str
) -> list[BaseMessage]:
    """Build the messages that show a model its invalid output, and ask again."""
    previous = completion.text if completion is not None and completion.text else "(no answer)"
    correction = f"That could not be read: {describe_error(error)}. {instruction}"
    return [AIMessage(previous), HumanMessage(correction.rstrip())]


def best_method(config: LLMConfig) -> StructuredOutput:
    """Return the configured structured output method, resolving ``auto`` by provider."""
    if config.structured_output is not StructuredOutput.AUTO:
        return config.structured_output
    if config.provider in _WITH_SCHEMAS:  # their adapters drop the schema if a server rejects it
        return StructuredOutput.JSON_SCHEMA
    # tool support is the least reliable feature of unknown servers
    return StructuredOutput.JSON_TEXT if config.provider.is_self_hosted else StructuredOutput.TOOL


def schema_instruction(schema: dict[str, Any]) -> str:
    return (
        "Reply with one JSON object and nothing else. It must fit this JSON schema: "
        f"{json.dumps(schema, ensure_ascii=False)}"
    )


def describe_error(error: Exception) -> str:
    if isinstance(error, ValidationError):
        return "; ".join(
            f"{'.'.join(str(part) for part in each['loc'])}: {each['msg']}"
            for each in error.errors(include_url=False, include_input=False)[:5]
        )
    if isinstance(error, InvalidResponse):
        return error.detail
    return str(error)
