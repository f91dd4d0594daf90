"""The options that a job and a chat completion share, with OpenAI's names."""

from collections.abc import Sequence
from typing import Annotated, Any, ClassVar, Literal, Self

from pydantic import AfterValidator, Field, model_validator

from gateway.domain.value_objects.prompt import MAX_PROMPT_LENGTH
from gateway.interface.schemas.common import RequestBody, StrictInput, refuse
from llm_worker.domain.services.json_schemas import JsonSchema
from llm_worker.domain.value_objects.job_options import JobOptions, Json, text_of
from llm_worker.domain.value_objects.model_options import ReasoningEffort
from shared.kernel import limits
from shared.kernel.json_codec import encode_json

_PARAMETERS: dict[str, object] = {
    "top_p": 1,
    "frequency_penalty": 0,
    "presence_penalty": 0,
    "seed": None,
    "stop": [],
    "parallel_tool_calls": True,
}
"""The options that go to the provider, each with the value that changes nothing."""
_ANY_OBJECT = {"name": "result", "schema": {"type": "object"}, "strict": False}
_NO_TEXT = "(no text)"


def _usable_schema(schema: dict[str, Any]) -> dict[str, Any]:
    try:
        JsonSchema.of(schema)
    except ValueError as error:
        refuse(str(error))
    return schema


Schema = Annotated[dict[str, Any], AfterValidator(_usable_schema)]
Identifier = Annotated[str, Field(pattern=r"^[A-Za-z0-9_-]{1,64}$")]
Description = Annotated[str, Field(max_length=limits.JOB_DESCRIPTION)]
Penalty = Annotated[float, Field(ge=-2, le=2)]
MaxTokens = Annotated[int, Field(strict=True, ge=1, le=10_000_000)]
StopText = Annotated[str, Field(min_length=1, max_length=limits.NAME)]


class NamedSchema(StrictInput):
    name: Identifier = "result"
    schema_: Schema = Field(alias="schema", description="The JSON Schema of an object.")
    description: Description | None = None
    strict: bool | None = Field(
        default=None, description="Goes to the provider. The platform always checks the result."
    )


class ResponseFormat(StrictInput):
    type: Literal["text", "json_object", "json_schema"]
    json_schema: NamedSchema | None = None

    @model_validator(mode="after")
    def _has_its_schema(self) -> Self:
        if (self.json_schema is None) == (self.type == "json_schema"):
            refuse("the type json_schema needs this field, and no other has it", "json_schema")
        return self

    def value(self) -> Json | None:
        named = self.json_schema
        if named is None:
            return _ANY_OBJECT if self.type == "json_object" else None
        return named.model_dump(by_alias=True, exclude_none=True) | {"strict": bool(named.strict)}


class ToolFunction(StrictInput):
    name: Identifier
    description: Description | None = None
    parameters: Schema | None = None
    strict: bool | None = Field(default=None, description="The arguments must fit `parameters`.")


class JobTool(StrictInput):
    type: Literal["function"]
    function: ToolFunction

    def value(self) -> Json:
        function = self.function
        written = {
            "name": function.name,
            "description": function.description or "",
            "parameters": {"type": "object", "properties": {}} | (function.parameters or {}),
        }
        strict = {"strict": True} if function.strict else {}
        return {"type": "function", "function": written | strict}


class ChosenFunction(StrictInput):
    name: Identifier


class ChosenTool(StrictInput):
    type: Literal["function"]
    function: ChosenFunction


class JobOptionsBody(RequestBody):
    max_values: ClassVar[int] = 100_000

    response_format: ResponseFormat | None = Field(
        default=None,
        description="The result is JSON that fits, after one repair if needed, or the job fails.",
    )
    tools: Annotated[list[JobTool], Field(max_length=limits.JOB_TOOLS)] | None = Field(
        default=None,
        description="The model's calls come back as `tool_calls`; none is run. Not for `multi`.",
    )
    tool_choice: Literal["none", "auto", "required"] | ChosenTool | None = None
    parallel_tool_calls: bool | None = None
    temperature: Annotated[float, Field(ge=0, le=2)] | None = Field(
        default=None, description="Replaces the configuration's, if the model takes one."
    )
    max_tokens: MaxTokens | None = Field(default=None, description="Replaces the configuration's.")
    reasoning_effort: ReasoningEffort | None = None
    top_p: Annotated[float, Field(ge=0, le=1)] | None = None
    frequency_penalty: Penalty | None = None
    presence_penalty: Penalty | None = None
    seed: Annotated[int, Field(ge=-(2**63), lt=2**63)] | None = None
    stop: StopText | Annotated[list[StopText], Field(max_length=limits.JOB_STOP_TEXTS)] | None = (
        None
    )

    def _options(self, messages: Sequence[Json], **more: Any) -> JobOptions:
        tools, must_call = self._offered_tools()
        given = {name: getattr(self, name) for name in _PARAMETERS}
        given["stop"] = [self.stop] if isinstance(self.stop, str) else self.stop
        given["parallel_tool_calls"] = self.parallel_tool_calls if tools else None
        return JobOptions(
            messages=messages,
            response_format=self.response_format.value() if self.response_format else None,
            tools=tools,
            must_call=must_call,
            temperature=self.temperature,
            reasoning_effort=self.reasoning_effort,
            parameters={
                name: value
                for name, value in given.items()
                if value is not None and value != _PARAMETERS[name]
            },
            **{"max_tokens": self.max_tokens, **more},
        )

    def _offered_tools(self) -> tuple[Sequence[Json], bool]:
        """Return the tools that the model may call, and whether it must call one."""
        choice = self.tool_choice
        tools = () if choice == "none" else self.tools or ()
        if isinstance(choice, ChosenTool):
            tools = [each for each in tools if each.function.name == choice.function.name]
        must_call = choice not in (None, "none", "auto")
        names = {each.function.name for each in tools}
        if must_call and not tools:
            refuse("names no tool that is in tools", "tool_choice")
        if len(names) < len(tools):
            refuse("two tools have the same name", "tools")
        values = tuple(each.value() for each in tools)
        if values and len(encode_json(values)) > limits.JOB_TEXT:
            refuse(f"the tools may have at most {limits.JOB_TEXT} bytes", "tools")
        return values, must_call


def shown_prompt(messages: Sequence[Json]) -> str:
    """Return the user's last words, by which a person recognises the job."""
    texts = (text_of(each) for each in reversed(messages) if each["role"] == "user")
    return next((text.strip()[:MAX_PROMPT_LENGTH] for text in texts if text.strip()), _NO_TEXT)
