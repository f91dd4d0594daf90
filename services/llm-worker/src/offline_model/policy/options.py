"""Product options: finding them in the customer's words, and adding them to the basket's items."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final

from offline_model.dialogue import Dialogue
from offline_model.policy.basket import Basket, ItemArguments, Line
from offline_model.policy.lookups import DETAILS
from offline_model.policy.naming import Product, name_of, products_of, variants_of
from offline_model.policy.tools import Tools

_MEANINGS: Final = {
    word: meaning
    for meaning, words in {
        "sugar": "gula manis",
        "ice": "es",
        "less": "kurang kurangi kurangin dikurangi sedikit dikit light",
        "no": "tanpa tidak nggak gak ga jangan without",
        "normal": "biasa",
        "1": "satu one",
        "2": "dua two",
        "3": "tiga three",
    }.items()
    for word in words.split()
}
_FILLERS: Final = frozenset({"pakai", "pake", "with", "usah", "aja", "saja", "tolong", "minta"})
_LEVELS: Final = frozenset({"less", "no", "normal", "extra"})
"""Choices that mean nothing without their group's name."""


@dataclass(frozen=True, slots=True)
class _OptionRequest:
    """An option named in a message, at a word position."""

    option: str
    at: int
    is_one_of_several: bool = False


class Options:
    """The options that this turn's messages ask for. Methods may raise `MissingCalls`."""

    def __init__(self, dialogue: Dialogue, tools: Tools, before: Basket) -> None:
        self._tools = tools
        self._before = before
        self._words = _words(" , ".join(dialogue.texts))
        self._has_notes = any(each.purchase.notes for each in dialogue.incoming)

    def applied_to(self, totals: Mapping[str, float]) -> list[ItemArguments]:
        """Return the items that bring each variant to its total, with the named options."""
        codes = [code for code, total in totals.items() if total]
        return [item for each in totals.items() for item in self._with_options(*each, codes)]

    def for_existing_lines(self) -> list[ItemArguments]:
        """Return the items for a request about what is in the basket: "kopinya less sugar ya"."""
        lines = self._before.lines if self._has_notes else ()
        codes = [each.code for each in lines]
        items = []
        for line in {each.code: each for each in lines}.values():
            requests = self._requests(line.code, codes)
            options = _merged(line.options, requests)
            if set(options) == set(line.options):
                continue
            count = self._count(requests, line.quantity)
            others = (each for each in lines if each.code == line.code and each is not line)
            rest = replace(line, quantity=line.quantity - count)
            items += _all_of([*others, rest, replace(line, quantity=count, options=options)])
        return items

    def _with_options(self, code: str, total: float, codes: Sequence[str]) -> list[ItemArguments]:
        lines = [each for each in self._before.lines if each.code == code]
        added = int(total) - self._before.quantity(code)
        if requests := self._requests(code, codes) if added > 0 else []:
            count = self._count(requests, added)
            chosen = Line(code, "", count, _merged((), requests))
            return _all_of([*lines, Line(code, "", added - count), chosen])
        if len(lines) > 1:
            return list(_spread(lines, int(total)))
        return [{"product": code, "quantity": total}]

    def _requests(self, code: str, codes: Sequence[str]) -> list[_OptionRequest]:
        """Return the product's options that follow its name, or that follow no product's name."""
        product = self._product(code)
        if product is None or not product.get("options"):
            return []
        others = [each for other in codes if (each := self._product(other)) is not None]
        requests = _find(product, self._words)
        return [
            each for each in requests if self._subject(each, others) in (None, name_of(product))
        ]

    def _subject(self, request: _OptionRequest, products: Sequence[Product]) -> str | None:
        """Return the name of the product mentioned last before a request."""
        names = {name_of(each): set(_words(name_of(each))) - {"ice"} for each in products}
        for word in reversed(self._words[: request.at]):
            if len(named := [name for name, words in names.items() if word in words]) == 1:
                return named[0]
        return None

    def _count(self, requests: Sequence[_OptionRequest], maximum: float) -> float:
        """Return how many units the requests are for: "yang satu less sugar"."""
        match self._words[max(requests[0].at - 2, 0) : requests[0].at]:
            case ["yang" | "yg" | "," | "but", number] if number.isdecimal() and int(number):
                return min(int(number), maximum)
        return maximum

    def _product(self, code: str) -> Product | None:
        shown = (each for result in self._tools.results for each in products_of(result))
        found = next((p for p in shown if any(v.get("code") == code for v in variants_of(p))), None)
        if found is not None or not self._has_notes:
            return found
        details = self._tools.ask(DETAILS, product=code)
        return details.data.get("product") if details is not None else None


def without_options(notes: Iterable[str], options: Iterable[str]) -> list[str]:
    """Drop the notes that only name one of the basket's options."""
    named = [set(_words(each)) for each in options]
    counted = {"yang", "yg", "1", "2", "3", "extra", "tambah"}
    return [each for each in notes if not any(set(_words(each)) - counted <= n for n in named)]


def _find(product: Product, words: Sequence[str]) -> list[_OptionRequest]:
    """Read from left to right, so that "less sugar, ice normal" has no "sugar ice" in it."""
    phrases = list(_phrases(product))
    requests = []
    at = 0
    while at < len(words):
        found = (each for each in phrases if set(words[at : at + len(each[0])]) == each[0])
        phrase, option, several = next(found, (frozenset(), "", False))
        if option and (at == 0 or words[at - 1] != "no"):
            requests.append(_OptionRequest(option, at, several))
        at += len(phrase) or 1
    return requests


def _phrases(product: Product) -> Iterator[tuple[frozenset[str], str, bool]]:
    groups: Sequence[Mapping[str, Any]] = product["options"]
    for group in groups:
        for choice in (each.partition(" (+")[0] for each in group["choices"]):
            words = frozenset(_words(choice))
            if words <= _LEVELS:
                words |= frozenset(_words(group["group"]))
            if not words <= set(_words(name_of(product))):
                yield words, f"{group['group']}: {choice}", bool(group.get("several"))


def _merged(options: Sequence[str], requests: Sequence[_OptionRequest]) -> tuple[str, ...]:
    merged = list(options)
    for request in requests:
        group = request.option.partition(": ")[0]
        if not request.is_one_of_several:
            merged = [each for each in merged if each.partition(": ")[0] != group]
        merged.append(request.option)
    return tuple(dict.fromkeys(merged))


def _spread(lines: Sequence[Line], total: int) -> Iterator[ItemArguments]:
    """Bring a variant's lines to a total quantity, changing the last ones first."""
    change = total - sum(each.quantity for each in lines)
    for line in reversed(lines):
        quantity = max(line.quantity + change, 0)
        change -= quantity - line.quantity
        if quantity != line.quantity:
            yield {"product": line.code, "quantity": quantity, "line": line.line}


def _all_of(lines: Sequence[Line]) -> list[ItemArguments]:
    """State all lines of a variant, which then replace those in the basket. Equal ones add up."""
    items: dict[tuple[frozenset[str], str], ItemArguments] = {}
    for line in (each for each in lines if each.quantity):
        new = {
            "product": line.code,
            "quantity": 0,
            "options": list(line.options),
            "note": line.note,
        }
        given = {name: value for name, value in new.items() if value or name == "quantity"}
        item = items.setdefault((frozenset(line.options), line.note), given)
        item["quantity"] += line.quantity
    return list(items.values())


def _words(text: str) -> list[str]:
    words = (re.sub(r"(?<=\w\w)nya$", "", each) for each in re.findall(r"\w+|,", text.lower()))
    return [_MEANINGS.get(each, each) for each in words if each not in _FILLERS]
