"""Rule-based detection of a plain yes to a recap, and of an explicit request to cancel.

A message confirms only if it says yes and every other word is on an allowlist: "ya, tapi yang 500g"
and "ya?" are not confirmations.
"""

import re
from collections.abc import Sequence
from itertools import dropwhile, takewhile

from commerce_agent.domain.services.reply_check.visible_text import visible_text


def _words(text: str) -> frozenset[str]:
    return frozenset(text.split())


_YES = _words(
    """
    iya yaudah yup yep yes yeah yea ok oke okeh okay okey okei sip setuju deal lanjut lanjutkan
    lanjutkeun lanjutin gas gass gaskan gaskeun konfirmasi confirm confirmed agree agreed sure
    proceed yoi iy iyh yess absolutely definitely mantap mantul yowis iye iyek iyoh iyes iyap iyup
    yap yaps yups yas exactly okesip okedeh fix nggih inggih injih njih iyo yo muhun sumuhun enya
    """
)
_YES_FIRST = _words("y ya")
"""A yes only at the start. After a statement they form a question: "segini ya kak"."""
_YES_ALONE = _words(
    """
    jadi boleh benar betul bener bnr bnar bner btl btul leres correct right cocok sesuai pas baik
    perfect siap siyap
    """
)
"""A yes only without `_STATEMENT_WORDS`: "boleh transfer" and "jadi segini" may be questions."""
_FILLER_WORDS = _words(
    """
    kak kakak ka min admin gan sis bang bro mas mbak mba pak bu bos boss dong donk deh dah nih aja
    saja lah yah please pls dan and bun bunda om tante mak dek neng kang uda uni koh ko cece ci cik
    say beb mom cuy kek nek njir anjir jir cuk deng oma opa eyang mbah bude pakde paman bibi haji
    nah oh nak bgt bgtt banget sekali banyak tuh gitu begitu teh teteh aa akang mang koko cici
    jeng ayah papa mama sayang guys ibu bapak mister sir madam ma'am juragan he eh hehe hehehe haha
    hahaha hihi wkwk wkwkwk alhamdulillah bismillah atuh euy gpp gapapa gakpapa asik asyik asiik
    asyiik mah wae cak bli mbok daeng lik lek gus cheers lovely nice awesome good great
    bercanda becanda canda joking kidding just
    """
)
"""Forms of address and interjections."""
_ACTION_WORDS = _words(
    """
    tolong mohon pesan pesen langsung proses diproses go ahead place let's lets catat dicatat
    daftarin daftarkan siapin siapkan disiapkan buatkan buatin bikinin pesankan pesenin segera
    dilanjut dilanjutkan dibungkus bungkus cepat cepet buruan secepatnya silakan silahkan now
    sekarang ditunggu i i'll saya aku sy kami we
    """
)
_ORDER_WORDS = _words(
    """
    thanks thank thx you makasih makasi terima kasih trims tq terimakasih nuwun suwun matur hatur
    nuhun sudah udah udh sdh sampun atos semua semuanya itu niku tersebut that's thats this that
    the it's its is all everything pesanan pesanannya ordernya order orderan orderannya my
    datanya looks sounds of course fine works sae with yang yg
    """
)
_STATEMENT_WORDS = _words("mau mi bayar dibayar transfer tf qris segini segitu kok lho loh do")
_HARMLESS = _FILLER_WORDS | _ACTION_WORDS | _ORDER_WORDS | _STATEMENT_WORDS
"""Words that neither agree nor object, and do not change a confirmation."""
_QUESTION_STARTS = _words("kok lho loh is do")
"""Words that start a question even without a question mark."""
_KNOWN = _YES | _YES_FIRST | _YES_ALONE | _HARMLESS
_YES_EMOJI = frozenset("👍👌✅🆗🤝☑✔")
_FRIENDLY_EMOJI = frozenset(
    "🙏😊☺🙂😁😄😀😃🥰😍❤🎉🤗✨💪😆😅😂🤣😘🤩😇💕💖💗💛💚💙🧡🤍🌷🌸🌹🔥🏻🏼🏽🏾🏿\ufe0f"
)
_PUNCTUATION = frozenset(".,!;:-()*_~'\"…")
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
_CANCEL_PHRASE = re.compile(
    r"\b(?:(?:di|mem|nge)?batal\w*|(?:di)?cancel\w*|call (?:it|this|that) off"
    r"|(?:tidak|tak|ga+k?|ngga+k?|engga+k?|tdk|gk|g) ?jadi(?! (?:di)?(?:kirim|antar|anter))"
    r"|forget (?:it|the order)"
    r"|(?:don'?t|do not) want (?:it|the order|this))\b"
)
_NEGATED_CANCEL = re.compile(
    r"\b(?:jangan|jgn|bukan|belum|(?:tidak|tdk|tak|ga+k?|e?ngga+k?|gk)(?: ?(?:usah|mau|jadi))?"
    r"|\w+n't|dont|not|never|no need)(?: (?!jadi|deh|want it)\w+){0,3}"
    r" (?:di|mem|nge)?(?:batal|cancel)"
)
_SENTENCE = re.compile(r"[^.!?\n]+[.!?]*")
_ABOUT_CANCELLING = re.compile(
    r"\b(?:kalau|kalo|klo|jika|misal\w*|kenapa|kok|gimana|bagaimana|apa(?:kah)?|mungkin|if|unless"
    r"|why|what|how|when|whether|maybe|might|policy)\b(?! (?:be)?gitu)"
)
"""Before the word for cancelling, these make it a topic or a possibility instead of a request."""
_CONDITION = re.compile(r"\b(?:kalau|kalo|klo|jika|if|unless)\b(?! (?:bisa|possible|you can))")
_ASKS_WHETHER = re.compile(
    r"\?|\b(?:bisa|can i|may i|cancellation)\b|\bboleh\b.*\b(?:n?g?ga+k?|tidak|kah)\b(?! jadi)"
)
_POLITE = re.compile(r"\b(?:tolong|mohon|minta|aja|saja|please|pls|(?:can|could|would) you)\b")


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
    symbols = {char for char in message if not (char.isalnum() or char.isspace())}
    codes = {word for word in words if _CODE.fullmatch(word)}
    doubtful = (
        codes - {code.lower()}
        or set(words) - codes - _KNOWN
        or symbols - _YES_EMOJI - _FRIENDLY_EMOJI - _PUNCTUATION
    )
    return not doubtful and bool(codes or _YES_EMOJI & symbols or _says_yes(words))


