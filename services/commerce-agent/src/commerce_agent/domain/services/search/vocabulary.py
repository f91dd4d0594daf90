"""Query expansion against a shop's catalogue vocabulary: synonyms, prefixes and typos."""

import re
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

from rapidfuzz import fuzz, process
from rapidfuzz.distance import Indel

from commerce_agent.domain.services.search.query_terms import (
    STOP_WORDS,
    extract_query_terms,
    segments_of,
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
_MAX_HINTS = 40
_NAME_EVIDENCE = 3
"""So many pieces in a catalogue's order are taken for part of a name."""
_CLAUSE_END = re.compile(r"[\n;?!]|[,.](?!\d)")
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

    def as_said(self) -> Term:
        """Return the term without typo corrections."""
        return replace(self, guesses=())


@dataclass(frozen=True, slots=True)
class ParsedQuery:
    """A query's search terms and ranking hints."""

    terms: tuple[Term, ...]
    """The terms that a product should match. Empty if the query names nothing specific."""
    hints: tuple[Phrase, ...]
    """Phrases that only rank: adjacent words, and numbers or letters that may be a size."""
    product_words: str
    """The query without the words that only variants have."""


class CatalogueVocabulary:
    """The vocabulary of a shop's product names, categories and variants."""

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
        of_products = [spellings_of(name) for name in (*names, *categories)]
        texts = [*of_products, *map(spellings_of, variant_names)]
        spelled: defaultdict[str, set[str]] = defaultdict(set)
        for written, word in {spelling for text in texts for spelling in text}:
            spelled[word].add(written)
        self._words = frozenset(spelled)
        self.size = len(of_products) - len(categories)
        """The number of products."""
        self._first_words = {text[0][1] for text in of_products if text} - STOP_WORDS
        self._variant_words = self._words - {word for text in of_products for _, word in text}
        self._sorted = sorted(self._words.union(*map(segments_of, spelled)))
        self._accented: Mapping[str, tuple[Phrase, ...]] = {
            word: tuple((w,) for w in sorted(written - {word}))
            for word, written in spelled.items()
            if written != {word}
        }
        split = [_segments(word for _, word in text) for text in texts]
        self._pairs = frozenset(f"{a} {b}" for segments in split for a, b in pairwise(segments))
        self._text = f"| {' | '.join(map(' '.join, split))} |"
        self._by_sound: defaultdict[str, list[str]] = defaultdict(list)
        self._by_length: defaultdict[int, list[str]] = defaultdict(list)
        for word in self._sorted:
            if word.isalpha():
                self._by_length[len(word)].append(word)
            if len(word) >= _MIN_CORRECTABLE_LENGTH and not word.isdigit():
                self._by_sound[phonetic_key(word)].append(word)
        self._sounds = tuple(self._by_sound)

    def read(self, query: str) -> ParsedQuery:
        """Expand a query into the terms to match and the hints to rank by."""
        words = words_of(query)
        segments = _segments(words)[:_MAX_HINTS]
        pairs = [pair for pair in pairwise(segments) if self._has(*pair)]
        # A number is a quantity, unless a product's name has it or it stands as in the catalogue.
        named = (self._words.intersection(words) - self._variant_words).union(
            *filter(STOP_WORDS.isdisjoint, pairs)
        )
        known = {w for w in words if (w in named if w.isdigit() else self._has(w))}
        asked = extract_query_terms(query, known)
        sizes = [(p,) for p in segments if (p.isdigit() or len(p) == 1) and p not in asked]
        return ParsedQuery(
            terms=self._terms(asked),
            hints=tuple(dict.fromkeys((*pairs, *sizes))),
            product_words=" ".join(word for word in asked if word not in self._variant_words),
        )

    def terms(self, query: str) -> tuple[Term, ...]:
        """Expand a query into the terms that name a product or category, not a variant."""
        return self._terms(self.read(query).product_words.split())

    def is_title(self, text: str) -> bool:
        """Check whether a text is a whole name, and too long to be one by chance."""
        words = words_of(text)
        return len(words) > _NAME_EVIDENCE and f"| {' '.join(_segments(words))} |" in self._text

    def ends_in_name(self, text: str) -> bool:
        """Check whether the catalogue has the end of a text, word for word."""
        end = _segments(words_of(text))[-_NAME_EVIDENCE:]
        return len(end) == _NAME_EVIDENCE and self._has(*end)

    def _has(self, *words: str) -> bool:
        """Check whether the words follow each other in the catalogue, however codes are spaced."""
        match _segments(words):
            case [piece]:
                return self._next_word(piece) == piece
            case [first, second]:
                return f"{first} {second}" in self._pairs
            case segments:
                return f" {' '.join(segments)} " in self._text

    def _terms(self, words: Sequence[str]) -> tuple[Term, ...]:
        phrases = self._phrases(self._joined(words))
        terms = tuple(self._term(phrase, is_alone=len(phrases) == 1) for phrase in phrases)
        if not _NEGATORS.isdisjoint(words):
            return terms
        return tuple(replace(term, denied_by=self._negating_categories(term)) for term in terms)

    def named_goods(self, text: str) -> list[str]:
        """List the runs of catalogue words in a text that begin a name or stand as in one.

        "ada semen tiga roda? 20 sak" gives "semen tiga roda".
        """
        clauses = map(words_of, _CLAUSE_END.split(text))
        runs = (run for words in clauses for run in self._runs(words) if self._is_name(run))
        return list(dict.fromkeys(map(" ".join, runs)))

    def _runs(self, words: Sequence[str]) -> Iterator[list[str]]:
        run: list[str] = []
        for before, written in pairwise(("", *words, "")):
            word = written if written in self._words else written.removesuffix("nya")
            is_known = word in self._words or (not word.isalpha() and word and self._has(word))
            if run and word and (self._has(run[-1], word) or (is_known and word not in STOP_WORDS)):
                run.append(word)
                continue
            while len(run) > 1 and run[-1][0].isdigit() and not self._has(*run[-2:]):
                run.pop()  # a quantity
            yield run
            run = [word] if is_known and word not in STOP_WORDS and not word[0].isdigit() else []
            if run and before.isalpha() and self._has(before, word):  # "Me-O"
                run.insert(0, before)

    def _is_name(self, run: Sequence[str]) -> bool:
        has_first_word = not self._first_words.isdisjoint(run)
        has_word = any(len(word) >= MIN_PREFIX_LENGTH for word in run)  # not an address's "no 6"
        return has_first_word or (has_word and any(self._has(*pair) for pair in pairwise(run)))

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
        together = first + second
        # A code needs no joining: it matches however it is spaced.
        if (first, second) in self._synonyms or not together.isalpha():
            return False
        if self._is_known(first) and self._is_known(second):
            return together in self._words and (first, second) in self._split(together)
        # A long word resembles itself with a short one added, which is no reason to join them.
        similar = self._sounding_like(together, _MIN_SIMILARITY_JOINED)
        return together in self._words or any(guess not in (first, second) for (guess,) in similar)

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

    def _term(self, phrase: Phrase, *, is_alone: bool = True) -> Term:
        meanings = self._synonyms.get(phrase, ())
        if len(phrase) > 1:
            return Term(phrase, meanings)
        word = phrase[0]
        is_known = self._is_known(word)
        guesses = () if is_known else (*self._halves(word), *self._sounding_like(word))
        if not is_known and len(word) >= _MIN_CORRECTABLE_LENGTH:
            guesses += self._one_letter_longer(word)
        elif not is_alone and len(word) >= MIN_PREFIX_LENGTH:  # the other terms must confirm it
            guesses += tuple(g for g in self._one_letter_longer(word) if g[0][0] == word[0])
        guesses += tuple(pair for guess in guesses for pair in self._split("".join(guess)))
        spellings = (*self._accented.get(word, ()), *(self._split(word) if is_known else ()))
        return Term(phrase, (*spellings, *meanings), tuple(dict.fromkeys(guesses)))

    def _split(self, word: str) -> tuple[Phrase, ...]:
        """Return the word as other products write it in two: "power bank"."""
        return tuple(halves for halves in self._halves(word) if self._has(*halves))

    def _is_known(self, word: str) -> bool:
        is_prefix = len(word) >= MIN_PREFIX_LENGTH and self._next_word(word).startswith(word)
        return is_prefix or self._has(word)

    def _next_word(self, word: str) -> str:
        at = bisect_left(self._sorted, word)
        return self._sorted[at] if at < len(self._sorted) else ""

    def _one_letter_longer(self, word: str) -> tuple[Phrase, ...]:
        """Return the words that this one is with a letter left out, except at the end."""
        longer = self._by_length.get(len(word) + 1, ())
        found = process.extract(word, longer, scorer=Indel.distance, score_cutoff=1, limit=None)
        return tuple((each,) for each, _, _ in found if not each.startswith(word))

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
            sound, self._sounds, scorer=fuzz.ratio, score_cutoff=at_least, limit=_MAX_CORRECTIONS
        )
        close = [sound for sound, score, _ in found if score >= found[0][1] - _SCORE_MARGIN]
        return tuple((guess,) for sound in close for guess in self._by_sound[sound])


def _segments(words: Iterable[str]) -> list[str]:
    return segments_of(" ".join(words))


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
