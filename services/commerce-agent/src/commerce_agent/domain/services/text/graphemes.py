"""Find where text can be cut without splitting a Unicode grapheme cluster, such as an emoji."""

import regex

_CLUSTER = regex.compile(r"\X")


def last_boundary(text: str, start: int, end: int) -> int:
    """Return the last boundary in ``(start, end]``, or ``end`` if there is none."""
    return max(_boundaries(text, start, end), default=end)


def _boundaries(text: str, start: int, end: int) -> list[int]:
    # the character after `end` decides whether a cluster ends there
    ends = (cluster.end() for cluster in _CLUSTER.finditer(text, start, end + 1))
    return [position for position in ends if position <= end]
