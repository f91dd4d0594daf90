"""Works out which places a free-text address can mean."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Final

from commerce_agent.domain.services.delivery.regions import (
    Level,
    Region,
    children,
    districts_with,
    name_key,
    postal_codes,
    regions_named,
)

_MAX_NAME_WORDS: Final = 5
_TITLES: Final = {
    **dict.fromkeys(("provinsi", "prov"), Level.PROVINCE),
    **dict.fromkeys(("kota", "kotamadya", "kodya", "kabupaten", "kab"), Level.CITY),
    **dict.fromkeys(("kecamatan", "kec", "distrik"), Level.DISTRICT),
    **dict.fromkeys(("kelurahan", "kel", "desa"), Level.VILLAGE),
}
_NAME_FOLLOWS: Final = re.compile(
    r"jl|jln|jalan|gg|gang|komp|kompleks?|perum|perumahan|cluster|apartemen|gedung|hotel|toko|ruko"
    r"|warung|rm|makan|kampus|universitas|bank|dekat|deket|depan|samping|sebelah|seberang|belakang"
    r"|arah|patokan|bukan|near|opposite|not|nama|penerima|pak|bapak|bu|ibu"
)
"""Words that begin the name of a street, a building or a person."""
_FILLERS: Final = frozenset({"raya", "terusan", "ke", "di", "to", "in", "daerah", "kak", "ya"})
_HOUSE_NUMBER: Final = re.compile(r"no|nomor|[1-9]\d{0,3}")
_POSTAL_CODE: Final = re.compile(r"(?<![\d+-])(?<!no )(?<!no\. )[1-9]\d{4}(?![\d-])")
_SEPARATOR: Final = re.compile(r"(?i)[,;&]| dan (?!kepulauan)")
"""The regency "Pangkajene dan Kepulauan" is one place."""
_BODETABEK: Final = ("Bogor", "Depok", "Tangerang", "Tangerang Selatan", "Bekasi")
_GROUPS: Final = {"jabodetabek": ("Jakarta", *_BODETABEK), "bodetabek": _BODETABEK}


@dataclass(frozen=True, slots=True)
class Mention:
    """A name in an address, and the regions that have it."""

    name: str
    regions: tuple[Region, ...]
    has_title: bool = False
    """True after a word such as "Kota" or "Kec."."""
    stands_alone: bool = False
    """True if no other word is next to it."""


@dataclass(frozen=True, slots=True)
class AddressWords:
    mentions: tuple[Mention, ...]
    other_names: frozenset[str]
    """Every other sequence of words, joined. Some may name villages."""
    postal_code: str


def read_address(address: str) -> AddressWords:
    """Read an address from left to right."""
    text = re.sub(r"https?://\S+|['’]", "", address.lower())
    parts = _parts(text)
    runs = [run for part in parts for run in _runs(part)]
    mentions = [each for run in runs for each in _mentions(run)]
    if not any(each.regions[0].level <= Level.CITY for each in mentions):
        mentions += [each for part in parts for each in _city_after_street(part)]
    names = {"".join(run[at : at + n]) for run in runs for at in range(len(run)) for n in (1, 2, 3)}
    codes = _POSTAL_CODE.findall(text)
    return AddressWords(
        tuple(mentions),
        frozenset(names - {each.name for each in mentions}),
        codes[-1] if codes else "",
    )


def is_place_only(text: str) -> bool:
    """Check that a text names only regions or a postal code, such as "Kec. Coblong, Bandung"."""
    words = [each for part in _parts(_POSTAL_CODE.sub("", text.lower())) for each in part]
    if any(each.isdecimal() or _NAME_FOLLOWS.fullmatch(each) for each in words):
        return False
    found = read_address(text)
    return bool(found.postal_code) or any(e.has_title or e.stands_alone for e in found.mentions)


def _parts(text: str) -> list[list[str]]:
    """Split an address into its parts, and those into words."""
    parts = re.split(r"[,;\n()]| - ", text)
    return [list(_spelled(re.findall(r"[a-z]+|\d+", each))) for each in parts]


def _spelled(words: Sequence[str]) -> Iterator[str]:
    """Spell out Roman numerals, and the digits that belong to a region's name, not a street's."""
    is_street = False
    for at, word in enumerate(words):
        is_kept = word.isdecimal() and (is_street or not _is_in_region_name(words, at))
        yield word if is_kept else name_key(word)
        ends_street = word.isdecimal() or word in _TITLES
        is_street = bool(_NAME_FOLLOWS.fullmatch(word)) or (is_street and not ends_street)


def _is_in_region_name(words: Sequence[str], at: int) -> bool:
    """Check a number, as in "Ilir Timur 1" or "Kec. 4 Koto". "Mawar 4 Lawang" has a house's."""
    may_lead = at == 0 or words[at - 1] in _TITLES
    return any(
        regions_named(name_key(" ".join(words[start:end])))
        for start in range(max(0, at - _MAX_NAME_WORDS + 1), at + may_lead)
        for end in range(max(at + 1, start + 2), min(len(words), start + _MAX_NAME_WORDS) + 1)
    )


