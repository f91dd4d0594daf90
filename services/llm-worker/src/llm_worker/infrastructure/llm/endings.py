"""What a provider's finish reason says about its answer. Only a known reason makes it whole."""

import re
from enum import Enum, auto
from typing import Final

NO_END: Final = "no end"
"""The reason that an adapter reports for a stream that closed before its last event."""

_WHOLE: Final = frozenset(
    {
        *("stop", "tool_calls", "function_call"),  # OpenAI
        *("end_turn", "stop_sequence", "tool_use"),  # Anthropic
        *("eos", "eos_token"),  # Together, Text Generation Inference
        *("complete", "tool_call"),  # Cohere
    }
)
_CUT_OFF: Final = frozenset(
    {"length", "max_tokens", "max_output_tokens", "model_length", "model_context_window_exceeded"}
)
_REFUSED: Final = re.compile(
    r"content_filter|refusal|(image_)?(safety|prohibit|recit)|blocklist|spii"
)
"""Beginnings of finish reasons. Gemini sends ``content_filter: SPII``, and gateways ``SPII``."""


class Ending(Enum):
    WHOLE = auto()
    CUT_OFF = auto()
    """The answer reached a token limit."""
    REFUSED = auto()
    """The provider blocked the prompt or the output."""
    UNFINISHED = auto()
    """The server stopped for any other reason, so another call may succeed."""


def ending_of(finish_reason: object) -> Ending:
    """Classify a finish reason. Some servers give none for a response that has arrived whole."""
    reason = str(finish_reason or "stop").lower()
    if reason in _WHOLE:
        return Ending.WHOLE
    if reason in _CUT_OFF:
        return Ending.CUT_OFF
    return Ending.REFUSED if _REFUSED.match(reason) else Ending.UNFINISHED


def is_refusal(finish_reason: object) -> bool:
    return ending_of(finish_reason) is Ending.REFUSED
