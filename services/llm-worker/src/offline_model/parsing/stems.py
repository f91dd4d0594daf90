"""Indonesian stemming: "dicicil" and "cicilan" have the same root."""

import re
from typing import Final

_BEFORE: Final = re.compile(r"(?:di|ber|ter|(?:me|pe)(?:ng|ny|n|m|r)?|ng|ny)(?=\w{4})")
_BEHIND: Final = re.compile(r"(?<=\w{4})(?:nya)?$|(?<=\w{4})(?:kan|an|in|i)(?:nya)?$")


def root(word: str) -> str:
    """Roughly the root. A first letter that its prefix has swallowed stays away ("pengiriman" is
    "irim"), so roots are compared by likeness."""
    return _BEHIND.sub("", _BEFORE.sub("", word, count=1), count=1)
