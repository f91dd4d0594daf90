"""Splitting of an entry into passages, the unit that is searched and shown to the model."""

import re
import textwrap
from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Final

from commerce_agent.domain.services.knowledge.terms import content_words, index_terms

MAX_PASSAGE_LENGTH: Final = 900
_MAX_HEADING_LENGTH: Final = 120
_TITLE_WEIGHT: Final = 2
_SENTENCE_END: Final = re.compile(r"(?<=[.!?])\s+")
_QUESTION_LABEL: Final = re.compile(r"(?:Q|T|Tanya|Question)\s*:", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Passage:
    text: str
    terms: Mapping[str, int]
    """How often each search term occurs, in the text and in the entry's title."""
    length: int
    """The number of indexed words."""


def passages_of(title: str, text: str) -> list[Passage]:
    """Split a text at headings, questions, lines and sentences, and count each part's terms."""
    title_words = content_words(title) * _TITLE_WEIGHT
    passages = []
    for part in _split(text):
        words = [*title_words, *content_words(part)]
        terms = Counter(term for word in words for term in index_terms(word))
        passages.append(Passage(part, terms, len(words)))
    return passages


def _split(text: str) -> Iterator[str]:
    for heading, body in _sections(text):
        # every part repeats its heading, which often is the only place that names the topic
        for part in _pack(body, MAX_PASSAGE_LENGTH - len(heading)):
            yield f"{heading}\n{part}".strip()


def _sections(text: str) -> Iterator[tuple[str, list[str]]]:
    heading, body = "", list[str]()
    for line in filter(None, map(str.strip, text.splitlines())):
        if not _is_heading(line):
            body.append(line)
        elif body or len(heading) > _MAX_HEADING_LENGTH:
            yield heading, body
            heading, body = line.lstrip("# "), []
        else:
            heading = f"{heading}\n{line.lstrip('# ')}".strip()
    yield heading, body


def _is_heading(line: str) -> bool:
    return len(line) <= _MAX_HEADING_LENGTH and (
        line.startswith(("# ", "## ", "### ", "#### "))
        or line.endswith("?")
        or _QUESTION_LABEL.match(line) is not None
    )


def _pack(lines: list[str], max_length: int) -> Iterator[str]:
    part = ""
    for separator, piece in (each for line in lines for each in _pieces(line, max_length)):
        if part and len(part) + len(piece) >= max_length:
            yield part
            part = ""
        part = f"{part}{separator}{piece}" if part else piece
    yield part


def _pieces(line: str, max_length: int) -> Iterator[tuple[str, str]]:
    """Yield a line whole, or else its sentences, each with the separator that precedes it."""
    if len(line) <= max_length:
        yield "\n", line
        return
    sentences = _SENTENCE_END.split(line)
    pieces = (piece for each in sentences for piece in textwrap.wrap(each, max_length))
    for number, piece in enumerate(pieces):
        yield " " if number else "\n", piece
