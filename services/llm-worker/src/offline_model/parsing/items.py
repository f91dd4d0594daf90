"""Parsing of the items that a customer names: product, variant and quantity."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from offline_model.parsing.quantities import (
    All,
    Beside,
    Count,
    Piece,
    Place,
    Size,
    pieces,
)
from offline_model.parsing.words import (
    BUYING,
    COLOURS,
    COUNTERS,
    EXTREMES,
    FILLER,
    FITS,
    FLAVOURS,
    JOINERS,
    MODIFIERS,
    ORDINALS,
    SIZES,
    SMALL_TALK,
)

_SIDES = frozenset(("depan", "belakang", "dalam", "luar", "atas", "bawah", "kiri", "kanan"))
"""Position words, which are part of the name when they follow it: "ban dalam"."""
_ATTRIBUTE = {
    word: number
    for number, kinds in enumerate(
        (COLOURS, FITS, _SIDES, frozenset(("panas", "hot", "dingin", "es", "iced")))
    )
    for word in kinds
}
"""The attribute of each variant word. "Putih" after "hitam" replaces the colour."""
_POSSESSIVES = ("nya", "ku", "mu")
"""Possessive suffixes: "temenku" is small talk because "temen" is."""
_MAX_UNSUFFIXED_LENGTH = 6
"""Words up to this length keep a final "ku" or "mu": "bangku" is a bench."""
_WHICH = "yang"
_PLAIN = "biasa"
"""A variant after "yang", and small talk elsewhere."""
_REST = frozenset({"sisanya", "selebihnya", "rest"})
_HOW_MUCH = "berapa"
"""Ends an item: "yang kecil berapa yang besar berapa" asks about two."""
_REASONS = frozenset(
    ("untuk", "for", "karena", "soalnya", "takut", "biar", "supaya", "because", "since")
)
"""Words that introduce a recipient or a reason: "2 donat untuk anak-anak"."""
LETTERED = frozenset({"vitamin", "type", "tipe", "seri", "omega", "kelas", "paket"})
"""Words followed by a letter that is part of the name: "vitamin c"."""
_COLLOQUIAL_VERB = re.compile(r"(?!nyamuk|nyonya)n[gy][aeiou]\w{2}")
"""Colloquial verbs such as "nunggu" and "ngasih", which are not product names."""
_TIME_OR_MONEY = re.compile(r"\d+(?:an|rb|ribu|jt)")
"""Approximate times and amounts of money: "jam 9an", "150rb"."""
_LETTER = re.compile(r"[^\W\d_]")
_NEVER_NAMES = (
    (FILLER | BUYING | SMALL_TALK)
    - EXTREMES
    - {"pertama"}
    - (COUNTERS - {"warna", "pcs", "pc", "item", "items", "of"})
)
"""Small talk and shopping words. A unit such as "kotak" can be a name if no number precedes it."""


@dataclass(frozen=True, slots=True)
class Item:
    """An item as the customer described it. Without words it refers to the current topic."""

    words: tuple[str, ...] = ()
    sizes: tuple[str, ...] = ()
    quantity: int | None = None
    counter: str = ""
    """The counting unit: "2 botol" may select a variant that is sold by the bottle."""
    is_known: bool = False
    """The item was mentioned before, as the suffix in "croissantnya" shows."""
    ordinal: int | None = None
    """The position in a list that was shown, from 1; -1 is the last."""
    beside: tuple[str, ...] = field(default=(), compare=False)
    """Adjacent stop words, which distinguish "buku tulis" from other books."""
    several: int = 0
    """The number of earlier items referred to together: 2 for "keduanya"."""
    is_rest: bool = False
    """The quantity is the remainder: "2 hitam, sisanya putih"."""

    @property
    def is_named(self) -> bool:
        return bool(self.words or self.ordinal)

    @property
    def is_bare_number(self) -> bool:
        return self.quantity is not None and not (self.is_named or self.sizes or self.several)

    @property
    def query(self) -> str:
        """The search query. Sizes are left out because they only select a variant."""
        return " ".join(self.words)


def read_items(words: Sequence[str]) -> tuple[Item, ...]:
    """Parse items. "2 arabika 200g sama croissant" and "arabika 2 croissant 1" have two each."""
    each, words = of_each(words)
    found = [item for part in _parts(words) for item in _items(part) if item != Item()]
    leads = next((word for word in words if word == _WHICH or may_name(word)), "")
    if leads == _WHICH and all(len(item.words) < 2 for item in found):
        return tuple(replace(item, quantity=item.quantity or each) for item in found)
    if not each:
        found = [kind for item in found for kind in _split_sides(item)]
        return tuple(_inherit_names(found))
    kinds = (kind for item in map(_by_size, found) for kind in _split_variants(item))
    return tuple(
        replace(item, quantity=item.quantity or each) for item in _inherit_names(tuple(kinds))
    )


def _by_size(item: Item) -> Item:
    """Treat the item's number as a size, as in "40 sama 42, satu-satu"."""
    sizes = () if item.quantity is None else (str(item.quantity),)
    return replace(item, sizes=(*item.sizes, *sizes), quantity=None)


