"""Parsing of the items that a customer names: product, variant and quantity."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from offline_model.parsing import lexicon, quantities

_SIDES = frozenset(("depan", "belakang", "dalam", "luar", "atas", "bawah", "kiri", "kanan"))
"""Position words, which are part of the name when they follow it: "ban dalam"."""
_ATTRIBUTE = {
    word: number
    for number, kinds in enumerate(
        (
            lexicon.COLOURS,
            lexicon.SIZE_WORDS,
            _SIDES,
            frozenset(("panas", "hot", "dingin", "es", "iced")),
        )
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
    (lexicon.FILLER | lexicon.BUYING | lexicon.SMALL_TALK)
    - lexicon.EXTREMES
    - {"pertama"}
    - (lexicon.COUNTERS - {"warna", "pcs", "pc", "item", "items", "of"})
)
"""Small talk and shopping words. A unit such as "kotak" can be a name if no number precedes it."""


@dataclass(frozen=True, slots=True)
class Item:
    """An item as the customer described it. Without words it refers to the current topic."""

    words: tuple[str, ...] = ()
    sizes: tuple[str, ...] = ()
    quantity: float | None = None
    counter: str = ""
    """The counting unit: "2 botol" may select a variant that is sold by the bottle."""
    is_known: bool = False
    """The item was mentioned before, as the suffix in "croissantnya" shows."""
    ordinal: int | None = None
    """The position in a list that was shown, from 1; -1 is the last."""
    beside: tuple[str, ...] = field(default=(), compare=False)
    """Adjacent stop words, which distinguish "buku tulis" from other books."""
    inherited: tuple[str, ...] = field(default=(), compare=False)
    """The words taken over from the item before, which yield to the item's own."""
    chosen: tuple[str, ...] = field(default=(), compare=False)
    """The answer to a numbered question: the product's name and its variant's values."""

    @property
    def is_named(self) -> bool:
        return bool(self.words or self.ordinal)

    @property
    def is_bare_number(self) -> bool:
        return self.quantity is not None and not (self.is_named or self.sizes)

    @property
    def query(self) -> str:
        """The search query. Sizes are left out because they only select a variant."""
        return " ".join(self.words)


def read_items(words: Sequence[str]) -> tuple[Item, ...]:
    """Parse items. "2 arabika 200g sama croissant" and "arabika 2 croissant 1" have two each."""
    each, words = shared_quantity(words)
    found = [item for part in _parts(words) for item in _items(part) if item != Item()]
    leads = next((word for word in words if word == _WHICH or may_name(word)), "")
    if leads == _WHICH and all(len(item.words) < 2 for item in found):
        return tuple(replace(item, quantity=item.quantity or each) for item in found)
    if not each:
        return tuple(_inherit_names(found))
    kinds = (kind for item in map(_by_size, found) for kind in _split_variants(item))
    return tuple(
        replace(item, quantity=item.quantity or each) for item in _inherit_names(tuple(kinds))
    )


def items_in(text: str) -> list[Item]:
    return list(read_items(text.split()))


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


def shared_quantity(words: Sequence[str]) -> tuple[int | None, Sequence[str]]:
    """Extract a quantity for all items ("masing-masing 2"). Return it and the other words."""
    for at, word in enumerate(words):
        if word not in ("masing-masing", "each", "@"):
            continue
        for place in (at + 1, at - 1):
            [*read] = quantities.tokenise(words[place : place + 1]) if place >= 0 else []
            if read and isinstance(read[0], quantities.Count):
                counter = at + 2 if place == at + 1 and words[at + 2 : at + 3] else -1
                consumed = {at, place} | (
                    {counter} if words[counter] in lexicon.COUNTERS else set()
                )
                remaining = [each for index, each in enumerate(words) if index not in consumed]
                return read[0].number, remaining
    return None, words


def variant_part(item: Item) -> Item:
    """Return the item's variant words and sizes, without its name."""
    return Item(words=tuple(filter(is_variant_word, item.words)), sizes=item.sizes)


def is_variant_word(word: str) -> bool:
    """Check whether a word describes a variant rather than a product: "large", "hitam"."""
    return word in lexicon.MODIFIERS or word in lexicon.VARIANT_WORDS