def _runs(words: Sequence[str]) -> Iterator[list[str]]:
    """Yield the sequences of words that are left without street names and numbers."""
    run: list[str] = []
    is_name = False
    for word in words:
        if _HOUSE_NUMBER.fullmatch(word) and run and run[0] not in _TITLES:
            run = []  # a street without "Jl.": "Setiabudi 100"
        ends_name = word.isdecimal() or word in ("no", "rt", "rw") or word in _TITLES
        begins_name = bool(_NAME_FOLLOWS.fullmatch(word)) and run[-1:] not in (["kec"], ["kel"])
        if (ends_name or begins_name) and run:
            yield run
            run = []
        is_name = begins_name or (is_name and not ends_name)
        is_filler = word in _FILLERS and not run
        if word in _TITLES or not (is_name or ends_name or is_filler):
            run.append(word)
    if run:
        yield run


def _mentions(run: Sequence[str]) -> Iterator[Mention]:
    """Yield the longest region names in a run. A title restricts the name after it."""
    title = run[0] if run[0] in _TITLES else ""
    at = 0
    while at < len(run):
        for end in range(min(len(run), at + _MAX_NAME_WORDS), at, -1):
            name, is_titled = "".join(run[at:end]), bool(title) and at == 1
            regions = [e for e in regions_named(name) if not is_titled or _has_title(e, title)]
            if regions and name not in _TITLES:
                is_alone = at == 0 and _FILLERS.issuperset(run[end:])
                yield Mention(name, tuple(regions), is_titled, is_alone)
                at = end - 1
                break
        at += 1


def _has_title(region: Region, title: str) -> bool:
    if _TITLES[title] is not Level.CITY:
        return region.level is _TITLES[title]
    if region.code == "31":  # people write "Kota Jakarta" for the province
        return True
    is_regency = region.name.startswith("Kabupaten")
    return region.level is Level.CITY and is_regency == title.startswith("kab")


def _city_after_street(words: Sequence[str]) -> Iterator[Mention]:
    """Yield the city that ends a street name without a number or comma: "Jl. Dago Bandung"."""
    if not words or words[0] not in ("jl", "jln", "jalan", "gg", "gang"):
        return
    name = [each for each in words[1:] if each not in _FILLERS]
    if any(_NAME_FOLLOWS.fullmatch(each) for each in name):
        return
    for at in range(1, len(name)):
        key = "".join(name[at:])
        if cities := [each for each in regions_named(key) if each.level <= Level.CITY]:
            yield Mention(key, tuple(cities))
            return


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


def split_places(line: str) -> list[str]:
    """Split a list of places, and spell out a group such as "Jabodetabek".

    "Sukasari, Bandung" stays one entry. In a longer list, a city's name always means the city.
    """
    if "," in line and _is_one_place(line):
        return [line]
    entries: list[str] = []
    for part in filter(None, map(str.strip, _SEPARATOR.split(line))):
        last = entries[-1] if entries else ""
        is_city = any(each.region.level <= Level.CITY for each in find_places(last))
        if last and not is_city and _is_one_place(f"{last}, {part}"):
            entries[-1] = f"{last}, {part}"
        else:
            entries += _GROUPS.get(name_key(part), (part,))
    return entries


def _is_one_place(text: str) -> bool:
    """Check that every part of a text names the place that the whole means, or one around it."""
    places, parts = find_places(text), [read_address(each) for each in text.split(",")]
    return bool(places) and all(_names(part, place) for part in parts for place in places)


def _names(words: AddressWords, place: Place) -> bool:
    region = place.region
    minimum = 3 if region.level <= Level.CITY else 2  # "Tangerang" is not Tangerang Selatan
    if words.mentions and name_key(region.name) not in {each.name for each in words.mentions}:
        return all(_weight(each, region) >= minimum for each in words.mentions)
    names = {*words.other_names, *(each.name for each in words.mentions)}
    return name_key(region.name) in names or words.postal_code == place.postal_code != ""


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
