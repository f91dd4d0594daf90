"""Parsing of quantities and sizes, written in digits or in words."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final, TypeAlias

from offline_model.parsing.lexicon import COUNTERS, FILLER, JOINERS, ORDINALS, SMALL_TALK

_DIGITS: Final = {
    "satu": 1, "dua": 2, "tiga": 3, "empat": 4, "lima": 5, "enam": 6, "tujuh": 7, "delapan": 8,
    "sembilan": 9, "one": 1, "two": 2, "three": 3, "four": 4, "five": 5, "six": 6, "seven": 7,
    "eight": 8, "nine": 9,
}  # fmt: skip
_WHOLE: Final = {
    "sepuluh": 10, "sebelas": 11, "ten": 10, "eleven": 11, "twelve": 12, "fifteen": 15,
    "twenty": 20, "thirty": 30, "fifty": 50, "selusin": 12, "sekodi": 20, "sepasang": 1,
    "seporsi": 1, "secangkir": 1, "segelas": 1, "sebungkus": 1, "sebuah": 1, "sebotol": 1,
    "sebiji": 1, "sekotak": 1, "seloyang": 1, "sepotong": 1, "sepiring": 1, "semangkuk": 1,
    "sebatang": 1, "selembar": 1, "seikat": 1, "sekaleng": 1, "sepak": 1, "setoples": 1,
    "couple": 2,
}  # fmt: skip
_DOZENS: Final = frozenset({"lusin", "dozen"})
_HALVES: Final = frozenset({"setengah", "half", "separuh"})
_BEANS: Final = frozenset({"utuh", "kopi", "wijen", "kakao", "chia", "selasih"})
"""Before these words "biji" means seed and is not a counting unit."""
_DECIMAL: Final = re.compile(r"\d{1,2}[.,]\d{1,2}")
_DIMENSIONS: Final = re.compile(r"\d+(?:[.,]\d+)?(?:x\d+(?:[.,]\d+)?)+")
"""Dimensions such as "2x1.5" and "30x40". "2x" and "x2" are quantities."""
_TWO_SIDES: Final = re.compile(
    r"(?<![\w/.,])(\d+(?:[.,]\d+)?) x (?=\d)|(?<![\w/])(\d{2,3})/(?=\d{2,3}\b(?!/))"
)
"""Dimensions written with spaces or a slash: "3 x 1 meter", "90/90"."""
_TIMES: Final = re.compile(r"(?:x(\d{1,4})|(\d{1,4})x)")
_MEASURED: Final = re.compile(
    r"(\d+(?:[.,]\d+)?)(kg|g|ml|l|cm|mm|m|inch|orang|w|mah|mb|gb|tb|lb|oz|v|ah|pk|th"
    r"|gsm|ply|lumen|karat|mp|px)"
)
_MEASURE_WORDS: Final = {
    "kilo": "kg", "kilogram": "kg", "kgs": "kg", "gr": "g", "grm": "g", "gram": "g", "grams": "g",
    "kilos": "kg", "kilograms": "kg",
    "mili": "ml", "cc": "ml", "liter": "l", "ltr": "l", "litre": "l", "litres": "l", "liters": "l",
    "inci": "inch", "senti": "cm", "kg": "kg", "ml": "ml", "cm": "cm", "mm": "mm", "inch": "inch",
    "meter": "m", "mtr": "m", "watt": "w", "gb": "gb", "tb": "tb", "giga": "gb", "mah": "mah",
    "orang": "orang", "pax": "orang", "people": "orang", "lb": "lb", "lbs": "lb", "pound": "lb",
    "oz": "oz", "volt": "v", "ah": "ah", "pk": "pk", "tahun": "th", "thn": "th", "years": "th",
    "gsm": "gsm", "ply": "ply", "lumen": "lumen", "karat": "karat", "mp": "mp", "px": "px",
}  # fmt: skip
"""Unit words and their symbols. Single letters are left out because they are ambiguous."""
_WRITTEN: Final = re.compile(
    r"(?<![\w.,])(\d+(?:[.,]\d+)?)(?: ?("
    + "|".join(sorted(_MEASURE_WORDS, key=len, reverse=True))
    + r")(?:an)?| ?(g)(?= |$)|(l))\b(?!['’])",
    re.IGNORECASE,
)
_FRACTIONS: Final = (
    (re.compile(r"\bsetengah (?:inci|inch|dim)\b"), "0.5inch"),
    (re.compile(r"(?<!\d)1/2 ?(?:kg|kilo)\b|\b(?:setengah|half(?: a)?) (?:kg|kilo)\b"), "500g"),
    (re.compile(r"(?:(?<!\d)1/4 ?|\b(?:seperempat|quarter(?: of a)?) )(?:kg|kilo)\b"), "250g"),
    (re.compile(r"\b(?:setengah|half a|1/2) (?:liter|litre)\b"), "500ml"),
    (re.compile(r"(?<![\d/.])1/2(?![\d/])"), "0.5"),
    (re.compile(r"(?<![\d/.])3/4(?![\d/])"), "0.75"),
    (re.compile(r"\b(?:s[ea]|a )kilo\b"), "1kg"),
    (re.compile(r"(?<![\d.])(\d+)(?:kg| kilo) setengah\b"), r"\1.5kg"),
    (re.compile(r"\bsemeter\b"), "1m"),
    (re.compile(r"\bseliter\b|(?<!\d)(?<!\d )\bliteran\b"), "1l"),
    (re.compile(r"(?<!\d)(?<!\d )\bkiloan\b"), "1kg"),
)
_KILOS: Final = re.compile(
    rf"(?<![\w.,/])(?<!puluh )(\d+|{'|'.join(_DIGITS)})"
    r"( setengah| and a half| 1/2)? (kg|kilos?|ons)\b"
)
_OUNCES: Final = re.compile(r"(?<![\w.,/])(\d+(?:[.,]\d)?) ?ons\b")
"""An Indonesian "ons" is 100 grams."""
_DIGIT: Final = "|".join(_DIGITS)
UNREAD_QUANTITY: Final = re.compile(
    rf"\b(?:perempat|\w*ratus|puluh|belas|hundred|{_DIGIT}) (?:kg|kilos?|ons|gr|grams?|meter)\b"
    r"|\b(?:koma|point|quarters? of|\w*ratus) [\d.]+k?g\b|\d(?:kg|m|l) (?:0\.\d|\d+g\b)"
    r"|(?<!jam )(?<!lusin )\b(?:setengah|seperempat|half)\b"
    rf"(?! (?:matang|jam|hari|past|an hour|lusin|(?:a )?dozen|\d|{_DIGIT}))"
    rf"|\b(?:\d+|{_DIGIT}) setengah lusin|\b(?:twenty|thirty|fifty)[ -](?:{_DIGIT})\b"
    r"|\b(?:(?:thir|four|six|seven|eigh|nine)teen|forty|(?:six|seven|eigh|nine)ty|a few)\b"
    r"|\b(?:like|want|mau|pesan|beli) \d+(?:-| or | atau )\d|[a-z]{4} \d-\d$"
)
"""What `join_measures` and `tokenise` cannot read whole: "dua ratus gram", "half a latte"."""
_PERSONS: Final = re.compile(r"\b(dua|tiga|empat|lima|two|three|four|five)[ -](?:orang|person)\b")
_THOUSANDS: Final = re.compile(r"\d{1,3}(?:\.\d{3})+")
_SMALL_UNITS: Final = frozenset(
    {"mah", "ml", "cc", "mili", "gr", "grm", "gram", "grams", "g", "mb"}
)
_POSITION_WORDS: Final = frozenset({"nomor", "no", "number", "option", "pilihan", "opsi"})
_BEFORE_ONE: Final = JOINERS | frozenset(
    ("just", "only", "it", "add", "get", "take", "want", "have", "make", "to", "me", "buy", "need")
)
"""After these words "one" is a number; elsewhere it is a pronoun: "the large one"."""
_DETERMINERS: Final = frozenset(("the", "that", "this", "which", "other"))
_TYPE: Final = re.compile(r"\b(?:type|tipe)[ -]?([a-c])\b")
_MIN_SIZE: Final = 1_000
"""From this value on, a number is a size or capacity: "power bank 10000"."""
_MAX_QUANTITY_AFTER_YANG: Final = 2
""""Yang satu" and "yang dua" are quantities; a larger number after "yang" is a size."""
_SIZE_PREFIXES: Final = frozenset({"isi", "size", "ukuran", "uk", "level"})
"""Words after which a number is a size rather than a quantity."""


@dataclass(frozen=True, slots=True)
class Count:
    """A quantity."""

    number: int
    counter: str = ""
    """The counting unit, if given: "2 botol"."""
    spelled: str = ""
    """The number as a word; beside digits it may be part of a name: "segi empat 10"."""


@dataclass(frozen=True, slots=True)
class Size:
    """A size, weight or length: ``200g``, ``isi5``, ``42``."""

    text: str


@dataclass(frozen=True, slots=True)
class ListPosition:
    """A position in a list: "nomor 2"."""

    number: int


@dataclass(frozen=True, slots=True)
class StopWord:
    """A stop word next to an item's name."""

    word: str


