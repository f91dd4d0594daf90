"""System prompts that begin with what stays the same from call to call.

Providers read such a beginning again at a fraction of its price. OpenAI finds it by itself,
Anthropic has to be told where it ends.
"""

from langchain_core.messages import SystemMessage

_LASTS = "lasts"


def system_message(lasting: str, changing: str) -> SystemMessage:
    """One text; the length of its ``lasting`` part goes beside it and into no request."""
    return SystemMessage(lasting + changing, additional_kwargs={_LASTS: len(lasting)})


def split_cacheable_prefix(message: SystemMessage) -> tuple[str, str]:
    """Both parts. Where nobody has said what changes, all of it lasts."""
    text = message.text
    end = message.additional_kwargs.get(_LASTS, len(text))
    return text[:end], text[end:]
