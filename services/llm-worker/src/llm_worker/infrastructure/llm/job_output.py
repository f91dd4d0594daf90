"""The form that a job asks of its answer: JSON in a schema, or calls of the caller's tools."""

import json
from collections.abc import Sequence

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.services.json_schemas import JsonSchema
from llm_worker.domain.value_objects.job_options import JobOptions, Json
from llm_worker.domain.value_objects.model_options import StructuredOutput
from llm_worker.infrastructure.llm.completions import Completion, ToolCall
from llm_worker.infrastructure.llm.structured import best_method, schema_instruction

_ANY_OBJECT = {"type": "object"}


class JobOutput:
    """How a model is asked for that form, and how its answer is checked."""

    def __init__(self, options: JobOptions, model: LLMConfig) -> None:
        self._options = options
        self.tools: Sequence[Json] = options.tools
        self.must_call = options.must_call
        self.by_schema = False
        self.instruction = ""
        """For the system prompt, since a server may not enforce the schema."""
        form = options.response_format
        if form is None:
            return

        self.instruction = f"{form.get('description', '')} {schema_instruction(form['schema'])}"
        method = best_method(model)
        # Enforced, a schema would rule out the tools, and one without fields would allow only {}.
        is_in_words = options.tools or form["schema"] == _ANY_OBJECT
        if model.provider.is_offline or not (is_in_words or method is StructuredOutput.JSON_TEXT):
            function = {"name": form["name"], "parameters": form["schema"]}
            self.tools = [{"type": "function", "function": function | {"strict": form["strict"]}}]
            self.must_call = True
            self.by_schema = method is StructuredOutput.JSON_SCHEMA

    def read(self, completion: Completion) -> tuple[str, list[Json] | None]:
        """Return the result and the tool calls. Raises `ValueError` with what is wrong."""
        options = self._options
        if completion.tool_calls and self.tools is options.tools:
            return completion.text, [self._checked_call(call) for call in completion.tool_calls]
        if options.must_call and self.tools is options.tools:
            raise ValueError("it calls no tool, although it must")
        if options.response_format is None:
            return completion.text, None

        text = (
            _arguments(completion.tool_calls[0])
            if completion.tool_calls
            else _object_in(completion.text)
        )
        JsonSchema.of(options.response_format["schema"]).check(text)
        return text, None

    def _checked_call(self, call: ToolCall) -> Json:
        functions = (tool["function"] for tool in self.tools)
        function = next((each for each in functions if each["name"] == call.name), None)
        if function is None:
            raise ValueError(f"it calls {call.name[:64]}, which is not among the tools")
        arguments = _arguments(call)
        if function.get("strict"):
            JsonSchema.of(function["parameters"]).check(arguments)
        return {
            "id": call.id,
            "type": "function",
            "function": {"name": call.name, "arguments": arguments},
        }


def _arguments(call: ToolCall) -> str:
    if call.problem is not None:
        raise ValueError(call.problem)
    return json.dumps(call.args, ensure_ascii=False, allow_nan=False)


def _object_in(text: str) -> str:
    """Return the text without a fence or prose around its JSON. A list stays, and is refused."""
    start = text.find("{")
    if start < 0:
        raise ValueError("there is no JSON object in the answer")
    end = text.rfind("}") + 1
    is_in_list = text.count("[", 0, start) > text.count("]", 0, start)
    return text if is_in_list else text[start:end]
