"""Plan the repairs that give each row of a catalogue its own name and SKU.

Each step sees the rows as if the earlier steps were accepted, so one reading finds every repair.
"""

import hashlib
import re
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Callable, Hashable, Iterable, Sequence
from dataclasses import dataclass
from decimal import Decimal

from commerce_agent.application.services.imports.options import Repair
from commerce_agent.application.services.imports.repairs.consent import Repairs
from commerce_agent.application.services.imports.repairs.variant_column import find_variant_column
from commerce_agent.application.services.imports.rows import Rows
from commerce_agent.domain.entities.catalogue.variant import is_sku
from commerce_agent.domain.services.imports.cells import Cell, make_sku
from shared.kernel import limits


@dataclass(slots=True, kw_only=True)
class Listing:
    """The cells of a row that say which variant it is."""

    number: int
    code: str
    """The row's own SKU; empty if it gets one made from ``stem`` and ``variant``."""
    stem: str
    name: str
    variant: str
    price: Cell | None
    stock: Decimal | None

    @property
    def sku(self) -> str:
        return self.code or make_sku(self.stem, self.variant)

    @property
    def identity(self) -> str:
        """The names without case and spacing, or the SKU of a row that has no name."""
        return make_sku(self.name, self.variant) if self.name else f" {self.code}"


@dataclass(slots=True, kw_only=True)
class RowRepair:
    """The accepted changes to one row. An empty field changes nothing."""

    is_skipped: bool = False
    option: str = ""
    """Its cell in the plan's variant column."""
    splits_variant: bool = False
    """It takes over the variant that an import without the variant column made of it."""
    stem: str = ""
    """Its SKU is made from this and the variant's name."""
    code: str = ""
    spare_code: str = ""
    """For use if another product of the shop has ``code``."""


class IdentityPlan:
    """The repairs of a file's repeated names, repeated rows, and repeated or invalid SKUs.

    Rows of one name that differ in their code, price or stock are left to `ListCodes`.
    """

    def __init__(self, listings: Sequence[Listing], rows: Rows, repairs: Repairs) -> None:
        self._repairs = repairs
        self._merged: set[int] = set()
        self.changes: defaultdict[int, RowRepair] = defaultdict(RowRepair)
        """By row number."""
        self.variant_column = ""

        groups = _repeats(listings, lambda listing: listing.identity)
        self._name_variants([group for group in groups if group[0].name], rows)
        for group in groups:
            for same in _repeats(group, lambda listing: listing.identity):
                for first, *twins in _repeats(same, lambda listing: listing.sku):
                    self._skip_duplicates([first, *twins])
                    self._merged.update(listing.number for listing in twins)
        kept = [listing for listing in listings if listing.number not in self._merged]
        self._separate_codes(kept)
        self._rewrite_codes(kept)

    def _name_variants(self, groups: Sequence[Sequence[Listing]], rows: Rows) -> None:
        column = find_variant_column(rows, [[row.number for row in group] for group in groups])
        if column is None:
            return
        self.variant_column = column.name[: limits.ATTRIBUTE_NAME]
        for group in groups:
            values = [column.values.get(listing.number, "") for listing in group]
            if len({value.casefold() for value in values}) == 1:
                continue
            has_codes = len({listing.code for listing in group} - {""}) == len(group)
            if has_codes and all(value.isdecimal() for value in values):
                continue  # it may be a count
            example = f"{group[0].name}: {', '.join(filter(None, values))}"
            codes = Counter(listing.code for listing in group)
            for listing, value in zip(group, values, strict=True):
                is_accepted = column.is_unit or self._repairs.ask(
                    Repair.VARIANT_COLUMN, listing.number, example, column=column.name
                )
                if is_accepted:
                    self.changes[listing.number].option = value
                    self.changes[listing.number].splits_variant = listing is group[0] and all(
                        values
                    )
                listing.variant = " / ".join(filter(None, (listing.variant, value)))
                if listing.code and codes[listing.code] > 1:
                    self._set_stem(listing, listing.code, is_accepted=is_accepted)

    def _skip_duplicates(self, twins: Sequence[Listing]) -> None:
        """Keep the first of the rows of one SKU that have the same price and stock."""
        for first, *others in _repeats(twins, lambda listing: listing.price):
            for listing in others:
                if listing.stock in (None, first.stock):
                    self.changes[listing.number].is_skipped = self._repairs.ask(
                        Repair.DUPLICATE_ROW, listing.number, listing.name or listing.code
                    )

    def _separate_codes(self, listings: Sequence[Listing]) -> None:
        """Extend a shared SKU in all of its rows, so that their order does not decide."""
        named = (listing for listing in listings if listing.name)
        for group in _repeats(named, lambda listing: listing.sku):
            is_one_product = len({listing.name.casefold() for listing in group}) == 1
            for listing in group:
                stem = listing.code or listing.stem
                stem = stem if is_one_product else f"{stem} {listing.name}"
                sku = make_sku(stem, listing.variant)
                is_accepted = self._repairs.ask(
                    Repair.SHARED_CODE, listing.number, listing.sku, sku
                )
                self._set_stem(listing, stem, is_accepted=is_accepted)

    def _rewrite_codes(self, listings: Sequence[Listing]) -> None:
        """Write "BK 014" as ``BK-014``, with a hash if another row would get that too."""
        invalid = [listing for listing in listings if listing.code and not is_sku(listing.code)]
        if not invalid:
            return
        uses = Counter(_plain_code(listing.sku).casefold() for listing in listings)
        for listing in invalid:
            plain = _plain_code(listing.code)
            digest = hashlib.sha256(listing.code.encode()).hexdigest()[:6].upper()
            hashed = f"{plain[: limits.SKU - len(digest) - 1]}-{digest}".lstrip("-")
            code = plain if is_sku(plain) and uses[plain.casefold()] == 1 else hashed
            if self._repairs.ask(Repair.BAD_CODE, listing.number, listing.code, code):
                self.changes[listing.number].code = code
                self.changes[listing.number].spare_code = hashed

    def _set_stem(self, listing: Listing, stem: str, *, is_accepted: bool) -> None:
        listing.code = ""
        listing.stem = stem
        if is_accepted:
            self.changes[listing.number].stem = stem


def _repeats(
    listings: Iterable[Listing], key: Callable[[Listing], Hashable]
) -> list[list[Listing]]:
    """Group the rows that have the same key as another row."""
    groups: dict[Hashable, list[Listing]] = {}
    for listing in listings:
        groups.setdefault(key(listing), []).append(listing)
    return [group for group in groups.values() if len(group) > 1]


def _plain_code(code: str) -> str:
    if is_sku(code):
        return code
    letters = unicodedata.normalize("NFKD", code).encode("ascii", "ignore").decode()
    return re.sub(r"(?:[^\w./]|-)+", "-", letters).lstrip("._/-").rstrip("-")
