"""Detection of a customer's request to cancel an order, or of a yes to an offer to cancel."""

import re
from typing import Final

from commerce_agent.domain.services.intents.order_confirmation import (
    agrees,
    requests_cancellation,
    unknown_words,
)
from commerce_agent.domain.services.intents.shop_questions import RECAP_SIGN, questions
from commerce_agent.domain.services.reply_check.visible_text import visible_text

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


def _plain(text: str) -> str:
    return visible_text(text).lower()
