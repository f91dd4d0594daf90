"""A bare "makasih" ends a matter; it asks for nothing."""

import re

from commerce_agent.domain.services.guardrails.visible_text import visible_text


def _words(text: str) -> frozenset[str]:
    return frozenset(text.split())


_ENDS = _words(
    """
    makasih makasi makasihh mksh mksih trimakasih terimakasih trims tengkyu thanks thank thx tks tq
    ty thankyou nuhun suwun ok oke okay okeh okey oki okee sip siap baik noted alhamdulillah
    """
)
_KIND = _words(
    """
    terima kasih ya yaa yah kak kakak ka min admin gan sis bang bro mas mbak mba pak bu bos banyak
    banget bgt sekali sama sudah udah dah atas bantuannya bantuan infonya responnya layanannya for
    your the help you so much very a lot all again sangat membantu good great nice mantap sampai
    jumpa bye dadah ditunggu
    """
)
_SIGNS = frozenset("🙏👍👌✅❤😊☺🙂😁😄😀😃🥰😍🎉🤗✨💪🤝🏻🏼🏽🏾🏿\ufe0f")
_PUNCTUATION = frozenset(".,!;:-()*_~'\"…")
_WORD = re.compile(r"[^\W_]+")
_LONGEST = 100


def is_courtesy(text: str | None) -> bool:
    """Whether this only thanks or nods: nobody has to answer it, and it reopens nothing."""
    said = visible_text(text or "").strip().lower()
    if not said or len(said) > _LONGEST:
        return False
    words = set(_WORD.findall(said))
    signs = {char for char in said if not (char.isalnum() or char.isspace())}
    if words - _ENDS - _KIND or signs - _SIGNS - _PUNCTUATION:
        return False
    return bool(words & _ENDS or {"terima", "kasih"} <= words or (not words and signs & _SIGNS))
