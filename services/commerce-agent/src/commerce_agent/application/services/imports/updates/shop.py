"""Finds the shop's variant that a name on a list means."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property

from commerce_agent.application.queries.product_queries import VariantRow
from commerce_agent.domain.services.imports.cells import Cell
from commerce_agent.domain.services.imports.names import Name, words_in


@dataclass(frozen=True)
class KnownVariant:
    product: str
    row: VariantRow
    is_on_sale: bool
    category: str

    @cached_property
    def name(self) -> Name:
        return Name(f"{self.product} {self.row.name}".strip(), self.row.unit.name)


class ShopNames:
    """An index of the shop's variants."""

    def __init__(self, variants: Sequence[KnownVariant]) -> None:
        self.by_sku = {known.row.sku: known for known in variants}
        self.category_words = words_in(*{known.category for known in variants})
        self._product_words = {frozenset(words_in(known.product)) for known in variants}
        self.products: defaultdict[str, list[KnownVariant]] = defaultdict(list)
        """By the `Name.key` of the product's name."""
        self._by_key: defaultdict[str, list[KnownVariant]] = defaultdict(list)
        for known in variants:
            self.products[Name(known.product).key].append(known)
            for key in {known.name.key, *known.name.unit_keys}:
                self._by_key[key].append(known)

    def find(self, name: Name) -> KnownVariant | None:
        """Find the variant with this name, unless both have a unit and the two differ."""
        keys = name.unit_keys
        found = [
            known
            for key in (*keys, name.key)
            for known in (self._by_key.get(key, ()) if key else ())
            if not (name.unit and known.name.unit) or set(keys) & set(known.name.unit_keys)
        ]
        return max(found, key=lambda known: (known.is_on_sale, known.name == name), default=None)

    def find_row(self, cells: Mapping[str, Cell]) -> KnownVariant | None:
        """Find a row's name, or "Cabe Hijau" for "Hijau" below the heading "Cabe"."""
        name = name_of(cells)
        headed = Name(f"{cells.get('category', '')} {name.text}", name.unit)
        return self.find(name) or self.find(headed)

    def is_named_in(self, line: str) -> bool:
        """Check whether a line has all the words of some product's name."""
        words = words_in(line)
        return any(product <= words for product in self._product_words if product)

    def find_at_start(self, line: str) -> tuple[KnownVariant | None, str]:
        """Find the longest name that starts an unread line. Return it with the line's rest."""
        words = line.split()
        for length in range(len(words), 0, -1):
            if known := self.find(Name(" ".join(words[:length]))):
                return known, " ".join(words[length:]).strip(" -:()[]")
        return None, ""


def name_of(cells: Mapping[str, Cell]) -> Name:
    text = f"{cells.get('name', '')} {cells.get('variant', '')}"
    return Name(text.strip(), str(cells.get("unit", "")))
