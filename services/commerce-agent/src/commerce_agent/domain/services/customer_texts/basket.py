"""Localized texts about items that could not be put in a basket."""

from collections.abc import Iterable
from typing import Final

_LEFT_OUT: Final = {
    "id": {
        "unknown": "⚠️ {name} tidak ada di katalog kami.",
        "unavailable": "⚠️ {name} sedang tidak tersedia.",
        "fewer": "⚠️ Jumlah {name} kami kurangi sesuai yang tersedia.",
        "needs_choice": "⚠️ {name} belum masuk keranjang: varian atau opsinya perlu dipilih dulu.",
    },
    "en": {
        "unknown": "⚠️ {name} is not in our catalogue.",
        "unavailable": "⚠️ {name} is not available at the moment.",
        "fewer": "⚠️ We reduced {name} to the quantity that is available.",
        "needs_choice": "⚠️ {name} is not in the basket yet: please choose its variant or options.",
    },
}


def left_out_text(items: Iterable[tuple[str, str]], language: str) -> str:
    """Format pairs of a name and the reason why it is missing, one per line."""
    words = _LEFT_OUT.get(language, _LEFT_OUT["id"])
    return "\n".join(words[reason].format(name=name) for name, reason in items)
