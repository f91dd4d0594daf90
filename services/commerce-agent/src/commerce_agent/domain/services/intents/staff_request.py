"""Detection of requests for staff, and of the words at which a shop wants a person to take over."""

import re
from collections.abc import Sequence
from typing import Final

from commerce_agent.domain.services.reply_check.visible_text import visible_text

_STAFF: Final = (
    r"(?:staff?|admin|cs|operator|manusia|orang asli|customer (?:service|support)|human(?: being)?"
    r"|(?:real|live) (?:person|human|agent)|agent)(?: ?nya)?"
)
_TALK: Final = (
    r"(?:(?:ber)?bicara|ngomong|ngobrol|chat|(?:di)?(?:sambung|hubung)(?:kan|in)?|dibantu)"
    r"(?: langsung)?(?: (?:dengan|dgn|sama|sm|ama|ke|oleh))?"
    r"|(?:talk|speak|chat) (?:to|with)|(?:connect|transfer) me (?:to|with)"
)
_WANT: Final = r"minta|mau|butuh|perlu|panggil(?:kan|in)?|hubungi|want|need|get me|call"
_LEAD: Final = (
    r"halo|hai|hi|hello|ok|oke|ya|iya|yes|kak|min|saya|aku|tolong|mohon|bisa|boleh|mau|ingin|pengen"
    r"|minta|please|pls|can|could|may|i|i'd|you|would|like|want|need|wanna|to|let me|just"
)
_TAIL: Final = (
    r"dong|donk|ya+h?|kak|ka|min|aja|saja|deh|sekarang|langsung|makasih|terima kasih"
    r"|please|pls|now|member|thanks|thank you"
)
_REQUEST: Final = re.compile(
    rf"(?:(?:{_LEAD}) )*(?:(?:{_TALK}) (?:(?:an?|the|your) )?(?:{_STAFF}|person|team|tim)"
    rf"|(?:{_WANT}) (?:an? )?{_STAFF})(?: (?:{_TAIL}))*"
)
_ONE_WORD: Final = re.compile(rf"{_STAFF}(?: (?:dong|donk|please|pls))?")
_CLAUSE_END: Final = re.compile(r"[,.;!?\n]")
_WORD: Final = re.compile(r"[^\W_]+(?:'\w+)?")


def asks_for_staff(messages: Sequence[str]) -> bool:
    """Check whether one of the customer's unanswered messages asks for a person.

    A bare "admin" counts only when nothing else was written: before a question it is a greeting.

    Only wordings that can mean nothing else are matched. Everything vaguer is left to the model.
    """
    texts = [visible_text(each).lower() for each in messages]
    if _ONE_WORD.fullmatch(_words(" ".join(texts))):
        return True
    clauses = (clause for text in texts for clause in _CLAUSE_END.split(text))
    return any(_REQUEST.fullmatch(_words(clause)) for clause in clauses)


def _words(text: str) -> str:
    return " ".join(_WORD.findall(text))


_REASONS: Final = {"id": "Pelanggan menyebut “{word}”", "en": "The customer mentioned “{word}”"}


def hand_over_reason(texts: Sequence[str], words: Sequence[str], language: str) -> str | None:
    """Return the reason to hand over if a text has one of the words, in any case.

    Only whole words count, and their forms with "-nya": "retur" is in "returnya", not in "return".
    """
    text = " ".join(" ".join(texts).casefold().split())
    for word in words:
        if re.search(rf"(?<!\w){re.escape(word.casefold())}(?:nya)?(?!\w)", text):
            return _REASONS[language].format(word=word)
    return None
