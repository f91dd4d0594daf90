"""ChatOpenAI for OpenAI and for every server that speaks its chat completions.

Loading this module loads the OpenAI SDK; only `LLMFactory` imports it, when a model needs it.
"""

import asyncio
import json
from collections.abc import Mapping
from functools import cached_property
from typing import Any, ClassVar

import httpx2
import openai
import orjson
from langchain_core.callbacks import AsyncCallbackManagerForLLMRun
from langchain_core.messages import (
    AIMessage,
    BaseMessage,
    BaseMessageChunk,
    HumanMessage,
    SystemMessage,
    UsageMetadata,
)
from langchain_core.outputs import ChatGeneration, ChatGenerationChunk, ChatResult
from langchain_openai import ChatOpenAI
from langchain_openai.chat_models.base import _convert_dict_to_message
from pydantic import SecretStr, TypeAdapter

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.infrastructure.llm.answers import mend_arguments
from llm_worker.infrastructure.llm.bounded_transport import BoundedTransport
from llm_worker.infrastructure.llm.errors import ModelUnavailable, error_in_answer

_PLAIN = (SystemMessage, HumanMessage)
_read_json = TypeAdapter(object).validate_json


class CompatibleChatOpenAI(ChatOpenAI):
    """Reads the answers that real servers send, where LangChain expects OpenAI's own."""

    holds_to_schemas: ClassVar[bool] = True
    """``response_format`` may be a JSON schema, which the server enforces."""

    async def answer(self, messages: list[BaseMessage], **options: Any) -> AIMessage:
        """What `ainvoke` would answer, for a caller that keeps the time itself.

        The way through the SDK and its HTTP client, which here has nothing to add, costs more than
        all the rest. Streams still take it.
        """
        request = orjson.dumps(self._request(messages, options))
        try:
            body = await self._transport.post(self._address, self._headers, request)
        except httpx2.HTTPStatusError as error:
            raise self.root_async_client._make_status_error_from_response(error.response) from None
        return self._message(_read(body))

    async def _agenerate(
        self,
        messages: list[BaseMessage],
        stop: list[str] | None = None,
        run_manager: AsyncCallbackManagerForLLMRun | None = None,
        **kwargs: Any,
    ) -> ChatResult:
        async with asyncio.timeout(self.root_async_client.timeout):
            message = await self.answer(messages, stop=stop, **kwargs)
        return ChatResult(generations=[ChatGeneration(message=message)])

    def _request(self, messages: list[BaseMessage], options: Mapping[str, Any]) -> dict[str, Any]:
        """As LangChain writes it. Of a plain question it has to write only the first."""
        if options or not all(map(_is_plain, messages)):
            return self._written(messages, options)
        settings, roles = self._plain
        said = [{"content": each.content, "role": roles[type(each)]} for each in messages]
        return {**settings, "messages": said}

    def _written(self, messages: list[BaseMessage], options: Mapping[str, Any]) -> dict[str, Any]:
        payload = self._get_request_payload(messages, **options)
        more = payload.pop("extra_body", None) or {}
        return {**payload, **more}

    @cached_property
    def _plain(self) -> tuple[Mapping[str, Any], Mapping[type[BaseMessage], str]]:
        """What every request says, and the roles of `_PLAIN`, which some models name otherwise."""
        request = self._written([kind("") for kind in _PLAIN], {})
        roles = (each["role"] for each in request["messages"])
        return request, dict(zip(_PLAIN, roles, strict=True))

    def _message(self, answer: Any) -> AIMessage:
        choice = _first_choice(answer)
        message = _convert_dict_to_message(choice["message"])
        assert isinstance(message, AIMessage)
        if usage := answer.get("usage"):
            message.usage_metadata = _usage(usage)
        message.response_metadata.update(
            model_provider="openai",
            model_name=answer.get("model", self.model_name),
            finish_reason=choice.get("finish_reason"),
        )
        return message

    @cached_property
    def _transport(self) -> BoundedTransport:
        transport = self.root_async_client._client._transport
        assert isinstance(transport, BoundedTransport)
        return transport

    @cached_property
    def _address(self) -> str:
        return str(self.root_async_client._prepare_url("/chat/completions"))

    @cached_property
    def _headers(self) -> list[tuple[str, str]]:
        sdk: openai.AsyncOpenAI = self.root_async_client
        return [
            ("accept", "application/json"),
            ("content-type", "application/json"),
            ("user-agent", sdk.user_agent),
            *sdk.auth_headers.items(),
        ]

    def _convert_chunk_to_generation_chunk(
        self,
        chunk: dict[str, Any],
        default_chunk_class: type[BaseMessageChunk],
        base_generation_info: dict[str, Any] | None,
    ) -> ChatGenerationChunk | None:
        if chunk.get("error"):
            raise error_in_answer(chunk["error"])
        for choice in chunk.get("choices") or ():
            for call in (choice.get("delta") or {}).get("tool_calls") or ():
                function = call.get("function") or {}
                if not isinstance(function.get("arguments"), str | None):
                    function["arguments"] = mend_arguments(function["arguments"])
        return super()._convert_chunk_to_generation_chunk(
            chunk, default_chunk_class, base_generation_info
        )


