"""Finds which products a text speaks of, by full name, part of a name or variant."""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache

from commerce_agent.domain.services.reply_check.vocabulary import is_filler, stem
from commerce_agent.domain.services.text.measures import Measures
from commerce_agent.domain.value_objects.replies import ProductFact, TurnFacts

Products = frozenset[ProductFact]

_MAX_NAMED_VARIANTS = 4
_TOKEN = re.compile(
    r"\d+(?:[.,]\d+)?\s?(?:gr?|gram|kg|ml|l|liter|oz|[cm]m|gb)\b|[^\W_]+", re.IGNORECASE
)
_GAP = re.compile(
    r"(?:-?nya)?[ \t&'/-]{1,3}(?:(?:yang|yg|untuk|warna|ukuran|size|varian|tipe|rasa|in)\s){0,3}",
    re.IGNORECASE,
)
_SIZE_BEFORE = re.compile(r"\b(?:size|ukuran|isi|nomor|yang|yg|shade)\s\Z", re.IGNORECASE)
_PROPER_NOUN = re.compile(r" ([A-Z][a-z]{2,})")
_COMMON_WORDS = frozenset({"paket", "isi", "orang", "dua", "es", "order", "kartu", "kado", "m"})
"""Words of names that, alone and in lower case, are more likely ordinary words."""


@dataclass(frozen=True, slots=True)
class Mention:
    """Words that refer to any of ``products``; none if they name an unknown product."""

    start: int
    end: int
    products: Products
    is_full: bool = False
    """True for a product's whole name."""
    is_variant: bool = False
    """True for a variant of the product named before: "yang Large"."""


def full_name(product: ProductFact) -> str:
    return f"{product.name} {product.variant}".strip()


def axes(product: ProductFact) -> list[str]:
    """Return a variant's value on each axis: "Sage / L" has a colour and a size."""
    return product.variant.split(" / ")


def is_model_number(before: str, names: Iterable[str]) -> bool:
    """Check whether a number follows the last word of a text in any name: "Vario 125"."""
    return any(
        re.search(rf"(?i)\b{re.escape(word)} \w?\d", name)
        for name in names
        for word in before.split()[-1:]
    )


@lru_cache(maxsize=8192)
def keys(name: str) -> frozenset[str]:
    """Return the words of a name in the form in which they are compared."""
    return frozenset(map(_key, _TOKEN.findall(name)))


class ProductIndex:
    """The products of a turn's facts, including order lines, by the words of their names."""

    def __init__(self, facts: TurnFacts) -> None:
        listed = {full_name(each): each for each in facts.products}
        lines = [line for order in facts.orders for line in order.lines]
        listed = {
            each.name: ProductFact(each.name, "", 0, unit=each.unit) for each in lines
        } | listed
        ordered = (replace(listed[e.name], price=e.price, saving=e.saving) for e in lines)
        self.products: Products = frozenset((*facts.products, *ordered))
        self.measures = Measures({product.unit for product in self.products})
        self._by_word: dict[str, set[ProductFact]] = {}
        for product in self.products:
            for key in keys(full_name(product)):
                self._by_word.setdefault(key, set()).add(product)

    def find(self, text: str, about: Products = frozenset()) -> list[Mention]:
        """Find the mentions in order. A variant at the start refers to the products ``about``."""
        found: list[Mention] = []
        for run, products in self._runs(text):
            mention = self._resolve(text, run, products, found[-1].products if found else about)
            if mention is not None:
                found.append(mention)
        return found

    def by_price(self, products: Products) -> Iterator[tuple[str, ProductFact]]:
        """Yield one variant for each price of a product, and a name for those with that price."""
        groups: dict[tuple[str, int], list[ProductFact]] = {}
        for product in sorted(products, key=lambda each: (full_name(each), each.price)):
            groups.setdefault((product.name, product.price), []).append(product)
        for (name, _), group in groups.items():
            variants = [each for each in self.products if each.name == name]
            yield f"{name} {_describe_variants(group, variants)}".strip(), group[0]

    def _runs(self, text: str) -> Iterator[tuple[list[re.Match[str]], Products]]:
        """Yield the longest runs of adjacent words that all occur in one product's name."""
        run: list[re.Match[str]] = []
        products: Products = frozenset()
        for token in _TOKEN.finditer(text) if self.products else ():
            named = frozenset(self._by_word.get(_key(token[0]), ()))
            if run and not named and _GAP.fullmatch(text, run[-1].end(), token.end() + 1):
                continue  # "Aluna warna Sage ukuran L" is one mention
            if run and products & named and _GAP.fullmatch(text, run[-1].end(), token.start()):
                run.append(token)
                products &= named
                continue
            if run:
                yield run, products
            is_count = token[0].isdigit() and not _SIZE_BEFORE.search(
                text, max(0, token.start() - 8), token.start()
            )
            run, products = ([token], named) if named and not is_count else ([], frozenset())
        if run:
            yield run, products

    def _resolve(
        self, text: str, run: Sequence[re.Match[str]], products: Products, before: Products
    ) -> Mention | None:
        start = run[0].start()
        end = run[-1].end()
        words = {_key(token[0]) for token in run}
        names = {each.name for each in before}
        if whole := [each for each in products if keys(each.name) <= words]:
            # the previous product may have a variant of this name, such as a flavour
            whole += [
                each for each in products if each.name in names and keys(each.variant) == words
            ]
            return Mention(start, end, _closest(whole, words), is_full=True)
        is_size = text[start:end] == "S"
        if not is_size and all(is_filler(each[0]) or each[0] in _COMMON_WORDS for each in run):
            return None
        if own := [each for each in products if each.name in names and not words & keys(each.name)]:
            return Mention(start, end, _closest(own, words), is_variant=True)
        if len(run) == 1 and text[start].isdigit() and any(p.unit.is_divisible for p in before):
            return None  # "telur 1 kg" does not name "Gula 1 kg"
        other = _PROPER_NOUN.match(text, end)
        is_complete = any(words & keys(full_name(each).partition(" ")[2]) for each in products)
        if other and not is_complete and text[start].isupper() and self._is_foreign(other[1]):
            return Mention(start, other.end(), frozenset(), is_full=True)  # "Croissant Durian"
        return Mention(start, end, _closest(products, words))

    def _is_foreign(self, word: str) -> bool:
        return not is_filler(word) and _key(word) not in self._by_word


def _describe_variants(group: Sequence[ProductFact], variants: Sequence[ProductFact]) -> str:
    """Name some variants of a product, by one axis if that tells them from the others."""
    if len(group) == len(variants) > 1:
        return ""
    names = [each.variant for each in group]
    for values in zip(*map(axes, group), strict=False):
        if {each for each in variants if set(values) & set(axes(each))} == set(group):
            names = list(dict.fromkeys(values))
            break
    more = " and others" if names[_MAX_NAMED_VARIANTS:] else ""
    return ", ".join(names[:_MAX_NAMED_VARIANTS]) + more


def _closest(products: Collection[ProductFact], words: set[str]) -> Products:
    """Prefer the variants that are named in full: "iPhone 13" is not "iPhone 13 Pro"."""

    def is_exact(product: ProductFact) -> bool:
        named = (each for each in map(keys, axes(product)) if each & (words - keys(product.name)))
        return all(each <= words for each in named)

    return frozenset(filter(is_exact, products)) or frozenset(products)


def _key(token: str) -> str:
    if token[0].isdigit():
        return re.sub(r"gr(?:am)?\Z", "g", token.lower().replace(" ", "")).replace("liter", "l")
    return stem(token)
