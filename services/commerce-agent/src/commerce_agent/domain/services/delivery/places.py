"""Works out which places a free-text address can mean."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache

from commerce_agent.domain.services.delivery.address_words import (
    AddressWords,
    Mention,
    is_place_only,
    read_address,
)
from commerce_agent.domain.services.delivery.regions import (
    Level,
    Region,
    children,
    districts_with,
    name_key,
    postal_codes,
)


@dataclass(frozen=True, slots=True, order=True)
class Place:
    """The smallest region that an address names, and its postal code if it has a matching one."""

    region: Region
    postal_code: str = ""

    @property
    def postal_codes(self) -> tuple[str, ...]:
        """The postal codes that the address can have."""
        return (self.postal_code,) if self.postal_code else postal_codes(self.region)


@lru_cache(maxsize=256)
def find_places(address: str) -> tuple[Place, ...]:
    """Return the places that fit an address best: none, one, or several if it is ambiguous.

    "Jl. Bandung, Jayapura" is the city or the regency of Jayapura. "Jl. Bandung 5" is nowhere.
    """
    words = read_address(address)
    by_code = districts_with(words.postal_code) if words.postal_code else ()
    mentions = [*words.mentions, *([Mention(words.postal_code, by_code)] if by_code else ())]
    regions = _best(mentions)
    regions |= _contradicting(regions, words.mentions)
    largest = {a for a in regions if not any(a != b and b.contains(a) for b in regions)}
    return tuple(
        sorted(
            Place(each, words.postal_code if each.ancestor(Level.DISTRICT) in by_code else "")
            for each in _villages(largest, words) or largest
        )
    )


def complete_address(old: str, new: str) -> str:
    """Join a street and its place if they came separately. Otherwise ``new`` replaces ``old``."""
    before, now = find_places(old), find_places(new)
    if not old or old.lower() in new.lower():
        return new
    if is_place_only(old):
        return new if now else f"{new}, {old}"
    narrows = not before or any(a.region.contains(b.region) for a in before for b in now)
    if not (narrows and is_place_only(new)):
        return new
    return old if old.lower().endswith(new.lower()) else f"{old}, {new}"


def _best(mentions: Sequence[Mention]) -> set[Region]:
    """Return the regions that most of the names agree with."""
    scores = {}
    for region in {region for each in mentions for region in each.regions}:
        support = [each for each in set(mentions) if _weight(each, region)]
        if _is_credible(region, support):
            scores[region] = sum(_weight(each, region) for each in support)
    top = max(scores.values(), default=0)
    return {region for region, score in scores.items() if score == top}


def _weight(mention: Mention, region: Region) -> int:
    """Score how strongly a name points to a region. A city outweighs a district of its name."""
    levels = [each.level for each in mention.regions if each.contains(region)]
    if not levels:
        # People write "Lembang, Bandung" for Bandung Barat.
        city = region.ancestor(Level.CITY).bare_name.lower()
        return 2 if city.startswith(f"{mention.name} ") and not mention.has_title else 0
    if mention.has_title:
        return 4
    return 3 if min(levels) <= Level.CITY or mention.name.isdecimal() else 2


def _is_credible(region: Region, support: Sequence[Mention]) -> bool:
    """Many districts are named by everyday words, so one needs more than a word in a sentence."""
    if region.level <= Level.CITY or len(support) > 1:
        return True
    return support[0].has_title or support[0].stands_alone or support[0].name.isdecimal()


def _contradicting(best: set[Region], mentions: Sequence[Mention]) -> set[Region]:
    """Return the last city or province that is named, if it fits none of the best regions."""
    for mention in reversed(mentions):
        if any(_weight(mention, each) for each in best):
            break
        if large := {each for each in mention.regions if each.level <= Level.CITY}:
            return large
    return set()


def _villages(regions: set[Region], words: AddressWords) -> set[Region]:
    """Return the villages that the address names, if all the regions are about one name."""
    names = {each.ancestor(Level.CITY).bare_name for each in regions}
    if len(names) != 1 or not words.other_names:
        return set()
    return {
        village
        for region in regions
        for village in _all_villages(region)
        if name_key(village.name) in words.other_names
    }


def _all_villages(region: Region) -> Iterator[Region]:
    if region.level is Level.DISTRICT:
        yield from children(region)
    elif region.level is Level.CITY:
        for district in children(region):
            yield from children(district)
