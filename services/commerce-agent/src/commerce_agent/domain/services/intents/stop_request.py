"""A grammar for the usual requests to stop messages, in Indonesian and English.

Each word maps to a class, and a clause is a request if its classes match a pattern. A word without
a class ("paketnya", "JNE") fails the match, which keeps shop talk out. Other wordings are left to
the model's ``stop_messages`` tool.
"""

import re
import unicodedata
from typing import Final, NamedTuple

from commerce_agent.domain.services.reply_check.visible_text import visible_text
from commerce_agent.domain.value_objects.customers.contact import StopRequest, StopScope

_CLASSES: Final = {
    "stop": "stop setop stp berhenti brenti brhenti berenti henti quit",
    "unsubscribe": "unsubscribe unsub unreg optout",
    "cancel": "batal cancel",
    "mute": "matikan mute",
    "remove": "hapus keluar remove delete",
    "dont": "jangan jgn jngn jng dont never",
    "not": "tidak tdk tak gak ga gk g nggak ngga enggak ndak no not",
    "want": "mau mo ingin pengen usah perlu butuh minat tertarik want wish need like interested",
    "send": "kirim krm ngirim kasih share send",
    "receive": "terima nerima menerima dapat dapet receive get",
    "contact": "chat wa sms whatsapp hubungi kontak ganggu contact message messaging text bother",
    "messages": "messages notif notifikasi notification broadcast bc blast spam nyepam ginian",
    # these mean messages only after "send": "pesan" is also "to order"
    "content": "pesan psn info kabar these update anything",
    "offers": "promo promosi iklan penawaran offer promotion promotional marketing ads newsletter",
    "subscription": "langganan berlangganan subscribe subscription",
    "list": "daftar list",
    "me": "saya sy aku aq gue gw kami nomor nomer me my us number",
    "from": "dari dr from",
    "again": "lagi lg terus mulu again anymore more",
    "fornow": "dulu dl",
    "please": "tolong tlg tolg mohon minta harap bisa boleh dong donk aja saja please pls plz",
    "if": "kalau kalo klo jika if when kenapa kok gimana bagaimana cara why how",
    "": """
        ya y yah iya deh sih nih lah ah ok oke kak ka kk kakak min admin gan sis bang mas mbak pak
        bu bos halo hai maaf makasih thanks thx sudah udah sekarang semua ini ke untuk dan
        selamat pagi siang sore malam assalamualaikum permisi good morning afternoon evening nya
        sini woy i id im hi hello sorry you u your this the a all any to in of with and now just
        """,
}
_PHRASES: Final = {
    r"stop ?[kc]onta[kc]t?(?:nya)?\b(?! (?:saya|aku|me)\b)": "socket",
    r"(?:termasuk|including) \w+": "",
    r"semua pesan(?!an)": "messages",
    r"(kirim\w*|sending(?: me| us)?|terima|dap[ae]t|info) (?:diskon|discounts?)": r"\1 promo",
    r"(?<=kirim )katalog(?= lagi)": "promo",
    r"ogah|males": "gak mau",
    r"(?:mohon|tolong|harap)(?: untuk)? tidak": "jangan",
    r"(?:nomor|nomer) (?:saya|aku) dihapus": "hapus nomor",
    r"stop it\b": "stop",
    r"leave me alone": "dont contact me",
    r"opt (?:me )?out": "optout",
    r"take (?:me|my number) off": "remove me from",
    r"turn off": "matikan",
    r"do not": "dont",
    r"(?:i|we) (?:dont|never)|no longer": "not",  # a statement, not an order
    r"no more": "dont more",
    r"s?udah? berhenti": "ended",
    r"(?:can|could|would|will) (?:you|u)": "please",
    r"te?rima ?kasih|thank you": "thanks",
    r"(?:ng)?gak?(?=usah|mau|perlu)": "gak ",
}
_PHRASE_PATTERNS: Final = [(re.compile(rf"\b(?:{each})"), word) for each, word in _PHRASES.items()]
_AFFIXES: Final = re.compile(r"(?:di|nge|meng)?(\w{2,}?)(?:kan|in|i|ing|s|2)?(?:nya|lah|ku)?")
_CLAUSE: Final = re.compile(r"([^.,;!?\n]+)([.,;!?\s]*)")
_MAX_LENGTH: Final = 500
_MAX_CLAUSE_WORDS: Final = 14

