"""The Anthropic adapter: the Messages API, through Anthropic's SDK.

LangChain's `ChatAnthropic` is not used because it takes no HTTP client, and requests must go
through the transport that checks addresses. Loading this module loads the SDK; only `LLMFactory`
imports it, when a model needs it.
"""

import re
from collections.abc import AsyncGenerator, Iterator
from contextlib import suppress
from itertools import groupby
from typing import Final

import anthropic
import httpx2
from langchain_anthropic import convert_to_anthropic_tool
from langchain_core.messages import (
    AIMessage,
    AIMessageChunk,
    BaseMessage,
    SystemMessage,
    ToolMessage,
    UsageMetadata,
)
from langchain_core.messages.tool import default_tool_parser, tool_call_chunk

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.value_objects.model_options import ReasoningEffort
from llm_worker.infrastructure.llm.completions import repair_arguments
from llm_worker.infrastructure.llm.endings import NO_END
from llm_worker.infrastructure.llm.errors import error_in_response
from llm_worker.infrastructure.llm.prompts import split_cacheable_prefix
from llm_worker.infrastructure.llm.provider_data import Replayed
from llm_worker.infrastructure.llm.providers.chat_model import (
    Json,
    ProviderChatModel,
    Request,
    present,
    read_response,
)
from llm_worker.infrastructure.llm.providers.headers import send_only
from llm_worker.infrastructure.llm.providers.quirks import is_at_provider, known_quirks

_API_VERSION: Final = "2023-06-01"
_CACHED: Final = {"type": "ephemeral"}
"""Marks the end of a cacheable prefix, billed at a tenth when reused. Only sent to Anthropic."""
_THINKING: Final = ("thinking", "redacted_thinking")
_BELOW_LOW: Final = (ReasoningEffort.NONE, ReasoningEffort.MINIMAL)
_PARAMETERS: Final = {"top_p": "top_p", "stop": "stop_sequences", "parallel_tool_calls": "parallel"}


def build_client(*, base_url: str, api_key: str, http: httpx2.AsyncClient) -> anthropic.AsyncClient:
    """Return a client that sends the given key and nothing from the environment."""
    send_only(http, {"x-api-key": api_key, "anthropic-version": _API_VERSION})
    return anthropic.AsyncClient(
        base_url=base_url, api_key=api_key, http_client=http, max_retries=0, timeout=None
    )


def build_model(
    client: anthropic.AsyncClient, config: LLMConfig, *, timeout_seconds: float
) -> ProviderChatModel:
    """Return a chat model on a shared client."""
    api = Messages(client.with_options(timeout=timeout_seconds))
    return ProviderChatModel(config=config, quirks=known_quirks(config), choose_api=lambda _: api)


class Messages:
    """Implements `Api`."""

    name = "messages"

    def __init__(self, client: anthropic.AsyncClient) -> None:
        self._messages = client.messages

    def write(self, request: Request) -> Json:
        config = request.config
        extra = request.renamed_parameters(_PARAMETERS)
        choice: Json = {"type": "any"} if request.forces_tool else {}
        if not extra.pop("parallel", True):
            choice = {"type": "auto", **choice, "disable_parallel_tool_use": True}
        if request.temperature is not None:
            # the SDK no longer has this parameter; its scale ends at 1
            extra["temperature"] = min(request.temperature, 1.0)
        return present(
            model=str(config.model),
            max_tokens=config.max_tokens,
            system=_system(request),
            # OpenAI's programs may send nothing but a system message
            messages=_turns(request) or [{"role": "user", "content": "Follow the instructions."}],
            tools=[convert_to_anthropic_tool(tool) for tool in request.tools] or None,
            tool_choice=choice or None,
            output_config=_output_config(request) or None,
            cache_control=_CACHED if is_at_provider(config) else None,
            metadata={"user_id": request.end_user} if request.end_user else None,
            extra_body=extra or None,
        )

    async def send(self, body: Json) -> tuple[AIMessage, Json]:
        # raw: thinking blocks must go back exactly as they came
        response = await self._messages.with_raw_response.create(
            **_sdk_arguments(body), stream=False
        )
        payload = read_response(await response.read())
        if payload.get("error"):
            raise error_in_response(payload["error"])
        blocks = payload["content"]
        valid, invalid = default_tool_parser(list(_calls(blocks)))
        message = AIMessage(
            "".join(block["text"] for block in blocks if block["type"] == "text"),
            tool_calls=valid,
            invalid_tool_calls=invalid,
            usage_metadata=_usage(payload.get("usage") or {}),
            response_metadata=present(
                model_name=payload.get("model"), stop_reason=payload.get("stop_reason")
            ),
        )
        has_thinking = any(block["type"] in _THINKING for block in blocks)
        return message, {"blocks": blocks} if has_thinking else {}

    async def stream(self, body: Json) -> AsyncGenerator[AIMessageChunk]:
        usage: Json = {}
        stop_reason = None
        async with await self._messages.create(**_sdk_arguments(body), stream=True) as events:
            async for event in events:
                sent: Json = event.to_dict(warnings=False)
                usage |= present(**(sent.get("message", sent).get("usage") or {}))
                stop_reason = sent.get("delta", {}).get("stop_reason") or stop_reason
                yield _chunk(sent)
        metadata = {"stop_reason": stop_reason or NO_END}
        yield AIMessageChunk(content="", usage_metadata=_usage(usage), response_metadata=metadata)


