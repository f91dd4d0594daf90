"""The LangChain model that all adapters share: one request, sent through one provider's API."""

import json
from collections.abc import (
    AsyncGenerator,
    AsyncIterator,
    Awaitable,
    Callable,
    Iterator,
    Mapping,
    Sequence,
)
from contextlib import aclosing, contextmanager
from dataclasses import field, replace
from functools import partial
from hashlib import sha256
from typing import Any, ClassVar, Protocol

import structlog
from langchain_core.callbacks import AsyncCallbackManagerForLLMRun, CallbackManagerForLLMRun
from langchain_core.language_models import BaseChatModel, LanguageModelInput
from langchain_core.messages import AIMessage, AIMessageChunk, BaseMessage, HumanMessage
from langchain_core.outputs import ChatGeneration, ChatGenerationChunk, ChatResult
from langchain_core.runnables import Runnable
from langchain_core.utils.function_calling import convert_to_openai_tool
from pydantic import Field, InstanceOf

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.infrastructure.llm.completions import MAX_COMPLETION_CHARACTERS
from llm_worker.infrastructure.llm.errors import (
    ContextTooLong,
    ModelRequestInvalid,
    as_platform_error,
    error_in_response,
)
from llm_worker.infrastructure.llm.provider_data import Replayed, carrying, encode, replay
from llm_worker.infrastructure.llm.providers.quirks import Quirk, Quirks, quirks_for_error
from shared.kernel.errors import DomainError
from shared.kernel.record import record

Json = dict[str, Any]

log = structlog.get_logger()

RESPONSES_PARAMETERS = {"top_p": "top_p", "parallel_tool_calls": "parallel_tool_calls"}
"""The `Request.parameters` that OpenAI's Responses API has. Others need chat completions."""
_MIN_RESPONSES_TOKENS = 16
_CAUSED_BY_JOBS = frozenset({Quirk.NO_JSON_SCHEMA, Quirk.NO_STRICT_FIELD})
"""One job's schema or options can call for these, so other requests do not inherit them."""


@record
class Request:
    """A provider-independent request to a model."""

    config: LLMConfig
    quirks: Quirks
    messages: Sequence[Replayed] = ()
    tools: Sequence[Json] = ()
    """In OpenAI's function format."""
    must_call: bool = False
    form: Json | None = None
    """``name`` and JSON ``schema`` of the answer. Only a job's own schema has ``strict``."""
    is_stream: bool = False
    end_user: str | None = None
    """The pseudonym of the customer whose words it carries."""
    parameters: Json = field(default_factory=dict)
    """A job's further options, with the names of chat completions."""

    @property
    def temperature(self) -> float | None:
        given = self.config.temperature
        return None if given is None or Quirk.NO_TEMPERATURE in self.quirks else float(given)

    @property
    def forces_tool(self) -> bool:
        return self.must_call and Quirk.NO_FORCED_TOOL not in self.quirks

    @property
    def enforced_form(self) -> Json | None:
        return None if Quirk.NO_JSON_SCHEMA in self.quirks else self.form

    @property
    def has_jobs_form(self) -> bool:
        return self.form is not None and "strict" in self.form

    @property
    def has_jobs_options(self) -> bool:
        has_strict_tool = any("strict" in tool["function"] for tool in self.tools)
        return bool(self.parameters) or self.has_jobs_form or has_strict_tool

    @property
    def fits_responses_api(self) -> bool:
        has_parameters = self.parameters.keys() <= RESPONSES_PARAMETERS.keys()
        return has_parameters and self.config.max_tokens >= _MIN_RESPONSES_TOKENS

    def renamed_parameters(self, names: Mapping[str, str]) -> Json:
        """Return the parameters under an API's names. Raises `ModelRequestInvalid` for others."""
        if unknown := sorted(self.parameters.keys() - names.keys()):
            raise ModelRequestInvalid(
                f"The provider of {self.config.model} does not take {', '.join(unknown)}"
            )
        return {names[name]: value for name, value in self.parameters.items()}


