"""Recognises a plain yes to a recap, and an explicit request to cancel, without the model.

A message agrees when it says yes and nothing that could be meant otherwise. So every word has to be
known as harmless: "ya, tapi yang 500g" or "ya?" is no agreement, whatever else it may be.
"""

import re
from collections.abc import Sequence
from itertools import takewhile

from commerce_agent.domain.services.guardrails.visible_text import visible_text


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
"""After a statement they ask: "segini ya kak" is no agreement."""
_YES_ALONE = _words(
    """
    jadi boleh benar betul bener bnr bnar bner btl btul leres correct right cocok sesuai pas baik
    perfect siap siyap
    """
)
"""Beside words that tell something they may ask or object: "boleh transfer", "jadi segini"."""
_BESIDE = _words(
    """
    kak kakak ka min admin gan sis bang bro mas mbak mba pak bu bos boss dong donk deh dah nih aja
    saja lah yah please pls dan and bun bunda om tante mak dek neng kang uda uni koh ko cece ci cik
    say beb mom cuy kek nek njir anjir jir cuk deng oma opa eyang mbah bude pakde paman bibi haji
    nah oh nak bgt bgtt banget sekali banyak sih tuh gitu begitu teh teteh aa akang mang koko cici
    jeng ayah papa mama sayang guys ibu bapak mister sir madam ma'am juragan he eh hehe hehehe haha
    hahaha hihi wkwk wkwkwk alhamdulillah bismillah atuh euy gpp gapapa gakpapa asik asyik asiik
    asyiik mah wae cak bli mbok daeng lik lek gus cheers lovely nice awesome good great
    bercanda becanda canda joking kidding just
    """
)
"""Whom they speak to, and how they feel."""
_DO_IT = _words(
    """
    tolong mohon pesan pesen langsung proses diproses go ahead place let's lets catat dicatat
    daftarin daftarkan siapin siapkan disiapkan buatkan buatin bikinin pesankan pesenin segera
    dilanjut dilanjutkan dibungkus bungkus cepat cepet buruan secepatnya silakan silahkan now
    sekarang ditunggu i i'll saya aku sy kami we
    """
)
_ABOUT_IT = _words(
    """
    thanks thank thx you makasih makasi terima kasih trims tq terimakasih nuwun suwun matur hatur
    nuhun sudah udah udh sdh sampun atos semua semuanya itu niku tersebut that's thats this that
    the it's its is all everything pesanan pesanannya ordernya order orderan orderannya my
    alamatnya datanya looks sounds of course fine works sae with yang yg
    """
)
_TELLING = _words("mau mi bayar dibayar transfer tf qris segini segitu kok lho loh do")
_HARMLESS = _BESIDE | _DO_IT | _ABOUT_IT | _TELLING
"""They neither agree nor object, and change nothing in a sentence that agrees."""
_ASKING = _words("kok lho loh is do")
"""A sentence that begins with one of them wonders or asks, also without its question mark."""
_KNOWN = _YES | _YES_FIRST | _YES_ALONE | _HARMLESS
_YES_SIGNS = frozenset("👍👌✅🆗🤝☑✔")
_KIND_SIGNS = frozenset(
    "🙏😊☺🙂😁😄😀😃🥰😍❤🎉🤗✨💪😆😅😂🤣😘🤩😇💕💖💗💛💚💙🧡🤍🌷🌸🌹🔥🏻🏼🏽🏾🏿\ufe0f"
)
_PUNCTUATION = frozenset(".,!;:-()*_~'\"…")
_CODE = re.compile(r"[a-z]{2}\d{2}")
_WORD = re.compile(r"[^\W_](?:[\w']*[^\W_])?")
_STRETCHED = re.compile(r"([a-z])\1{2,}|(?<=[a-z])([aeiouy])\2+\Z")
"""``yaaa``, ``okeee``, ``iyaa``; but not the two letters of ``all`` or ``deal``."""
_DOUBLED = (re.compile(r"([a-z])\1\Z"), re.compile(r"([a-z])\1"))
""""Kakk", and then "siip"."""
_LONGEST = 100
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
"""What the recap says already of how an order reaches its customer, by the ways there are."""
_PLACE = re.compile(
    r"\b(?:(?:yang|yg)(?: (?:di|ke))?|(?:di)?(?:kirim|antar|anter)(?:in|kan)? (?:ke|di)"
    r"|di|ke|to|at)"
    r" (?P<place>[^,!?\n]+)"
)
_CALLS_OFF = re.compile(
    r"\b(?:(?:di|mem|nge)?batal\w*|(?:di)?cancel\w*|call (?:it|this|that) off"
    r"|(?:tidak|tak|ga+k?|ngga+k?|engga+k?|tdk|gk|g) ?jadi(?! (?:di)?(?:kirim|antar|anter))"
    r"|forget (?:it|the order)"
    r"|(?:don'?t|do not) want (?:it|the order|this))\b"
)
_NOT_OFF = re.compile(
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
    """Whether this says yes to the recap with this short code, without any reservation.

    The code alone agrees, as does "ya"; another code never does, and neither does a question.
    ``delivery`` and ``address`` are what the recap tells: "ya, ambil di toko" and "ya, yang di
    Wastukencana" agree where it is that.
    """
    said = visible_text(text).strip().lower()
    if len(said) > _LONGEST:
        return False
    said = without_restated(said, delivery, address)
    words = [_unstretched(word) for word in _WORD.findall(said)]
    signs = {char for char in said if not (char.isalnum() or char.isspace())}
    codes = {word for word in words if _CODE.fullmatch(word)}
    doubtful = (
        codes - {code.lower()}
        or set(words) - codes - _KNOWN
        or signs - _YES_SIGNS - _KIND_SIGNS - _PUNCTUATION
    )
    return not doubtful and bool(codes or _YES_SIGNS & signs or _says_yes(words))


def without_restated(said: str, delivery: str, address: str) -> str:
    """Remove from lower-case text what only repeats the recap's delivery method and address."""
    if (restated := _RESTATED.get(delivery)) is not None:
        said = restated.sub(" ", said)
    if (place := _PLACE.search(said)) is not None and _is_part(place["place"], address):
        said = f"{said[: place.start()]} {said[place.end() :]}"
    return said


def unknown_words(text: str) -> list[str]:
    """Return the words that are neither a yes nor known to be harmless beside one."""
    words = map(_unstretched, _WORD.findall(text.lower()))
    return [word for word in words if word not in _KNOWN]


def _says_yes(words: Sequence[str]) -> bool:
    """Whether one of these known words says yes to all that the others say."""
    begins = next((word for word in words if word not in _BESIDE), "")
    if begins in _ASKING:
        return False
    said = set(words)
    before = set(takewhile(lambda word: word not in _YES_FIRST, words))
    return bool(
        _YES & said
        or (_YES_FIRST & said and before <= _BESIDE | _DO_IT | _YES_ALONE)
        or (_YES_ALONE & said and not _TELLING & said)
    )


def _is_part(place: str, address: str) -> bool:
    """Whether these words, one after the other, stand in the address, and not a number alone."""
    words = " ".join(_WORD.findall(place))
    whole = " ".join(_WORD.findall(address.lower()))
    return any(map(str.isalpha, words)) and f" {words} " in f" {whole} "


def _unstretched(word: str) -> str:
    """``yaaa``, ``kakk`` and ``siip``: a letter typed again changes no word that is known."""
    plain = _STRETCHED.sub(r"\1\2", word)
    shorter = (doubled.sub(r"\1", plain) for doubled in _DOUBLED)
    return next((each for each in (plain, *shorter) if each in _KNOWN), plain)


def requests_cancellation(text: str) -> bool:
    """Check for an explicit request to cancel. A question about cancelling is not one."""
    said = re.sub(r"[^\S\n]+", " ", visible_text(text).lower())
    return not _NOT_OFF.search(said) and any(map(_is_request, _SENTENCE.findall(said)))


def _is_request(sentence: str) -> bool:
    match = _CALLS_OFF.search(sentence)
    if match is None or _ABOUT_CANCELLING.search(sentence[: match.start()].rpartition(",")[2]):
        return False
    if _CONDITION.search(sentence[match.end() :].partition(",")[0]):
        return False
    return not _ASKS_WHETHER.search(sentence) or bool(_POLITE.search(sentence))
