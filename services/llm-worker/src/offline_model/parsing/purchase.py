"""Extraction of the purchase details from a message, leaving the rest for intent matching."""

import re
from dataclasses import dataclass, replace
from typing import Final

from offline_model.parsing.changes import Change, Kind, named_only, read_changes
from offline_model.parsing.destinations import Destination, destination
from offline_model.parsing.items import Item, read_items, shared_quantity
from offline_model.parsing.lexicon import JOINERS
from offline_model.parsing.normalise import read
from offline_model.parsing.notes import read_notes, read_times
from offline_model.parsing.order_actions import OrderAction, read_actions
from offline_model.parsing.order_numbers import without_last_digits
from offline_model.parsing.phrases import NON_PURCHASE_PATTERNS
from offline_model.parsing.sentences import asks, is_question, plain, sentences
from offline_model.parsing.whole_basket import read_basket_change, read_keep_only


@dataclass(frozen=True, slots=True)
class Purchase:
    changes: tuple[Change, ...] = ()
    actions: tuple[OrderAction, ...] = ()
    destination: Destination | None = None
    notes: tuple[str, ...] = ()
    """Wishes, names and times in the customer's words."""
    choice: tuple[Item, ...] = ()
    """Items named without a request, which may answer a question: "yang large"."""
    mentions: tuple[Item, ...] = ()
    """Every item mentioned, including in questions. Used later to resolve "it"."""
    asked: Item | None = None
    """The last item that a question was about: "masker ada? 1 box aja"."""
    wishes: tuple[str, ...] = ()
    """Sentences beside an order that may be for its note, as typed: "minta sendok"."""
    joins: bool = False
    """The message starts with "and", so it continues the previous request."""


_DISCOUNT: Final = re.compile(
    r"(?<!\S)(?:diskon|discount|potongan harga|promo|gratis|free|murahin|nego|korting|bonus)(?!\S)"
)
_REQUEST_ENDING: Final = re.compile(
    r"\b(?:dong|donk|please|pls|plis|ya|yah|deh|yuk)\W*(?:\w+\W*)?$", re.IGNORECASE
)
"""An ending that turns a name into a request: "croissant dong", "one latte please"."""
_CORRECTS: Final = re.compile(
    r"(?:(?:eh|maaf|sorry|oh|aduh|ups|oops|no|that is) )*(?:salah|keliru|ralat|koreksi|wrong)"
)
"""An announcement that the next sentence is a correction: "salah pak, saklarnya yang ganda"."""
_MIN_SIZE_IN_QUESTION: Final = 5
_EACH: Final = re.compile(
    r"\bmasing(?:2|-masing)\b|\beach\b|\b(?:satu|dua|tiga)-(?:satu|dua|tiga)\b"
    r"|\b(\d{1,2}) \1(?:\s+(?:aja|saja|ya|kak))*\s*$",
    re.IGNORECASE,
)
_SEEKS: Final = re.compile(r"(?:(?:saya|mau|lagi) )*(?:cari|tanya|cek|looking for)(?!\S)")
"""A search verb, which covers the whole list after it: "cari spion, aki, sama kampas"."""
_ALLOCATION: Final = re.compile(
    r"(?:yang )?(?:\d+|satu|dua|tiga)(?:nya)? (?:untuk|tolong|minta|for)(?!\S)"
)
"""An allocation that leaves the quantity unchanged: "celemek 3, yang 1 untuk ibu"."""
_ELSE: Final = re.compile(r"(?:kalau (?:tidak ada|habis|kosong)|if (?:not|it is gone))(?!\S).+")
_IF_THERE: Final = re.compile(
    r"\A(?:kalau|if) (?:masih |it is |there is )?(?:ada|ready|tersedia|available|one)"
    r"(?= (?:saya )?(?:mau|pesan|ambil|beli|i |\d))|\Akalau (?:tidak ada|begitu) (?:ya )?sudah\b"
)
"""An "if available" prefix. It is dropped because adding an item checks the stock anyway."""
_REFUSES: Final = re.compile(
    r"(?:(?:tidak (?:usah|jadi|perlu|mau)|jangan|batal|cancel|hapus|skip|nanti|no|remove it)"
    r"(?: (?:saja|dulu|deh))*)"
)
_REPEATS: Final = re.compile(
    r"(?:(?:oh|yah|wah|ya|lah|cuma|only) )*(?:sisa|tinggal|cuma|only)(?:nya)? \d+(?: \S+)?"
)
"""An echo of the shop's reply, which is not a question: "oh, tinggal 3?"."""
_POLICY_ACTIONS: Final = frozenset({OrderAction.ARRIVAL, OrderAction.FREE_SHIPPING})
_STAYS: Final = re.compile(r"(?<!\S)(?:tetap|biarin|biarkan|keep|stays?)(?!\S)")
"""Words that keep an item in the basket: "serumnya tetap"."""
DEAD_LINK: Final = re.compile(
    r"\b(?:link|tautan).{0,30}(?:k[ae]daluw?arsa|expire|mati|hangus|habis|ulang|baru|error)",
    re.IGNORECASE,
)
_NEGATION: Final = re.compile(r"\b(?:tidak|bukan|selain|not)\b")
_WISH: Final = re.compile(r"\b(?:minta|tolong|kasih|pakai|sertakan|jangan|with)\b")
_TWICE: Final = re.compile(r"\b(\d{1,2}) \1(?=(?: saja| ya)*$)")
"""A repeated number that means "of each": "goreng sama soto 10 10"."""


