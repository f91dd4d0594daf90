"""Parsing of the items that a customer wants to buy: product, variant and quantity."""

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
"""Behind a thing they belong to its name: "ban dalam"."""
_CLASS = {
    word: number
    for number, kinds in enumerate(
        (COLOURS, FITS, _SIDES, frozenset(("panas", "hot", "dingin", "es", "iced")))
    )
    for word in kinds
}
"""Of one class a thing has one: who says "putih" after "hitam" means another colour."""
_WHOSE = ("nya", "ku", "mu")
"""Ends that say whose something is: "temenku" is small talk as "temen" is."""
_LEAST_OWN = 6
"""Letters of a word that ends so; "bangku" is a bench."""
_WHICH = "yang"
_PLAIN = "biasa"
"""A kind after "yang", and small talk elsewhere."""
_REST = frozenset({"sisanya", "selebihnya", "rest"})
_HOW_MUCH = "berapa"
"""It ends a thing: "yang kecil berapa yang besar berapa" asks of two."""
_REASONS = frozenset(
    ("untuk", "for", "karena", "soalnya", "takut", "biar", "supaya", "because", "since")
)
"""What follows says for whom or why: "2 donat untuk anak-anak"."""
LETTERED = frozenset({"vitamin", "type", "tipe", "seri", "omega", "kelas", "paket"})
"""A single letter belongs to these."""
_DOING = re.compile(r"(?!nyamuk|nyonya)n[gy][aeiou]\w{2}")
""""Nunggu" is done and not sold, and so is "ngasih"."""
_ABOUT = re.compile(r"\d+(?:an|rb|ribu|jt)")
""""Jam 9an" is about nine, and "150rb" is money."""
_LETTER = re.compile(r"[^\W\d_]")
_NEVER_NAMES = (
    (FILLER | BUYING | SMALL_TALK)
    - EXTREMES
    - {"pertama"}
    - (COUNTERS - {"warna", "pcs", "pc", "item", "items", "of"})
)
"""Small talk, and what is done with things. A counter that follows no number is a name: "kotak"."""


@dataclass(frozen=True, slots=True)
class Item:
    """An item in the customer's words. Without words it refers to the previous topic."""

    words: tuple[str, ...] = ()
    sizes: tuple[str, ...] = ()
    quantity: int | None = None
    counter: str = ""
    """What is counted: "2 botol" may mean a size that is sold by the bottle."""
    is_known: bool = False
    """"Croissantnya": the one that was spoken of, not another one."""
    ordinal: int | None = None
    """Its place in a list that was shown, from 1; -1 is the last."""
    beside: tuple[str, ...] = field(default=(), compare=False)
    """Small talk next to its words; it tells "buku tulis" from other books."""
    several: int = 0
    """So many of the things that were spoken of: "keduanya"."""
    is_rest: bool = False
    """As many as are still lacking: "2 hitam, sisanya putih"."""

    @property
    def is_named(self) -> bool:
        return bool(self.words or self.ordinal)

    @property
    def is_bare_number(self) -> bool:
        """Whether it only says how many."""
        return self.quantity is not None and not (self.is_named or self.sizes or self.several)

    @property
    def query(self) -> str:
        """What the catalogue is asked for; sizes refine and do not find."""
        return " ".join(self.words)


def read_items(words: Sequence[str]) -> tuple[Item, ...]:
    """ "2 arabika 200g sama croissant" and "arabika 2 croissant 1" are two items each."""
    each, words = of_each(words)
    found = [item for part in _parts(words) for item in _items(part) if item != Item()]
    leads = next((word for word in words if word == _WHICH or may_name(word)), "")
    if leads == _WHICH and all(len(item.words) < 2 for item in found):
        return tuple(replace(item, quantity=item.quantity or each) for item in found)
    if not each:
        found = [kind for item in found for kind in _sides_apart(item)]
        return tuple(_of_the_same(found))
    kinds = (kind for item in map(_by_size, found) for kind in _kinds_apart(item))
    return tuple(
        replace(item, quantity=item.quantity or each) for item in _of_the_same(tuple(kinds))
    )


def _by_size(item: Item) -> Item:
    """ "40 sama 42, satu-satu": what is counted apart has its sizes in numbers."""
    sizes = () if item.quantity is None else (str(item.quantity),)
    return replace(item, sizes=(*item.sizes, *sizes), quantity=None)


def _kinds_apart(item: Item) -> Iterator[Item]:
    """ "Kampas rem depan belakang", one of each, are two things."""
    classes = [_CLASS.get(word) for word in item.words]
    twice = next((each for each in classes if each is not None and classes.count(each) > 1), None)
    if twice is None:
        yield item
        return
    for kind in (word for word in item.words if _CLASS.get(word) == twice):
        words = (word for word in item.words if word == kind or _CLASS.get(word) != twice)
        yield replace(item, words=tuple(words))


def _sides_apart(item: Item) -> Iterator[Item]:
    """Nothing is for the front and the back at once, so "kampas rem depan belakang" is two."""
    return _kinds_apart(item) if len(_SIDES.intersection(item.words)) > 1 else iter((item,))


