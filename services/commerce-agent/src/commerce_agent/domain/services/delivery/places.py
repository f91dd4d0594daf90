"""Resolves a free-text address to the paths, from province to village, that explain its words."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import product
from typing import Final

from commerce_agent.domain.services.delivery.regions import (
    Level,
    Region,
    districts_with,
    name_key,
    official_regions,
    postal_codes,
    regions_named,
    villages_by_name,
    villages_named_as_districts,
)

POSTAL_CODE: Final = re.compile(r"(?<![\d+-])(?<!no )(?<!no\. )[1-9]\d{4}(?![\d-])")
TITLES: Final = {
    **dict.fromkeys(("provinsi", "prov"), Level.PROVINCE),
    **dict.fromkeys(("kota", "kotamadya", "kodya", "kabupaten", "kab"), Level.CITY),
    **dict.fromkeys(("kecamatan", "kec", "distrik"), Level.DISTRICT),
    **dict.fromkeys(("kelurahan", "kel", "desa"), Level.VILLAGE),
}
STREET: Final = re.compile(r"jl|jln|jalan|gg|gang|komp|kompleks?|perum|perumahan|kp")
_NAME_FOLLOWS: Final = re.compile(
    rf"{STREET.pattern}|cluster|apartemen|gedung|hotel|toko|ruko"
    r"|warung|rm|makan|kampus|universitas|bank|dekat|deket|depan|samping|sebelah|seberang|belakang"
    r"|arah|patokan|bukan|near|opposite|not|nama|penerima|pak|bapak|bu|ibu"
)
"""Words that begin the name of a street, a building or a person."""
_FILLERS: Final = frozenset({"raya", "terusan", "ke", "di", "to", "in", "daerah", "kak", "ya"})
_HOUSE_NUMBER: Final = re.compile(r"no|nomor|[1-9]\d{0,3}")
_MAX_NAME_WORDS: Final = 6
_SEPARATOR: Final = re.compile(r"(?i)[,;&]| dan (?!kepulauan)")
"""The regency "Pangkajene dan Kepulauan" is one place."""
_BODETABEK: Final = ("Bogor", "Depok", "Tangerang", "Tangerang Selatan", "Bekasi")
_GROUPS: Final = {"jabodetabek": ("Jakarta", *_BODETABEK), "bodetabek": _BODETABEK}


@dataclass(frozen=True, slots=True)
class Mention:
    """A sequence of words, and the provinces, cities and districts of that name."""

    name: str
    regions: tuple[Region, ...]
    has_title: bool = False
    """True if it starts with a word such as "Kota" or "Kec."."""
    stands_alone: bool = False
    """True if no other word is next to it."""
    span: range = range(0)
    follows: str = ""
    """The word, such as "jl", that begins a name of which this may still be a part."""
    may_be_village: bool = False


@dataclass(frozen=True, slots=True)
class AddressWords:
    mentions: tuple[Mention, ...]
    other_names: frozenset[str]
    """The names of streets, buildings and people, and house numbers."""
    postal_code: str


def read_address(address: str) -> AddressWords:
    """Find everything in an address that can be the name of a region."""
    text = re.sub(r"https?://\S+|['’]", "", address.lower())
    words = re.findall(r"[a-z]+|\d+|,", re.sub(r"[;\n()]| - ", ",", text))
    roles = _roles(words)
    mentions = [each for at in range(len(words)) for each in _mentions(words, roles, at)]
    code = "".join(POSTAL_CODE.findall(text)[-1:])
    if code in words and (districts := districts_with(code)):
        at = len(words) - words[::-1].index(code)
        mentions.append(Mention(code, districts, stands_alone=True, span=range(at - 1, at)))
    others = {word for word, role in zip(words, roles, strict=True) if role and word != code}
    return AddressWords(tuple(mentions), frozenset(others - {","}), code)


def _roles(words: Sequence[str]) -> list[str]:
    """Mark each word: "-" if it names no region, "" if it may, or the "jl" that it follows."""
    roles, start, marker = [""] * len(words), 0, ""
    for at, word in enumerate(words):
        is_other = word.isdecimal() or word in ("no", "nomor", "rt", "rw")
        begins = bool(_NAME_FOLLOWS.fullmatch(word))
        if (is_other or begins) and not (marker and is_other) and _is_in_region_name(words, at):
            is_other = begins = False
        if is_other and _HOUSE_NUMBER.fullmatch(word) and words[start] not in TITLES:
            roles[start:at] = "-" * (at - start)  # a street, also without "Jl.": "Setiabudi 100"
        if is_other or begins or word == ",":
            roles[at], start, marker = "-", at + 1, word if begins else ""
        elif marker and _FILLERS.issuperset(words[start:at]):
            roles[at] = "-"
        elif word in TITLES:
            start, marker = at, ""
        else:
            roles[at] = marker
    return roles


def _is_in_region_name(words: Sequence[str], at: int) -> bool:
    """Check a word as in "Ilir Timur 1" or "Kec. Ibu". "Mawar 4 Lawang" has a house number."""
    is_titled = at > 0 and words[at - 1] in TITLES
    may_lead = at == 0 or is_titled or words[at - 1] == "," or not words[at].isdecimal()
    return any(
        "," not in words[start:end] and regions_named(name_key(" ".join(words[start:end])))
        for start in range(max(0, at - _MAX_NAME_WORDS + 1), at + may_lead)
        for end in range(at + 1, min(len(words), start + _MAX_NAME_WORDS) + 1)
        if end - start > 1 or is_titled
    )


def _mentions(words: Sequence[str], roles: Sequence[str], start: int) -> Iterator[Mention]:
    """Yield the sequences that start at a word. A title restricts the name after it."""
    title, before = words[start], TITLES.get(words[start - 1]) if start else None
    for end in range(start + 1, min(len(words), start + _MAX_NAME_WORDS + 1) + 1):
        if roles[end - 1] == "-":
            return
        span, name = range(start, end), name_key(" ".join(words[start:end]))
        regions = tuple(regions_named(name))
        # People mix up "Kota" and "Kabupaten", but "Kel. Manggarai" is not the regency.
        cities = tuple(each for each in regions if before and each.level <= Level.CITY)
        if before in (None, Level.CITY) and name not in TITLES:
            sides = (range(start - 1, -1, -1), range(end, len(words)))
            is_alone = all(_is_clear(words, roles, each) for each in sides)
            yield Mention(name, cities or regions, False, is_alone, span, roles[start], not cities)
        if title in TITLES and (name := name_key(" ".join(words[start + 1 : end]))):
            regions = tuple(each for each in regions_named(name) if _has_title(each, title))
            yield Mention(name, regions, True, True, span, "", TITLES[title] is Level.VILLAGE)


def _is_clear(words: Sequence[str], roles: Sequence[str], side: range) -> bool:
    at = next((each for each in side if words[each] not in _FILLERS), None)
    return at is None or roles[at] == "-" or (side.step > 0 and words[at] in TITLES)


def _has_title(region: Region, title: str) -> bool:
    if TITLES[title] is not Level.CITY:
        return region.level is TITLES[title]
    if region.code == "31":  # people write "Kota Jakarta" for the province
        return True
    is_regency = region.name.startswith("Kabupaten")
    return region.level is Level.CITY and is_regency == title.startswith("kab")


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
class _Path:
    """A region, and the mentions that name it and the regions around it, the smallest first."""

    region: Region
    names: tuple[tuple[Level, Mention], ...]

    @property
    def words(self) -> set[int]:
        return {at for _, each in self.names for at in each.span}


@lru_cache(maxsize=256)
def find_places(address: str) -> tuple[Place, ...]:
    """Return the places that fit an address: none, one, or several if it is ambiguous.

    "Jl. Bandung, Jayapura" is the city or the regency of Jayapura. "Jl. Bandung 5" is nowhere.
    """
    if official := official_regions().get(address.lower()):
        return (Place(official),)
    words = read_address(address)
    paths = list(_paths([each for each in words.mentions if not each.follows]))
    # A street without a house number may run on into the place: "Jl. Dago Coblong Bandung".
    starts = {each.span.start for path in paths for _, each in path.names}
    ends = {each.span.stop for each in words.mentions if each.follows}
    if ends and (not paths or starts & ends):
        paths = list(_paths(words.mentions))
    best = _best(paths)
    rivals = [each for each in paths if all(_contradicts(each, one) for one in best)]
    regions = {each.region for each in (*best, *_best(rivals))}
    for path in best:  # a district's name with nothing else may as well be a village's
        (level, name), *around = path.names
        if level is Level.DISTRICT and name.may_be_village and not around:
            regions.update(villages_named_as_districts().get(name.name, ()))
    by_code = districts_with(words.postal_code) if words.postal_code else ()
    return tuple(
        Place(each, words.postal_code if each.ancestor(Level.DISTRICT) in by_code else "")
        for each in sorted(regions)
        if not any(other != each and other.contains(each) for other in regions)
    )


def _paths(mentions: Sequence[Mention]) -> Iterator[_Path]:
    """Yield a path to each region that is named. A village needs its district, city or code."""
    named: dict[Region, list[Mention]] = {}
    for mention in mentions:
        for region in mention.regions:
            named.setdefault(region, []).append(mention)
    for city in {each.ancestor(Level.CITY) for each in named if each.level > Level.PROVINCE}:
        villages = villages_by_name(city)
        for mention in mentions:
            for village in villages.get(mention.name, ()) if mention.may_be_village else ():
                named.setdefault(village, []).append(mention)
    for region in named:
        slots = [(e, named.get(region.ancestor(e), [])) for e in Level if e <= region.level][::-1]
        if region.level >= Level.DISTRICT:
            city, (_, districts) = region.ancestor(Level.CITY), slots[-3]
            codes = [each for each in districts if each.name.isdecimal()]
            names = [each for each in districts if each not in codes]
            slots[-3:-2] = [(Level.DISTRICT, names), (Level.DISTRICT, codes)]
            if districts:  # people write "Lembang, Bandung" for Bandung Barat
                first = city.bare_name.lower().split()[0]
                short = [e for e in mentions if e.name == first and e.regions and not e.has_title]
                slots[-2] = (Level.CITY, slots[-2][1] or short)
        # Only the last few of each, so that a repeated word cannot make this slow.
        options = ([*((level, e) for e in reversed(found[-3:])), None] for level, found in slots)
        choices = (_Path(region, tuple(filter(None, each))) for each in product(*options))
        if path := max(filter(_is_credible, choices), key=lambda e: len(e.words), default=None):
            yield path


def _is_credible(path: _Path) -> bool:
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


def _best(paths: Sequence[_Path]) -> list[_Path]:
    """Return the paths that explain the most words. A city's name means the city."""
    most = max((len(each.words) for each in paths), default=0)
    best = [each for each in paths if len(each.words) == most]
    large = [each.words for each in best if each.region.level <= Level.CITY]
    return [each for each in best if each.region.level <= Level.CITY or each.words not in large]


