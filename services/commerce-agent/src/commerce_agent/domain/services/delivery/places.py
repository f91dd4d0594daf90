"""Resolves a free-text address to the places that best explain its words."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Final

from commerce_agent.domain.services.delivery.address_paths import AddressPath, find_paths
from commerce_agent.domain.services.delivery.address_words import (
    ADDRESS_MARKS,
    AddressWords,
    read_address,
)
from commerce_agent.domain.services.delivery.regions import (
    Level,
    Region,
    cities_spelt_like,
    districts_with,
    find_region,
    name_key,
    official_regions,
    postal_codes,
    villages_with_shared_names,
)
from commerce_agent.domain.value_objects.delivery import Delivery

_SEPARATOR: Final = re.compile(r"(?i)[,;&]| dan (?!kepulauan)")
"""The regency "Pangkajene dan Kepulauan" is one place."""
_BODETABEK: Final = ("Bogor", "Depok", "Tangerang", "Tangerang Selatan", "Bekasi")
_GROUPS: Final = {"jabodetabek": ("Jakarta", *_BODETABEK), "bodetabek": _BODETABEK}


@dataclass(frozen=True, slots=True, order=True)
class Place:
    """The smallest region that an address names, and its postal code if it has a matching one."""

    region: Region
    postal_code: str = ""

    @property
    def postal_codes(self) -> tuple[str, ...]:
        """The postal codes that the address can have."""
        return (self.postal_code,) if self.postal_code else postal_codes(self.region)


@dataclass(frozen=True, slots=True)
class AddressPlace:
    """What the text of an address says about its place."""

    places: tuple[Place, ...]
    """None, one, or several if it is ambiguous."""
    is_certain: bool = False
    """True if the address cannot be anywhere else."""
    has_district_and_city: bool = False
    unexplained: tuple[str, ...] = ()
    """The words that may name a place, and name none of these."""
    namesakes: tuple[Place, ...] = ()
    """Other likely meanings of a lone name: a misspelt city, a district or a village."""
    local_namesakes: tuple[Place, ...] = ()
    """All smaller places of that name. One is likely if the shop is in its city."""


def find_places(address: str) -> tuple[Place, ...]:
    """Return the places that fit an address: none, one, or several if it is ambiguous.

    "Jl. Bandung, Jayapura" is the city or the regency of Jayapura. "Jl. Bandung 5" is nowhere.
    """
    return read_places(address).places


def places_of(delivery: Delivery) -> tuple[Place, ...]:
    """Return the place of a delivery's region code, or else those that its text can mean."""
    if region := find_region(delivery.region_code):
        return (Place(region, delivery.postal_code),)
    if delivery.needs_region:
        return ()
    places = find_places(delivery.address)
    # An order from 0.4.0 has only the name of the region that was priced.
    if priced := official_regions().get(delivery.region.lower()):
        return tuple(each for each in places if priced.contains(each.region)) or (Place(priced),)
    return places


@lru_cache(maxsize=256)
def read_places(address: str) -> AddressPlace:
    """Find the places that fit an address, and whether its words prove them."""
    if official := official_regions().get(address.lower()):
        return AddressPlace((Place(official),), is_certain=True)

    words = read_address(address)
    paths = _candidate_paths(words)
    best = _best(_most_complete(paths))
    rivals = _rivals(paths, best)

    regions = {path.region for path in (*best, *rivals)}
    for path in best:
        regions.update(_villages_also_meant(path))

    unexplained = _unexplained_words(words, [*best, *rivals])
    is_certain = bool(best) and all(_is_certain(path, words, unexplained) for path in best)
    namesakes = [Place(region) for path in best for region in _namesakes(path, words)]
    local_namesakes = [Place(region) for path in best for region in _smaller_namesakes(path)]
    return AddressPlace(
        _outermost_places(regions, words.postal_code),
        is_certain=is_certain,
        has_district_and_city=any(path.has_district_and_city for path in best),
        unexplained=unexplained,
        namesakes=tuple(dict.fromkeys(namesakes)),
        local_namesakes=tuple(dict.fromkeys(local_namesakes)),
    )