class Api(Protocol):
    """One provider's API on a client."""

    name: str

    def write(self, request: Request) -> Json:
        """Return the request in the API's format."""
        ...

    async def send(self, body: Json) -> tuple[AIMessage, Json]:
        """Return the answer, and the data that the provider wants back with it.

        The request says ``"stream": false``, because some gateways stream by default
        (https://github.com/decolua/9router/issues/4122).
        """
        ...

    def stream(self, body: Json) -> AsyncGenerator[AIMessageChunk]:
        """Yield the answer in chunks; one of them holds the token counts."""
        ...


class ProviderChatModel(BaseChatModel):
    """A remote model. It adapts its requests to what the server refuses, and remembers how."""

    holds_to_schemas: ClassVar[bool] = True
    """``response_format`` may be a JSON schema. The prompt must describe the form as well: a
    server that refuses the schema is asked without it."""

    takes_end_user: ClassVar[bool] = True
    """A call may have the argument ``end_user``."""

    config: InstanceOf[LLMConfig] = Field(exclude=True, repr=False)
    quirks: Quirks
    choose_api: Callable[[Quirks], Api] = Field(exclude=True, repr=False)

    @property
    def _llm_type(self) -> str:
        return self.config.provider.value

    def bind_tools(
        self, tools: Sequence[Any], *, tool_choice: str | None = None, **kwargs: Any
    ) -> Runnable[LanguageModelInput, AIMessage]:
        return self.bind(
            tools=[convert_to_openai_tool(tool) for tool in tools],
            must_call=tool_choice not in (None, "auto", "none"),
            **kwargs,
        )

    async def complete(self, messages: list[BaseMessage], **options: Any) -> AIMessage:
        """Do what `ainvoke` does, without the cost of LangChain's callbacks, which are not used."""
        return await self._negotiate(self._send, messages, self._request(**options))

    def _generate(
        self,
        messages: list[BaseMessage],
        stop: list[str] | None = None,
        run_manager: CallbackManagerForLLMRun | None = None,
        **kwargs: Any,
    ) -> ChatResult:
        raise NotImplementedError("remote models are called asynchronously")

    async def _agenerate(
        self,
        messages: list[BaseMessage],
        stop: list[str] | None = None,
        run_manager: AsyncCallbackManagerForLLMRun | None = None,
        **kwargs: Any,
    ) -> ChatResult:
        message = await self.complete(messages, **kwargs, **present(stop=stop))
        return ChatResult(generations=[ChatGeneration(message=message)])

    async def _astream(
        self,
        messages: list[BaseMessage],
        stop: list[str] | None = None,
        run_manager: AsyncCallbackManagerForLLMRun | None = None,
        **kwargs: Any,
    ) -> AsyncIterator[ChatGenerationChunk]:
        request = replace(self._request(**kwargs, **present(stop=stop)), is_stream=True)
        chunk, rest = await self._negotiate(_open_stream, messages, request)
        # LangChain holds every chunk until the end, so it gets no more than can be used
        remaining = MAX_COMPLETION_CHARACTERS
        async with aclosing(rest):
            while chunk is not None:
                size = len(chunk.text) + len(chunk.tool_call_chunks)
                if (size and remaining > 0) or chunk.usage_metadata or chunk.response_metadata:
                    remaining -= size
                    yield ChatGenerationChunk(message=chunk)
                with _translate_parse_errors():
                    chunk = await anext(rest, None)

    def _request(
        self,
        *,
        tools: Sequence[Json] = (),
        must_call: bool = False,
        response_format: Json | None = None,
        end_user: str | None = None,
        **parameters: Any,
    ) -> Request:
        form = response_format["json_schema"] if response_format else None
        return Request(
            config=self.config,
            quirks=self.quirks,
            tools=tools,
            must_call=must_call,
            form=form,
            end_user=end_user,
            parameters=parameters,
        )

    async def _negotiate[T](
        self,
        send: Callable[[Api, Json], Awaitable[T]],
        messages: list[BaseMessage],
        request: Request,
    ) -> T:
        """Send the request, and again at once after each refusal that a quirk gets past.

        Every round adds a quirk, so this ends. Only the quirks of a success are remembered.
        """
        write = partial(self._write, messages, request)
        quirks = request.quirks
        while True:
            written = write(quirks)
            try:
                with _translate_parse_errors():
                    result = await send(*written)
            except Exception as error:
                changes = (q for q in self._remedies(error) if write(quirks | {q}) != written)
                if (quirk := next(changes, None)) is None:
                    raise
                log.info("model_request_adapted", config=self.config.name, quirk=quirk.value)
                quirks |= {quirk}
            else:
                passing = _CAUSED_BY_JOBS if request.has_jobs_options else frozenset()
                if request.parameters:  # such as top_p, which some refuse beside a temperature
                    passing |= {Quirk.NO_TEMPERATURE}
                self.quirks |= quirks - {Quirk.NO_REPLAY} - passing
                return result

    def _remedies(self, error: Exception) -> Iterator[Quirk]:
        yield from quirks_for_error(error, self.config)
        kind = as_platform_error(error)
        is_unexplained = isinstance(kind, ModelRequestInvalid) and not isinstance(
            kind, ContextTooLong
        )
        if is_unexplained and getattr(error, "status_code", None) in (400, 422):
            yield Quirk.NO_JSON_SCHEMA  # some servers refuse a schema without saying so

    def _write(
        self, messages: list[BaseMessage], request: Request, quirks: Quirks
    ) -> tuple[Api, Json]:
        api = self.choose_api(
            quirks if request.fits_responses_api else quirks | {Quirk.NO_RESPONSES_API}
        )
        end_user = None if Quirk.NO_END_USER in quirks else request.end_user
        request = replace(request, quirks=quirks, end_user=end_user)
        if request.must_call and not request.forces_tool:
            messages = _with_tool_request(messages, request.tools)
        origin = None if Quirk.NO_REPLAY in quirks else self._origin(api)
        return api, api.write(replace(request, messages=replay(messages, origin)))

    async def _send(self, api: Api, body: Json) -> AIMessage:
        message, data = await api.send(body)
        if data:
            message.additional_kwargs |= carrying(encode(self._origin(api), data))
        return message

    def _origin(self, api: Api) -> str:
        source = f"{api.name}\n{self.config.address}\n{self.config.model}"
        return sha256(source.encode()).hexdigest()[:16]


