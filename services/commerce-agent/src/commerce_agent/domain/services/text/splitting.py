"""Splitting of long replies into chat-sized messages at natural breaks."""

import re
from bisect import bisect_right
from collections.abc import Iterator
from dataclasses import dataclass
from enum import IntEnum

import regex

_CLUSTER = regex.compile(r"\X")


def last_boundary(text: str, start: int, end: int) -> int:
    """Return the last boundary in ``(start, end]``, or ``end`` if there is none."""
    return max(_boundaries(text, start, end), default=end)


def _boundaries(text: str, start: int, end: int) -> list[int]:
    # the character after `end` decides whether a cluster ends there
    ends = (cluster.end() for cluster in _CLUSTER.finditer(text, start, end + 1))
    return [position for position in ends if position <= end]


MAX_PART_LENGTH = 4096
"""WhatsApp's limit on the length of a message, in characters."""

MAX_PARTS = 5
"""Further text is merged into the last part, up to `MAX_PART_LENGTH`."""

_STRETCH = 1.5
"""Factor by which a list or paragraph may exceed the limit to stay whole."""

_ABBREVIATIONS = frozenset(
    word
    for line in (
        "jl jln gg no nmr rp idr dr drg prof ir hj h kh tn ny nn bpk bp sdr sdri mr mrs ms st ust",
        "a.n an u.p up d.a s.d a.s dll dsb dst dkk hlm hal tgl tlp telp tel ext kec kel kab kav kp",
        "ds rt rw blok lt pt cv tbk ltd inc co vs e.g i.e etc approx ca min maks est",
        "jan feb mar apr jun jul agt aug sep sept okt oct nov des dec",
    )
    for word in line.split()
)
_PARAGRAPH = re.compile(r"\n[ \t]*\n\s*")
_LINE = re.compile(r"\n[ \t]*")
_SENTENCE = re.compile(
    r"(?<![.!?…])(?:[.!?…]++|[。！？])[)\]”’\"'*_~]*+"
    r"(?:[ \t]?[\U0001F000-\U0001FAFF\u2600-\u27BF\uFE0F\u200D]++)*+(?=\s)"
)
_ITEM = re.compile(r"[ \t]*(?:[-*+•·▪◦‣–]|\d{1,3}[.)])[ \t]")
_UNBREAKABLE = re.compile(
    r"```.*?```|\b(?:https?://|www\.)\S+|`[^`\n]+`|(?<!\w)\*(?=\S)[^*\n]+\*(?!\w)"
    r"|(?<!\w)_(?=\S)[^_\n]+_(?!\w)|(?<!\w)~(?=\S)[^~\n]+~(?!\w)",
    re.DOTALL | re.IGNORECASE,
)
_SPACE = re.compile(r"\s+")


class _Rank(IntEnum):
    """The quality of a split position; higher is more natural."""

    IN_ITEM = 0
    ITEM = 1
    SENTENCE = 2
    LINE = 3
    PARAGRAPH = 4


@dataclass(frozen=True, slots=True)
class _Cuts:
    positions: list[int]
    ranks: dict[int, _Rank]

    def between(self, start: int, end: int) -> list[int]:
        """Return the split positions in ``(start, end]``."""
        return self.positions[
            bisect_right(self.positions, start) : bisect_right(self.positions, end)
        ]


def split_message(text: str, *, limit: int = 600) -> list[str]:
    """Split a text into at most five parts of about ``limit`` characters.

    Splits prefer paragraphs, then lines, then sentences. Lists stay together if possible; links,
    inline formatting and grapheme clusters stay whole. No part exceeds `MAX_PART_LENGTH`, and only
    that limit can force more than five parts. Only whitespace is lost, and no part is empty.
    """
    text = text.strip()
    cuts = _find_cuts(text)
    parts: list[str] = []
    start = 0
    while start < len(text):
        max_length = limit if len(parts) < MAX_PARTS - 1 else MAX_PART_LENGTH
        end = _next_cut(text, cuts, start, max_length)
        if part := text[start:end].strip():
            parts.append(part)
        start = end
    return parts