def without_restated(said: str, delivery: str, address: str) -> str:
    """Remove from lower-case text what only repeats the recap's delivery method and address."""
    if (restated := _RESTATED.get(delivery)) is not None:
        said = restated.sub(" ", said)
    if (place := _PLACE.search(said)) is not None and _is_in_address(place["place"], address):
        said = f"{said[: place.start()]} {said[place.end() :]}"
    return said


def unknown_words(text: str) -> list[str]:
    """Return the words that are neither a yes nor known to be harmless beside one."""
    words = map(_unstretched, _WORD.findall(text.lower()))
    return [word for word in words if word not in _KNOWN]


def without_yes(clause: str) -> str:
    """Remove the yes and the forms of address that a clause starts with."""
    opening = _YES | _YES_FIRST | _YES_ALONE | _FILLER_WORDS
    return " ".join(dropwhile(lambda word: _unstretched(word.lower()) in opening, clause.split()))


def _says_yes(words: Sequence[str]) -> bool:
    """Check whether a list of known words amounts to a yes."""
    begins = next((word for word in words if word not in _FILLER_WORDS), "")
    if begins in _QUESTION_STARTS:
        return False
    unique = set(words)
    before = set(takewhile(lambda word: word not in _YES_FIRST, words))
    return bool(
        _YES & unique
        or (_YES_FIRST & unique and before <= _FILLER_WORDS | _ACTION_WORDS | _YES_ALONE)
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


def requests_cancellation(text: str) -> bool:
    """Check for an explicit request to cancel. A question about cancelling is not one."""
    message = re.sub(r"[^\S\n]+", " ", visible_text(text).lower())
    return not _NEGATED_CANCEL.search(message) and any(map(_is_request, _SENTENCE.findall(message)))


def _is_request(sentence: str) -> bool:
    match = _CANCEL_PHRASE.search(sentence)
    if match is None or _ABOUT_CANCELLING.search(sentence[: match.start()].rpartition(",")[2]):
        return False
    if _CONDITION.search(sentence[match.end() :].partition(",")[0]):
        return False
    return not _ASKS_WHETHER.search(sentence) or bool(_POLITE.search(sentence))
