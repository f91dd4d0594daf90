"""The LangChain adapter of the rule-based offline demo model.

The model parses Indonesian and English by rules and calls real tools, so the platform runs without
a network, key or cost. It is deterministic, and is labelled "offline demo model" wherever users
could mistake it for an LLM.
"""

import asyncio
from collections.abc import AsyncIterator, Callable, Sequence
from hashlib import sha256
from typing import Any

from langchain_core.callbacks import AsyncCallbackManagerForLLMRun, CallbackManagerForLLMRun
from langchain_core.language_models import BaseChatModel, LanguageModelInput
from langchain_core.messages import (
    AIMessage,
    AIMessageChunk,
    BaseMessage,
    HumanMessage,
    ToolCall,
    ToolMessage,
    UsageMetadata,
)
from langchain_core.outputs import ChatGeneration, ChatGenerationChunk, ChatResult
from langchain_core.runnables import Runnable
from langchain_core.tools import BaseTool
from langchain_core.utils.function_calling import convert_to_openai_tool
from pydantic import Field

from offline_model.dialogue import read_dialogue
from offline_model.jobs import PLACEHOLDER, complete_job, fill, is_job
from offline_model.policy.tools import Call
from offline_model.reading import PROPOSE, next_reading_step
from offline_model.replies.phrases import OFFER_MARKS
from offline_model.turn import next_step

MODEL_NAME = "offline-demo"
_CHARACTERS_PER_TOKEN = 4


class OfflineChatModel(BaseChatModel):
    """A rule-based chat model that replies to a shop's customers.

    It calls only bound tools and states only their results. Other prompts get a demo notice.
    """

    tools: list[dict[str, Any]] = Field(default_factory=list)
    must_call: bool = False
    """True if a tool call is forced, as for structured output."""

    @property
    def _llm_type(self) -> str:
        return MODEL_NAME

    def bind_tools(
        self,
        tools: Sequence[dict[str, Any] | type | Callable[..., Any] | BaseTool],
        *,
        tool_choice: str | dict[str, Any] | bool | None = None,
        **_: Any,
    ) -> Runnable[LanguageModelInput, AIMessage]:
        return self.model_copy(
            update={
                "tools": [convert_to_openai_tool(tool) for tool in tools],
                "must_call": tool_choice not in (None, False, "auto", "none"),
            }
        )

    def _generate(
        self,
        messages: list[BaseMessage],
        stop: list[str] | None = None,
        run_manager: CallbackManagerForLLMRun | None = None,
        **options: Any,
    ) -> ChatResult:
        return ChatResult(generations=[ChatGeneration(message=self._answer(messages, options))])

    async def _agenerate(
        self,
        messages: list[BaseMessage],
        stop: list[str] | None = None,
        run_manager: AsyncCallbackManagerForLLMRun | None = None,
        **options: Any,
    ) -> ChatResult:
        return self._generate(messages, **options)

    async def _astream(
        self,
        messages: list[BaseMessage],
        stop: list[str] | None = None,
        run_manager: AsyncCallbackManagerForLLMRun | None = None,
        **options: Any,
    ) -> AsyncIterator[ChatGenerationChunk]:
        message = self._answer(messages, options)
        for line in message.text.splitlines(keepends=True):
            yield ChatGenerationChunk(message=AIMessageChunk(content=line, id=message.id))
            await asyncio.sleep(0)
        last = AIMessageChunk(
            content="",
            id=message.id,
            tool_calls=message.tool_calls,
            usage_metadata=message.usage_metadata,
            response_metadata=message.response_metadata,
            chunk_position="last",
        )
        yield ChatGenerationChunk(message=last)

    def _answer(self, messages: list[BaseMessage], options: dict[str, Any]) -> AIMessage:
        calls, text = self._do_job(messages) if options.get("is_job") else self._decide(messages)
        turn = sha256("\x00".join(str(message.content) for message in messages).encode())
        stamp = turn.hexdigest()[:12]
        return AIMessage(
            content=text,
            id=f"offline-{stamp}",
            tool_calls=[
                ToolCall(name=call.name, args=dict(call.args), id=f"call_{stamp}_{position}")
                for position, call in enumerate(calls, start=1)
            ],
            response_metadata={
                "model_name": MODEL_NAME,
                "finish_reason": "tool_calls" if calls else "stop",
            },
            usage_metadata=_usage(messages, text, calls),
        )

    def _do_job(self, messages: list[BaseMessage]) -> tuple[list[Call], str]:
        """Call the first tool with placeholders, or say that this is a demo."""
        if self.tools and (self.must_call or not isinstance(messages[-1], ToolMessage)):
            function = self.tools[0]["function"]
            return [Call(function["name"], fill(function.get("parameters", {}), PLACEHOLDER))], ""
        return [], complete_job(read_dialogue(messages, OFFER_MARKS).language)

    def _decide(self, messages: list[BaseMessage]) -> tuple[list[Call], str]:
        names = {tool["function"]["name"]: tool["function"] for tool in self.tools}
        dialogue = read_dialogue(messages, OFFER_MARKS)
        if not names and is_job(messages, dialogue):
            return [], complete_job(dialogue.language)
        if PROPOSE in names and any("<books>" in each.text for each in messages):
            prompt = next(each.text for each in messages if isinstance(each, HumanMessage))
            rounds = sum(isinstance(each, AIMessage) for each in messages)
            return list(next_reading_step(prompt, dialogue, names, rounds=rounds)), ""
        calls, text = next_step(dialogue, names)
        if not calls and self.must_call and names:
            name, function = next(iter(names.items()))
            calls = [Call(name, fill(function.get("parameters", {}), " ".join(dialogue.texts)))]
        return list(calls), "" if calls else text


def _usage(messages: Sequence[BaseMessage], text: str, calls: Sequence[Call]) -> UsageMetadata:
    read = sum(len(str(message.content)) for message in messages)
    written = len(text) + sum(len(call.name) + len(str(call.args)) for call in calls)
    counted = (read // _CHARACTERS_PER_TOKEN + 1, written // _CHARACTERS_PER_TOKEN + 1)
    return UsageMetadata(
        input_tokens=counted[0], output_tokens=counted[1], total_tokens=sum(counted)
    )
