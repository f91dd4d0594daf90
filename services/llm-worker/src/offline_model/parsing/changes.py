"""Parsing of basket changes: add, remove, increase, decrease and replace.

Each clause is split at a keyword ("ganti", "jadi", "hapus" …). Both sides are parsed as items, so
surrounding small talk is ignored.
"""

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from enum import StrEnum
from typing import Final

from offline_model.parsing.items import Item, read_items
from offline_model.parsing.quantities import is_size


class Kind(StrEnum):
    ADD = "add"
    """So many more of it; one, when nobody says how many."""
    SET = "set"
    """Exactly so many of it."""
    LESS = "less"
    """So many fewer."""
    REMOVE = "remove"
    KEEP = "keep"
    """It stays, or comes back for what was to take its place."""
    RESTORE = "restore"
    """It comes back after it was called off, as many as there were."""
    CLEAR = "clear"
    """Everything goes that the customer has not spoken of."""
    HALF = "half"
    """Half as many, rounded up."""
    DOUBLE = "double"
    REPLACE = "replace"
    """`Change.by` instead of it."""


@dataclass(frozen=True, slots=True)
class Change:
    kind: Kind
    item: Item
    by: Item | None = None
    is_more: bool = False
    """It comes on top of what there is: "tambah", "satu lagi"."""
    is_instead: bool = False
    """"… aja": what was refused before it is what it stands for."""
    is_which: bool = False
    """It tells which of something: "yang merah", "the large one"."""
    is_of_all: bool = False
    """It is said of each thing in the basket."""
    is_clear: bool = True
    """Somebody wants it. Else it is only named beside things that are wanted, and may be talk."""


def _word(pattern: str) -> re.Pattern[str]:
    return re.compile(rf"(?<!\S)(?:{pattern})(?!\S)")


