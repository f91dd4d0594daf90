"""One message from the chunks of a stream.

LangChain's ``whole + chunk`` builds everything anew with each chunk, keeps reasoning that nobody
reads, and adds up counts of tokens that servers tell as running totals.
"""

from typing import Any, cast

from langchain_core.messages import AIMessage, AIMessageChunk, message_chunk_to_message
from langchain_core.messages.ai import UsageMetadata
from langchain_core.outputs import ChatGenerationChunk

from llm_worker.infrastructure.llm.completions import MAX_COMPLETION_CHARACTERS
from llm_worker.infrastructure.llm.errors import ModelUnavailable


class StreamedCompletion:
    """Keeps the text as far as it may be used, and calls only where tools were offered."""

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
        told = {**(chunk.generation_info or {}), **chunk.message.response_metadata}
        self._metadata |= {name: value for name, value in told.items() if value is not None}
        if not isinstance(chunk.message, AIMessageChunk):  # the server has named another role
            return
        if usage := chunk.message.usage_metadata:
            self._usage = _greater(self._usage or usage, usage)
        if self._has_tools and (calls := chunk.message.tool_call_chunks):
            self._calls.append(AIMessageChunk(content="", tool_call_chunks=calls))

    def message(self) -> AIMessage:
        """Raises `ModelUnavailable` where not one chunk has come."""
        if not self._has_begun:
            raise ModelUnavailable("The model's provider sent no answer")
        said = AIMessageChunk(
            content=self._text, usage_metadata=self._usage, response_metadata=self._metadata
        )
        return cast(AIMessage, message_chunk_to_message(said + self._calls))


def _greater(one: UsageMetadata, other: UsageMetadata) -> UsageMetadata:
    read = max(one["input_tokens"], other["input_tokens"])
    written = max(one["output_tokens"], other["output_tokens"])
    counts = UsageMetadata(input_tokens=read, output_tokens=written, total_tokens=read + written)
    return one | other | counts