_DECLINE: Final = r"(?:dont|not) want"
_TOPIC: Final = (
    r"(?:(?:send|receive|contact|messages|content|offers|subscription|list|me|from|again) )*"
)
_SUBJECT: Final = r"(?:content )?(?:(?:offers|messages) )+"
_CERTAIN: Final = (
    r"(?:want )?(?:stop )*unsubscribe {topic}",
    r"(?:want )?(?:stop )+{topic}(?:offers|messages|contact|send (?:me )?content) {topic}",
    r"(?:dont|{decline}) {topic}send {topic}(?:offers|messages) {topic}",
    r"(?:dont|{decline}) {topic}(?:contact|send (?:me )?content) {topic}again {topic}",
    r"(?:dont|{decline}) {topic}(?:offers|messages) {topic}again {topic}",
    r"{decline} receive {topic}(?:offers|messages|content again) {topic}",
    r"(?:dont|{decline}) again {topic}(?:offers|messages) {topic}",
    r"dont (?:messages|contact offers|contact me) {topic}",
    r"{subject}(?:dont|{decline}) send {topic}",
    r"(?:me )*remove (?:contact |me )*from {topic}(?:list|offers|messages) {topic}",
    r"(?:want )?(?:stop|cancel) subscription {subject}",
    r"mute {subject}",
)
"""Clauses that are a request whatever else the message says."""
_ALONE: Final = (
    r"(?:want )?(?:stop )+",
    r"(?:want )?(?:stop|cancel) subscription (?:again )?",
    r"{decline} subscription {topic}",
    r"{decline} {subject}",
    r"dont contact ",
    r"(?:stop|dont) send (?:me )?(?:again |content )+(?:me )?",
    r"remove (?:me )+",
)
"""Clauses that can mean something else in a longer message, as in "stop, salah ukuran"."""


def _compile(patterns: tuple[str, ...]) -> re.Pattern[str]:
    return re.compile("|".join(patterns).format(topic=_TOPIC, decline=_DECLINE, subject=_SUBJECT))


def _squeeze(text: str) -> str:
    """Collapse repeated letters, so that "stoppp" and "yaaa" are known words."""
    return re.sub(r"(\w)\1+", r"\1", text)


_CLASS_OF: Final = {
    _squeeze(word): name for name, words in _CLASSES.items() for word in words.split()
}
_IS_CERTAIN: Final = _compile(_CERTAIN).fullmatch
_IS_REQUEST: Final = _compile(_CERTAIN + _ALONE).fullmatch
_HAS_NO_MORE_OFFERS: Final = re.compile(r"dont (?:send |me |content )+(?:offers )+again ").search
_IS_COMPLAINT: Final = re.compile(r"(?:offers|messages|contact) (?:me )?again ").search
_IS_INVERTED: Final = re.compile(rf"{_SUBJECT}stop ").fullmatch


class _Clause(NamedTuple):
    classes: list[str]
    ending: str
    """The punctuation and spaces after it."""

    @property
    def is_question(self) -> bool:
        return "?" in self.ending


def parse_stop_request(text: str | None) -> StopRequest | None:
    """Recognise a request to stop. It covers only marketing if it names offers."""
    plain = unicodedata.normalize("NFKC", visible_text(text or "")).lower()
    if len(plain) > _MAX_LENGTH:
        return None

    clauses = _clauses(plain)
    is_whole = all(_is_request(clause, alone=True) for clause in clauses)
    scopes = _scopes(clauses, is_whole=is_whole)

    if scopes == {StopScope.MARKETING}:
        return StopRequest(StopScope.MARKETING, is_whole)
    if scopes or (clauses and is_whole):
        return StopRequest(StopScope.ALL, is_whole)
    return None


