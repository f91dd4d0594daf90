"""Assembly of stream chunks into one message.

LangChain's ``whole + chunk`` is not used: it rebuilds the message for every chunk, retains unused
reasoning, and sums token counts that some servers report as running totals.
"""

from typing import Any, cast

from langchain_core.messages import AIMessage, AIMessageChunk, message_chunk_to_message
from langchain_core.messages.ai import UsageMetadata
from langchain_core.outputs import ChatGenerationChunk

from llm_worker.infrastructure.llm.completions import MAX_COMPLETION_CHARACTERS
from llm_worker.infrastructure.llm.errors import ModelUnavailable


class StreamedCompletion:
    """Accumulates text up to the length limit, and tool calls only if tools were offered."""

    def __init__(self, *, has_tools: bool) -> None:
        self._has_tools = has_tools
        self._has_begun = False
        self._text = ""
        self._calls: list[AIMessageChunk] = []
        self._usage: UsageMetadata | None = None
        self._metadata: dict[str, Any] = {}

    def add(self, chunk: ChatGenerationChunk) -> None:
        self._has_begun = True
        self._text += chunk.text[: MAX_COMPLETION_CHARACTERS - len(self._text)]
        metadata = {**(chunk.generation_info or {}), **chunk.message.response_metadata}
        self._metadata |= {name: value for name, value in metadata.items() if value is not None}
        if not isinstance(chunk.message, AIMessageChunk):  # the server has named another role
            return
        if usage := chunk.message.usage_metadata:
            self._usage = _max_usage(self._usage or usage, usage)
        if self._has_tools and (calls := chunk.message.tool_call_chunks):
            self._calls.append(AIMessageChunk(content="", tool_call_chunks=calls))

    def message(self) -> AIMessage:
        """Return the assembled message. Raises `ModelUnavailable` if no chunk arrived."""
        if not self._has_begun:
            raise ModelUnavailable("The model's provider sent no answer")
        combined = AIMessageChunk(
            content=self._text, usage_metadata=self._usage, response_metadata=self._metadata
        )
        return cast(AIMessage, message_chunk_to_message(combined + self._calls))


def _max_usage(one: UsageMetadata, other: UsageMetadata) -> UsageMetadata:
    read = max(one["input_tokens"], other["input_tokens"])
    written = max(one["output_tokens"], other["output_tokens"])
    counts = UsageMetadata(input_tokens=read, output_tokens=written, total_tokens=read + written)
    return one | other | counts
