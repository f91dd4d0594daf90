"""Compare the names on a list with the shop's, however name, size and unit are split."""

import re
import unicodedata
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from difflib import get_close_matches
from fractions import Fraction
from typing import Final

from commerce_agent.domain.services.imports.cells import grams_in

_TOKEN: Final = re.compile(r"(\d{1,9}(?:/[1-9]\d?|[.,]\d{1,3})?)? ?([^\W\d_]+|\+)?")
_OUNCE: Final = 100
"""The grams in an Indonesian "ons"."""
_MAX_COMPARED: Final = 300
"""In a larger shop, a name is compared only with those in which a word starts alike."""


@dataclass(frozen=True, slots=True)
class Name:
    """The product's and the variant's name as one text, and the unit that the price is for."""

    text: str
    unit: str = ""

    def __str__(self) -> str:
        return f"{self.text} /{self.unit}" if self.unit else self.text

    @property
    def key(self) -> str:
        """The text without case, spacing and punctuation, and with weights in grams at its end."""
        words, weights = _split(self.text)
        return "".join(words) + "".join(f"|{grams}g" for grams in weights)

    @property
    def parts(self) -> set[str | Fraction]:
        """The words, numbers and weights of the text and the unit."""
        words, weights = _split(f"{self.text} {self.unit}")
        return {*words, *weights}

    @property
    def unit_keys(self) -> list[str]:
        """The keys with the unit, which another list may write as "ikat" or "1 ikat"."""
        if self.key.endswith(Name(self.unit).key):
            return [self.key]
        return [Name(f"{self.text} {count} {self.unit}").key for count in ("", "1")]

    @property
    def grams(self) -> Fraction | None:
        """The weight that the price is for, if the unit or the text gives one."""
        weights = _split(self.unit)[1] or _split(self.text)[1]
        return weights[0] if len(weights) == 1 else None

    def has_other_numbers(self, other: Name) -> bool:
        """Check for models, such as "DDR4 8GB" and "DDR4 16GB". Weights do not count."""
        own, others = (
            {w for w in _split(each.text)[0] if w.endswith(";")} for each in (self, other)
        )
        return bool(own - others and others - own)

    def has_other_unit(self, other: Name) -> bool:
        """Check for a price by weight beside one by the piece, which cannot be converted."""
        pairs = ((self, other), (other, self))
        return any(Name(a.unit).grams and b.unit and not b.grams for a, b in pairs)


class SimilarNames:
    """Finds the name that another one probably respells, shortens or extends."""

    def __init__(self, names_by_sku: Iterable[tuple[str, Name]]) -> None:
        self._skus: dict[str, str] = {}
        self._by_start: defaultdict[str, list[str]] = defaultdict(list)
        for sku, name in names_by_sku:
            words, _ = _split(name.text)
            self._skus.setdefault(" ".join(words), sku)
            for word in words:
                self._by_start[_start(word)].append(" ".join(words))

    def find(self, name: Name) -> str | None:
        """Return the SKU of the closest name, if one is close."""
        words, _ = _split(name.text)
        text = " ".join(words)
        texts = list(self._skus) if len(self._skus) <= _MAX_COMPARED else self._alike(words)

        own = set(words)
        nested = [
            other for other in texts if own <= set(other.split()) or own >= set(other.split())
        ]
        # one letter is a larger part of a short name: "cabe" and "cabai"
        respelled = get_close_matches(text, texts, cutoff=0.65 if len(text) <= 6 else 0.75)
        closest = get_close_matches(text, [*nested, *respelled], n=1, cutoff=0.01)
        return self._skus[closest[0]] if closest else None

    def _alike(self, words: list[str]) -> list[str]:
        groups = sorted((self._by_start.get(_start(word), []) for word in words), key=len)
        return [text for group in groups for text in group[:_MAX_COMPARED]][:_MAX_COMPARED]


def words_in(*texts: str) -> set[str]:
    return set(
        re.findall(r"[^\W\d_]+|\d+", unicodedata.normalize("NFKC", " ".join(texts)).casefold())
    )


def _start(word: str) -> str:
    """Return the first consonants, which other spellings and abbreviations usually keep."""
    return word[0] + re.sub("[aeiou]", "", word[1:])[:2]


def _split(text: str) -> tuple[list[str], list[Fraction]]:
    """Split a name into its weights in grams, and its other words and numbers."""
    spaced = re.sub("(?=[¼-¾])", " ", text)
    plain = unicodedata.normalize("NFKC", spaced).casefold().replace("\u2044", "/")

    words: list[str] = []
    weights = []
    for written, word in _TOKEN.findall(plain):
        number = re.sub(r"(?<=[1-9])\.(?=\d{3})", "", written).replace(",", ".")
        if grams := _OUNCE if word == "ons" else grams_in(word):
            weights.append(Fraction(number or 1) * Fraction(grams))
        else:
            words += filter(None, (number and f"{number};", "" if word == "per" else word))
    return words, weights
