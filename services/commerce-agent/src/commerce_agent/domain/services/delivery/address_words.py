"""Splits a free-text address into the words that can name a region, and those that cannot."""

import re
from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Final

from commerce_agent.domain.services.delivery.regions import (
    Level,
    Region,
    districts_with,
    name_key,
    regions_named,
)

POSTAL_CODE: Final = re.compile(r"(?<![\d+-])(?<!no )(?<!no\. )[1-9]\d{4}(?![\d-])")
TITLES: Final = {
    **dict.fromkeys(("provinsi", "propinsi", "prov", "prop"), Level.PROVINCE),
    **dict.fromkeys(("kota", "kotamadya", "kodya", "kabupaten", "kab"), Level.CITY),
    **dict.fromkeys(("kecamatan", "kec", "distrik"), Level.DISTRICT),
    **dict.fromkeys(("kelurahan", "kel", "desa", "ds"), Level.VILLAGE),
}
STREET: Final = re.compile(r"jl|jln|jalan|gg|gang|komp|kompleks?|perum|perumahan|kp")
ADDRESS_MARKS: Final = frozenset({*TITLES, "no", "nomor", "jl", "jln", "jalan", "rt", "rw"})
"""Words that may be added or left out when an address is written more neatly."""
_NAME_FOLLOWS: Final = re.compile(
    rf"{STREET.pattern}|cluster|apartemen|gedung|hotel|toko|ruko"
    r"|warung|rm|makan|kampus|universitas|bank|dekat|deket|depan|samping|sebelah|seberang|belakang"
    r"|arah|patokan|bukan|near|opposite|not|nama|penerima|pak|bapak|bu|ibu"
)
"""Words that begin the name of a street, a building or a person."""
_FILLERS: Final = frozenset({"raya", "terusan", "ke", "di", "to", "in", "daerah", "kak", "ya"})
_CAPTIONS: Final = frozenset({*TITLES, "kode", "pos", "kodepos", "indonesia"})
_HOUSE_NUMBER: Final = re.compile(r"no|nomor|[1-9]\d{0,3}")
_MAX_NAME_WORDS: Final = 6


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
    may_be_district: bool = False
    """True after a title such as "Kec.", whatever the spelling."""
    abbreviates: str = ""
    """A pattern for the `name_key` that it may be short for, as "Tambun Sel." is."""


@dataclass(frozen=True, slots=True)
class AddressWords:
    mentions: tuple[Mention, ...]
    other_names: frozenset[str]
    """The names of streets, buildings and people, and house numbers."""
    postal_code: str
    open_words: Mapping[int, str] = field(default_factory=dict)
    """The words outside streets, landmarks and titles, by position. Any may name a place."""


@lru_cache(maxsize=256)
def read_address(address: str) -> AddressWords:
    """Find everything in an address that can be the name of a region."""
    text = re.sub(r"https?://\S+|['’]|\badm(?:inistrasi)?\b", "", address.lower())
    tokens = re.findall(r"([a-z]+|\d+|,)(\.?)", re.sub(r"[;\n()]| - ", ",", text))
    words = [word for word, _ in tokens]
    dotted = {at for at, (_, dot) in enumerate(tokens) if dot}
    roles = _roles(words)
    mentions = [each for at in range(len(words)) for each in _mentions(words, roles, dotted, at)]
    code = "".join(POSTAL_CODE.findall(text)[-1:])
    if code in words and (districts := districts_with(code)):
        at = len(words) - words[::-1].index(code)
        mentions.append(Mention(code, districts, stands_alone=True, span=range(at - 1, at)))
    others = {word for word, role in zip(words, roles, strict=True) if role and word != code}
    open_words = {
        at: word
        for at, word in enumerate(words)
        if not (roles[at] or word in _CAPTIONS or word in _FILLERS)
    }
    return AddressWords(tuple(mentions), frozenset(others - {","}), code, open_words)


