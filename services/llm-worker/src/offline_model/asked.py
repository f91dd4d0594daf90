"""Formatting and parsing of the questions that the shop asks.

The model remembers nothing: what it asked stands in its own last message, and is read from there.
So each kind of question has one form, written and read here.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Final

_WHICH: Final = re.compile(
    r"^\*{1,2}(?P<subject>[^*\n]+)\*{1,2} × (?P<quantity>\d+)[^\n]*\n(?P<options>(?:\d+\."
    r" [^\n]+\n?)+)",
    re.MULTILINE,
)
_OPTION: Final = re.compile(r"^\d+\. (?P<name>.+?)(?: – [^\n]*)?$", re.MULTILINE)
_FEWER: Final = re.compile(r"\*{1,2}(?P<name>[^*\n]+)\*{1,2} (?:tinggal|is down to) (?P<left>\d+)")
_SOLD_OUT: Final = re.compile(
    r"\*{1,2}(?P<name>[^*\n]+)\*{1,2}[^.\n*]* (?:sedang habis|is sold out for now)"
)
_MARKS: Final = {
    "delivery": ("diambil sendiri", "pick it up"),
    "address": ("alamat lengkap", "full address"),
    "what": ("Mau pesan apa", "What would you like to order", "Mau pesan yang mana"),
    "gone": ("sedang habis", "sold out for now"),
    "cancel": ("Mau saya batalkan", "Shall I cancel"),
    "recap": ("Balas *YA*", "Reply *YES*"),
}


@dataclass(frozen=True, slots=True)
class Which:
    """A question about which of several products or variants is meant."""

    subject: str
    quantity: int
    options: tuple[str, ...]
    are_products: bool
    """The options are products; else they are variants of the subject."""


@dataclass(frozen=True, slots=True)
class Asked:
    """The questions at the end of the shop's last message."""

    which: tuple[Which, ...] = ()
    fewer: Mapping[str, int] | None = None
    """Products of which only so many are left: would they do?"""
    delivery: bool = False
    """By which way it should come."""
    address: bool = False
    what: bool = False
    """What they want to order."""
    gone: bool = False
    """It says that something is sold out, and so asks for something else."""
    sold_out: tuple[str, ...] = ()
    """What that is."""
    cancel: bool = False
    """Whether to cancel the order."""
    recap: bool = False
    """Whether all is right: code decides if the answer places the order."""


def read_asked(answer: str) -> Asked:
    """What the shop's last message asks."""
    fewer = {match["name"].strip(): int(match["left"]) for match in _FEWER.finditer(answer)}
    told = {kind: any(mark in answer for mark in marks) for kind, marks in _MARKS.items()}
    return Asked(
        which=tuple(map(_which, _WHICH.finditer(answer))),
        fewer=fewer or None,
        sold_out=tuple(match["name"].strip() for match in _SOLD_OUT.finditer(answer)),
        **told,
    )


def which_text(
    subject: str, quantity: int, question: str, options: Sequence[str], first: int
) -> str:
    """ "*Latte* × 2, mau yang mana?" and its options, numbered from ``first``."""
    rows = (f"{number}. {option}" for number, option in enumerate(options, start=first))
    return "\n".join((f"**{subject}** × {quantity}, {question}", *rows))


def _which(match: re.Match[str]) -> Which:
    names = [each["name"] for each in _OPTION.finditer(match["options"])]
    return Which(
        subject=match["subject"].strip(),
        quantity=int(match["quantity"]),
        options=tuple(name.strip("* ") for name in names),
        are_products=any("*" in name for name in names),
    )
