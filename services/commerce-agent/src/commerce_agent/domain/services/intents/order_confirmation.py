"""Rule-based detection of a yes to a recap.

A message agrees only if it says yes and every other word is on an allowlist: "ya, tapi yang 500g"
and "ya?" do not.
"""

import re
from collections.abc import Sequence
from itertools import dropwhile, takewhile

from commerce_agent.domain.services.reply_check.visible_text import visible_text


def _words(text: str) -> frozenset[str]:
    return frozenset(text.split())


ASSENT = _words(
    """
    y ya iya yup yep yes yeah yea ok oke okeh okay okey okei sure yoi iy iyh yess iye iyek iyoh iyes
    iyap iyup yap yaps yups yas okesip okedeh nggih inggih injih njih iyo yo muhun sumuhun enya
    """
)
"""A yes to whatever was asked."""
_GO_AHEAD = _words(
    """
    setuju deal lanjut lanjutkan lanjutkeun lanjutin gas gass gaskan gaskeun agree agreed proceed
    fix
    """
)
_YES_FIRST = _words("y ya")
"""A yes only at the start. After a statement they form a question: "segini ya kak"."""
_YES = (
    (ASSENT - _YES_FIRST)
    | _GO_AHEAD
    | _words("konfirmasi confirm confirmed")
    | _words("sip absolutely definitely exactly yaudah yowis mantap mantul")
)
_YES_ALONE = _words(
    """
    jadi boleh benar betul bener bnr bnar bner btl btul leres correct right cocok sesuai pas baik
    perfect siap siyap
    """
)
"""A yes only without `_STATEMENT_WORDS`: "boleh transfer" and "jadi segini" may be questions."""
FILLER_WORDS = _words(
    """
    kak kakak ka min admin gan sis bang bro mas mbak mba pak bu bos boss dong donk deh dah nih aja
    saja lah yah please pls dan and bun bunda om tante mak dek neng kang uda uni koh ko cece ci cik
    say beb mom cuy kek nek njir anjir jir cuk deng oma opa eyang mbah bude pakde paman bibi haji
    nah nak bgt bgtt banget sekali banyak tuh teh teteh aa akang mang koko cici
    jeng ayah papa mama sayang guys ibu bapak mister sir madam ma'am juragan he eh hehe hehehe haha
    hahaha hihi wkwk wkwkwk alhamdulillah bismillah atuh euy asik asyik asiik
    asyiik mah wae cak bli mbok daeng lik lek gus lovely nice awesome good great
    """
)
"""Forms of address and interjections."""
_ASIDES = _words(
    "oh gitu begitu gpp gapapa gakpapa cheers bercanda becanda canda joking kidding just"
)
_FOR_LATER = _words("i'll catat dicatat")
_THANKS = _words(
    """
    thanks thank thx makasih makasi terima kasih trims tq terimakasih nuwun suwun matur hatur nuhun
    """
)
_OPENING_WORDS = FILLER_WORDS | _ASIDES
_ORDERING = _words(
    """
    pesan pesen proses diproses ahead place daftarin daftarkan siapin siapkan
    disiapkan buatkan buatin bikinin pesankan pesenin dilanjut dilanjutkan dibungkus bungkus
    """
)
_ACTION_WORDS = (
    _ORDERING
    | _FOR_LATER
    | _words(
        """
    tolong mohon langsung go let's lets segera cepat cepet buruan secepatnya silakan silahkan now
    sekarang ditunggu i saya aku sy kami we
    """
    )
)
_ORDER_WORDS = _words(
    """
    you sudah udah udh sdh sampun atos semua semuanya itu niku tersebut that's thats this that
    the it's its is all everything pesanan pesanannya ordernya order orderan orderannya my
    datanya looks sounds of course fine works sae with yang yg
    """
)
_REMARKS = _words("yaudah yowis mantap mantul baik")
"""A yes, or only a remark on the total."""
_STATEMENT_WORDS = _words("mau mi bayar dibayar transfer tf qris segini segitu kok lho loh do")
_HARMLESS = _OPENING_WORDS | _THANKS | _ACTION_WORDS | _ORDER_WORDS | _STATEMENT_WORDS
"""Words that neither agree nor object, and do not change a confirmation."""
_QUESTION_STARTS = _words("kok lho loh is do")
"""Words that start a question even without a question mark."""
_KNOWN = _YES | _YES_FIRST | _YES_ALONE | _HARMLESS
_YES_EMOJI = frozenset("👍👌✅🆗🤝☑✔")
_FRIENDLY_EMOJI = frozenset(
    "🙏😊☺🙂😁😄😀😃🥰😍❤🎉🤗✨💪😆😅😂🤣😘🤩😇💕💖💗💛💚💙🧡🤍🌷🌸🌹🔥🏻🏼🏽🏾🏿\ufe0f"
)
_PUNCTUATION = frozenset(".,!;:-()*_~'\"…")
_FRIENDLY_SYMBOLS = _YES_EMOJI | _FRIENDLY_EMOJI | _PUNCTUATION
_CODE = re.compile(r"[a-z]{2}\d{2}")
_WORD = re.compile(r"[^\W_](?:[\w']*[^\W_])?")
_STRETCHED = re.compile(r"([a-z])\1{2,}|(?<=[a-z])([aeiouy])\2+\Z")
"""Matches elongated words (``yaaa``, ``okeee``, ``iyaa``), but not ``all`` or ``deal``."""
_DOUBLED = (re.compile(r"([a-z])\1\Z"), re.compile(r"([a-z])\1"))
"""Doubled letters, tried in order: at the end ("kakk"), then anywhere ("siip")."""
_MAX_LENGTH = 100
_THERE = r"(?:sana|situ|dinya|(?:alamat|lokasi|tempat) (?:itu|tadi|tersebut|yang tadi|yg tadi))"
_RESTATED = {
    "pick_up": re.compile(
        r"\b(?:(?:di)?(?:ambil|jemput)|(?:tak )?jupuk|pick ?up|collect)"
        r"(?: (?:sendiri|dewe|langsung|it))?"
        r"(?: (?:di|ke|ning|nang|from|in|at) ?(?:the )?(?:toko|tempat|sana|situ|shop|store))?\b"
    ),
    "shipping": re.compile(
        rf"\b(?:(?:di)?(?:kirim|antar|anter)(?:in|kan|kn)?(?: (?:aja|saja))? )?k[ea] {_THERE}\b"
        r"|\b(?:di)?(?:kirim|antar|anter)(?:in|kan)?\b(?! (?:ke|k|di|to)\b)"
    ),
}
"""Phrases that only repeat the recap's delivery method, by method."""
_PLACE = re.compile(
    r"\b(?:(?:yang|yg)(?: (?:di|ke))?|(?:di)?(?:kirim|antar|anter)(?:in|kan)? (?:ke|di)"
    r"|di|ke|to|at)"
    r" (?P<place>[^,!?\n]+)"
)


