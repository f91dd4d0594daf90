"""System prompts with a cacheable prefix.

Providers bill a repeated prompt prefix at a fraction of the price. OpenAI detects it automatically;
Anthropic needs a marker at its end.
"""

from langchain_core.messages import SystemMessage

_PREFIX_LENGTH = "lasts"


def system_message(lasting: str, changing: str) -> SystemMessage:
    """Join a cacheable prefix and a changing suffix. The prefix length is local metadata."""
    return SystemMessage(lasting + changing, additional_kwargs={_PREFIX_LENGTH: len(lasting)})


def split_cacheable_prefix(message: SystemMessage) -> tuple[str, str]:
    """Return the prefix and the suffix. Without a recorded length, the whole text is prefix."""
    text = message.text
    end = message.additional_kwargs.get(_PREFIX_LENGTH, len(text))
    return text[:end], text[end:]
