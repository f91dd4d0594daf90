"""Counting the tokens of a call, from LangChain's ``usage_metadata`` or by estimate."""

from collections.abc import Mapping, Sequence

from langchain_core.messages import AIMessage, BaseMessage
from langchain_core.messages.utils import count_tokens_approximately

from llm_worker.domain.value_objects.prices import TokenUsage

_MAX_TOKENS = 10_000_000
"""Of one call: no model reads or writes more, and the sums of a turn still fit their columns."""
_CACHE_WRITES = ("cache_creation", "ephemeral_5m_input_tokens", "ephemeral_1h_input_tokens")
"""langchain-anthropic sets ``cache_creation`` to 0 where it reports the writes by lifetime."""


def usage_of(completion: AIMessage, prompt: Sequence[BaseMessage]) -> TokenUsage:
    """Return the server's counts, or estimates where they are missing or absurd.

    Many compatible servers report none, some only the output, and a tenant's own may say anything.
    """
    usage = completion.usage_metadata
    read, written = (usage["input_tokens"], usage["output_tokens"]) if usage else (-1, -1)
    if not 0 <= written <= _MAX_TOKENS:
        written = count_tokens_approximately([completion])
    if not usage or not 0 < read <= _MAX_TOKENS:
        return TokenUsage(count_tokens_approximately(prompt), written)
    details = usage.get("input_token_details", {})
    cache_read = min(_count(details, "cache_read"), read)
    cache_write = min(_count(details, *_CACHE_WRITES), read - cache_read)
    return TokenUsage(read, written, cache_read, cache_write)


def _count(details: Mapping[str, object], *endings: str) -> int:
    """Sum by the ending of the key: OpenAI's service tier is a prefix (``flex_cache_read``)."""
    return sum(
        count
        for name, count in details.items()
        if name.endswith(endings) and isinstance(count, int) and count > 0
    )
