"""Word rules for cancelling and for the shop's last question. The platform stores its questions."""

import re
from collections.abc import Sequence
from typing import Final

from commerce_agent.application.agent_tools.cancellation import cancellation_consent
from commerce_agent.application.agent_tools.confirmation import (
    ProposedConsent,
    last_reply,
    unquoted_customer_text,
)
from commerce_agent.application.agent_tools.context import AgentContext, Consent
from commerce_agent.application.ports.turns.shop_agent import (
    CustomerMessageStep,
    HistoryMessage,
    PendingRecap,
)
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.intents.order_confirmation import (
    agrees,
    unknown_words,
)
from commerce_agent.domain.services.intents.shop_questions import asks_something_else, questions
from commerce_agent.domain.services.reply_check.visible_text import visible_text

RECAP_SIGN: Final = "🧾"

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
_THE_ORDER: Final = re.compile(r"(?i)pesanan|order|link|(?:ambil|kirim|antar|pick|collect).*\d")
_EMPTIES: Final = re.compile(
    r"\b(?:(?:di)?kosong(?:kan|in)|hapus(?:kan|in)? (?:aja |saja )?(?:semua|keranjang|pesanan)\w*"
    r"|(?:ulang|mulai)\w* (?:lagi )?dari awal|reset"
    r"|(?:ga+k?|e?ngga+k?|tidak) ?usah(?= *(?:$|deh|aja))"
    r"|(?:clear|empty) (?:\w+ )?(?:cart|basket|order|it|everything|all)|start (?:over|again)"
    r"|(?:remove|delete|scrap) (?:everything|it all|all|(?:the|my) (?:whole )?order)|never ?mind)\b"
)
_PROCEED: Final = re.compile(
    r"\b(?:(?:di)?lanjut\w*|(?:di)?proses|gas\w*|teta?e?p|(?<!tidak )(?<!ga )(?<!gak )jadi"
    r"|(?:di)?bayar\w*|transfer|tf|link\w*|(?<!salah )pes[ae]n|konfirmasi|kirim\w*|ambil"
    r"|proceed|continue|keep|pay\w*|place|confirm|still)\b"
)
"""After "shall I cancel it?", "oke lanjut" means the opposite of yes."""
_RESERVATION: Final = re.compile(
    r"[?👎❌🤔]|\b(?:e?n?g+a*k?|tidak|tdk|bukan|belum|blm|jangan|jgn|(?:te)?ta?pi?|kal[ao]u?|klo|asal"
    r"|du?lu|nanti|besok|tunggu|(?:se)?be?nta?r|\w*(?:ganti|ubah|ambah|kurang|ikir)\w*|mungkin|\d+"
    r"|not?|\w+n't|but|if|maybe|wait|hold|later|let me|change|instead)\b"
)
_WHOLE: Final = re.compile(r"\b(?:semua|pesanan|order|keranjang|all\b|everything|basket|cart)")
_REQUEST_WORD: Final = re.compile(r"\w*(?:batal|cancel)\w*")
_EITHER: Final = re.compile(r"\b(?:atau|or)\b")


def empties_basket(text: str) -> bool:
    """Check for a request to drop a basket, which has more wordings than cancelling an order."""
    return requests_cancellation(_EMPTIES.sub("batal", _plain(text)))


def objects_of_request(text: str) -> list[str]:
    """Return the words that say what to cancel; none if any request is for the whole order."""
    requests = [each for each in re.split(r"[,.;!?\n]", _plain(text)) if empties_basket(each)]
    objects = [
        [] if _WHOLE.search(each) else unknown_words(_REQUEST_WORD.sub(" ", each))
        for each in requests
    ]
    return [word for words in objects for word in words] if all(objects) else []


def asks_to_cancel(shop_message: str) -> bool:
    """Check whether the last question of a shop's message offers to cancel, and nothing else."""
    asked = questions(shop_message)
    if not asked or RECAP_SIGN in shop_message.rpartition(asked[-1])[2]:
        return False
    last = _plain(asked[-1])
    # the question is read as the request that a yes would turn it into
    request = re.sub(r"\?|\b(?:apa(?:kah)?|bisa|boleh|can|may|should|shall|do)\b", " ", last)
    return not _EITHER.search(last) and empties_basket(request)


def accepts_cancelling(text: str) -> bool:
    """Check whether the answer to "shall I cancel it?" is a yes."""
    message = _plain(text).strip(" .!")
    is_plea = message in ("tolong", "please", "please do", "do it")
    has_yes = any(agrees(" ".join(message.split()[:words]), "") for words in range(1, 6))
    return is_plea or (has_yes and not (_PROCEED.search(message) or _RESERVATION.search(message)))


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


def after_recap(text: str, code: str) -> str | None:
    """Return what follows the line that asks for the recap's code, if there is such a line."""
    _, found, rest = text[max(text.find(RECAP_SIGN), 0) :].partition(f"*{code}*")
    return rest.partition("\n")[2] if found else None


def refers_to_order(text: str) -> bool:
    """Check whether a yes says what it is for: the order, paying for it, or when to collect it."""
    return bool(_THE_ORDER.search(text))


def returns_to_recap(
    asked: PendingRecap, history: Sequence[HistoryMessage], heard: Sequence[CustomerMessageStep]
) -> bool:
    """Check that the messages speak of the order, and the shop's last reply asks nothing else."""
    return (
        not any(each.by == "staff" and each.at > asked.at for each in history)
        and not asks_something_else(last_reply(history))
        and asked.precedes(heard)
        and refers_to_order(unquoted_customer_text(heard))
    )


def agrees_to_cancel(
    history: Sequence[HistoryMessage], heard: Sequence[CustomerMessageStep]
) -> bool:
    """Check that the shop's last reply asks whether to cancel, and the customer says yes."""
    is_after = all(message.at > earlier.at for message in heard for earlier in history[-1:])
    is_asked = is_after and asks_to_cancel(last_reply(history))
    return is_asked and accepts_cancelling(unquoted_customer_text(heard))


async def wants_cancelled(self: ProposedConsent, context: AgentContext, order: Order) -> bool:
    """Check that the customer wants this whole order cancelled."""
    return await cancellation_consent(context, order, is_only=True) is Consent.YES


def _plain(text: str) -> str:
    return visible_text(text).lower()
