"""A rough Indonesian stemmer, so that "dicicil" matches "cicilan"."""

import re
from typing import Final

_PREFIX: Final = re.compile(r"(?:di|ber|ter|(?:me|pe)(?:ng|ny|n|m|r)?|ng|ny)(?=\w{4})")
_SUFFIX: Final = re.compile(r"(?<=\w{4})(?:nya)?$|(?<=\w{4})(?:kan|an|in|i)(?:nya)?$")


def root(word: str) -> str:
    """Strip affixes. Stems are approximate ("pengiriman" gives "irim"), so compare them fuzzily."""
    return _SUFFIX.sub("", _PREFIX.sub("", word, count=1), count=1)
