"""Parsing of a message into its purchase details and the remaining text."""

import re
from dataclasses import dataclass, replace
from typing import Final

from offline_model.parsing.changes import (
    Change,
    Kind,
    named_only,
    read_changes,
)
from offline_model.parsing.items import Item, of_each, read_items
from offline_model.parsing.normalise import read
from offline_model.parsing.notes import read_note
from offline_model.parsing.phrases import ELSEWHERE
from offline_model.parsing.places import Destination, destination
from offline_model.parsing.sentences import asks, plain, sentences
from offline_model.parsing.steps import Step, read_steps
from offline_model.parsing.the_rest import read_rest
from offline_model.parsing.whole_basket import read_whole
from offline_model.parsing.words import JOINERS


@dataclass(frozen=True, slots=True)
class Purchase:
    changes: tuple[Change, ...] = ()
    steps: tuple[Step, ...] = ()
    destination: Destination | None = None
    note: str = ""
    """A wish for the order, in the customer's words."""
    choice: tuple[Item, ...] = ()
    """Things that are only named: an answer, if one was asked for ("yang large", "croissant")."""
    spoken: tuple[Item, ...] = ()
    """Everything that is named at all, in questions, too: what "it" may be later."""
    asked: Item | None = None
    """The last thing that a question is about: "masker ada? 1 box aja"."""
    joins: bool = False
    """It begins with "and": it goes on with what the message before it wants."""


_BEGS: Final = re.compile(
    r"(?<!\S)(?:diskon|discount|potongan harga|promo|gratis|free|murahin|nego|korting|bonus)(?!\S)"
)
_PLEADS: Final = re.compile(
    r"\b(?:dong|donk|please|pls|plis|ya|yah|deh|yuk)\W*(?:\w+\W*)?$", re.IGNORECASE
)
"""A thing that is named so is asked for: "croissant dong", "one latte please"."""
_CORRECTS: Final = re.compile(
    r"(?:(?:eh|maaf|sorry|oh|aduh|ups|oops|no|that is) )*(?:salah|keliru|ralat|koreksi|wrong)"
)
""" "Salah pak, saklarnya yang ganda": what comes next takes the place of something."""
_MOST_ASKED: Final = 5
_EACH: Final = re.compile(
    r"\bmasing(?:2|-masing)\b|\beach\b|\b(?:satu|dua|tiga)-(?:satu|dua|tiga)\b"
    r"|\b(\d{1,2}) \1(?:\s+(?:aja|saja|ya|kak))*\s*$",
    re.IGNORECASE,
)
_SEEKS: Final = re.compile(r"(?:(?:saya|mau|lagi) )*(?:cari|tanya|cek|looking for)(?!\S)")
""""Cari spion, aki, sama kampas" asks for all three."""
_FOR_EACH: Final = re.compile(
    r"(?<!\S)(\d+|satu|dua) untuk \S+(?: dan| sama)? (\d+|satu|dua) untuk (?=\S)"
)
_SHARES_OUT: Final = re.compile(
    r"(?:yang )?(?:\d+|satu|dua|tiga)(?:nya)? (?:untuk|tolong|minta|for)(?!\S)"
)
""""Celemek 3, yang 1 untuk ibu" is still three."""
_ELSE: Final = re.compile(r"(?:kalau (?:tidak ada|habis|kosong)|if (?:not|it is gone))(?!\S).+")
_IF_THERE: Final = re.compile(
    r"\A(?:kalau|if) (?:masih |it is |there is )?(?:ada|ready|tersedia|available|one)"
    r"(?= (?:saya )?(?:mau|pesan|ambil|beli|i |\d))|\Akalau (?:tidak ada|begitu) (?:ya )?sudah\b"
)
""""Kalo ada mau 1": whether it is there is seen when it is put in."""
_REFUSES: Final = re.compile(
    r"(?:(?:tidak (?:usah|jadi|perlu|mau)|jangan|batal|cancel|hapus|skip|nanti|no|remove it)"
    r"(?: (?:saja|dulu|deh))*)"
)
_REPEATS: Final = re.compile(
    r"(?:(?:oh|yah|wah|ya|lah|cuma|only) )*(?:sisa|tinggal|cuma|only)(?:nya)? \d+(?: \S+)?"
)
""""Oh, tinggal 3?" says what the shop has said, and asks nothing."""
_RULES_TOO: Final = frozenset({Step.ARRIVAL, Step.FREE_SHIPPING})
_STAYS: Final = re.compile(r"(?<!\S)(?:tetap|biarin|biarkan|keep|stays?)(?!\S)")
""""Serumnya tetap" takes nothing away."""
_TWICE: Final = re.compile(r"\b(\d{1,2}) \1(?=(?: saja| ya)*$)")
""" "Masing-masing 2", "satu-satu", "goreng sama soto 10 10"."""


