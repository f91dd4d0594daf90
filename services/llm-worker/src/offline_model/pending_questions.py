"""Formatting and parsing of the questions that the shop asks a customer.

The model is stateless and parses its pending questions from its own last message, so each kind of
question has one fixed format.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Final

_CHOICE_QUESTION: Final = re.compile(
    r"^\*{1,2}(?P<subject>[^*\n]+)\*{1,2} × (?P<quantity>\d+(?:\.\d+)?)[^\n]*\n(?P<options>(?:\d+\."
    r" [^\n]+\n?)+)",
    re.MULTILINE,
)
_OPTION: Final = re.compile(r"^\d+\. (?P<name>.+?)(?: – [^\n]*)?$", re.MULTILINE)
_LOW_STOCK: Final = re.compile(
    r"\*{1,2}(?P<name>[^*\n]+)\*{1,2} (?:tinggal|is down to) (?P<left>\d+)"
)
_SOLD_OUT: Final = re.compile(
    r"\*{1,2}(?P<name>[^*\n]+)\*{1,2}[^.\n*]* (?:sedang habis|is sold out for now)"
)
_HOW_MUCH: Final = re.compile(
    r"\*{1,2}([^*\n]+)\*{1,2} (?:dijual dalam|tidak dijual dengan|is sold in|is not sold by) "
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
class Choice:
    """A numbered question that asks the customer to pick a product or a variant."""

    subject: str
    quantity: float
    options: tuple[str, ...]
    are_products: bool
    """True if the options are products, false if they are variants of the subject."""


@dataclass(frozen=True, slots=True)
class PendingQuestions:
    """The questions in the shop's last message."""

    which: tuple[Choice, ...] = ()
    low_stock: Mapping[str, int] | None = None
    """Remaining stock by product name, offered in place of the requested quantity."""
    delivery: bool = False
    """The shop asked for the delivery method."""
    address: bool = False
    what: bool = False
    """The shop asked what to order."""
    gone: bool = False
    """The shop reported a sold-out product, which invites an alternative."""
    sold_out: tuple[str, ...] = ()
    """The names of the sold-out products."""
    unmeasured: tuple[str, ...] = ()
    """The names of the products whose quantity the shop asked for."""
    cancel: bool = False
    """The shop asked whether to cancel the order."""
    recap: bool = False
    """The shop asked for confirmation. The platform decides if the reply places the order."""


def parse_questions(answer: str) -> PendingQuestions:
    """Parse the questions in the shop's last message."""
    low_stock = {match["name"].strip(): int(match["left"]) for match in _LOW_STOCK.finditer(answer)}
    flags = {kind: any(mark in answer for mark in marks) for kind, marks in _MARKS.items()}
    return PendingQuestions(
        which=tuple(map(_parse_choice, _CHOICE_QUESTION.finditer(answer))),
        low_stock=low_stock or None,
        sold_out=tuple(match["name"].strip() for match in _SOLD_OUT.finditer(answer)),
        unmeasured=tuple(_HOW_MUCH.findall(answer)),
        **flags,
    )


def format_choice(
    subject: str, quantity: float, question: str, options: Sequence[str], first: int
) -> str:
    """Format "*Latte* × 2, mau yang mana?" with its options, numbered from ``first``."""
    rows = (f"{number}. {option}" for number, option in enumerate(options, start=first))
    return "\n".join((f"**{subject}** × {quantity}, {question}", *rows))


def _parse_choice(match: re.Match[str]) -> Choice:
    names = [each["name"] for each in _OPTION.finditer(match["options"])]
    return Choice(
        subject=match["subject"].strip(),
        quantity=(float if "." in match["quantity"] else int)(match["quantity"]),
        options=tuple(name.strip("* ") for name in names),
        are_products=any("*" in name for name in names),
    )