def _inherit_names(items: Sequence[Item]) -> Iterator[Item]:
    """Carry a name over to items that give only a variant: "kaos M hitam 1, putih 1"."""
    last = Item()
    for item in items:
        is_kind = all(
            is_variant_word(each) or each in _SIDES for each in item.words
        ) and lexicon.FLAVOURS.isdisjoint(item.words)
        if last.words and item.words and is_kind:
            new = {_ATTRIBUTE.get(word) for word in item.words}
            remaining = tuple(word for word in last.words if _ATTRIBUTE.get(word, word) not in new)
            item = replace(
                item,
                words=(*remaining, *item.words),
                sizes=item.sizes or last.sizes,
                inherited=remaining,
            )
        elif last.words and item.sizes and not item.words:  # "flashdisk 32 GB 2, 64 GB 1"
            item = replace(item, words=last.words)
        last = item
        yield item


def _parts(words: Sequence[str]) -> Iterator[list[quantities.Token]]:
    part: list[quantities.Token] = []
    is_reason = False
    before: quantities.Token = ""
    for token in quantities.tokenise(words):
        # "yang untuk kulit kering" is an item
        begins_reason = token in _REASONS and before != _WHICH
        is_reason = begins_reason or (is_reason and isinstance(token, str) and token != _WHICH)
        before = token
        if token in lexicon.JOINERS or token in ("tapi", "but") or (token == _HOW_MUCH and part):
            yield part
            part = []
            is_reason = False
        elif is_reason:
            part += [quantities.StopWord(token)] if part and isinstance(token, str) else []
        elif (
            not isinstance(token, str)
            or token == _WHICH
            or may_name(token)
            or (token == _PLAIN and part[-1:] == [_WHICH])
            or (token in _SIDES and (_ends_in_name(part)))
        ):
            part.append(token)
        elif part and part[-1] in LETTERED and len(str(token)) == 1:
            part[-1] = f"{part[-1]} {token}"  # "vitamin c"
        elif part:
            part.append(quantities.StopWord(token))
    yield part


def _ends_in_name(part: Sequence[quantities.Token]) -> bool:
    return bool(part) and isinstance(part[-1], str) and part[-1] != _WHICH


def may_name(word: str) -> bool:
    """Check whether a word can be part of a product name."""
    if _COLLOQUIAL_VERB.match(word) or _TIME_OR_MONEY.fullmatch(word):
        return False
    stems = (
        word.removesuffix(end)
        for end in _POSSESSIVES
        if end == "nya" or len(word) > _MAX_UNSUFFIXED_LENGTH
    )
    is_small_talk = not {word, *stems}.isdisjoint(_NEVER_NAMES)
    return (
        not is_small_talk and (len(word) > 1 or word in "sml") and _LETTER.search(word) is not None
    )


def _items(part: Sequence[quantities.Token]) -> Iterator[Item]:
    """Split tokens into items. The first token shows if quantities precede or follow names."""
    if any(isinstance(token, quantities.Count) and not token.spelled for token in part):
        part = [
            token.spelled
            if isinstance(token, quantities.Count) and _is_in_name(part, at)
            else token
            for at, token in enumerate(part)
        ]
    part = part[1:] if part[:1] == [_WHICH] else part
    if split := _counted_variants(part):
        yield from split
        return
    number_leads = bool(part) and isinstance(part[0], quantities.Count)
    weight_leads = bool(part) and _is_weight(part[0])
    item = Item()
    for at, token in enumerate(part):
        if isinstance(token, quantities.Count):
            # "2 box yang dua sisi", "5 besi 10"
            is_size = _is_variant_number(part, at) or (number_leads and _ends_name(part, at))
            if item.quantity is not None and is_size:
                item = replace(item, sizes=(*item.sizes, str(token.number)))
                continue
            if item.is_bare_number and not item.counter:  # "42 satu" is one in size 42
                item = replace(item, sizes=(str(item.quantity),), quantity=token.number)
                continue
            number_leads = number_leads or (bool(item.words) and _counts_next(part, at))
            if number_leads and item != Item():
                yield item
                item = Item()
            if item.quantity is not None and item.words:  # "buku tulis 38 lembar 10"
                item = replace(item, sizes=(*item.sizes, str(item.quantity)))
            item = replace(item, quantity=token.number, counter=token.counter)
            continue
        if isinstance(token, quantities.StopWord):
            item = _with_token(item, token)
            continue
        is_weighed = _is_weight(token) if weight_leads else _is_weighed(item)
        is_closed = item.quantity is not None or (is_weighed and bool(item.words))
        if not number_leads and is_closed and not _describes(part[at:]):
            yield item
            item = Item()
        item = item if token == _WHICH else _with_token(item, token)
    yield item