def read_purchase(message: str) -> tuple[Purchase, str]:
    """Read what a message says of buying. The rest of it is returned as it was typed."""
    if not message.strip():
        return Purchase(), message
    place, rest = destination(message)
    note, rest = read_note(rest)
    reading = _Reading()
    for sentence, mark in sentences(rest):
        reading.take(sentence, mark)
    reading.share_number(message)
    steps = reading.steps
    joins = bool(reading.choice) and read(message).text.split()[0] in JOINERS
    purchase = Purchase(
        tuple(reading.changes),
        tuple(dict.fromkeys(steps)),
        place,
        note,
        tuple(reading.choice),
        tuple(reading.spoken),
        reading.asked,
        joins=joins,
    )
    is_all_left = not (reading.changes or steps or place or note)
    return purchase, message if is_all_left else "".join(reading.left).strip(" ,")


class _Reading:
    """The purchase details collected so far from a message's sentences."""

    def __init__(self) -> None:
        self.changes: list[Change] = []
        self.steps: list[Step] = []
        self.choice: list[Item] = []
        self.spoken: list[Item] = []
        self.asked: Item | None = None
        self._has_asked = False
        self._corrects = False
        """The sentence before said that something is wrong, and this one what is right."""
        self.left: list[str] = []
        """Sentences that say nothing of buying, as they were typed."""
        self._listed: list[tuple[int, list[Item], str]] = []
        """Things that were only named: before which change, and in which sentence."""

    @property
    def _is_first(self) -> bool:
        """Whether nothing was named yet that a number for all could mean instead."""
        return not (self.changes or self.choice)

    def take(self, sentence: str, mark: str) -> None:
        text, said = _for_all(_TWICE.sub(r"\1", plain(sentence))), sentence + mark
        if _CORRECTS.fullmatch(text):
            self._corrects = True
            return
        if self._corrects and text:
            text, self._corrects = f"salah {text}", False
        if _REPEATS.fullmatch(text) and "?" in mark:
            return
        if self.changes and (_ELSE.match(text) or _SHARES_OUT.match(text)):
            return  # first of all they want the other one, and all of it is counted
        text = _IF_THERE.sub("", text)
        if _REFUSES.fullmatch(text) and self.choice:
            self._decide_on_named(Kind.REMOVE)
            return
        if rest := read_rest(text):
            self._decide_on_named(Kind.KEEP)
            self.changes = [*map(_kept, self.changes), *rest]
            return
        if _STAYS.search(text):
            staying = read_items(text.split())
            if not any(item.quantity for item in staying):
                self.changes += [Change(Kind.KEEP, item) for item in staying if item.words]
                return
        mark = self._go_on_asking(text, mark)
        if any(pattern.search(text) for pattern in ELSEWHERE):
            self.left.append(said)
            return
        if found := read_steps(text):
            self.steps += found
            if not _RULES_TOO.isdisjoint(found):
                self.left.append(said)  # without an order it asks for a rule
            return
        is_question = "?" in mark
        begs = _BEGS.search(text)
        is_of_all = self._is_first or (not self.changes and "semua" in text.split())
        whole = read_whole(text) if is_of_all and "?" not in mark else None
        changed = (
            [whole]
            if whole is not None
            else read_changes(
                text[: begs.start()] if begs else text,  # "bonus snack 1" buys no snack
                goes_on=bool(self.changes) and not self.left,
                is_question=is_question or asks(text, mark),
                pleads=not is_question and _PLEADS.search(sentence) is not None,
            )
        )
        is_of_named = "saja" in text.split() or any(each.kind is Kind.REPLACE for each in changed)
        if len(self.choice) == len(changed) == 1 and is_of_named:
            changed = [self._of_named(changed[0])]
        self.changes += changed
        is_question = asks(text, mark) and not changed
        named = [_sized(item) if is_question else item for item in read_items(text.split())]
        self.spoken += [change.by or change.item for change in changed] or named
        if changed:
            if begs:
                self.left.append(f" {begs[0]},")
            return
        if is_question and not any(change.is_clear for change in self.changes):
            self.asked = next(reversed(named), self.asked)
        self.left.append(said)
        if named := [] if is_question or begs else named_only(text):
            self.choice += named
            self._listed.append((len(self.changes), named, said))

    def _of_named(self, change: Change) -> Change:
        """ "Telurnya kebanyakan, sekilo aja": the number belongs to what was named before it."""
        [named] = self.choice
        if change.item.words or change.item.ordinal or not named.is_known:
            return change
        self.left.remove(self._listed.pop()[2])
        self.choice = []
        return replace(change, item=replace(change.item, words=named.words, is_known=True))

    def _decide_on_named(self, kind: Kind) -> None:
        """ "Serumnya kemahalan, gausah": what was only named before is not wanted, and "serumnya,
        yang lain batal" keeps it."""
        self.changes += [Change(kind, item) for item in self.choice]
        for _, _, said in self._listed:
            self.left.remove(said)
        self.choice, self._listed = [], []

    def _go_on_asking(self, text: str, mark: str) -> str:
        """What is named behind a question is asked for, too: "yang isi 20 berapa? sama nuggetnya",
        "cari spion, aki". Returns the sign that the sentence then ends with."""
        words = text.split()
        if self._has_asked and words and (words[0] in JOINERS or words[-1] in ("juga", "too")):
            mark = f"{mark}?"
        names_more = self._has_asked and bool(named_only(text))
        names_more = names_more and not any(map(str.isdigit, text))
        self._has_asked = asks(text, mark) or _SEEKS.match(text) is not None or names_more
        return mark

    def share_number(self, message: str) -> None:
        """ "Sayur asem, kerupuk 2" is a list of which one thing was counted, and "masing-masing 2"
        counts all of it."""
        kinds = {change.kind for change in self.changes}
        if not self.changes or not kinds <= {Kind.ADD, Kind.SET}:
            return
        kind = Kind.SET if Kind.SET in kinds else Kind.ADD
        for at, named, said in reversed(self._listed):
            self.changes[at:at] = [Change(kind, item, is_clear=False) for item in named]
            self.left.remove(said)
        self.choice = []
        if _EACH.search(message):
            each = self.changes[-1].item.quantity or of_each(plain(message).split())[0]
            if self.changes[-1].item.is_bare_number and len(self.changes) > 1:
                self.changes.pop()  # "…, two of each"
            self.changes = [
                replace(_counted(each_one, each), kind=kind) for each_one in self.changes
            ]


def _kept(change: Change) -> Change:
    """ "Bedak sama kapas aja, yang lain batal" puts in nothing."""
    is_counted = change.kind is not Kind.ADD or change.item.quantity is not None
    return change if is_counted else replace(change, kind=Kind.KEEP)


def _for_all(text: str) -> str:
    """ "1 buat aku 1 buat adek" is two."""
    while (match := _FOR_EACH.search(text)) is not None:
        numbers = [{"satu": 1, "dua": 2}.get(each) or int(each) for each in match.groups()]
        text = f"{text[: match.start()]}{sum(numbers)} untuk {text[match.end() :]}"
    return text


def _sized(item: Item) -> Item:
    """ "Botol susu 240 berapa?" asks of no 240 bottles."""
    if item.quantity is None or item.quantity < _MOST_ASKED:
        return replace(item, quantity=None)
    return replace(item, quantity=None, sizes=(*item.sizes, str(item.quantity)))


def _counted(change: Change, each: int | None) -> Change:
    return replace(change, item=replace(change.item, quantity=change.item.quantity or each))
