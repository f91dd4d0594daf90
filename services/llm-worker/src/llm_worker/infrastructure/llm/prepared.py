"""Models and tools as calls use them, prepared once."""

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
from llm_worker.infrastructure.llm.completions import Completion, read_completion, read_text
from llm_worker.infrastructure.llm.streamed_completion import StreamedCompletion

_MOST_SETS = 64

_Bound: TypeAlias = Runnable[LanguageModelInput, AIMessage]


class ToolSet:
    """Tools as every provider's model takes them; ``must_call``: it has to call one of them.

    ``by_schema``: there is one, and a model whose provider holds answers to a schema answers in its
    form instead of calling it.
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
    def answer_format(self) -> Mapping[str, Any]:
        """The one tool's form as OpenAI's API takes it for an answer."""
        [schema] = self.schemas
        form = {"name": schema["function"]["name"], "schema": schema["function"]["parameters"]}
        return {"type": "json_schema", "json_schema": form}

    def read(self, message: AIMessage) -> Completion:
        """Read a model's message. A form may come as a call of its tool or as JSON text."""
        if not self.names:
            return read_text(message)
        answer = read_completion(message, self.names)
        is_form = self.must_call or self.by_schema
        return read_text(message) if is_form and not answer.tool_calls else answer


class ToolSets:
    """The sets that callers keep offering, known by the very sequence that they hand over."""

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
        asked = id(tools), must_call, by_schema
        known = self._sets.get(asked)
        if known is not None and known[0] is tools:
            return known[1]
        if len(self._sets) >= _MOST_SETS:
            self._sets.clear()
        made = ToolSet(tools, must_call=must_call, by_schema=by_schema)
        self._sets[asked] = (tools, made)
        return made


class PreparedModel:
    """One model, and how it is asked with each set of tools that is still offered."""

    def __init__(self, model: BaseChatModel) -> None:
        self.model = model
        self._offered: WeakKeyDictionary[ToolSet, _Bound] = WeakKeyDictionary()

    async def ask(
        self, messages: list[BaseMessage], tools: ToolSet, stream: TextStream | None = None
    ) -> AIMessage:
        """One answer, or the error that the provider's SDK raised."""
        model = self._with(tools)
        if stream is None:
            return await model.ainvoke(messages)
        answer, whole = StreamedCompletion(has_tools=bool(tools.names)), None
        stream.begin()
        async for chunk in model.astream(messages):
            stream.add(chunk.text)
            if isinstance(chunk, AIMessageChunk):
                answer.add(ChatGenerationChunk(message=chunk))
            else:  # a model that cannot stream sends its whole message
                whole = chunk
        return whole or answer.message()

    def _with(self, tools: ToolSet) -> _Bound:
        if not tools.schemas:
            return self.model
        if tools not in self._offered:
            if tools.by_schema and getattr(self.model, "holds_to_schemas", False):
                self._offered[tools] = self.model.bind(response_format=tools.answer_format)
            else:
                choice = {"tool_choice": "any"} if tools.must_call else {}
                self._offered[tools] = self.model.bind_tools(tools.schemas, **choice)
        return self._offered[tools]