def _roles(words: Sequence[str]) -> list[str]:
    """Mark each word: "-" if it names no region, "" if it may, or the "jl" that it follows."""
    roles = [""] * len(words)
    start = 0
    marker = ""
    for at, word in enumerate(words):
        is_other = word.isdecimal() or word in ("no", "nomor", "rt", "rw")
        begins = bool(_NAME_FOLLOWS.fullmatch(word))
        if (is_other or begins) and not (marker and is_other) and _is_in_region_name(words, at):
            is_other = begins = False
        if is_other and _HOUSE_NUMBER.fullmatch(word) and words[start] not in TITLES:
            roles[start:at] = "-" * (at - start)  # a street, also without "Jl.": "Setiabudi 100"
        if is_other or begins or word == ",":
            start = at + 1
            marker = word if begins else ""
            roles[at] = "-"
        elif marker and _FILLERS.issuperset(words[start:at]):
            roles[at] = "-"
        elif word in TITLES:
            start = at
            marker = ""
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


def _mentions(
    words: Sequence[str], roles: Sequence[str], dotted: Container[int], start: int
) -> Iterator[Mention]:
    """Yield the sequences that start at a word. A title restricts the name after it."""
    title = words[start]
    before = TITLES.get(words[start - 1]) if start else None
    for end in range(start + 1, min(len(words), start + _MAX_NAME_WORDS + 1) + 1):
        if roles[end - 1] == "-":
            return
        span = range(start, end)
        name = name_key(" ".join(words[start:end]))
        regions = tuple(regions_named(name))
        # People mix up "Kota" and "Kabupaten", but "Kel. Manggarai" is not the regency.
        cities = tuple(each for each in regions if before and each.level <= Level.CITY)
        if before in (None, Level.CITY) and name not in TITLES:
            sides = (range(start - 1, -1, -1), range(end, len(words)))
            is_alone = all(_is_clear(words, roles, each) for each in sides)
            yield Mention(
                name,
                cities or regions,
                stands_alone=is_alone,
                span=span,
                follows=roles[start],
                may_be_village=not cities,
                abbreviates=_long_form(words, span, dotted),
            )
        if title in TITLES and (name := name_key(" ".join(words[start + 1 : end]))):
            is_district = TITLES[title] is Level.DISTRICT
            short = {at for at in span if at in dotted or at == span[-1]}
            yield Mention(
                name,
                tuple(each for each in regions_named(name) if _has_title(each, title)),
                has_title=True,
                stands_alone=True,
                span=span,
                may_be_village=TITLES[title] is Level.VILLAGE,
                may_be_district=is_district,
                abbreviates=_long_form(words, span[1:], short) if is_district else "",
            )


def _long_form(words: Sequence[str], span: range, short: Container[int]) -> str:
    """Build a pattern in which the ``short`` words of a longer name may lack letters."""
    if len(span) < 2 or not any(at in short for at in span) or words[span[-1]] in TITLES:
        return ""
    keys = {at: name_key(words[at]) for at in span}
    return "".join(".*".join((*key, "")) if at in short else key for at, key in keys.items())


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


def is_place_only(text: str) -> bool:
    """Check that a text names only regions or a postal code, such as "Kec. Coblong, Bandung"."""
    words = read_address(text)
    is_named = any(each.regions and each.stands_alone for each in words.mentions)
    return not words.other_names and (is_named or bool(words.postal_code))


def has_street(text: str) -> bool:
    """Check for a word that begins a street's name, such as "Jl."."""
    return any(map(STREET.fullmatch, re.findall(r"[a-z]+", text.lower())))


def names_region(text: str, region: Region) -> bool:
    """Check that a text has a region's name, nickname or postal code, other than as a street's."""
    mentions = (each for each in read_address(text).mentions if not each.follows)
    return any(region in e.regions or e.name == name_key(region.name) for e in mentions)
