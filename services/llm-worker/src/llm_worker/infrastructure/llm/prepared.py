"""Models and tools as calls use them, prepared once.

A model is asked directly, past LangChain's callbacks, cache and tracing: they are off in this
process, and passing them by costs a call more than everything else that we do around it.
"""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import Any, cast
from weakref import WeakKeyDictionary

from langchain_core.language_models import BaseChatModel
from langchain_core.messages import AIMessage, BaseMessage
from langchain_core.runnables import RunnableBinding
from langchain_core.tools import BaseTool
from langchain_core.utils.function_calling import convert_to_openai_tool

from llm_worker.application.services.processing_service import TextStream
from llm_worker.infrastructure.llm.streamed_answer import StreamedAnswer

_MOST_SETS = 64

_Bound = tuple[BaseChatModel, Mapping[str, Any]]
_Answer = Callable[..., Awaitable[AIMessage]]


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
        # a model of ours may have a way to its message that is shorter than LangChain's
        self._answer: _Answer = getattr(type(model), "answer", _generated)
        self._offered: WeakKeyDictionary[ToolSet, _Bound] = WeakKeyDictionary()

    async def ask(
        self, messages: list[BaseMessage], tools: ToolSet, stream: TextStream | None = None
    ) -> AIMessage:
        """One answer, or the error that the provider's SDK raised."""
        model, options = self._with(tools)
        if stream is not None and _can_stream(model):
            answer = StreamedAnswer(has_tools=bool(tools.names))
            stream.begin()
            async for chunk in model._astream(messages, **options):
                stream.add(chunk.text)
                answer.add(chunk)
            return answer.message()
        message = await self._answer(model, messages, **options)
        if stream is not None:
            stream.begin()
            stream.add(message.text)
        return message

    def _with(self, tools: ToolSet) -> _Bound:
        if not tools.schemas:
            return self.model, {}
        if tools.by_schema and getattr(self.model, "holds_to_schemas", False):
            return self.model, {"response_format": tools.answer_format}
        if tools not in self._offered:
            choice = {"tool_choice": "any"} if tools.must_call else {}
            bound: Any = self.model.bind_tools(tools.schemas, **choice)
            if isinstance(bound, RunnableBinding):
                self._offered[tools] = (cast(BaseChatModel, bound.bound), bound.kwargs)
            else:
                self._offered[tools] = (bound, {})
        return self._offered[tools]


async def _generated(
    model: BaseChatModel, messages: list[BaseMessage], **options: Any
) -> AIMessage:
    result = await model._agenerate(messages, **options)
    [generation] = result.generations
    message = cast(AIMessage, generation.message)
    told = {**(result.llm_output or {}), **(generation.generation_info or {})}
    message.response_metadata = {**told, **message.response_metadata}
    return message


def _can_stream(model: BaseChatModel) -> bool:
    return type(model)._astream is not BaseChatModel._astream