def _clauses(plain: str) -> list[_Clause]:
    """Split a lower-case message into clauses, without mere greetings and refusals."""
    plain = re.sub("['\u2019]", "", plain)
    plain = re.sub(r"(?<=stop)[.,\s]+(?=promo|offers)", " ", plain)
    plain = re.sub(r"\b(?:dan|and) (?=jangan|jgn|dont|do not|stop)", ", ", plain)

    clauses = [_Clause(_classify(words), ending) for words, ending in _CLAUSE.findall(plain)]
    ignored = ("", "not want ")  # "stop, gak minat"
    return [clause for clause in clauses if _shape(clause.classes) not in ignored]


def _scopes(clauses: list[_Clause], *, is_whole: bool) -> set[StopScope]:
    """Collect what the clauses ask to stop, leaving out those under a condition."""
    scopes = set()
    complaint: _Clause | None = None  # such as "promo mulu", after which a bare "stop" is clear
    is_conditional = False
    for clause in clauses:
        is_complaint = _is_complaint(clause)
        if is_complaint:
            complaint = clause

        if is_conditional or "if" in clause.classes:  # the rest of the sentence depends on it
            is_conditional = clause.ending.strip() == "," and not is_complaint
            continue

        scope = _scope_of(clause, complaint, is_whole=is_whole)
        if scope is not None:
            scopes.add(scope)
    return scopes


def _is_complaint(clause: _Clause) -> bool:
    if not _IS_COMPLAINT(_shape(clause.classes)):
        return False
    return not _is_request(clause, alone=True)


def _scope_of(clause: _Clause, complaint: _Clause | None, *, is_whole: bool) -> StopScope | None:
    """Return what one clause asks to stop. A bare "stop" takes its scope from a complaint."""
    shape = _shape(clause.classes)
    if complaint is not None and shape == "stop " and _is_request(clause, alone=True):
        return StopScope.MARKETING if "offers" in complaint.classes else StopScope.ALL

    is_certain = _is_request(clause, alone=False)
    if is_whole or is_certain:
        if "offers" in clause.classes:
            return StopScope.MARKETING
        return StopScope.ALL if is_certain else None

    if not clause.is_question and _HAS_NO_MORE_OFFERS(shape):
        return StopScope.MARKETING
    return None


def _is_request(clause: _Clause, *, alone: bool) -> bool:
    classes = clause.classes
    if len(classes) > _MAX_CLAUSE_WORDS:  # also bounds the patterns' backtracking
        return False
    shape = _shape(classes)
    is_polite = "please" in classes
    if "fornow" in classes and not {"offers", "subscription"} & set(classes):
        return False  # "stop dulu" means "wait"
    if clause.is_question:
        # "bisa stop promonya?" asks for it, "bisa berhenti langganan?" asks about it
        return is_polite and bool(_IS_CERTAIN(shape))
    if is_polite and _IS_INVERTED(shape):  # "promonya stop aja", but not "promonya sudah stop"
        return True
    return bool((_IS_REQUEST if alone else _IS_CERTAIN)(shape))


def _shape(classes: list[str]) -> str:
    """Join the classes that the patterns read, without a leading "saya"."""
    shape = "".join(f"{name} " for name in classes if name not in ("please", "fornow"))
    return shape.removeprefix("me ")


def _classify(clause: str) -> list[str]:
    """Map a clause's words to their classes, leaving out particles and forms of address."""
    words = " ".join(re.findall(r"[^\W_]+", clause))
    for phrase, word in _PHRASE_PATTERNS:
        words = phrase.sub(word, words)
    return [name for word in _squeeze(words).split() if (name := _class_of(word))]


def _class_of(word: str) -> str:
    stem = match[1] if (match := _AFFIXES.fullmatch(word)) else word
    bare = (word.removesuffix("nya"), word.removesuffix("ya"), word.removeprefix("di"))
    forms = (word, *bare, stem, f"{stem}i", f"{stem}e")
    return next((_CLASS_OF[form] for form in forms if form in _CLASS_OF), "other")
