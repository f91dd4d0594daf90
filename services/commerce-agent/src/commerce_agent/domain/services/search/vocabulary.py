"""Query expansion against a shop's catalogue vocabulary: synonyms, prefixes and typos."""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from rapidfuzz import fuzz, process

from commerce_agent.domain.services.search.query_terms import (
    STOP_WORDS,
    extract_query_terms,
    spellings_of,
    words_of,
)
from commerce_agent.domain.services.search.synonyms import MAX_PHRASE_WORDS, Phrase, Synonyms

_MIN_SIMILARITY = 78.0
"""Minimum phonetic similarity (0 to 100) for a word to count as a typo."""
_MIN_SIMILARITY_SHORT = 85.0
"""Stricter for short words, which differ little: "jambu" is a fruit, "jamur" a mushroom."""
_MIN_SIMILARITY_JOINED = 90.0
"""Stricter still for two query words joined into one catalogue word."""
_SHORT_WORD_LENGTH = 6
_SCORE_MARGIN = 8.0
"""Candidates within this score of the best match are also accepted."""
_MAX_CORRECTIONS = 3
_MIN_CORRECTABLE_LENGTH = 4
"""Shorter words are too similar to correct: "teh" is not a typo of "the" or "ted"."""
MIN_PREFIX_LENGTH = 3
"""Shorter prefixes match too much: "es" means ice, not espresso."""
_NEGATORS = frozenset({"non", "bukan", "tanpa"})


@dataclass(frozen=True, slots=True)
class Term:
    """One search term, which any of its phrases can match."""

    said: Phrase
    means: tuple[Phrase, ...] = ()
    """Synonyms, and the shop's own spelling with its accents."""
    guesses: tuple[Phrase, ...] = ()
    """Similar-sounding catalogue words, if the term itself is not in the catalogue."""
    denied_by: tuple[str, ...] = ()
    """Categories that negate the term, such as "Non Kopi"."""

    @property
    def phrases(self) -> tuple[Phrase, ...]:
        return (self.said, *self.means, *self.guesses)

    def as_said(self) -> "Term":
        """Return the term without typo corrections."""
        return replace(self, guesses=())