def read_response(body: bytes) -> Json:
    """Parse a response that was not streamed.

    Some gateways end it like a stream (https://github.com/decolua/9router/issues/1396).
    """
    payload: Json = json.loads(body.rstrip().removesuffix(b"data: [DONE]"))
    return payload


def present(**fields: Any) -> Json:
    """Return the fields that are not ``None``."""
    return {name: value for name, value in fields.items() if value is not None}


async def _open_stream(
    api: Api, body: Json
) -> tuple[AIMessageChunk | None, AsyncGenerator[AIMessageChunk]]:
    """Return the first chunk and the rest: a refusal comes before the first."""
    chunks = api.stream(body)
    return await anext(chunks, None), chunks


def _with_tool_request(messages: list[BaseMessage], tools: Sequence[Json]) -> list[BaseMessage]:
    """Ask in words for the call that cannot be forced."""
    names = " or ".join(tool["function"]["name"] for tool in tools)
    asked = f"Answer by calling the tool {names}."
    *before, last = messages
    if isinstance(last, HumanMessage) and isinstance(last.content, str):
        return [*before, HumanMessage(f"{last.content}\n\n{asked}")]
    return [*messages, HumanMessage(asked)]


@contextmanager
def _translate_parse_errors() -> Iterator[None]:
    """Report an answer of an unexpected shape as the provider's fault."""
    try:
        yield
    except DomainError:
        raise
    except (ValueError, LookupError, TypeError, AttributeError, RecursionError) as error:
        raise error_in_response(str(error)) from error
