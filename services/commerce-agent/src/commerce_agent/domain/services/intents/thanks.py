"""Detection of messages that only thank or acknowledge, such as "makasih"."""

import re

from commerce_agent.domain.services.reply_check.visible_text import visible_text


def _words(text: str) -> frozenset[str]:
    return frozenset(text.split())


_THANKS_WORDS = _words(
    """
    makasih makasi makasihh mksh mksih trimakasih terimakasih trims tengkyu thanks thank thx tks tq
    ty thankyou nuhun suwun ok oke okay okeh okey oki okee sip siap baik noted alhamdulillah
    """
)
_FILLER_WORDS = _words(
    """
    terima kasih ya yaa yah kak kakak ka min admin gan sis bang bro mas mbak mba pak bu bos banyak
    banget bgt sekali sama sudah udah dah atas bantuannya bantuan infonya responnya layanannya for
    your the help you so much very a lot all again sangat membantu good great nice mantap sampai
    jumpa bye dadah ditunggu
    """
)
_EMOJI = frozenset("🙏👍👌✅❤😊☺🙂😁😄😀😃🥰😍🎉🤗✨💪🤝🏻🏼🏽🏾🏿\ufe0f")
_PUNCTUATION = frozenset(".,!;:-()*_~'\"…")
_WORD = re.compile(r"[^\W_]+")
_MAX_LENGTH = 100


def is_courtesy(text: str | None) -> bool:
    """Check whether a message only thanks or acknowledges: it needs no reply or reopening."""
    message = visible_text(text or "").strip().lower()
    if not message or len(message) > _MAX_LENGTH:
        return False
    words = set(_WORD.findall(message))
    symbols = {char for char in message if not (char.isalnum() or char.isspace())}
    if words - _THANKS_WORDS - _FILLER_WORDS or symbols - _EMOJI - _PUNCTUATION:
        return False
    return bool(
        words & _THANKS_WORDS or {"terima", "kasih"} <= words or (not words and symbols & _EMOJI)
    )
