"""The OpenAI-compatible adapter: chat completions, through OpenAI's SDK.

LangChain's `ChatOpenAI` is not used here because it drops the fields that other providers add to a
message (signatures, reasoning) and refuse to go on without.
"""

import asyncio
import json
from collections.abc import AsyncGenerator, AsyncIterator, Iterator
from contextlib import aclosing, suppress
from typing import Any, cast

import httpx2
import openai
from langchain_core.messages import (
    AIMessage,
    AIMessageChunk,
    SystemMessage,
    ToolCallChunk,
    UsageMetadata,
    convert_to_openai_messages,
)
from langchain_core.messages.tool import default_tool_parser, tool_call_chunk

from llm_worker.infrastructure.llm.completions import repair_arguments, without_copies
from llm_worker.infrastructure.llm.endings import NO_END, Ending, ending_of, is_refusal
from llm_worker.infrastructure.llm.errors import ModelUnavailable, error_in_response
from llm_worker.infrastructure.llm.provider_data import Replayed
from llm_worker.infrastructure.llm.providers.chat_model import (
    Json,
    Request,
    present,
    read_response,
)
from llm_worker.infrastructure.llm.providers.headers import FROM_SDK
from llm_worker.infrastructure.llm.providers.quirks import Quirk, Quirks
from llm_worker.infrastructure.llm.providers.request_hints import hint_fields, with_breakpoint

_STANDARD_IN_MESSAGE = frozenset(
    {"role", "content", "name", "refusal", "tool_calls", "function_call", "annotations", "audio"}
)
_STANDARD_IN_CALL = frozenset({"id", "index", "type", "function"})
_PER_REQUEST_HEADERS = ("authorization", "x-stainless-retry-count", "x-stainless-read-timeout")
_DONE = "[DONE]"
_DRAIN_SECONDS = 0.05
"""How long to wait for the end of the body after that, so that the connection can be reused."""
_NO_SIGNATURE = {"google": {"thought_signature": "skip_thought_signature_validator"}}
"""Google's documented placeholder for a call that its model did not make."""


class ChatCompletions:
    """Implements `Api`."""

    name = "chat_completions"

    def __init__(self, client: openai.AsyncOpenAI) -> None:
        self._client = client
        # The SDK is slow to join a relative URL, and to merge headers that `send_only` then drops.
        self._url = str(client.base_url).removesuffix("/") + "/chat/completions"
        dropped = [name for name in client.default_headers if name.lower() not in FROM_SDK]
        omitted = dict.fromkeys([*dropped, *_PER_REQUEST_HEADERS], openai.omit)
        self._options = openai.RequestOptions(headers=omitted)

    def write(self, request: Request) -> Json:
        quirks = request.quirks
        form = request.enforced_form
        is_newer = (
            Quirk.MAX_COMPLETION_TOKENS in quirks and Quirk.NO_MAX_COMPLETION_TOKENS not in quirks
        )
        asks_usage = request.is_stream and Quirk.NO_STREAM_USAGE not in quirks
        return present(
            model=str(request.config.model),
            messages=[_write_message(each, quirks) for each in with_breakpoint(request)],
            temperature=request.temperature,
            tools=[_write_tool(tool, quirks) for tool in request.tools] or None,
            tool_choice="required" if request.forces_tool else None,
            response_format={"type": "json_schema", "json_schema": form} if form else None,
            stream_options={"include_usage": True} if asks_usage else None,
            **{"max_completion_tokens" if is_newer else "max_tokens": request.config.max_tokens},
            **_effort(request) | hint_fields(request) | request.parameters,
        )

    async def send(self, body: Json) -> tuple[AIMessage, Json]:
        response = await self._post(body, stream=False)
        payload = read_response(response.content)
        choice = _first_choice(payload)
        reason = _finish_reason(payload)
        sent = choice.get("message") or {}
        calls = list(_calls(sent))
        valid, invalid = default_tool_parser(calls)
        message = AIMessage(
            sent.get("content") or "",
            tool_calls=valid,
            invalid_tool_calls=invalid,
            usage_metadata=_usage(payload.get("usage")),
            response_metadata=present(model_name=payload.get("model"), finish_reason=reason),
        )
        of_calls = {
            call["id"]: extra for call in calls if (extra := _extra(call, _STANDARD_IN_CALL))
        }
        of_message = _extra(sent, _STANDARD_IN_MESSAGE)
        return message, present(message=of_message or None, calls=of_calls or None)

    async def stream(self, body: Json) -> AsyncGenerator[AIMessageChunk]:
        usage = None
        reason = None
        has_started = is_done = False
        async with aclosing(await self._post(body, stream=True)) as response:
            async for data in _event_data(response):
                if is_done := data == _DONE:
                    continue
                sent: Json = json.loads(data)
                choice = _choice(sent)
                has_started = True
                usage = sent.get("usage") or usage  # some servers send running totals
                if ending_of(reason) is Ending.WHOLE:  # a later "stop" does not undo a bad ending
                    reason = _finish_reason(sent) or reason
                delta = choice.get("delta") or {}
                call_chunks = [_call_chunk(call) for call in delta.get("tool_calls") or ()]
                yield AIMessageChunk(
                    content=delta.get("content") or "", tool_call_chunks=call_chunks
                )
        if has_started:
            metadata = {"finish_reason": reason or (None if is_done else NO_END)}
            yield AIMessageChunk(
                content="", usage_metadata=_usage(usage), response_metadata=metadata
            )

    async def _post(self, body: Json, *, stream: bool) -> httpx2.Response:
        """Send the request without the SDK's typed method.

        Servers send values that its types do not allow, it hides whether a stream ended with
        ``[DONE]``, and it converts every value of the request again.
        """
        body = body | {"stream": stream}
        response: Any = await self._client.post(
            self._url, body=body, options=self._options, cast_to=httpx2.Response, stream=stream
        )
        return cast(httpx2.Response, response)