_SWAP: Final = _word(
    r"(?:di)?(?:ganti|tukar|ubah|upgrade|pindah|change|swap|switch|replace|exchange)(?:kan|in|nya|lah)?"
)
_NOT_WANTED: Final = _word(
    r"tidak (?:jadi|usah|perlu|mau|pakai)(?: (?:pakai|pesan|beli|ambil))*|batal|cancel"
    r"|(?:i )?do not (?:want|need)|no more|(?:kami|saya) tidak jadi"
    r"|(?:nanti|besok|belum|tidak|skip|pending) (?:saja|dulu)"
    r"|lain kali|kapan-kapan|not now|next time|maybe later"
)
"""Said before the thing or behind it."""
_AWAY: Final = _word(
    r"(?:di)?(?:hapus|buang|hilangkan|hilangin|keluarkan|keluarin|coret|cabut)|remove|delete|drop"
    r"|take out|take off|get rid of|skip|leave out|without|kecuali"
    r"|jangan(?! (?:lupa|lama|sampai|khawatir))(?: (?:pakai|jadi))?"
)
_LESS: Final = _word(r"(?:di)?kurangi|minus|less|reduce")
_FIX: Final = _word(
    r"(?:salah )?maksud(?: saya|ku)?|i (?:mean|meant)|koreksi|ralat|(?:se)?harusnya"
    r"|(?:it )?should(?: have)? (?:be|been)|salah"
)
_NOT: Final = _word(r"bukan|instead of|rather than|not")
_BUT: Final = _word(r"tapi|melainkan|but")
_INTO: Final = _word(r"jadi(?:kan|in)?|menjadi|into|make (?:it|that|them|the)")
_BY: Final = _word(r"jadi|menjadi|dengan|sama|ke|pakai|to|with|for|by|into")
_PART: Final = re.compile(
    r"^(?:(?:eh|oh|tapi|mau|terus) )*(?:yang (?:(?P<count>satu|dua|1|2)(?:nya)?|untuk \S+)"
    r"|one of (?:them|those))"
    r"(?: (?:lagi|nya|warna|ukuran))* (?P<kind>.+)"
)
""""Yang satu merah aja": some of them in another kind."""
_OTHER: Final = re.compile(
    r"(?<=\S )(?:(?:dan|sama|yang|and|the) )*(?:satunya(?: lagi)?|satu lagi|other(?: one)?)"
    r"(?: (?:tetap|yang))*(?= \S)"
)
""""Satu besar, satunya kecil" tells of each which it is."""
_MORE: Final = _word(r"tambah|nambah|plus|add|another|extra|more|lagi|juga|sekalian|also|too")
_AND: Final = re.compile(r"^(?:sama|dan|and)(?!\S)")
_WHICH: Final = re.compile(
    r"^(?:(?:eh|oh|the|ya|oke|mau|saya|tapi) )*(?:yang|the)(?!\S)|(?<!\S)ones?$"
)
_ARTICLES: Final = _word("an?")
_CORRECTS: Final = re.compile(r"^(?:(?:eh|oh|aduh|ups|oops|wait|hmm|duh|no|sorry|maaf),? )+")
""""Eh pink aja": somebody takes back what they said just before."""
_ONLY: Final = _word(r"saja|only|just|cuma|hanya|cukup|actually")
_MAY_I: Final = re.compile(
    r"^(?:(?:apa|saya|aku|kami|kalau|jadi|terus) )*(?:bisa|boleh|can i|could i|may i|can we) "
)
"""A polite wish that looks like a question."""
_CAN: Final = re.compile(r" (?:bisa|boleh|ok|oke)(?: (?:tidak|kah))?$")
""""25 nasi kotak buat besok bisa?" orders, if they can."""
_THAT_TOO: Final = re.compile(
    r"(?:(?:ya|sudah|oke|kalau|begitu|boleh|mau|langsung|sekalian|saya|tolong|yes|then) )*"
    r"(?:tambah|masukkan|masukin|sekalian|add)(?: (?:saja|itu|juga|sekalian|dulu|ya|it|that|too))*"
)
""""Tambahin deh": it is clear of what."""
_TOTAL: Final = _word(r"total|semua|berapa jadi|jadi berapa|altogether|in all")
"""Who asks what several things come to is shown them in a basket."""
_JUDGES: Final = _word(
    r"(?:ke)?mahal(?:an)?|murah|enak|bagus|lucu|cakep|cantik|keren|expensive|nice"
)
"""A thing that is called dear or nice is talked of, and not asked for by that."""
_BOUGHT: Final = _word(
    r"(?:(?<!ya )sudah|kemarin|pernah|waktu itu)(?: \S+){0,2} (?:beli|pesan|order)"
    r"|(?:beli|pesan|order)(?: \S+){0,3} kemarin|i (?:have )?(?:bought|ordered)"
)
"""What somebody has bought they do not ask for."""
_OWNS: Final = _word(
    r"sudah (?:punya|ada di rumah)|masih punya|(?:mau|hampir|keburu) habis"
    r"|(?:i )?already have(?: \S+)?|(?:i )?have one already"
)
"""Nor for what they have."""
_PROVIDED: Final = _word(
    r"(?:kalau|kan) (?:saya )?(?:ambil|beli|pesan|borong)|if i (?:take|buy|order|get)"
)
_IF: Final = _word(r"if|kalau|seandainya")
_ARTICLE: Final = re.compile(r"^(?:(?:hi|hello|just|and|ok|oke|yes|ya|also) )*an? [a-z]{3}")
"""In English "a croissant" wants one, where nothing is asked."""
_WANTS: Final = _word(
    r"mau|pesan|order|beli|ambil|minta|booking|bungkus|bikin|bikinin|buatkan|tambah|catat|take|get"
    r"|buy|want|would like|have|add|give me|siapkan|masukkan|masukin|butuh|perlu|need|titip|pilih"
)
_ASKS: Final = _word(
    r"berapa|harga|apa|(?<!sudah )ada|stok|tanya|nanya|lihat|cek|info|menu|katalog|rekomendasi|cari"
    r"|how|what|which|where|when|who|price|cost|any|do you|is there|are there|recommend|tell|jual"
    r"|ready|tersedia|kapan|kenapa|bagaimana|siapa|di mana|mana|detail|bedanya|beda|sampai"
    r"|masih(?! (?:bagus|banyak|punya|kenyang|cukup|aman|baru|bisa pakai|ada di rumah))"
    r"|looking|see|know|available|does|is|are|halal"
)