def _split_variants(item: Item) -> Iterator[Item]:
    """Split an item with two values of one attribute: "kampas rem depan belakang"."""
    classes = [_ATTRIBUTE.get(word) for word in item.words]
    twice = next((each for each in classes if each is not None and classes.count(each) > 1), None)
    if twice is None:
        yield item
        return
    for kind in (word for word in item.words if _ATTRIBUTE.get(word) == twice):
        words = (word for word in item.words if word == kind or _ATTRIBUTE.get(word) != twice)
        yield replace(item, words=tuple(words))


def _split_sides(item: Item) -> Iterator[Item]:
    """Split an item that names two positions, such as front and back."""
    return _split_variants(item) if len(_SIDES.intersection(item.words)) > 1 else iter((item,))


def of_each(words: Sequence[str]) -> tuple[int | None, Sequence[str]]:
    """Extract a quantity for all items ("masing-masing 2"). Return it and the other words."""
    for at, word in enumerate(words):
        if word not in ("masing-masing", "each", "@"):
            continue
        for place in (at + 1, at - 1):
            [*read] = pieces(words[place : place + 1]) if place >= 0 else []
            if read and isinstance(read[0], Count):
                counter = at + 2 if place == at + 1 and words[at + 2 : at + 3] else -1
                gone = {at, place} | ({counter} if words[counter] in COUNTERS else set())
                remaining = [each for here, each in enumerate(words) if here not in gone]
                return read[0].number, remaining
    return None, words


def only_kinds(item: Item) -> Item:
    """Return the item's variant words and sizes, without its name."""
    return Item(words=tuple(filter(tells_kind, item.words)), sizes=item.sizes)


def tells_kind(word: str) -> bool:
    """Check whether a word describes a variant rather than a product: "large", "hitam"."""
    return word in MODIFIERS or word in SIZES


def _inherit_names(items: Sequence[Item]) -> Iterator[Item]:
    """Carry a name over to items that give only a variant: "kaos M hitam 1, putih 1"."""
    last = Item()
    for item in items:
        is_kind = all(
            tells_kind(each) or each in _SIDES for each in item.words
        ) and FLAVOURS.isdisjoint(item.words)
        if last.words and item.words and is_kind:
            new = {_ATTRIBUTE.get(word) for word in item.words}
            remaining = tuple(word for word in last.words if _ATTRIBUTE.get(word, word) not in new)
            item = replace(item, words=(*remaining, *item.words), sizes=item.sizes or last.sizes)
        elif last.words and item.sizes and not item.words:  # "flashdisk 32 GB 2, 64 GB 1"
            item = replace(item, words=last.words)
        last = item
        yield item


def _parts(words: Sequence[str]) -> Iterator[list[Piece]]:
    part: list[Piece] = []
    last: Piece | None = None  # of the part before
    is_reason = False
    before: Piece = ""
    for piece in pieces(words):
        # "yang untuk kulit kering" is an item
        begins_reason = piece in _REASONS and before != _WHICH
        is_reason = begins_reason or (is_reason and isinstance(piece, str) and piece != _WHICH)
        before = piece
        if piece in JOINERS or piece in _REST or (piece == _HOW_MUCH and part):
            last = part[-1] if part else None
            yield part
            part, is_reason = [piece] if piece in _REST else [], False
        elif is_reason:
            part += [Beside(piece)] if part and isinstance(piece, str) else []
        elif (
            not isinstance(piece, str)
            or piece == _WHICH
            or may_name(piece)
            or (piece == _PLAIN and part[-1:] == [_WHICH])
            or (piece in _SIDES and (_ends_in_name(part) or (not part and last in _SIDES)))
        ):
            part.append(piece)
        elif part and part[-1] in LETTERED and len(str(piece)) == 1:
            part[-1] = f"{part[-1]} {piece}"  # "vitamin c"
        elif part:
            part.append(Beside(piece))
    yield part


def _ends_in_name(part: Sequence[Piece]) -> bool:
    return bool(part) and isinstance(part[-1], str) and part[-1] != _WHICH


def may_name(word: str) -> bool:
    """Check whether a word can be part of a product name."""
    if _COLLOQUIAL_VERB.match(word) or _TIME_OR_MONEY.fullmatch(word):
        return False
    stems = (word.removesuffix(end) for end in _POSSESSIVES if end == "nya" or len(word) > _MAX_UNSUFFIXED_LENGTH)
    is_small_talk = not {word, *stems}.isdisjoint(_NEVER_NAMES)
    return (
        not is_small_talk and (len(word) > 1 or word in "sml") and _LETTER.search(word) is not None
    )