def _contradicts(rival: _Path, best: _Path) -> bool:
    """Check for a name that the best path neither explains nor corrects with a later one."""
    if rival.region.contains(best.region):
        return False
    is_same_city = rival.region.ancestor(Level.CITY).contains(best.region)
    for level, name in rival.names:
        own = [each for at, each in best.names if at is level]
        is_corrected = len(best.names) > 1 and any(e.span.start >= name.span.stop for e in own)
        # A postal code is often that of the next district.
        is_near = name.name.isdecimal() and is_same_city and bool(own)
        is_around = any(each.contains(best.region) for each in name.regions)
        is_explained = is_around or best.words >= set(name.span)
        if not (level is Level.VILLAGE or name.follows or is_explained or is_corrected or is_near):
            return True
    return False


def may_be_street(address: str) -> bool:
    """Check that an address names only a city, which may end a street's name: "Jl. Buah Batu"."""
    certain = _paths([each for each in read_address(address).mentions if not each.follows])
    levels = {each.region.level for each in find_places(address)}
    return bool(levels) and max(levels) <= Level.CITY and not any(certain)


def find_regions(entry: str) -> list[Region]:
    """Return the regions that an entry of a zone means. A district's name means the district."""
    regions = [each.region for each in find_places(entry)]
    return [each for each in regions if each.level < Level.VILLAGE] or regions