Token: TypeAlias = Count | Size | ListPosition | StopWord | str


def join_measures(text: str) -> str:
    """Rewrite "200 gr" and "setengah kilo" as one token each. Expects lower case."""
    text = _TWO_SIDES.sub(r"\1\2x", _TYPE.sub(r"type-\1", text))
    text = _KILOS.sub(lambda m: f"{_DIGITS.get(m[1], m[1])}{'.5' if m[2] else ''} {m[3]}", text)
    text = _OUNCES.sub(lambda m: f"{float(m[1].replace(',', '.')) * 100:.0f}g", text)
    for pattern, size in _FRACTIONS:
        text = pattern.sub(size, text)
    text = _PERSONS.sub(lambda match: f"{_DIGITS[match[1]]}orang", text)
    return _WRITTEN.sub(_joined, text)


def _joined(match: re.Match[str]) -> str:
    number = match[1].replace(",", ".")
    if _THOUSANDS.fullmatch(number) and (match[2] or match[3] or "").lower() in _SMALL_UNITS:
        number = number.replace(".", "")  # "10.000 mAh"
    return number + (_MEASURE_WORDS[match[2].lower()] if match[2] else match[3] or match[4])


def tokenise(words: Sequence[str]) -> Iterator[Token]:
    """Yield the words as tokens, with quantities and sizes parsed."""
    at = 0
    while at < len(words):
        read, length = _read(words, at)
        yield read
        at += length