def read_changes(
    text: str, *, goes_on: bool = False, is_question: bool = False, pleads: bool = False
) -> list[Change]:
    """What one sentence in the words of `normalise` wants to change; empty: nothing.

    ``goes_on`` says that the sentence before it did: "… dan croissant" is one more thing then.
    ``pleads`` that it ended like a request: "croissant dong".
    """
    if (able := _CAN.search(text)) and any(item.quantity for item in _things(text)):
        text, is_question = text[: able.start()], False
    if not is_question and (others := _OTHER.search(text)) is not None:
        several = _things(f"{text[: others.start()]} dan satu {text[others.end() :]}")
        if len(several) > 1 and all(item.quantity == 1 for item in several):
            return [Change(Kind.SET, item) for item in several]
    part = None if is_question or _ASKS.search(text) else _PART.match(text)
    if part is not None and (some := _in_part(part["count"] or "1", _things(part["kind"]))):
        return some
    for turning, read in _TURNS.items():
        match = turning.search(text)
        if match is None or _ASKS.search(text):
            continue
        if is_question and _IF.search(text):
            continue  # "kalau salah ukuran bisa tukar?" changes nothing
        changes = read(text[: match.start()], text[match.end() :])
        if changes or turning is _SWAP:  # "ganti yang itu" names nothing that could come
            return changes
    return list(_added(text, goes_on=goes_on, is_question=is_question, pleads=pleads))


def named_only(text: str) -> list[Item]:
    """The things of a sentence that neither asks nor wants: it may be an answer."""
    is_talk = any(each.search(text) for each in (_ASKS, _OWNS, _PROVIDED, _SWAP))
    return [] if is_talk else _things(text)


def _in_part(count: str, kinds: list[Item]) -> list[Change]:
    if len(kinds) != 1 or (kinds[0].quantity is not None and kinds[0].is_named):
        return []
    kind = kinds[0]
    if kind.is_bare_number:  # "yang satu 34 aja", of trousers
        kind = Item(sizes=(str(kind.quantity),))
    number = 2 if count in ("dua", "2") else 1
    return [Change(Kind.REPLACE, Item(quantity=number), by=replace(kind, quantity=number))]


def _swapped(before: str, after: str) -> list[Change]:
    """ "Ganti A jadi B", "A ganti B", "ganti B": what was there, and what comes instead."""
    into = _BY.search(after)
    if into is not None and _things(after[into.end() :]):
        old = _things(after[: into.start()])
        was, new = _things(before), _things(after[into.end() :])
        if was and old and new[0].is_bare_number:  # "A ganti B jadi 2"
            return [*_becomes(was, old), *_becomes(old, new)]
        if not any(item.quantity for item in old):  # else both are new: "ganti A 1 sama B 1"
            return _becomes(old or was, new)
    return _becomes(_things(before), _things(after))


def _corrected(before: str, after: str) -> list[Change]:
    """ "Maksudnya yang B", "A harusnya 3", "B maksudku"."""
    old, new = _things(before), _things(after)
    return _becomes(old, new) if new else _becomes([], old)


def _became(before: str, after: str) -> list[Change]:
    """ "A jadi 3", "A jadi B"; "jadi A 2 ya" only says what is wanted."""
    if (article := _ARTICLES.search(after)) is not None:  # "make the red one a large"
        return _becomes(_things(after[: article.start()]), _things(after[article.end() :]))
    old, new = _things(before), _things(after)
    if new and new[0].words and not old:
        return [Change(Kind.SET if item.quantity else Kind.ADD, item) for item in new]
    return _becomes(old, new)


def _not_that(before: str, after: str) -> list[Change]:
    """ "Bukan A tapi B", "B bukan A"."""
    but = _BUT.search(after)
    if but is not None:
        return _becomes(_things(after[: but.start()]), _things(after[but.end() :]))
    old, new = _things(after), _things(before)
    return _becomes(old, new) if old and new else []


def _becomes(old: list[Item], new: list[Item]) -> list[Change]:
    """The last of the old things, or what was spoken of, turns into the first of the new."""
    if not new:
        return []
    was, first = old[-1] if old else Item(), new[0]
    if first.is_bare_number:
        return [Change(Kind.SET, replace(was, quantity=first.quantity))]
    return [
        Change(Kind.REPLACE, replace(was, quantity=None), by=first),
        *(Change(Kind.ADD, item) for item in new[1:]),
    ]


