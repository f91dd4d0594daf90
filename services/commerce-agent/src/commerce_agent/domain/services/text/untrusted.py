"""Makes text from outside safe to put into a prompt."""

import re
import unicodedata

_TEMPLATE_TOKENS = re.compile(
    r"\[(/?(?:INST|SYS|TOOL_CALLS|AVAILABLE_TOOLS)[^\]\n]{0,20})\]", re.IGNORECASE
)
_JOINER = "\u200d"


def neutralize(text: str) -> str:
    """Remove invisible characters, and replace the brackets of tags and chat template tokens."""
    if not text.isprintable():
        text = "".join(c for c in text if c in "\n\t" or c == _JOINER or _is_visible(c))
    return _TEMPLATE_TOKENS.sub(r"(\1)", text.translate({ord("<"): "‹", ord(">"): "›"}))


def _is_visible(character: str) -> bool:
    return unicodedata.category(character) not in ("Cc", "Cf", "Cs", "Co")