def _next_cut(text: str, cuts: _Cuts, start: int, max_length: int) -> int:
    if len(text) - start <= max_length:
        return len(text)
    for candidate in (_preferred_cut, _overlong_cut, _any_cut):
        if (end := candidate(text, cuts, start, max_length)) is not None:
            return end
    return _forced_cut(text, start)


def _preferred_cut(text: str, cuts: _Cuts, start: int, max_length: int) -> int | None:
    """Return the last of the best split positions that fill at least a quarter of the part."""
    minimum = start + max_length // 4
    good = [p for p in cuts.between(minimum, start + max_length) if cuts.ranks[p] >= _Rank.SENTENCE]
    return max(good, key=lambda p: (cuts.ranks[p], p), default=None)


def _overlong_cut(text: str, cuts: _Cuts, start: int, max_length: int) -> int | None:
    end = min(start + int(max_length * _STRETCH), start + MAX_PART_LENGTH)
    if len(text) <= end:
        return len(text)
    good = [p for p in cuts.between(start + max_length, end) if cuts.ranks[p] >= _Rank.SENTENCE]
    return good[0] if good else None


def _any_cut(text: str, cuts: _Cuts, start: int, max_length: int) -> int | None:
    within = cuts.between(start, start + max_length)
    if within:
        return max(within, key=lambda p: (cuts.ranks[p] >= _Rank.ITEM, p))
    later = cuts.between(start, start + MAX_PART_LENGTH)
    if later:
        return later[0]
    return len(text) if len(text) - start <= MAX_PART_LENGTH else None


def _forced_cut(text: str, start: int) -> int:
    """Split at the last space before the hard limit, or else at a grapheme boundary."""
    end = start + MAX_PART_LENGTH
    for space in reversed(list(_SPACE.finditer(text, start + MAX_PART_LENGTH // 2, end))):
        if not _ends_with_abbreviation(text, space.start(), dotted=False):
            return space.end()
    return last_boundary(text, start, end)


def _find_cuts(text: str) -> _Cuts:
    whole = [match.span() for match in _UNBREAKABLE.finditer(text)]
    starts = [start for start, _ in whole]

    def is_free(position: int) -> bool:
        index = bisect_right(starts, position) - 1
        return index < 0 or not whole[index][0] < position < whole[index][1]

    ranks: dict[int, _Rank] = {}
    for position, rank in _candidates(text):
        if is_free(position):
            ranks[position] = max(rank, ranks.get(position, rank))
    return _Cuts(sorted(ranks), ranks)


def _candidates(text: str) -> Iterator[tuple[int, _Rank]]:
    for match in _PARAGRAPH.finditer(text):
        yield match.end(), _Rank.PARAGRAPH
    for match in _LINE.finditer(text):
        is_item = _ITEM.match(text, match.start() + 1) or _ITEM.match(text, match.end())
        yield match.end(), _Rank.ITEM if is_item else _Rank.LINE
    for match in _SENTENCE.finditer(text):
        if not _ends_with_abbreviation(text, match.start(), dotted=True):
            line = text.rfind("\n", 0, match.start()) + 1
            yield match.end(), _Rank.IN_ITEM if _ITEM.match(text, line) else _Rank.SENTENCE


def _ends_with_abbreviation(text: str, position: int, *, dotted: bool) -> bool:
    """Check whether the word before ``position`` binds to the next: "Jl", "Rp", "No", "1", "A"."""
    start = position
    while start > max(0, position - 12) and not text[start - 1].isspace():
        start -= 1
    word = text[start:position].lstrip("(\"'“‘[*_~").rstrip(".").lower()
    if word in _ABBREVIATIONS:
        return True
    return dotted and ((word.isdigit() and len(word) <= 3) or (len(word) == 1 and word.isalpha()))