def _candidate_paths(words: AddressWords) -> list[AddressPath]:
    paths = list(find_paths([mention for mention in words.mentions if not mention.follows]))

    # A street without a house number may run on into the place: "Jl. Dago Coblong Bandung".
    place_starts = {mention.span.start for path in paths for _, mention in path.names}
    street_ends = {mention.span.stop for mention in words.mentions if mention.follows}
    if street_ends and (not paths or place_starts & street_ends):
        return list(find_paths(words.mentions))
    return paths


def _most_complete(paths: list[AddressPath]) -> list[AddressPath]:
    """Prefer the paths with a district and a city, and among them a district with its title."""
    whole = [path for path in paths if path.has_district_and_city]
    titled = [path for path in whole if path.has_titled_district]
    return titled or whole or paths


def _rivals(paths: Sequence[AddressPath], best: Sequence[AddressPath]) -> list[AddressPath]:
    """Return the best of the paths that contradict every best one."""
    return _best([path for path in paths if all(_contradicts(path, chosen) for chosen in best)])


def _villages_also_meant(path: AddressPath) -> Sequence[Region]:
    """Return the villages that a district's name with nothing else may as well mean."""
    (level, name), *around = path.names
    if level is Level.DISTRICT and name.may_be_village and not around:
        return villages_with_shared_names().get(name.name, ())
    return ()


def _unexplained_words(words: AddressWords, paths: Sequence[AddressPath]) -> tuple[str, ...]:
    explained = {position for path in paths for position in path.words}
    return tuple(word for position, word in words.open_words.items() if position not in explained)


def _outermost_places(regions: set[Region], postal_code: str) -> tuple[Place, ...]:
    """Return the regions that lie in no other, each with the postal code if it is theirs."""
    districts = districts_with(postal_code) if postal_code else ()
    places = []
    for region in sorted(regions):
        if any(other != region and other.contains(region) for other in regions):
            continue
        has_code = region.ancestor(Level.DISTRICT) in districts
        places.append(Place(region, postal_code if has_code else ""))
    return tuple(places)


def _is_certain(path: AddressPath, words: AddressWords, unexplained: Sequence[str]) -> bool:
    """Check for a district with a second name, or else for names that are clearly whole."""
    names = [name for _, name in path.names]
    if any(level is Level.DISTRICT for level, _ in path.names):
        has_second_name = path.has_district_and_city or not path.only_name
        return has_second_name or names[0].name.isdecimal() or not unexplained
    if len(names) > 1 and any(name.has_title for name in names[1:]):
        return True
    beside = {name.span.stop for name in names}
    if len(names) == 1 and not names[0].has_title:
        beside.add(names[0].span.start - 1)
    is_whole = not (beside - path.words) & words.open_words.keys()
    return is_whole and not any(name.follows for level, name in path.names if level <= Level.CITY)


def _namesakes(path: AddressPath, words: AddressWords) -> list[Region]:
    """Return the other regions that a path's only name is likely to mean."""
    if path.only_name is None or path.has_district_and_city:
        return []
    level, name = path.only_name
    smaller = _smaller_namesakes(path)
    if level is Level.DISTRICT:
        cities = [city for city in cities_spelt_like(name.name) if not city.contains(path.region)]
        return [*cities, *smaller]

    districts = [region for region in smaller if region.level is Level.DISTRICT]
    if all(region.name.startswith("Kabupaten") for region in name.regions if region.level <= level):
        # People who leave out their city mostly live in one: Bangka is also a part of Jakarta.
        return [e for e in smaller if e in districts or e.ancestor(Level.CITY).is_city]
    # A kota is better known than its namesakes, but "Wedomartani, Depok" is no part of it.
    follows_unknown_name = any(at < name.span.start for at in words.open_words.keys() - path.words)
    return districts if follows_unknown_name else []


def _smaller_namesakes(path: AddressPath) -> list[Region]:
    """Return the districts and villages elsewhere that have a path's only name."""
    if path.only_name is None:
        return []
    level, name = path.only_name
    if name.has_title and level <= Level.CITY:
        return []
    meant = [region for region in name.regions if region.level <= Level.CITY]
    districts = [region for region in name.regions if region.level is Level.DISTRICT]
    villages = villages_with_shared_names().get(name.name, ())
    return [
        region
        for region in (*districts, *villages)
        if not (region.contains(path.region) or any(city.contains(region) for city in meant))
    ]


