"""An area given by cities, districts and postal codes, and whether a place is in it."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from enum import Enum, auto
from typing import Final

from commerce_agent.domain.services.shipping.places import Place, find_places
from commerce_agent.domain.services.shipping.regions import Level, Region
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.text import lines
from shared.kernel.errors import Detail, Invalid

MAX_ENTRIES: Final = 100
_POSTAL_PATTERN: Final = re.compile(r"[1-9][0-9x]{4}")


class UnknownPlace(Invalid):
    """``data['place']`` is the entry."""

    code = "unknown_place"
    message = "This is not an Indonesian province, city, district or postal code."


class AmbiguousPlace(Invalid):
    """``data['place']`` is the entry, and ``data['choices']`` what it can mean."""

    code = "ambiguous_place"
    message = "Several districts have this name. Add the city."


class Coverage(Enum):
    INSIDE = auto()
    OUTSIDE = auto()
    UNCLEAR = auto()
    """The address says too little to decide."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Area:
    """Places as a shop wrote them. Call `validate` before saving. Raises `BadText`."""

    cities: tuple[str, ...] = ()
    """Cities, regencies or provinces. "Bandung" is both Kota Bandung and Kabupaten Bandung."""
    districts: tuple[str, ...] = ()
    """Such as "Coblong", or "Sukasari, Bandung" if the name is not unique."""
    postal_codes: tuple[str, ...] = ()
    """Five digits, where ``x`` stands for any: ``401xx``."""

    def __post_init__(self) -> None:
        for name in ("cities", "districts", "postal_codes"):
            entries = lines(getattr(self, name), field=name, most=MAX_ENTRIES, longest=100)
            object.__setattr__(self, name, tuple(dict.fromkeys(entries)))

    @classmethod
    def parse(cls, entries: Iterable[str]) -> "Area":
        """Sort entries of any kind into an area. Raises as `validate` does."""
        cities, districts, codes = [], [], []
        for entry in filter(None, map(str.strip, entries)):
            if entry[0].isdecimal():
                codes += re.split(r"[\s,;]+", entry.lower().rstrip(",;"))
            elif any(each.level > Level.CITY for each in _regions(entry)):
                districts.append(entry)
            else:
                cities.append(entry)
        area = cls(cities=tuple(cities), districts=tuple(districts), postal_codes=tuple(codes))
        area.validate()
        return area

    @property
    def entries(self) -> tuple[str, ...]:
        return (*self.cities, *self.districts, *self.postal_codes)

    def __bool__(self) -> bool:
        return bool(self.entries)

    def validate(self) -> None:
        """Check that every entry names one place. Raises `UnknownPlace`, `AmbiguousPlace`."""
        for entry in (*self.cities, *self.districts):
            regions = _regions(entry)
            if not regions:
                raise UnknownPlace(
                    Detail("%(place)s is not a known place", place=entry), place=entry
                )
            names = {each.ancestor(Level.CITY).bare_name for each in regions}
            if len(regions) > 1 and (regions[0].level > Level.CITY or len(names) > 1):
                choices = [each.label for each in regions]
                raise AmbiguousPlace(
                    Detail("%(place)s can be %(choices)s", place=entry, choices="; ".join(choices)),
                    place=entry,
                    choices=choices,
                )
        for entry in self.postal_codes:
            if not _POSTAL_PATTERN.fullmatch(entry):
                raise UnknownPlace(
                    Detail("%(place)s is not a postal code", place=entry), place=entry
                )

    def by_level(self) -> dict[Level, "Area"]:
        """Split the area by the size of its entries. A postal code counts as a village."""
        names: dict[Level, list[str]] = {}
        for entry in (*self.cities, *self.districts):
            level = max((each.level for each in _regions(entry)), default=Level.PROVINCE)
            names.setdefault(level, []).append(entry)
        parts = {level: Area(cities=tuple(each)) for level, each in names.items()}
        villages = tuple(names.get(Level.VILLAGE, ()))
        return parts | {Level.VILLAGE: Area(districts=villages, postal_codes=self.postal_codes)}

    def match(self, delivery: Delivery) -> Coverage:
        """Decide whether a delivery's address is in the area."""
        found = {self.match_place(each) for each in find_places(delivery.address)}
        return found.pop() if len(found) == 1 else Coverage.UNCLEAR

    def covers(self, delivery: Delivery) -> bool:
        """Check that a delivery's address is certainly in the area."""
        return self.match(delivery) is Coverage.INSIDE

    def match_place(self, place: Place) -> Coverage:
        regions = [each for entry in (*self.cities, *self.districts) for each in _regions(entry)]
        if any(each.contains(place.region) for each in regions):
            return Coverage.INSIDE
        listed = [self._lists(code) for code in place.postal_codes] if self.postal_codes else []
        if listed and all(listed):
            return Coverage.INSIDE
        is_partly = any(listed) or any(place.region.contains(each) for each in regions)
        return Coverage.UNCLEAR if is_partly else Coverage.OUTSIDE

    def _lists(self, postal_code: str) -> bool:
        return any(
            all(wanted in ("x", digit) for wanted, digit in zip(each, postal_code, strict=False))
            for each in self.postal_codes
        )


def _regions(entry: str) -> list[Region]:
    return [each.region for each in find_places(entry)]
