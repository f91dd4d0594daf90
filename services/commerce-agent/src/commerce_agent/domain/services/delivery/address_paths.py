"""Finds the paths, from province to village, that the words of an address can name."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from difflib import get_close_matches
from itertools import product
from typing import TypeAlias

from commerce_agent.domain.services.delivery.address_words import STREET, Mention
from commerce_agent.domain.services.delivery.regions import (
    SIMILAR_SPELLING,
    Level,
    Region,
    districts_by_name,
    villages_by_name,
)

_Slot: TypeAlias = tuple[Level, list[Mention]]
"""A position in a path, and the mentions that can fill it."""


@dataclass(frozen=True, slots=True)
class AddressPath:
    """A region, and the mentions that name it and the regions around it, the smallest first."""

    region: Region
    names: tuple[tuple[Level, Mention], ...]

    @property
    def words(self) -> set[int]:
        return {at for _, each in self.names for at in each.span}

    @property
    def has_district_and_city(self) -> bool:
        """True if both are named. A postal code counts as its district's name."""
        return {Level.DISTRICT, Level.CITY} <= {level for level, _ in self.names}

    @property
    def only_name(self) -> tuple[Level, Mention] | None:
        """Its one name. Written twice it is still one, unless a title says what the second is."""
        _, own = self.names[0]
        is_repeated = all(e.name == own.name and not e.has_title for _, e in self.names[1:])
        is_two_regions = len(self.names) > 1 and self.has_titled_district
        return self.names[-1] if is_repeated and not is_two_regions else None

    @property
    def has_titled_district(self) -> bool:
        return any(level is Level.DISTRICT and name.has_title for level, name in self.names)


def find_paths(mentions: Sequence[Mention]) -> Iterator[AddressPath]:
    """Yield a path to each region that is named. A village needs its district, city or code."""
    named = _mentions_by_region(mentions)
    for region in named:
        slots = _slots(region, named, mentions)
        if path := _longest_path(region, slots):
            yield path


def _mentions_by_region(mentions: Sequence[Mention]) -> dict[Region, list[Mention]]:
    named: dict[Region, list[Mention]] = {}
    for mention in mentions:
        for region in mention.regions:
            named.setdefault(region, []).append(mention)

    cities = {region.ancestor(Level.CITY) for region in named if region.level > Level.PROVINCE}
    for city in cities:
        for mention in mentions:
            for region in _regions_in_city(mention, city):
                named.setdefault(region, []).append(mention)
    return named


def _regions_in_city(mention: Mention, city: Region) -> Iterator[Region]:
    """Yield what a mention can mean once the city is known: a village or a misspelt district."""
    if mention.may_be_village:
        yield from villages_by_name(city).get(mention.name, ())
    if district := _respelt_district(mention, city):
        yield district


def _slots(
    region: Region, named: Mapping[Region, list[Mention]], mentions: Sequence[Mention]
) -> list[_Slot]:
    """Return the slots from a region up to its province. A postal code has one of its own."""
    levels = [level for level in reversed(Level) if level <= region.level]
    by_level = {level: named.get(region.ancestor(level), []) for level in levels}
    if by_level.get(Level.DISTRICT) and not by_level[Level.CITY]:
        by_level[Level.CITY] = _short_names(region.ancestor(Level.CITY), mentions)

    slots: list[_Slot] = []
    for level, found in by_level.items():
        if level is Level.DISTRICT:
            names = [mention for mention in found if not mention.name.isdecimal()]
            codes = [mention for mention in found if mention.name.isdecimal()]
            slots += [(level, names), (level, codes)]
        else:
            slots.append((level, found))
    return slots


def _short_names(city: Region, mentions: Sequence[Mention]) -> list[Mention]:
    """Find a city's first word: people write "Lembang, Bandung" for Bandung Barat."""
    first_word = city.bare_name.lower().split()[0]
    return [
        mention
        for mention in mentions
        if mention.name == first_word and mention.regions and not mention.has_title
    ]


def _longest_path(region: Region, slots: Sequence[_Slot]) -> AddressPath | None:
    """Fill each slot or leave it empty, and return the credible path with the most words."""
    options: list[list[tuple[Level, Mention] | None]] = []
    for level, found in slots:
        # Only the last few of each, so that a repeated word cannot make this slow.
        names = [(level, mention) for mention in reversed(found[-3:])]
        options.append([*names, None])

    paths = (AddressPath(region, tuple(filter(None, choice))) for choice in product(*options))
    credible = filter(_is_credible, paths)
    return max(credible, key=lambda path: len(path.words), default=None)


def _respelt_district(mention: Mention, city: Region) -> Region | None:
    """Return the one district of a city that a mention abbreviates or misspells."""
    if mention.regions or not (mention.abbreviates or mention.may_be_district):
        return None
    districts = districts_by_name(city)
    keys = [key for key in districts if re.fullmatch(mention.abbreviates, key)]
    if mention.may_be_district and not keys:
        keys = get_close_matches(mention.name, districts, cutoff=SIMILAR_SPELLING)
    return districts[keys[0]] if len(keys) == 1 else None


def _is_credible(path: AddressPath) -> bool:
    """Many regions are named by everyday words, so one needs more than a word in a sentence."""
    spans = [each.span for _, each in path.names]
    if not spans or path.names[0][0] != path.region.level or sum(map(len, spans)) > len(path.words):
        return False
    (level, own), *around = path.names
    if level is Level.VILLAGE:
        is_beside = any(own.span.stop == e.start or e.stop == own.span.start for e in spans)
        return any(e > Level.PROVINCE for e, _ in around) and (own.stands_alone or is_beside)
    if own.follows and not around:
        return level <= Level.CITY and bool(STREET.fullmatch(own.follows))
    return level <= Level.CITY or own.stands_alone or bool(around)