async def _event_data(response: httpx2.Response) -> AsyncIterator[str]:
    """Yield the data of each event, up to ``[DONE]``."""
    response.headers["content-type"] = "text/event-stream"  # some servers name another type
    events = aiter(httpx2.EventSource(response, max_event_size=None))
    async for event in events:
        if event.data.startswith(_DONE):
            with suppress(TimeoutError, httpx2.HTTPError):
                async with asyncio.timeout(_DRAIN_SECONDS):
                    await anext(events, None)
            yield _DONE
            return
        if event.data:
            yield event.data


def _effort(request: Request) -> Json:
    if request.tools and Quirk.NO_REASONING_WITH_TOOLS in request.quirks:
        return {"reasoning_effort": "none"}
    effort = request.config.reasoning_effort
    if effort is None:
        return {}
    if Quirk.NESTED_EFFORT in request.quirks:
        return {"reasoning": {"effort": effort.value}}
    return {"reasoning_effort": effort.value}


def _write_tool(tool: Json, quirks: Quirks) -> Json:
    """Say that a tool is not strict, or some gateways make every optional argument required."""
    if Quirk.NO_STRICT_FIELD in quirks:
        return tool
    return {**tool, "function": {"strict": False, **tool["function"]}}


def _write_message(replayed: Replayed, quirks: Quirks) -> Json:
    message = replayed.message
    if isinstance(message, SystemMessage) and isinstance(message.content, list):
        return {"role": "system", "content": message.content}  # converting drops a breakpoint
    [written] = convert_to_openai_messages([message])
    written.pop("name", None)  # of a tool's result; strict servers refuse it
    if written["role"] != "assistant":
        return written
    written |= replayed.data.get("message", {})
    if Quirk.NEEDS_REASONING_CONTENT in quirks:
        written.setdefault("reasoning_content", "")
    if calls := written.get("tool_calls"):
        written["content"] = written["content"] or None
        for call, call_id in zip(calls, replayed.call_ids, strict=True):
            call.update(replayed.data.get("calls", {}).get(call_id, {}))
        if Quirk.NEEDS_SIGNATURE in quirks:  # of parallel calls only the first has one
            calls[0].setdefault("extra_content", _NO_SIGNATURE)
    return written


def _choice(payload: Json) -> Json:
    """Return the choice of a response or a chunk, or an empty one. Raises the error in it."""
    choice: Json = (payload.get("choices") or [{}])[0]
    # OpenRouter puts the error into the choice when the provider behind it fails
    if error := payload.get("error") or choice.get("error"):
        raise error_in_response(error)
    return choice


def _first_choice(payload: Json) -> Json:
    """Return a response's choice. Gemini omits it or its message when it blocks."""
    choice = _choice(payload)
    was_read = (payload.get("usage") or {}).get("prompt_tokens")
    if not (choice.get("message") or was_read) and _finish_reason(payload) in (None, "error"):
        raise ModelUnavailable("The model's provider answered without a message")
    return choice


def _finish_reason(payload: Json) -> str | None:
    """Return the finish reason of a response or a chunk; ``refusal`` for other signs of a block."""
    choice: Json = (payload.get("choices") or [{}])[0]
    is_blocked = (
        (choice.get("message") or choice.get("delta") or {}).get("refusal")
        or is_refusal(choice.get("native_finish_reason"))  # OpenRouter
        or (payload.get("promptFeedback") or {}).get("blockReason")  # Gemini
    )
    return "refusal" if is_blocked else choice.get("finish_reason")


def _calls(message: Json) -> Iterator[Json]:
    """Yield the tool calls with readable arguments and an id each, which some servers omit.

    A call that differs from an earlier one only in its index is a copy.
    """
    seen: set[str] = set()
    sent = ({**call, "index": None} for call in message.get("tool_calls") or ())
    for position, call in enumerate(without_copies(sent), start=1):
        if not isinstance(function := call.get("function"), dict):
            continue
        call_id = str(call.get("id") or f"call_{position}")
        if call_id in seen:
            call_id = f"{call_id}_{position}"
        seen.add(call_id)
        name = function.get("name") or ""
        arguments = repair_arguments(function.get("arguments"))
        yield {**call, "id": call_id, "function": {"name": name, "arguments": arguments}}


def _call_chunk(call: Json) -> ToolCallChunk:
    function = call.get("function") or {}
    arguments = function.get("arguments")
    return tool_call_chunk(
        name=function.get("name"),
        args=arguments if isinstance(arguments, str | None) else repair_arguments(arguments),
        id=call.get("id"),
        index=call.get("index"),
    )


def _extra(sent: Json, standard: frozenset[str]) -> Json:
    """Return the fields that the server has added to OpenAI's."""
    return {name: value for name, value in sent.items() if name not in standard and value}


def _usage(usage: Any) -> UsageMetadata | None:
    if not usage:
        return None
    read = usage.get("prompt_tokens") or 0
    written = usage.get("completion_tokens") or 0
    # Gemini counts its thinking in the total only, and bills it as output
    total = usage.get("total_tokens") or 0
    if min(read, written) > 0 and total > read + written:
        written = total - read
    details = usage.get("prompt_tokens_details") or {}
    return UsageMetadata(
        input_tokens=read,
        output_tokens=written,
        total_tokens=read + written,
        input_token_details={
            # the second name is DeepSeek's
            "cache_read": details.get("cached_tokens") or usage.get("prompt_cache_hit_tokens") or 0,
            "cache_creation": details.get("cache_write_tokens") or 0,
        },
    )