def read_purchase(message: str) -> tuple[Purchase, str]:
    """Return the purchase details and the rest of the message as typed."""
    if not message.strip():
        return Purchase(), message
    if DEAD_LINK.search(message):
        return Purchase(actions=(OrderAction.PAY,)), ""
    place, rest = destination(message)
    notes, _ = read_notes(
        message.replace(place.address, ",") if place and place.address else message
    )
    _, rest = read_notes(rest)
    parser = _PurchaseParser()
    for sentence, mark in sentences(without_last_digits(rest)):
        parser.take(sentence, mark)
    parser.share_number(message)
    actions = parser.actions
    is_all_left = not (parser.changes or actions or place or notes)
    if parser.changes or place or not is_question(message):
        notes += [time for time in read_times(message) if time not in " ".join(notes)]
    joins = bool(parser.choice) and read(message).text.split()[0] in JOINERS
    purchase = Purchase(
        tuple(parser.changes),
        tuple(dict.fromkeys(actions)),
        place,
        tuple(notes),
        tuple(parser.choice),
        tuple(parser.mentions),
        parser.asked,
        wishes=tuple(parser.wishes) if parser.changes or place else (),
        joins=joins,
    )
    return purchase, message if is_all_left else "".join(parser.left).strip(" ,")


class _PurchaseParser:
    """Accumulator for the purchase details in the sentences of one message."""

    def __init__(self) -> None:
        self.changes: list[Change] = []
        self.actions: list[OrderAction] = []
        self.choice: list[Item] = []
        self.mentions: list[Item] = []
        self.asked: Item | None = None
        self.wishes: list[str] = []
        self._has_asked = False
        self._corrects = False
        """The previous sentence announced a correction."""
        self.left: list[str] = []
        """The sentences that are not about buying, as typed."""
        self._listed: list[tuple[int, list[Item], str]] = []
        """Items named without a request, with their position in `changes` and their sentence."""

    @property
    def _is_first(self) -> bool:
        """True until an item is named; a number can then still apply to the whole basket."""
        return not (self.changes or self.choice)

    def take(self, sentence: str, mark: str) -> None:
        text = _TWICE.sub(r"\1", plain(sentence))
        raw = sentence + mark
        if _CORRECTS.fullmatch(text):
            self._corrects = True
            return
        if self._corrects and text:
            text = f"salah {text}"
            self._corrects = False
        if _REPEATS.fullmatch(text) and "?" in mark:
            return
        if self.changes and (_ELSE.match(text) or _ALLOCATION.match(text)):
            return  # ignore a second choice, and the allocation of a counted item
        text = _IF_THERE.sub("", text)
        if _REFUSES.fullmatch(text) and self.choice:
            self._decide_on_named(Kind.REMOVE)
            return
        if rest := read_keep_only(text):
            self._decide_on_named(Kind.KEEP)
            self.changes = [*map(_as_keep, self.changes), *rest]
            return
        if _STAYS.search(text):
            staying = read_items(text.split())
            if not any(item.quantity for item in staying):
                self.changes += [Change(Kind.KEEP, item) for item in staying if item.words]
                return
        mark = self._extend_question(text, mark)
        if any(pattern.search(text) for pattern in NON_PURCHASE_PATTERNS):
            self.left.append(raw)
            return
        if found := read_actions(text):
            self.actions += found
            if not _POLICY_ACTIONS.isdisjoint(found):
                self.left.append(raw)  # without an order, a shop policy answers it
            return
        is_question = "?" in mark
        discount = _DISCOUNT.search(text)
        applies_to_all = self._is_first or (not self.changes and "semua" in text.split())
        whole = read_basket_change(text) if applies_to_all and "?" not in mark else None
        changed = (
            [whole]
            if whole is not None
            else read_changes(
                text[: discount.start()] if discount else text,  # "bonus snack 1" buys no snack
                continues=bool(self.changes) and not self.left,
                is_question=is_question or asks(text, mark),
                ends_as_request=not is_question and _REQUEST_ENDING.search(sentence) is not None,
            )
        )
        is_of_named = "saja" in text.split() or any(each.kind is Kind.REPLACE for each in changed)
        if len(self.choice) == len(changed) == 1 and is_of_named:
            changed = [self._of_named(changed[0])]
        self.changes += [replace(each, source=sentence.strip()) for each in changed]
        is_question = asks(text, mark) and not changed
        named = [_sized(item) if is_question else item for item in read_items(text.split())]
        if changed or is_question or not _NEGATION.search(text):  # "aku ga suka hitam"
            self.mentions += [change.by or change.item for change in changed] or named
        is_wish = _WISH.search(text) is not None and not any(each.quantity for each in named)
        is_detail = any(each.is_known and (each.quantity or each.words[1:]) for each in named)
        if not (is_question or discount) and (is_detail or (is_wish and named)):
            self.wishes.append(sentence.strip())
        if changed:
            if discount:
                self.left.append(f" {discount[0]},")
            return
        if is_question and not any(change.is_explicit for change in self.changes):
            self.asked = next(reversed(named), self.asked)
        self.left.append(raw)
        if named := [] if is_question or discount else named_only(text):
            self.choice += named
            self._listed.append((len(self.changes), named, raw))

    def _of_named(self, change: Change) -> Change:
        """Apply a change to the item named just before: "telurnya kebanyakan, sekilo aja"."""
        [named] = self.choice
        if change.item.words or change.item.ordinal or not named.is_known:
            return change
        self.left.remove(self._listed.pop()[2])
        self.choice = []
        return replace(change, item=replace(change.item, words=named.words, is_known=True))

    def _decide_on_named(self, kind: Kind) -> None:
        """Remove or keep the items named just before: "serumnya kemahalan, gausah"."""
        self.changes += [Change(kind, item) for item in self.choice]
        for _, _, raw in self._listed:
            self.left.remove(raw)
        self.choice = []
        self._listed = []

    def _extend_question(self, text: str, mark: str) -> str:
        """Extend a question to the items after it. Return the sentence's effective end mark."""
        words = text.split()
        if self._has_asked and words and (words[0] in JOINERS or words[-1] in ("juga", "too")):
            mark = f"{mark}?"
        names_more = self._has_asked and bool(named_only(text))
        names_more = names_more and not any(map(str.isdigit, text))
        self._has_asked = asks(text, mark) or _SEEKS.match(text) is not None or names_more
        return mark

    def share_number(self, message: str) -> None:
        """Order the uncounted items of a list too, and apply an "of each" quantity to all."""
        kinds = {change.kind for change in self.changes}
        is_order = self.changes or (len(self.choice) > 1 and _EACH.search(message))
        if not is_order or not kinds <= {Kind.ADD, Kind.SET}:
            return
        kind = Kind.SET if Kind.SET in kinds else Kind.ADD
        for at, named, raw in reversed(self._listed):
            self.changes[at:at] = [Change(kind, item, is_explicit=False) for item in named]
            self.left.remove(raw)
        self.choice = []
        if _EACH.search(message):
            each = self.changes[-1].item.quantity or shared_quantity(plain(message).split())[0]
            if self.changes[-1].item.is_bare_number and len(self.changes) > 1:
                self.changes.pop()  # "…, two of each"
            self.changes = [
                replace(_counted(each_one, each), kind=kind) for each_one in self.changes
            ]


def _as_keep(change: Change) -> Change:
    """Turn an uncounted addition into a keep: "bedak sama kapas aja, yang lain batal"."""
    is_counted = change.kind is not Kind.ADD or change.item.quantity is not None
    return change if is_counted else replace(change, kind=Kind.KEEP)


def _sized(item: Item) -> Item:
    """Drop the quantity in a question. A large one is a size: "botol susu 240 berapa?"."""
    if item.quantity is None or item.quantity < _MIN_SIZE_IN_QUESTION:
        return replace(item, quantity=None)
    return replace(item, quantity=None, sizes=(*item.sizes, str(item.quantity)))


def _counted(change: Change, each: float | None) -> Change:
    return replace(change, item=replace(change.item, quantity=change.item.quantity or each))