class CatalogueVocabulary:
    """The vocabulary of a shop's product names and categories.

    Words found only in variant names, such as "large", refine a search but do not match products.
    """

    def __init__(
        self,
        *,
        names: Iterable[str],
        categories: Sequence[str] = (),
        variant_names: Iterable[str] = (),
        synonyms: Synonyms,
    ) -> None:
        self._synonyms = synonyms
        self._categories = categories
        spelled: defaultdict[str, set[str]] = defaultdict(set)
        for name in (*names, *categories):
            for written, word in spellings_of(name):
                spelled[word].add(written)
        self._words = frozenset(spelled)
        self._sorted = sorted(spelled)
        self._accented: Mapping[str, tuple[Phrase, ...]] = {
            word: tuple((w,) for w in sorted(written - {word}))
            for word, written in spelled.items()
            if written != {word}
        }
        self._variant_words = (
            frozenset(word for name in variant_names for word in words_of(name)) - self._words
        )
        self._by_sound: defaultdict[str, list[str]] = defaultdict(list)
        for word in self._sorted:
            if len(word) >= _MIN_CORRECTABLE_LENGTH and not word.isdigit():
                self._by_sound[phonetic_key(word)].append(word)
        self._sounds = tuple(self._by_sound)

    def terms(self, query: str) -> tuple[Term, ...]:
        """Expand a query into search terms; empty if it names nothing specific."""
        asked = extract_query_terms(query, self._words | self._variant_words)
        search_words = [word for word in asked if word not in self._variant_words]
        terms = tuple(self._term(phrase) for phrase in self._phrases(self._joined(search_words)))
        if not _NEGATORS.isdisjoint(search_words):
            return terms
        return tuple(replace(term, denied_by=self._negating_categories(term)) for term in terms)

    def names_product(self, words: Iterable[str], *, besides: str) -> bool:
        """Check whether a word names a product, category or variant that ``besides`` does not."""
        known, allowed = self._words | self._variant_words, set(words_of(besides))
        for word in words_of(" ".join(words)):
            stem = word if word in known else word.removesuffix("nya")
            if stem in STOP_WORDS and len(stem) > 1:  # "M" and "S" are sizes
                continue
            meant = {each for phrase in self._term((stem,)).phrases for each in phrase} & known
            if meant and allowed.isdisjoint(meant):
                return True
        return False

    def categories_meant(self, text: str) -> tuple[str, ...]:
        """Return the categories that a text names: exact matches, or else all that fit."""
        same = tuple(c for c in self._categories if words_of(c) == words_of(text))
        terms = self.terms(text)
        if same or not terms:
            return same
        return tuple(
            category
            for category in self._categories
            if all(
                _names(term, words_of(category)) and category not in term.denied_by
                for term in terms
            )
        )

    def _negating_categories(self, term: Term) -> tuple[str, ...]:
        return tuple(
            category
            for category in self._categories
            if not _NEGATORS.isdisjoint(words := words_of(category)) and _names(term, words)
        )

    def _joined(self, words: Sequence[str]) -> list[str]:
        """Join words that the catalogue writes as one: "cheese cake"."""
        joined: list[str] = []
        for word in words:
            if joined and self._should_join(joined[-1], word):
                joined[-1] += word
                continue
            joined.append(word)
        return joined

    def _should_join(self, first: str, second: str) -> bool:
        if (first, second) in self._synonyms or (self._knows(first) and self._knows(second)):
            return False
        together = first + second
        return together in self._words or bool(
            self._sounding_like(together, _MIN_SIMILARITY_JOINED)
        )

    def _phrases(self, words: Sequence[str]) -> list[Phrase]:
        """Group words into the longest phrases that have synonyms, or else single words."""
        phrases: list[Phrase] = []
        at = 0
        while at < len(words):
            for length in range(min(MAX_PHRASE_WORDS, len(words) - at), 0, -1):
                phrase = tuple(words[at : at + length])
                if length == 1 or phrase in self._synonyms:
                    phrases.append(phrase)
                    at += length
                    break
        return phrases

    def _term(self, phrase: Phrase) -> Term:
        means = self._synonyms.get(phrase, ())
        if len(phrase) > 1:
            return Term(phrase, means)
        word = phrase[0]
        accented = self._accented.get(word, ())
        guesses = () if self._knows(word) else (*self._halves(word), *self._sounding_like(word))
        return Term(phrase, (*accented, *means), guesses)

    def _knows(self, word: str) -> bool:
        if word in self._words:
            return True
        at = bisect_left(self._sorted, word)
        following = self._sorted[at : at + 1]
        return len(word) >= MIN_PREFIX_LENGTH and any(w.startswith(word) for w in following)

    def _halves(self, word: str) -> tuple[Phrase, ...]:
        """Split a word that the catalogue writes as two: "redvelvet"."""
        cuts = range(MIN_PREFIX_LENGTH, len(word) - MIN_PREFIX_LENGTH + 1)
        return tuple(
            (word[:at], word[at:])
            for at in cuts
            if word[:at] in self._words and word[at:] in self._words
        )

    def _sounding_like(self, word: str, at_least: float = _MIN_SIMILARITY) -> tuple[Phrase, ...]:
        if len(word) < _MIN_CORRECTABLE_LENGTH or word.isdigit():
            return ()
        sound = phonetic_key(word)
        if len(sound) <= _SHORT_WORD_LENGTH:
            at_least = max(at_least, _MIN_SIMILARITY_SHORT)
        found = process.extract(
            sound,
            self._sounds,
            scorer=fuzz.ratio,
            score_cutoff=at_least,
            limit=_MAX_CORRECTIONS,
        )
        close = [sound for sound, score, _ in found if score >= found[0][1] - _SCORE_MARGIN]
        return tuple((guess,) for sound in close for guess in self._by_sound[sound])


def _names(term: Term, category: Sequence[str]) -> bool:
    return any(all(word in category for word in phrase) for phrase in term.phrases)


_SOUNDS_LIKE = (
    ("ks", "x"),
    ("cc", "c"),
    ("ch", "c"),
    ("ck", "k"),
    ("ph", "f"),
    ("th", "t"),
    ("qu", "k"),
    ("oe", "u"),
    ("tj", "c"),
    ("dj", "j"),
    ("oi", "oa"),
    ("y", "i"),
    ("v", "f"),
    ("z", "s"),
    ("q", "k"),
    ("c", "k"),
)


def phonetic_key(word: str) -> str:
    """Return an approximate Indonesian phonetic key, so that spelling variants match."""
    sound = word
    for written, phonetic in _SOUNDS_LIKE:
        sound = sound.replace(written, phonetic)
    return "".join(c for at, c in enumerate(sound) if at == 0 or c != sound[at - 1])