class AsyncOnly:
    """Stands where a synchronous client would be: there is none, so nothing blocks the loop."""


def build_client(*, base_url: str, api_key: str, http: httpx2.AsyncClient) -> openai.AsyncOpenAI:
    """A client that sends what it is given and reads nothing from the environment."""
    return _without_environment(
        openai.AsyncOpenAI(
            base_url=base_url, api_key=api_key, http_client=http, max_retries=0, timeout=None
        )
    )


def build_model(
    client: openai.AsyncOpenAI, config: LLMConfig, *, timeout_seconds: float
) -> ChatOpenAI:
    """A chat model on a shared client."""
    bound = _without_environment(client.with_options(timeout=timeout_seconds))
    limit: dict[str, Any] = (
        # most compatible servers know only the older name
        {"max_completion_tokens": config.max_tokens}
        if config.address == config.provider.own_base_url
        else {"extra_body": {"max_tokens": config.max_tokens}}
    )
    return CompatibleChatOpenAI(
        model=str(config.model),
        temperature=float(config.temperature),
        base_url=str(client.base_url),
        api_key=SecretStr("held by the client"),
        client=AsyncOnly(),
        root_client=AsyncOnly(),
        async_client=bound.chat.completions,
        root_async_client=bound,
        max_retries=0,
        timeout=timeout_seconds,
        stream_chunk_timeout=timeout_seconds,
        stream_usage=True,
        use_responses_api=False,
        **limit,
    )


def _without_environment(client: openai.AsyncOpenAI) -> openai.AsyncOpenAI:
    """Every new client, a copy too, takes these from OPENAI_ORG_ID, OPENAI_PROJECT_ID and
    OPENAI_CUSTOM_HEADERS. They belong to the operator's account and not to a tenant's server."""
    client.organization = None
    client.project = None
    client._custom_headers = {}
    return client


def _is_plain(message: BaseMessage) -> bool:
    is_text = type(message) in _PLAIN and isinstance(message.content, str)
    return is_text and message.name is None and not message.additional_kwargs


def _read(body: bytes) -> Any:
    try:
        return _read_json(body)
    except ValueError:  # half a surrogate pair, say, or UTF-16: the slower reader takes more
        return json.loads(body)


def _usage(told: Mapping[str, Any]) -> UsageMetadata:
    """The counts that are paid for; LangChain's details of them are read by nobody."""
    read, written = told.get("prompt_tokens") or 0, told.get("completion_tokens") or 0
    return {"input_tokens": read, "output_tokens": written, "total_tokens": read + written}


def _first_choice(answer: Any) -> dict[str, Any]:
    """Mended, so that LangChain can read its message."""
    if not isinstance(answer, dict):
        raise ModelUnavailable("The model's provider answered without choices")
    if answer.get("error"):
        raise error_in_answer(answer["error"])
    choices = answer.get("choices")
    if not isinstance(choices, list) or not choices:
        raise ModelUnavailable("The model's provider answered without choices")
    choice: dict[str, Any] = choices[0] if isinstance(choices[0], dict) else {}
    message = choice.get("message")
    if not isinstance(message, dict):
        raise ModelUnavailable("The model's provider answered without a message")
    message["role"] = "assistant"
    for call in message.get("tool_calls") or ():
        function = call.get("function") if isinstance(call, dict) else None
        if isinstance(function, dict):
            function["arguments"] = mend_arguments(function.get("arguments"))
    return choice