def _best(paths: Sequence[AddressPath]) -> list[AddressPath]:
    """Return the paths that explain the most words. A city's name means the city."""
    max_words = max((len(each.words) for each in paths), default=0)
    best = [each for each in paths if len(each.words) == max_words]
    large = [each.words for each in best if each.region.level <= Level.CITY]
    return [each for each in best if each.region.level <= Level.CITY or each.words not in large]


def _contradicts(rival: AddressPath, best: AddressPath) -> bool:
    """Check for a name that the best path neither explains nor corrects with a later one."""
    if rival.region.contains(best.region):
        return False
    is_same_city = rival.region.ancestor(Level.CITY).contains(best.region)
    for level, name in rival.names:
        own = [each for at, each in best.names if at is level]
        is_corrected = len(best.names) > 1 and any(e.span.start >= name.span.stop for e in own)
        # A postal code is often that of the next district.
        is_near = name.name.isdecimal() and is_same_city and bool(own)
        # Provinces have been split, and people give the postal code of the nearest town.
        if (level is Level.PROVINCE or name.name.isdecimal()) and best.has_district_and_city:
            continue
        is_around = any(each.contains(best.region) for each in name.regions)
        is_explained = is_around or best.words >= set(name.span)
        if not (level is Level.VILLAGE or name.follows or is_explained or is_corrected or is_near):
            return True
    return False


def keeps_region(new: str, delivery: Delivery) -> bool:
    """Check that a delivery has a region, and that a new text is plainly of the same place.

    It may differ in numbers, landmarks and the names of that region.
    """
    if not (delivery.region_code or delivery.region):
        return False
    before = read_address(delivery.address)
    after = read_address(new)
    stored = places_of(delivery)
    places = find_places(new)
    known = {name_key(word) for each in stored for word in each.region.label.split()}
    added = set(after.open_words.values()) - set(before.open_words.values())
    kept = {*after.other_names, *after.open_words.values(), *known, *ADDRESS_MARKS}
    lost = {*before.other_names, *before.open_words.values()} - kept
    return (
        after.postal_code in ("", before.postal_code, delivery.postal_code)
        and {name_key(word) for word in added} <= known
        and all(word.isdecimal() for word in lost)
        and (overlap(places, stored) or places in ((), find_places(delivery.address)))
    )


def overlap(places: Sequence[Place], others: Sequence[Place]) -> bool:
    """Check whether one of the places contains one of the others, or lies in it."""
    pairs = ((one.region, other.region) for one in places for other in others)
    return any(one.contains(other) or other.contains(one) for one, other in pairs)


def may_be_street(address: str) -> bool:
    """Check that an address names only a city, which may end a street's name: "Jl. Buah Batu"."""
    certain = find_paths([each for each in read_address(address).mentions if not each.follows])
    levels = {each.region.level for each in find_places(address)}
    return bool(levels) and max(levels) <= Level.CITY and not any(certain)


def find_regions(entry: str) -> list[Region]:
    """Return the regions that an entry of a zone means. A district's name means the district."""
    regions = [each.region for each in find_places(entry)]
    return [each for each in regions if each.level < Level.VILLAGE] or regions


def split_places(line: str) -> list[str]:
    """Split a list of places, and spell out a group such as "Jabodetabek".

    "Sukasari, Bandung" stays one entry. In a longer list, a city's name always means the city.
    """
    if line.lower() in official_regions() or _is_one_place(line):
        return [line]
    entries: list[str] = []
    for part in filter(None, map(str.strip, _SEPARATOR.split(line))):
        last = entries[-1] if entries else ""
        is_city = any(each.level <= Level.CITY for each in find_regions(last))
        if last and not is_city and _is_one_place(f"{last}, {part}"):
            entries[-1] = f"{last}, {part}"
        else:
            entries += _GROUPS.get(name_key(part), (part,))
    return entries


def _is_one_place(text: str) -> bool:
    """Check that one path explains every part of a text, from the smallest region upwards."""
    parts = len(_SEPARATOR.split(text))
    words = len(re.findall(r"\w[\w'’]*", text))
    paths = _best(list(find_paths(read_address(text).mentions))) if parts > 1 else []
    whole = [each.names for each in paths if (len(each.names), len(each.words)) == (parts, words)]
    return any(names[0][1].span.start == 0 for names in whole)