def is_place_only(text: str) -> bool:
    """Check that a text names only regions or a postal code, such as "Kec. Coblong, Bandung"."""
    words = read_address(text)
    is_named = any(each.regions and each.stands_alone for each in words.mentions)
    return not words.other_names and (is_named or bool(words.postal_code))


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
    parts, words = len(_SEPARATOR.split(text)), len(re.findall(r"\w[\w'’]*", text))
    paths = _best(list(_paths(read_address(text).mentions))) if parts > 1 else []
    whole = [each.names for each in paths if (len(each.names), len(each.words)) == (parts, words)]
    return any(names[0][1].span.start == 0 for names in whole)


def complete_address(old: str, new: str) -> str:
    """Join a street and its place if they came separately. Otherwise ``new`` replaces ``old``."""
    before = [] if may_be_street(old) else [each.region for each in find_places(old)]
    answer = new.removeprefix(old).strip(", ")
    districts = {e.ancestor(Level.DISTRICT) for e in before}
    names = {name_key(n) for e in districts if e.level is Level.DISTRICT for n in (e.name, e.label)}
    if len(districts) > 1 and name_key(answer) in names:
        return f"{old}, Kec. {answer}"  # without the title, it could again be a village
    if not old or old.lower() in new.lower():
        return new
    now = [each.region for each in find_places(new)]
    if is_place_only(old):
        return new if now else f"{new}, {old}"
    fits = not before or any(a.contains(b) or b.contains(a) for a in before for b in now)
    if not (fits and is_place_only(new)):
        return new
    return old if before and old.lower().endswith(new.lower()) else f"{old}, {new}"
