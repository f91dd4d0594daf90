"""Fusion of lexical and semantic rankings, and the test of whether a passage answers a query."""

import math
from collections.abc import Collection, Hashable, Mapping, Sequence
from functools import lru_cache
from typing import Final

from commerce_agent.domain.services.knowledge.terms import QueryWord, content_words, index_terms

SEMANTIC_WEIGHT: Final = 0.2
_MAX_SEMANTIC_WEIGHT: Final = 0.8
_MIN_SIMILARITY: Final = 0.2
_CLEAR_SIMILARITY: Final = 0.5
_CLEAR_LEAD: Final = 0.2
_MIN_COVERAGE: Final = 0.6
_MIN_COVERAGE_WITH_TITLE: Final = 0.3


def fuse[K: Hashable](
    lexical: Mapping[K, float], semantic: Mapping[K, float], weight: float
) -> dict[K, float]:
    """Combine two sets of scores into one between 0 and 1, best first.

    Scores are scaled and added. Unlike rank fusion, this lets a clear lexical match stay on top.
    """
    best_lexical = max(lexical.values(), default=1.0)
    best_semantic = max([_MIN_SIMILARITY, *semantic.values()])
    scores = {}
    for key in (*lexical, *(key for key in semantic if semantic[key] >= _MIN_SIMILARITY)):
        by_words = lexical.get(key, 0.0) / best_lexical
        # a passage that is not embedded yet is not penalised
        by_meaning = max(semantic[key], 0.0) / best_semantic if key in semantic else by_words
        scores[key] = (1 - weight) * by_words + weight * by_meaning
    return dict(sorted(scores.items(), key=lambda each: -each[1]))


def semantic_weight(known: float) -> float:
    """Weigh meaning by the share of the query, 0 to 1, whose words occur in any passage.

    Words rank better than embeddings, unless the customer uses other words than the shop.
    """
    return SEMANTIC_WEIGHT + (_MAX_SEMANTIC_WEIGHT - SEMANTIC_WEIGHT) * (1 - known)


def clearly_nearest[K: Hashable](similarities: Mapping[K, float]) -> K | None:
    """Return the passage whose meaning is far closer than any other's, if there is one.

    Similarity alone cannot tell an answer from a passage on a similar topic.
    """
    if not similarities:
        return None
    first, second, *_ = *sorted(similarities.values(), reverse=True), 0.0
    if first < _CLEAR_SIMILARITY or first - second < _CLEAR_LEAD:
        return None
    return max(similarities, key=similarities.__getitem__)


def topic_weights(
    words: Sequence[QueryWord], frequencies: Mapping[int, int], passages: int
) -> dict[str, float]:
    """Weigh the words that say what a query is about by their rarity.

    ``frequencies`` has the number of passages that match the word at each index.
    """
    has_topic = any(not word.is_generic for word in words)
    return {
        word.text: math.log(1 + passages / max(frequencies.get(index, 0), 1))
        for index, word in enumerate(words)
        if not (has_topic and word.is_generic)
    }


def coverage(weights: Mapping[str, float], matched: Collection[str]) -> float:
    """Return the share of a query's weight that the matched words have."""
    return sum(weights[word] for word in weights if word in matched) / (sum(weights.values()) or 1)


def words_in(text: str, words: Sequence[QueryWord]) -> frozenset[str]:
    """Return the query words that a text matches."""
    terms = _terms_of(text)
    return frozenset(word.text for word in words if not terms.isdisjoint(word.terms))


@lru_cache(maxsize=1024)
def _terms_of(text: str) -> frozenset[str]:
    return frozenset(term for word in content_words(text) for term in index_terms(word))


def is_relevant(
    weights: Mapping[str, float], *, matched: Collection[str], in_title: Collection[str]
) -> bool:
    """Check whether a passage is about the query, rather than sharing a word with it."""
    return (
        coverage(weights, matched) >= _MIN_COVERAGE
        or coverage(weights, in_title) >= _MIN_COVERAGE_WITH_TITLE
    )