def agrees(text: str, code: str, delivery: str = "", address: str = "") -> bool:
    """Check for an unconditional yes to the recap with this confirmation code.

    The code alone confirms, as does "ya"; another code or a question never does. The message may
    repeat the recap's ``delivery`` and ``address``, as in "ya, ambil di toko" or "ya, yang di
    Wastukencana".
    """
    message = visible_text(text).strip().lower()
    if len(message) > _MAX_LENGTH:
        return False
    message = without_restated(message, delivery, address)
    words = [_unstretched(word) for word in _WORD.findall(message)]
    symbols = _symbols(message)
    codes = {word for word in words if _CODE.fullmatch(word)}
    doubtful = codes - {code.lower()} or set(words) - codes - _KNOWN or symbols - _FRIENDLY_SYMBOLS
    return not doubtful and bool(codes or _YES_EMOJI & symbols or _says_yes(words))


def is_plain_yes(text: str, code: str, delivery: str = "", address: str = "") -> bool:
    """Check that a message `agrees`, and can mean nothing else.

    "Oh gitu, oke makasih" may be a goodbye, and "mantap" a remark, unless the message also says
    to order.
    """
    if not agrees(text, code, delivery, address):
        return False
    message = visible_text(text).lower()
    words = {_unstretched(word) for word in _WORD.findall(message)}
    if code.lower() in words or words & (_GO_AHEAD | _ORDERING):
        return True
    if words & (_THANKS | _ASIDES | _FOR_LATER):
        return False
    return not words & _REMARKS or bool(words & (ASSENT - _YES_FIRST))


def plain_words(text: str) -> list[str]:
    """Return the words of a short statement; none if it has a question mark or another symbol."""
    message = visible_text(text).strip().lower()
    if len(message) > _MAX_LENGTH or _symbols(message) - _FRIENDLY_SYMBOLS:
        return []
    return [_unstretched(word) for word in _WORD.findall(message)]


def without_restated(customer_text: str, delivery: str, address: str) -> str:
    """Remove from lower-case text what only repeats the recap's delivery method and address."""
    if (restated := _RESTATED.get(delivery)) is not None:
        customer_text = restated.sub(" ", customer_text)
    if (place := _PLACE.search(customer_text)) is not None and _is_in_address(
        place["place"], address
    ):
        customer_text = f"{customer_text[: place.start()]} {customer_text[place.end() :]}"
    return customer_text


def unknown_words(text: str) -> list[str]:
    """Return the words that are neither a yes nor known to be harmless beside one."""
    words = map(_unstretched, _WORD.findall(text.lower()))
    return [word for word in words if word not in _KNOWN]


def without_yes(clause: str) -> str:
    """Remove the yes and the forms of address that a clause starts with."""
    opening = _YES | _YES_FIRST | _YES_ALONE | _OPENING_WORDS
    return " ".join(dropwhile(lambda word: _unstretched(word.lower()) in opening, clause.split()))


def _symbols(message: str) -> set[str]:
    return {char for char in message if not (char.isalnum() or char.isspace())}


def _says_yes(words: Sequence[str]) -> bool:
    """Check whether a list of known words amounts to a yes."""
    begins = next((word for word in words if word not in _OPENING_WORDS), "")
    if begins in _QUESTION_STARTS:
        return False
    unique = set(words)
    before = set(takewhile(lambda word: word not in _YES_FIRST, words))
    return bool(
        _YES & unique
        or (_YES_FIRST & unique and before <= _OPENING_WORDS | _ACTION_WORDS | _YES_ALONE)
        or (_YES_ALONE & unique and not _STATEMENT_WORDS & unique)
    )


def _is_in_address(place: str, address: str) -> bool:
    """Check whether ``place`` is a run of words in the address, and not only a number."""
    words = " ".join(_WORD.findall(place))
    whole = " ".join(_WORD.findall(address.lower()))
    return any(map(str.isalpha, words)) and f" {words} " in f" {whole} "


def _unstretched(word: str) -> str:
    """Collapse repeated letters (``yaaa``, ``kakk``, ``siip``) to find a known word."""
    plain = _STRETCHED.sub(r"\1\2", word)
    shorter = (doubled.sub(r"\1", plain) for doubled in _DOUBLED)
    return next((each for each in (plain, *shorter) if each in _KNOWN), plain)