def is_size(word: str) -> bool:
    return _MEASURED.fullmatch(word) is not None


def sizes_in(words: Sequence[str]) -> frozenset[str]:
    """Return the sizes in a name such as "Isi 10" or "Utuh 20 cm", including plain numbers."""
    found = (token for token in tokenise(words))
    return frozenset(
        token.text if isinstance(token, Size) else str(token.number)
        for token in found
        if isinstance(token, Size | Count)
    )


def same_size(one: str, other: str) -> bool:
    """Compare sizes. A missing unit matches any unit, and "160" matches "160x200"."""
    number, unit = _split(one)
    their_number, their_unit = _split(other)
    if "x" not in one and other.startswith(f"{number}x"):
        return True
    return number == their_number and (unit == their_unit or not (unit and their_unit))


def _split(size: str) -> tuple[str, str]:
    match = _MEASURED.fullmatch(size)
    return (match[1], match[2]) if match else (size.removeprefix("isi"), "")


def _read(words: Sequence[str], at: int) -> tuple[Token, int]:
    """Return the token that starts at ``at`` and its length in words."""
    word = words[at]
    if is_size(word):
        return Size(word), 1
    if _DECIMAL.fullmatch(word) or _DIMENSIONS.fullmatch(word):
        return Size(word.replace(",", ".")), 1
    if word in _SIZE_PREFIXES and at + 1 < len(words):
        size, length = _number(words, at + 1)
        if size is not None:
            return Size(f"isi{size}" if word == "isi" else str(size)), 1 + length
    if word in _POSITION_WORDS and at + 1 < len(words) and words[at + 1].isdigit():
        return ListPosition(int(words[at + 1])), 2
    if times := _TIMES.fullmatch(word):
        return Count(int(times[1] or times[2])), 1
    number, length = _number(words, at)
    if number is not None and number > _MAX_QUANTITY_AFTER_YANG and at and words[at - 1] == "yang":
        return Size(str(number)), length  # "yang 1000" and "yang lima daun" select a variant
    if number is not None and number >= _MIN_SIZE and word.isdigit():
        return Size(word), length
    if number is None or (word == "one" and _is_pronoun(words, at)):
        return word, 1
    counters = _counter(words, at + length)
    counter = words[at + length] if counters else word[2:] if word[2:] in COUNTERS else ""
    spelled = "" if word.isdigit() else " ".join(words[at : at + length])
    return Count(number, counter, spelled), length + counters


def _is_pronoun(words: Sequence[str], at: int) -> bool:
    """Check whether "one" is a pronoun: "the large one", "the second one please"."""
    before = words[at - 1] if at else ""
    if before in _DETERMINERS or before in ORDINALS:
        return True
    names_follow = [word for word in words[at + 1 : at + 2] if word not in SMALL_TALK | FILLER]
    return bool(before) and not names_follow and before not in _BEFORE_ONE


def _number(words: Sequence[str], at: int) -> tuple[int | None, int]:
    """Parse "dua puluh lima" or "3 lusin". Return the number, if any, and its length in words."""
    word = words[at]
    following = [*words[at + 1 : at + 4], "", "", ""]
    if word in _HALVES and (set(following[:2]) & _DOZENS):
        return 6, 2 if following[0] in _DOZENS else 3
    if word in ("a", "lusin") and (word == "lusin" or following[0] in _DOZENS | {"couple"}):
        return 2 if following[0] == "couple" else 12, 1 if word == "lusin" else 2
    if word == "selusin" and following[0] in _HALVES:
        return 18, 2
    if word in _WHOLE:
        return _WHOLE[word], 1
    if word.startswith("se") and word[2:] in COUNTERS:
        return 1, 1  # "serim", "sekarung"
    number = int(word) if word.isdigit() and len(word) <= 5 else _DIGITS.get(word)
    if number is None:
        return None, 0
    if following[0] in _DOZENS:
        return (number * 12 + 6, 3) if following[1] in _HALVES else (number * 12, 2)
    if following[0] == "belas":
        return number + 10, 2
    if following[0] == "puluh":
        unit = _DIGITS.get(following[1], 0)
        return number * 10 + unit, 3 if unit else 2
    return number, 1


def _counter(words: Sequence[str], at: int) -> int:
    """Count the unit words that start at ``at``: "x", "bungkus", "cups of"."""
    length = 0
    while at + length < len(words) and (
        words[at + length] in COUNTERS or (length == 0 and words[at] in ("x", "kali"))
    ):
        if words[at + length] == "biji" and _BEANS & set(words[at + length + 1 : at + length + 2]):
            break
        length += 1
    return length
