"""ChatOpenAI for OpenAI and for every server that speaks its chat completions.

Loading this module loads the OpenAI SDK; only `LLMFactory` imports it, when a model needs it.
"""

import json
from functools import cached_property
from typing import Any, ClassVar

import httpx2
import openai
import orjson
from langchain_core.callbacks import AsyncCallbackManagerForLLMRun
from langchain_core.messages import BaseMessage, BaseMessageChunk
from langchain_core.outputs import ChatGenerationChunk, ChatResult
from langchain_openai import ChatOpenAI
from pydantic import SecretStr

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.infrastructure.llm.answers import mend_arguments
from llm_worker.infrastructure.llm.errors import ModelUnavailable, error_in_answer


class CompatibleChatOpenAI(ChatOpenAI):
    """Reads the answers that real servers send, where LangChain expects OpenAI's own."""

    holds_to_schemas: ClassVar[bool] = True
    """``response_format`` may be a JSON schema, which the server enforces."""

    async def _agenerate(
        self,
        messages: list[BaseMessage],
        stop: list[str] | None = None,
        run_manager: AsyncCallbackManagerForLLMRun | None = None,
        **kwargs: Any,
    ) -> ChatResult:
        """The request goes out as LangChain wrote it, and the answer is read from its JSON: the way
        through the SDK and its HTTP client, which here has nothing to add, costs more than all the
        rest. Streams still take it."""
        payload = self._get_request_payload(messages, stop=stop, **kwargs)
        more = payload.pop("extra_body", None) or {}
        sdk: openai.AsyncOpenAI = self.root_async_client
        request = httpx2.Request(
            "POST",
            self._address,
            content=orjson.dumps({**payload, **more}),
            headers=self._headers,
            extensions=self._limits,
        )
        response = await sdk._client._transport.handle_async_request(request)
        try:
            body = await response.aread()
        finally:
            await response.aclose()
        if not response.is_success:
            raise sdk._make_status_error_from_response(response)
        return self._create_chat_result(json.loads(body))

    @cached_property
    def _address(self) -> httpx2.URL:
        sdk: openai.AsyncOpenAI = self.root_async_client
        return sdk._prepare_url("/chat/completions")

    @cached_property
    def _headers(self) -> httpx2.Headers:
        sdk: openai.AsyncOpenAI = self.root_async_client
        return httpx2.Headers(
            {
                "accept": "application/json",
                "content-type": "application/json",
                "user-agent": sdk.user_agent,
                **sdk.auth_headers,
            }
        )

    @cached_property
    def _limits(self) -> dict[str, Any]:
        sdk: openai.AsyncOpenAI = self.root_async_client
        return {"timeout": httpx2.Timeout(sdk.timeout).as_dict()}

    def _create_chat_result(
        self,
        response: dict[str, Any] | openai.BaseModel,
        generation_info: dict[str, Any] | None = None,
    ) -> ChatResult:
        if isinstance(response, dict):
            _mend(response)
        return super()._create_chat_result(response, generation_info)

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


def _mend(answer: dict[str, Any]) -> None:
    if answer.get("error"):
        raise error_in_answer(answer["error"])
    choices = answer.get("choices")
    if not isinstance(choices, list) or not choices:
        raise ModelUnavailable("The model's provider answered without choices")
    for choice in choices:
        message = choice.get("message") if isinstance(choice, dict) else None
        if not isinstance(message, dict):
            raise ModelUnavailable("The model's provider answered without a message")
        message["role"] = message.get("role") or "assistant"
        for call in message.get("tool_calls") or ():
            function = call.get("function") if isinstance(call, dict) else None
            if isinstance(function, dict):
                function["arguments"] = mend_arguments(function.get("arguments"))
