"""Keeps each row of a list with its own goods, also where several have the same name."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import Final

from commerce_agent.application.ports.imports.sheets import SheetRow
from commerce_agent.application.services.imports.products import GENERATED_SKU, SPARE_SKU
from commerce_agent.application.services.imports.report import ROWS_PER_SHEET, RowError
from commerce_agent.application.services.imports.rows import MissingCell, RowWaits
from commerce_agent.application.services.imports.updates.shop import (
    KnownVariant,
    ShopNames,
    name_of,
)
from commerce_agent.domain.services.imports.cells import Cell, looks_like_code, make_sku
from commerce_agent.domain.services.imports.names import Name, words_in
from commerce_agent.domain.services.imports.price_lines import without_notes
from commerce_agent.domain.services.imports.updates import Answer
from shared.kernel import limits
from shared.kernel.errors import Detail, Invalid

GUESS: Final = "guessed_sku"
"""A cell with the variant that a row may mean, about which the owner is asked."""
FOUND: Final = "found_sku"
"""A cell with the variant whose code stands in a row's name."""


class ListCodes:
    """Finds rows by their codes. No result depends on the order of the rows.

    ``is_suggested`` says that the column of codes was chosen by its cells, and may be none.
    """

    def __init__(
        self,
        rows: Iterable[SheetRow],
        shop: ShopNames,
        answers: Mapping[str, Answer],
        *,
        is_suggested: bool,
    ) -> None:
        self._shop = shop
        self._is_suggested = is_suggested
        learned = (key.split(":", 2)[1:] for key in answers if key.startswith("code:"))
        self._by_code = {code: shop.by_sku[sku] for code, sku in learned if sku in shop.by_sku}
        self._with_learned_code = {known.row.sku for known in self._by_code.values()}
        self._by_code |= {sku.casefold(): known for sku, known in shop.by_sku.items()}
        self.learned: dict[str, Answer] = {}
        """The answers to store for variants whose SKUs were made before their codes were read."""

        known_keys = ((_plain_key(known), known.name.key) for known in shop.by_sku.values())
        self._shared_names = {plain for plain, full in known_keys if plain != full}
        self._codes_by_name: defaultdict[str, set[Cell]] = defaultdict(set)
        self._figures: defaultdict[tuple[int, Cell, str], set[Cell]] = defaultdict(set)
        self._names_are_codes = False
        for row in (row for row in rows if "sku" in row.cells):
            name = name_of(row.cells)
            self._codes_by_name[name.key].add(row.cells["sku"])
            for field in row.cells.keys() & {"price", "on_hand"}:
                self._figures[*self._goods_of(row), field].add(row.cells[field])
            known = self._find(name.text)
            self._names_are_codes |= known is not None and known.name.key != name.key

    def identify(self, row: SheetRow) -> SheetRow:
        """Give a row the SKU and the name of its goods, or a fault if they are unclear."""
        if row.faults or "sku" not in row.cells:
            return row
        try:
            self._require_one_offer(row)
            find = self._by_code_in_name if GENERATED_SKU in row.cells else self._by_own_code
            return replace(row, cells={**row.cells, **find(row.cells)})
        except Invalid as error:
            return replace(row, cells={}, names=row.cells, faults=[RowError.of(row.number, error)])

    def _find(self, code: str) -> KnownVariant | None:
        return self._shop.by_sku.get(code) or self._by_code.get(code.casefold())

    def _goods_of(self, row: SheetRow) -> tuple[int, Cell]:
        """Return a row's sheet, and the SKU that it would be saved under."""
        known = self._shop.find_row(row.cells) if GENERATED_SKU in row.cells else None
        return row.number // ROWS_PER_SHEET, known.row.sku if known else row.cells["sku"]

    def _require_one_offer(self, row: SheetRow) -> None:
        goods = self._goods_of(row)
        if any(len(self._figures[*goods, field]) > 1 for field in ("price", "on_hand")):
            detail = Detail(
                "several rows are %(name)s, with different prices or stock: give each its own"
                " name or code, or keep one",
                name=repr(name_of(row.cells).text or row.cells["sku"]),
            )
            raise RowWaits(detail)

    def _by_code_in_name(self, cells: Mapping[str, Cell]) -> dict[str, Cell]:
        """Read "KW610 260rb" or "Rantai KW610 habis" as a line about the shop's KW610."""
        name = name_of(cells)
        words = [word.strip("()[]:,") for word in name.text.split()]
        for word in filter(looks_like_code, words):
            if known := self._find(word):
                own = words_in(known.name.text, word)
                rest = [each for each in words if not words_in(each) <= own]
                if "price" not in cells:
                    return {"name": " ".join([known.name.text, *rest]), "variant": ""}
                if not rest:
                    return {"name": known.product, "variant": known.row.name, FOUND: known.row.sku}
        unmarked = Name(without_notes(name.text), name.unit)
        is_known = self._shop.find(name) or self._shop.find(unmarked)
        if unmarked.key in self._shared_names and not is_known:
            detail = Detail("several products are %(name)s: add the code", name=repr(unmarked.text))
            raise RowWaits(detail)
        is_code = looks_like_code(name.text) and (self._names_are_codes or name.text.isdecimal())
        if is_code and not self._shop.find(name):
            raise MissingCell("a new SKU needs a name", field="name")
        return {}

    def _by_own_code(self, cells: Mapping[str, Cell]) -> dict[str, Cell]:
        code = str(cells["sku"])
        name = name_of(cells)
        # a repaired code that another product had was saved as its spare one
        known = self._shop.by_sku.get(str(cells.get(SPARE_SKU))) or self._find(code)
        if known is None:
            return self._by_new_code(cells) if "name" in cells else {}
        if "name" not in cells or name.key == known.name.key:
            return {"sku": known.row.sku}
        if name.key == _plain_key(known):
            return {"sku": known.row.sku, "name": known.product}

        # It is renamed, unless the list has given its codes to other goods.
        is_unrelated = self._is_suggested and not words_in(name.text) & words_in(known.name.text)
        is_of_other = self._shop.find(name) or name.key in self._shared_names
        if is_unrelated or is_of_other or self._codes_by_name.get(_plain_key(known)):
            detail = Detail(
                "the code %(code)s belongs to %(name)s: correct the row, or ignore the column",
                code=code,
                name=repr(known.name.text),
            )
            raise RowWaits(detail)
        return {"sku": known.row.sku}

    def _by_new_code(self, cells: Mapping[str, Cell]) -> dict[str, Cell]:
        code = str(cells["sku"])
        name = name_of(cells)
        is_alone = len(self._codes_by_name[name.key]) == 1
        namesake = self._shop.find(name) if is_alone else None
        if namesake and self._lacks_code(namesake, code):
            self.learned[f"code:{code.casefold().replace(':', '')}:{namesake.row.sku}"] = (
                Answer.SAME
            )
            return {"sku": namesake.row.sku}
        is_taken = name.key in self._shared_names or (namesake and "variant" not in cells)
        if is_alone and not is_taken:
            return {}

        suffix = f" ({code})"
        found: dict[str, Cell] = {"name": str(cells["name"])[: limits.NAME - len(suffix)] + suffix}
        # a code of another length may be a supplier's for the same goods
        if namesake and self._is_suggested and len(namesake.row.sku) != len(code):
            found[GUESS] = namesake.row.sku
        return found

    def _lacks_code(self, known: KnownVariant, code: str) -> bool:
        """Check for a SKU that an import made from the name, which no other goods had then."""
        stems = (known.product, f"{code} {known.product}")
        is_made = known.row.sku in {make_sku(stem, known.row.name) for stem in stems}
        has_code = known.row.sku in self._with_learned_code
        was_numbered = self._shop.find(Name(f"{known.product} (2) {known.row.name}"))
        return is_made and not has_code and not was_numbered


def _plain_key(known: KnownVariant) -> str:
    """Return the key of a variant's name without the code that tells it from its namesakes."""
    product = known.product.removesuffix(f" ({known.row.sku})")
    return Name(f"{product} {known.row.name}").key