def of_each(words: Sequence[str]) -> tuple[int | None, Sequence[str]]:
    """ "Donat sama roti masing-masing 2": the number that holds for all, and the other words."""
    for at, word in enumerate(words):
        if word not in ("masing-masing", "each", "@"):
            continue
        for place in (at + 1, at - 1):
            [*read] = pieces(words[place : place + 1]) if place >= 0 else []
            if read and isinstance(read[0], Count):
                counter = at + 2 if place == at + 1 and words[at + 2 : at + 3] else -1
                gone = {at, place} | ({counter} if words[counter] in COUNTERS else set())
                kept = [each for here, each in enumerate(words) if here not in gone]
                return read[0].number, kept
    return None, words


def only_kinds(item: Item) -> Item:
    """What an item says of its kind, without its name."""
    return Item(words=tuple(filter(tells_kind, item.words)), sizes=item.sizes)


def tells_kind(word: str) -> bool:
    """Whether a word tells kinds of one thing apart and names none: "large", "hitam"."""
    return word in MODIFIERS or word in SIZES


def _of_the_same(items: Sequence[Item]) -> Iterator[Item]:
    """ "Kaos M hitam 1, putih 1": the second is the same thing in another kind."""
    last = Item()
    for item in items:
        is_kind = all(
            tells_kind(each) or each in _SIDES for each in item.words
        ) and FLAVOURS.isdisjoint(item.words)
        if last.words and item.words and is_kind:
            new = {_CLASS.get(word) for word in item.words}
            kept = tuple(word for word in last.words if _CLASS.get(word, word) not in new)
            item = replace(item, words=(*kept, *item.words), sizes=item.sizes or last.sizes)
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
        begins_reason = piece in _REASONS and before != _WHICH  # "yang untuk kulit kering" is one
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
    """Whether a word can be a part of a product's name."""
    if _DOING.match(word) or _ABOUT.fullmatch(word):
        return False
    stems = (word.removesuffix(end) for end in _WHOSE if end == "nya" or len(word) > _LEAST_OWN)
    is_small_talk = not {word, *stems}.isdisjoint(_NEVER_NAMES)
    return (
        not is_small_talk and (len(word) > 1 or word in "sml") and _LETTER.search(word) is not None
    )


def _items(part: Sequence[Piece]) -> Iterator[Item]:
    """The number stands before each thing or behind each: the first piece tells."""
    if any(isinstance(piece, Count) and not piece.spelled for piece in part):
        part = [
            piece.spelled if isinstance(piece, Count) and _is_in_name(part, at) else piece
            for at, piece in enumerate(part)
        ]
    if part and part[0] in _REST:
        yield from (replace(item, is_rest=True) for item in _items(part[1:]) if item != Item())
        return
    part = part[1:] if part[:1] == [_WHICH] else part
    if split := _over_kinds(part):
        yield from split
        return
    number_leads = bool(part) and isinstance(part[0], Count)
    weight_leads = bool(part) and _is_weight(part[0])
    item = Item()
    for at, piece in enumerate(part):
        if isinstance(piece, Count):
            if item.quantity is not None and _tells_which(part, at):  # "2 box yang dua sisi"
                item = replace(item, sizes=(*item.sizes, str(piece.number)))
                continue
            if item.is_bare_number and not item.counter:  # "42 satu" is one in forty-two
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
            item = _with(item, piece)
            continue
        is_weighed = _is_weight(piece) if weight_leads else _is_weighed(item)
        is_closed = item.quantity is not None or (is_weighed and bool(item.words))
        if not number_leads and is_closed and not _describes(part[at:]):
            yield item
            item = Item()
        item = item if piece == _WHICH else _with(item, piece)
    yield item


def _over_kinds(part: Sequence[Piece]) -> list[Item]:
    """ "Kaosnya 1 hitam 1 putih": one thing in several kinds, with the number before each."""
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
            item = item if piece == _WHICH or isinstance(piece, Count) else _with(item, piece)
        found.append(item)
    return found


def _is_weight(piece: Piece) -> bool:
    return isinstance(piece, Size) and piece.text.endswith(("kg", "ons"))


def _is_weighed(item: Item) -> bool:
    """ "Apel sekilo jeruk 2 kilo": a weight counts as a number does."""
    return bool(item.words and item.sizes) and item.sizes[-1].endswith(("kg", "ons"))


def _is_in_name(part: Sequence[Piece], at: int) -> bool:
    """Whether a number in words belongs to a name, as in "segi empat 10"."""
    piece, before = part[at], part[at - 1] if at else _WHICH
    return (
        isinstance(piece, Count)
        and bool(piece.spelled)
        and isinstance(before, str)
        and before != _WHICH
    )


def _tells_which(part: Sequence[Piece], at: int) -> bool:
    """Whether a number behind "yang" belongs to what follows, as in "yang dua sisi"."""
    following = part[at + 1] if at + 1 < len(part) else _WHICH
    is_name = isinstance(following, str) and following != _WHICH and not tells_kind(following)
    return at > 0 and part[at - 1] == _WHICH and is_name


def _describes(rest: Sequence[Piece]) -> bool:
    """Whether what follows a counted thing tells its kind: "cappuccino 2 yang large". With a number
    of its own it is another one: "kaos hitam 2 putih 1"."""
    if any(isinstance(piece, Count) for piece in rest):
        return False
    words = [piece for piece in rest if isinstance(piece, str) and piece != _WHICH]
    return rest[0] == _WHICH or all(map(tells_kind, words))


def _with(item: Item, piece: Size | Place | All | Beside | str) -> Item:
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
    """ "croissantnya" is a croissant."""
    return word.removesuffix("nya") if len(word) > 5 else word
