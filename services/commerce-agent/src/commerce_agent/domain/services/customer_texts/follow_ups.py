"""The texts of automatic follow-ups, and the replies to a rating."""

from collections.abc import Mapping
from typing import Final

from commerce_agent.domain.services.customer_texts.order_notifications import (
    render_notification,
    require_known_placeholders,
)
from commerce_agent.domain.value_objects.follow_up_rules import FollowUpKind, FollowUpRule
from commerce_agent.domain.value_objects.text import paragraph
from shared.kernel import limits

PLACEHOLDERS: Final[Mapping[FollowUpKind, tuple[str, ...]]] = {
    FollowUpKind.ABANDONED_BASKET: ("name", "shop", "items"),
    FollowUpKind.BACK_IN_STOCK: ("name", "shop", "items"),
    FollowUpKind.ORDER_RATING: ("name", "shop", "number", "items"),
    FollowUpKind.CHAT_RATING: ("name", "shop"),
}

DEFAULT_TEXTS: Final[Mapping[FollowUpKind, Mapping[str, str]]] = {
    FollowUpKind.ABANDONED_BASKET: {
        "id": "Halo {{ name }}, keranjangnya masih kami simpan:\n{{ items }}\n\n"
        "Mau dilanjutkan? Balas *LANJUT* ya.",
        "en": "Hi {{ name }}, we have kept your basket:\n{{ items }}\n\n"
        "Would you like to finish your order? Reply *CHECKOUT*.",
    },
    FollowUpKind.BACK_IN_STOCK: {
        "id": "Kabar baik, {{ name }}! *{{ items }}* sudah tersedia lagi. Mau pesan berapa?",
        "en": "Good news, {{ name }}! *{{ items }}* is back in stock. How many would you like?",
    },
    FollowUpKind.ORDER_RATING: {
        "id": "Halo {{ name }}, bagaimana pesanan *{{ number }}* dari {{ shop }}?",
        "en": "Hi {{ name }}, how was your order *{{ number }}* from {{ shop }}?",
    },
    FollowUpKind.CHAT_RATING: {
        "id": "Halo {{ name }}, bagaimana pelayanan {{ shop }} di chat ini?",
        "en": "Hi {{ name }}, how was the help from {{ shop }} in this chat?",
    },
}

RATING_LIST_LABEL: Final = {"id": "Beri nilai", "en": "Rate us"}
_SCALE: Final = {
    "id": "Balas dengan angka *1* (kecewa) sampai *5* (sangat puas).",
    "en": "Reply with a number from *1* (poor) to *5* (excellent).",
}
"""Added to every rating question, so that a shop's own text cannot change the scale."""
_THANKS: Final = {
    "id": "Terima kasih atas penilaiannya, Kak! 🙏",
    "en": "Thank you for your rating! 🙏",
}
_APOLOGY: Final = {
    "id": "Terima kasih atas penilaiannya, dan maaf belum memuaskan. Apa yang bisa kami perbaiki?",
    "en": "Thank you for your rating, and we are sorry. What could we do better?",
}


def validate_follow_up_text(kind: FollowUpKind, text: str) -> str:
    """Validate and normalize a shop's own text.

    Raises:
        BadText, InvalidTemplate, UnknownPlaceholder: the text is invalid.
    """
    cleaned = paragraph(text, field="text", max_length=limits.FOLLOW_UP_TEXT)
    require_known_placeholders(cleaned, PLACEHOLDERS[kind])
    return cleaned


def text_in_effect(kind: FollowUpKind, rule: FollowUpRule, language: str) -> str:
    """Return the shop's own text in this language, or else the default."""
    return rule.texts.get(language) or DEFAULT_TEXTS[kind][language]


def render_follow_up(
    kind: FollowUpKind, text: str, values: Mapping[str, str | None], language: str
) -> str:
    """Fill in a follow-up's text."""
    rendered = render_notification(text, values, language)
    return f"{rendered}\n{_SCALE[language]}" if kind.is_rating else rendered


def rating_reply(language: str, *, is_poor: bool) -> str:
    """Return the shop's reply to a rating."""
    return (_APOLOGY if is_poor else _THANKS)[language]