def _items(part: Sequence[Piece]) -> Iterator[Item]:
    """Split tokens into items. The first token shows if quantities precede or follow names."""
    if any(isinstance(piece, Count) and not piece.spelled for piece in part):
        part = [
            piece.spelled if isinstance(piece, Count) and _is_in_name(part, at) else piece
            for at, piece in enumerate(part)
        ]
    if part and part[0] in _REST:
        yield from (replace(item, is_rest=True) for item in _items(part[1:]) if item != Item())
        return
    part = part[1:] if part[:1] == [_WHICH] else part
    if split := _counted_variants(part):
        yield from split
        return
    number_leads = bool(part) and isinstance(part[0], Count)
    weight_leads = bool(part) and _is_weight(part[0])
    item = Item()
    for at, piece in enumerate(part):
        if isinstance(piece, Count):
            if item.quantity is not None and _is_variant_number(part, at):  # "2 box yang dua sisi"
                item = replace(item, sizes=(*item.sizes, str(piece.number)))
                continue
            if item.is_bare_number and not item.counter:  # "42 satu" is one in size 42
                item = replace(item, sizes=(str(item.quantity),), quantity=piece.number)
                continue
            if number_leads and item != Item():
                yield item
                item = Item()
            if item.quantity is not None and item.words:  # "buku tulis 38 lembar 10"
                item = replace(item, sizes=(*item.sizes, str(item.quantity)))
            item = replace(item, quantity=piece.number, counter=piece.counter)
            continue
        if isinstance(piece, Beside):
            item = _with_token(item, piece)
            continue
        is_weighed = _is_weight(piece) if weight_leads else _is_weighed(item)
        is_closed = item.quantity is not None or (is_weighed and bool(item.words))
        if not number_leads and is_closed and not _describes(part[at:]):
            yield item
            item = Item()
        item = item if piece == _WHICH else _with_token(item, piece)
    yield item


def _counted_variants(part: Sequence[Piece]) -> list[Item]:
    """Parse one product in several counted variants: "kaosnya 1 hitam 1 putih"."""
    first = next((at for at, piece in enumerate(part) if isinstance(piece, Count)), 0)
    name, rest = part[:first], [each for each in part[first:] if not isinstance(each, Beside)]
    pairs = list(zip(rest[::2], rest[1::2], strict=False))
    if not name or len(pairs) < 2 or len(rest) % 2:
        return []
    found = []
    for count, kind in pairs:
        if not (isinstance(count, Count) and isinstance(kind, str) and tells_kind(bare(kind))):
            return []
        item = Item(quantity=count.number, counter=count.counter)
        for piece in (*name, kind):
            item = item if piece == _WHICH or isinstance(piece, Count) else _with_token(item, piece)
        found.append(item)
    return found


def _is_weight(piece: Piece) -> bool:
    return isinstance(piece, Size) and piece.text.endswith(("kg", "ons"))


def _is_weighed(item: Item) -> bool:
    """Check whether the item ends with a weight, which acts as its quantity: "apel sekilo"."""
    return bool(item.words and item.sizes) and item.sizes[-1].endswith(("kg", "ons"))


def _is_in_name(part: Sequence[Piece], at: int) -> bool:
    """Check whether a spelled-out number is part of a name, as in "segi empat 10"."""
    piece, before = part[at], part[at - 1] if at else _WHICH
    return (
        isinstance(piece, Count)
        and bool(piece.spelled)
        and isinstance(before, str)
        and before != _WHICH
    )


def _is_variant_number(part: Sequence[Piece], at: int) -> bool:
    """Check whether a number after "yang" describes a variant, as in "yang dua sisi"."""
    following = part[at + 1] if at + 1 < len(part) else _WHICH
    is_name = isinstance(following, str) and following != _WHICH and not tells_kind(following)
    return at > 0 and part[at - 1] == _WHICH and is_name


def _describes(rest: Sequence[Piece]) -> bool:
    """Check whether the tokens after a quantity give its variant: "cappuccino 2 yang large"."""
    if any(isinstance(piece, Count) for piece in rest):
        return False
    words = [piece for piece in rest if isinstance(piece, str) and piece != _WHICH]
    return rest[0] == _WHICH or all(map(tells_kind, words))


def _with_token(item: Item, piece: Size | Place | All | Beside | str) -> Item:
    if isinstance(piece, Beside):
        return replace(item, beside=(*item.beside, piece.word))
    if isinstance(piece, All):
        return replace(item, several=piece.number)
    if isinstance(piece, Place):
        return replace(item, ordinal=piece.number)
    if isinstance(piece, Size):
        return replace(item, sizes=(*item.sizes, piece.text))
    if piece in ORDINALS:
        return replace(item, ordinal=ORDINALS[piece])
    is_known = item.is_known or bare(piece) != piece
    return replace(item, words=(*item.words, bare(piece)), is_known=is_known)


def bare(word: str) -> str:
    """Strip the suffix "-nya": "croissantnya" becomes "croissant"."""
    return word.removesuffix("nya") if len(word) > 5 else word