def _system(request: Request) -> str | list[Json] | None:
    """Build the system prompt, marking its cacheable prefix when the server is Anthropic's."""
    prompts = [each.message for each in request.messages if isinstance(each.message, SystemMessage)]
    if not prompts or not is_at_provider(request.config):
        return "\n\n".join(prompt.text for prompt in prompts) or None
    prefix, suffix = split_cacheable_prefix(prompts[0])
    blocks: list[Json] = [
        {"type": "text", "text": prefix, "cache_control": _CACHED},
        *({"type": "text", "text": text} for text in (suffix, *(p.text for p in prompts[1:]))),
    ]
    return [block for block in blocks if block["text"].strip()] or None


def _output_config(request: Request) -> Json:
    effort = request.config.reasoning_effort
    form = request.enforced_form
    schema = _enforceable(form["schema"]) if form else None
    return present(
        effort=ReasoningEffort.LOW.value if effort in _BELOW_LOW else effort and effort.value,
        format={"type": "json_schema", "schema": schema} if schema else None,
    )


def _enforceable(schema: Json) -> Json | None:
    """Return the schema in the subset that Anthropic enforces; ``None`` leaves it to the prompt."""
    if not _has_open_object(schema):  # the subset would allow only ``{}`` there
        with suppress(AssertionError, TypeError, ValueError):
            return anthropic.transform_schema(schema)
    return None


def _has_open_object(node: object) -> bool:
    if isinstance(node, list):
        return any(map(_has_open_object, node))
    if not isinstance(node, dict):
        return False
    takes_any_name = node.get("additionalProperties", "properties" not in node) is not False
    is_open = node.get("type") == "object" and takes_any_name
    return is_open or any(map(_has_open_object, node.values()))


def _turns(request: Request) -> list[Json]:
    """Return alternating turns: tool results and the words after them are one turn of the user."""
    blocks = [
        ("assistant" if isinstance(each.message, AIMessage) else "user", block)
        for each in request.messages
        if not isinstance(each.message, SystemMessage)
        for block in _blocks(each)
        if block["type"] != "text" or block["text"].strip()  # an empty text is refused
    ]
    return [
        {"role": role, "content": _content([block for _, block in turn])}
        for role, turn in groupby(blocks, key=lambda pair: pair[0])
    ]


def _content(blocks: list[Json]) -> str | list[Json]:
    is_plain = len(blocks) == 1 and blocks[0]["type"] == "text"
    return blocks[0]["text"] if is_plain else blocks


def _blocks(replayed: Replayed) -> list[Json]:
    message = replayed.message
    if isinstance(message, ToolMessage):
        result = {"tool_use_id": _call_id(message.tool_call_id), "content": message.text}
        return [{"type": "tool_result", **result}]
    if not isinstance(message, AIMessage):
        return list(_user_blocks(message))
    calls = [
        {
            "type": "tool_use",
            "id": _call_id(call["id"]),
            "name": call["name"],
            "input": call["args"],
        }
        for call in message.tool_calls
    ]
    sent: list[Json] = replayed.data.get("blocks", [])
    sent_ids = [block["id"] for block in sent if block["type"] == "tool_use"]
    if sent and sent_ids == [call["id"] for call in calls]:
        return sent
    thinking = [block for block in sent if block["type"] in _THINKING]
    return [*thinking, {"type": "text", "text": message.text}, *calls]


def _call_id(given: str | None) -> str:
    """Replace the signs that Anthropic refuses in the id of another provider's call."""
    return re.sub(r"[^A-Za-z0-9_-]", "_", given or "")


def _user_blocks(message: BaseMessage) -> Iterator[Json]:
    for block in message.content_blocks:
        if block["type"] == "text":
            yield {"type": "text", "text": block["text"]}
        elif block["type"] == "image" and "base64" in block:
            source = {"type": "base64", "media_type": block["mime_type"], "data": block["base64"]}
            yield {"type": "image", "source": source}
        elif block["type"] == "image":
            yield {"type": "image", "source": {"type": "url", "url": block["url"]}}


def _calls(blocks: list[Json]) -> Iterator[Json]:
    for block in blocks:
        if block["type"] == "tool_use":
            function = {"name": block["name"], "arguments": repair_arguments(block.get("input"))}
            yield {"id": block["id"], "function": function}


def _chunk(event: Json) -> AIMessageChunk:
    part = event.get("content_block") or event.get("delta") or {}
    index = event.get("index")
    if part.get("type") == "tool_use":
        call = tool_call_chunk(name=part["name"], args="", id=part["id"], index=index)
    elif part.get("type") == "input_json_delta":
        call = tool_call_chunk(args=part["partial_json"], index=index)
    else:
        return AIMessageChunk(content=part.get("text") or "")
    return AIMessageChunk(content="", tool_call_chunks=[call])


def _usage(usage: Json) -> UsageMetadata | None:
    """Anthropic leaves cached tokens out of ``input_tokens``; LangChain's count includes them."""
    if not usage:
        return None
    cached = usage.get("cache_read_input_tokens") or 0
    stored = usage.get("cache_creation_input_tokens") or 0
    read = (usage.get("input_tokens") or 0) + cached + stored
    written = usage.get("output_tokens") or 0
    return UsageMetadata(
        input_tokens=read,
        output_tokens=written,
        total_tokens=read + written,
        input_token_details={"cache_read": cached, "cache_creation": stored},
    )


def _sdk_arguments(body: Json) -> Json:
    """Return a request's arguments for an SDK, with messages and tools in ``extra_body``.

    They are JSON already. As typed arguments, the SDK would convert each nested value again.
    """
    large = {name: body[name] for name in ("messages", "tools") if name in body}
    rest = {name: value for name, value in body.items() if name not in large}
    return rest | {"messages": [], "extra_body": body.get("extra_body", {}) | large}