def _counted_variants(part: Sequence[quantities.Token]) -> list[Item]:
    """Parse one product in several counted variants: "kaosnya 1 hitam 1 putih"."""
    first = next((at for at, token in enumerate(part) if isinstance(token, quantities.Count)), 0)
    name = part[:first]
    rest = [each for each in part[first:] if not isinstance(each, quantities.StopWord)]
    pairs = list(zip(rest[::2], rest[1::2], strict=False))
    if not name or len(pairs) < 2 or len(rest) % 2:
        return []
    found = []
    for count, kind in pairs:
        if not (
            isinstance(count, quantities.Count)
            and isinstance(kind, str)
            and is_variant_word(bare(kind))
        ):
            return []
        item = Item(quantity=count.number, counter=count.counter)
        for token in (*name, kind):
            item = (
                item
                if token == _WHICH or isinstance(token, quantities.Count)
                else _with_token(item, token)
            )
        found.append(item)
    return found


def _counts_next(part: Sequence[quantities.Token], at: int) -> bool:
    """Check for the quantity of a second item after a weight: "250 gram granola 2 croissant"."""
    first = part[0]
    rest = part[at + 1 :]
    names = [each for each in rest if isinstance(each, str) and not is_variant_word(each)]
    is_last = not any(isinstance(each, quantities.Count) for each in rest)
    weight_leads = isinstance(first, quantities.Size) and first.text.endswith("g")
    return weight_leads and is_last and bool(names) and _WHICH not in names


def _is_weight(token: quantities.Token) -> bool:
    return isinstance(token, quantities.Size) and token.text.endswith(("kg", "ons"))


def _is_weighed(item: Item) -> bool:
    """Check whether the item ends with a weight, which acts as its quantity: "apel sekilo"."""
    return bool(item.words and item.sizes) and item.sizes[-1].endswith(("kg", "ons"))


def _is_in_name(part: Sequence[quantities.Token], at: int) -> bool:
    """Check whether a spelled-out number is part of a name, as in "segi empat 10"."""
    token = part[at]
    before = part[at - 1] if at else _WHICH
    return (
        isinstance(token, quantities.Count)
        and bool(token.spelled)
        and isinstance(before, str)
        and before != _WHICH
    )


def _is_variant_number(part: Sequence[quantities.Token], at: int) -> bool:
    """Check whether a number after "yang" describes a variant, as in "yang dua sisi"."""
    following = part[at + 1] if at + 1 < len(part) else _WHICH
    is_name = isinstance(following, str) and following != _WHICH and not is_variant_word(following)
    return at > 0 and part[at - 1] == _WHICH and is_name


def _ends_name(part: Sequence[quantities.Token], at: int) -> bool:
    """Check whether a number without a unit follows a name and has nothing to count."""
    token = part[at]
    is_plain = isinstance(token, quantities.Count) and not token.counter
    is_last = all(isinstance(each, quantities.StopWord) for each in part[at + 1 :])
    return is_plain and is_last and _ends_in_name(part[:at])


def _describes(rest: Sequence[quantities.Token]) -> bool:
    """Check whether the tokens after a quantity give its variant: "cappuccino 2 yang large"."""
    if any(isinstance(token, quantities.Count) for token in rest):
        return False
    words = [token for token in rest if isinstance(token, str) and token != _WHICH]
    return rest[0] == _WHICH or all(map(is_variant_word, words))


def _with_token(
    item: Item,
    token: quantities.Size | quantities.ListPosition | quantities.StopWord | str,
) -> Item:
    if isinstance(token, quantities.StopWord):
        return replace(item, beside=(*item.beside, token.word))
    if isinstance(token, quantities.ListPosition):
        return replace(item, ordinal=token.number)
    if isinstance(token, quantities.Size):
        return replace(item, sizes=(*item.sizes, token.text))
    if token in lexicon.ORDINALS:
        return replace(item, ordinal=lexicon.ORDINALS[token])
    is_known = item.is_known or bare(token) != token
    return replace(item, words=(*item.words, bare(token)), is_known=is_known)


def bare(word: str) -> str:
    """Strip the suffix "-nya": "croissantnya" becomes "croissant"."""
    return word.removesuffix("nya") if len(word) > 5 else word
