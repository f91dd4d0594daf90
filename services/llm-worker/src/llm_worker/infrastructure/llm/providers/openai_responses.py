"""The OpenAI adapter: the Responses API, through LangChain's `ChatOpenAI`.

Nothing is stored at OpenAI. The model's reasoning comes back encrypted and is sent again with the
results of its tool calls.
"""

from collections.abc import AsyncGenerator
from functools import cached_property
from typing import Any

import openai
from langchain_core.messages import AIMessage, AIMessageChunk, BaseMessage
from langchain_openai import ChatOpenAI
from pydantic import SecretStr

from llm_worker.infrastructure.llm.endings import NO_END
from llm_worker.infrastructure.llm.provider_data import Replayed
from llm_worker.infrastructure.llm.providers.chat_model import (
    RESPONSES_PARAMETERS,
    Json,
    Request,
    present,
)
from llm_worker.infrastructure.llm.providers.quirks import Quirk
from llm_worker.infrastructure.llm.providers.request_hints import hint_fields, with_breakpoint

_STRICT_KEYWORDS = ("type", "description", "enum", "const")


class Responses:
    """Implements `Api`."""

    name = "responses"

    def __init__(self, client: openai.AsyncOpenAI, model: str) -> None:
        self._client = client
        self._model = model

    def write(self, request: Request) -> Json:
        effort = request.config.reasoning_effort
        form = request.enforced_form
        is_encrypted = Quirk.NO_ENCRYPTED_REASONING not in request.quirks
        # this API is strict by default, which would make every optional argument required
        tools = [{"type": "function", "strict": False, **t["function"]} for t in request.tools]
        return present(
            input=[_with_reasoning(each) for each in with_breakpoint(request)],
            store=False,
            include=["reasoning.encrypted_content"] if is_encrypted else None,
            max_output_tokens=request.config.max_tokens,
            temperature=request.temperature,
            reasoning={"effort": effort.value} if effort else None,
            tools=tools or None,
            tool_choice="required" if request.forces_tool else None,
            text={
                "format": form | {"type": "json_schema"}
                if request.has_jobs_form
                else _strict_format(form)
            }
            if form
            else None,
            extra_body=hint_fields(request) or None,
            **request.renamed_parameters(RESPONSES_PARAMETERS),
        )

    async def send(self, body: Json) -> tuple[AIMessage, Json]:
        message = await self._chat.ainvoke(**body)
        blocks = _blocks(message)
        message.response_metadata["finish_reason"] = _finish_reason(
            message.response_metadata, blocks
        )
        has_reasoning = any(block["type"] == "reasoning" for block in blocks)
        return message, {"blocks": blocks} if has_reasoning else {}

    async def stream(self, body: Json) -> AsyncGenerator[AIMessageChunk]:
        metadata: Json = {}
        refusals: list[Json] = []
        usage = None
        async for chunk in self._chat.astream(**body):
            metadata |= chunk.response_metadata
            usage = chunk.usage_metadata or usage
            refusals = refusals or [b for b in _blocks(chunk) if b["type"] == "refusal"]
            yield AIMessageChunk(content=chunk.text, tool_call_chunks=chunk.tool_call_chunks)
        ended = {"finish_reason": _finish_reason({"status": NO_END} | metadata, refusals)}
        yield AIMessageChunk(content="", usage_metadata=usage, response_metadata=ended)

    @cached_property
    def _chat(self) -> ChatOpenAI:
        no_sync_client = object()  # or LangChain would open one, outside our transport
        return ChatOpenAI(
            model=self._model,
            temperature=None,
            base_url=str(self._client.base_url),
            api_key=SecretStr("held by the client"),
            client=no_sync_client,
            root_client=no_sync_client,
            async_client=self._client.chat.completions,
            root_async_client=self._client,
            max_retries=0,
            stream_chunk_timeout=None,
            use_responses_api=True,
            output_version="responses/v1",
        )


def _blocks(message: BaseMessage) -> list[Json]:
    return [block for block in message.content if isinstance(block, dict)]


def _with_reasoning(replayed: Replayed) -> BaseMessage:
    """Return an earlier answer as the model sent it, less the calls that were not carried out."""
    message = replayed.message
    if not replayed.data or not isinstance(message, AIMessage):
        return message
    ids = {call["id"] for call in message.tool_calls}
    blocks = [
        block
        for block in replayed.data["blocks"]
        if block["type"] != "function_call" or block.get("call_id") in ids
    ]
    return message.model_copy(update={"content": blocks})


def _finish_reason(metadata: Json, blocks: list[Json]) -> str:
    if any(block["type"] == "refusal" for block in blocks):
        return "refusal"
    status = metadata.get("status") or "completed"
    reason = (metadata.get("incomplete_details") or {}).get("reason") or status
    return {"completed": "stop", "max_output_tokens": "length"}.get(reason, reason)


def _strict_format(form: Json) -> Json:
    schema = _strict(form["schema"])
    return {"type": "json_schema", "name": form["name"], "schema": schema, "strict": True}


def _strict(schema: Json) -> Json:
    """Return the schema as strict mode takes it: every property required, and no others."""
    strict: dict[str, Any] = {name: schema[name] for name in _STRICT_KEYWORDS if name in schema}
    if "items" in schema:
        strict["items"] = _strict(schema["items"])
    if "anyOf" in schema:
        strict["anyOf"] = [_strict(each) for each in schema["anyOf"]]
    if "properties" in schema:
        properties = {name: _strict(each) for name, each in schema["properties"].items()}
        strict.update(properties=properties, required=list(properties), additionalProperties=False)
    return strict