def _refused(before: str, after: str) -> list[Change]:
    """ "Ga jadi A", "A ga jadi"; between two things it takes back the first: "A ga jadi, B aja"."""
    old, new = _things(before), _things(after)
    if new and not old and _ONLY.search(after):  # "ga jadi deh, yang pink aja"
        return _becomes(old, new)
    if any(item.is_named or item.sizes for item in old):  # "yang 10 kg batal"
        more = old[:-1] if _MORE.search(before) else []  # "A tambah 1 B tidak usah"
        wanted = [Change(Kind.ADD, item, is_more=True) for item in more]
        return [
            *wanted,
            *map(_without, old[len(more) :]),
            *(Change(Kind.ADD, item) for item in new if item.is_named),
        ]
    return [_without(item) for item in new if item.is_named]


def _taken_out(before: str, after: str) -> list[Change]:
    """ "Hapus A"; things before it are wanted: "B 2, hapus A"."""
    old, new = _things(before), _things(after)
    if any(item.is_named for item in new):
        wanted = [Change(Kind.ADD, item) for item in old if item.quantity]
        return [*wanted, *(_without(item) for item in new if item.is_named)]
    return [_without(item) for item in old if item.is_named]


def _without(item: Item) -> Change:
    return Change(Kind.LESS if item.quantity else Kind.REMOVE, item)


def _lessened(before: str, after: str) -> list[Change]:
    if "harga" in f"{before} {after}":
        return []
    things = [*_things(before), *_things(after)]
    if not things:
        return []  # "kurangin dong" speaks of the price
    named = next((item for item in things if not item.is_bare_number), Item())
    count = next((item.quantity for item in reversed(things) if item.quantity), 1)
    return [Change(Kind.LESS, replace(named, quantity=count))]


_TURNS: Final[Mapping[re.Pattern[str], Callable[[str, str], list[Change]]]] = {
    _SWAP: _swapped,
    _FIX: _corrected,
    _NOT_WANTED: _refused,
    _AWAY: _taken_out,
    _LESS: _lessened,
    _NOT: _not_that,
    _INTO: _became,
}
"""In the order of looking: "ganti jadi 3" is an exchange before it is a "jadi"."""


def _added(text: str, *, goes_on: bool, is_question: bool, pleads: bool) -> Iterator[Change]:
    text = _MAY_I.sub("", text)
    items = [] if _NOT.match(text) else _things(text)
    asks = _ASKS.search(text) is not None
    wants = _WANTS.search(text) is not None
    is_only = _ONLY.search(text) is not None
    mores = set(_MORE.findall(text)) - ({"sekalian"} if is_only else set())  # "2 aja sekalian"
    is_exact = is_only and not mores
    is_more = not is_exact and (bool(mores) or _AND.search(text) is not None)
    if _PROVIDED.search(text) or _BOUGHT.search(text) or _OWNS.search(text):
        return  # "kalau ambil 3 bisa kurang" bargains
    if _TOTAL.search(text) and any(item.quantity for item in items):
        asks = is_question = False
    counted = any(item.quantity is not None or any(map(is_size, item.sizes)) for item in items)
    if asks or (is_question and (_IF.search(text) or not (wants and counted))):
        return
    is_wish = pleads and any(item.words for item in items) and not _JUDGES.search(text)
    is_slip = _CORRECTS.search(text) is not None and not (is_more or text.startswith("no "))
    corrects = is_slip and _ONLY.search(text) is not None
    if not items and _THAT_TOO.fullmatch(text):
        yield Change(Kind.ADD, Item(), is_more=True)
    if wants or counted or is_more or goes_on or is_wish or corrects or _ARTICLE.search(text):
        is_of_old = _CORRECTS.search(text) is not None and any(item.is_known for item in items)
        is_of_old = is_of_old or _WHICH.search(text) is not None
        is_even = is_of_old and _MORE.findall(text) == ["juga"]  # "eh mukenanya 2 juga"
        for at, item in enumerate(items):
            kind = Kind.SET if (is_exact or is_slip) and item.quantity else Kind.ADD
            yield Change(
                kind,
                item,
                is_more=(is_more and not (is_even and item.quantity))
                or (at > 0 and not item.is_known)
                or item.is_rest,
                is_instead=_ONLY.search(text) is not None and not (is_more or item.is_rest),
                is_which=_WHICH.search(text) is not None,
                is_clear=wants or item.quantity is not None or bool(mores),
            )


def _things(text: str) -> list[Item]:
    return list(read_items(text.split()))
