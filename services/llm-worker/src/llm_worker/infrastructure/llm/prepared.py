"""Cached tool schemas and tool-bound models."""

from collections.abc import Mapping, Sequence
from typing import Any, TypeAlias, cast
from weakref import WeakKeyDictionary

from langchain_core.language_models import BaseChatModel, LanguageModelInput
from langchain_core.messages import AIMessage, AIMessageChunk, BaseMessage
from langchain_core.outputs import ChatGenerationChunk
from langchain_core.runnables import Runnable
from langchain_core.tools import BaseTool
from langchain_core.utils.function_calling import convert_to_openai_tool

from llm_worker.application.services.processing_service import TextStream
from llm_worker.infrastructure.llm.completions import (
    Completion,
    StreamedCompletion,
    read_completion,
    read_text,
)
from llm_worker.infrastructure.llm.providers.chat_model import ProviderChatModel

_MAX_SETS = 64

_Bound: TypeAlias = Runnable[LanguageModelInput, AIMessage]


class ToolSet:
    """Tools converted to OpenAI's function format, which all adapters accept.

    ``must_call`` forces a tool call. With ``by_schema`` there is a single tool, and a provider that
    enforces JSON schemas returns JSON in that tool's schema instead of calling it.
    """

    def __init__(
        self,
        tools: Sequence[BaseTool | Mapping[str, Any]],
        *,
        must_call: bool = False,
        by_schema: bool = False,
    ) -> None:
        self.schemas = [convert_to_openai_tool(cast(Any, tool)) for tool in tools]
        self.names = frozenset(str(schema["function"]["name"]) for schema in self.schemas)
        self.must_call = must_call
        self.by_schema = by_schema

    @property
    def completion_format(self) -> Mapping[str, Any]:
        """The single tool's schema as an OpenAI ``response_format``."""
        [schema] = self.schemas
        function = schema["function"]
        form = {"name": function["name"], "schema": function["parameters"]}
        if "strict" in function:
            form["strict"] = function["strict"]
        return {"type": "json_schema", "json_schema": form}

    def read(self, message: AIMessage) -> Completion:
        """Parse a model's message. Structured output may be a tool call or JSON text."""
        if not self.names:
            return read_text(message)
        completion = read_completion(message, self.names)
        is_form = self.must_call or self.by_schema
        return read_text(message) if is_form and not completion.tool_calls else completion


class ToolSets:
    """A cache of `ToolSet` objects, keyed by the identity of the caller's tool sequence."""

    def __init__(self) -> None:
        self._sets: dict[
            tuple[int, bool, bool], tuple[Sequence[BaseTool | Mapping[str, Any]], ToolSet]
        ] = {}

    def of(
        self,
        tools: Sequence[BaseTool | Mapping[str, Any]],
        *,
        must_call: bool = False,
        by_schema: bool = False,
    ) -> ToolSet:
        key = id(tools), must_call, by_schema
        cached = self._sets.get(key)
        if cached is not None and cached[0] is tools:
            return cached[1]
        if len(self._sets) >= _MAX_SETS:
            self._sets.clear()
        tool_set = ToolSet(tools, must_call=must_call, by_schema=by_schema)
        self._sets[key] = (tools, tool_set)
        return tool_set


class PreparedModel:
    """A model and its cached bindings to each tool set."""

    def __init__(self, model: BaseChatModel) -> None:
        self.model = model
        self.reasons_without_mark = False
        """True if its last answer to a job began with reasoning that had no opening tag."""
        self._bindings: WeakKeyDictionary[ToolSet, _Bound] = WeakKeyDictionary()

    async def ask(
        self,
        messages: list[BaseMessage],
        tools: ToolSet,
        stream: TextStream | None = None,
        *,
        end_user: str | None = None,
        parameters: Mapping[str, Any] | None = None,
    ) -> AIMessage:
        """Call the model once, with a job's ``parameters``. SDK errors propagate unchanged."""
        model = self._bind(tools)
        takes_end_user = getattr(self.model, "takes_end_user", False)
        options: dict[str, Any] = {"end_user": end_user} if takes_end_user else {}
        options.update(parameters or {})
        if stream is None and isinstance(self.model, ProviderChatModel):
            return await self.model.complete(messages, **getattr(model, "kwargs", {}), **options)
        if stream is None:
            return await model.ainvoke(messages, **options)
        streamed = StreamedCompletion(has_tools=bool(tools.names))
        whole = None
        async for chunk in model.astream(messages, **options):
            stream.add(chunk.text)
            if isinstance(chunk, AIMessageChunk):
                streamed.add(ChatGenerationChunk(message=chunk))
            else:  # a model that cannot stream sends its whole message
                whole = chunk
        return whole or streamed.message()

    def _bind(self, tools: ToolSet) -> _Bound:
        if not tools.schemas:
            return self.model
        if tools not in self._bindings:
            if tools.by_schema and getattr(self.model, "holds_to_schemas", False):
                self._bindings[tools] = self.model.bind(response_format=tools.completion_format)
            else:
                choice = {"tool_choice": "any"} if tools.must_call else {}
                self._bindings[tools] = self.model.bind_tools(tools.schemas, **choice)
        return self._bindings[tools]
