"""Fallback replies for when no draft can be sent. They are always true and never show an error."""

from enum import StrEnum
from typing import Final


class FallbackReason(StrEnum):
    """The reason a turn used a fallback reply. Staff and metrics see the value."""

    INVALID_DRAFT = "invalid_draft"
    """The draft had unsupported claims even after a repair attempt."""
    UNCHECKED = "unchecked"
    """The checking model gave no verdict on the draft."""
    CAPS = "caps"
    """The turn used up its model or tool calls, or a text was too long for the model."""
    NO_ANSWER = "no_answer"
    """The model returned nothing usable."""
    REFUSED = "refused"
    """The model's provider refused the content."""


_TEMPLATES: Final = {
    FallbackReason.INVALID_DRAFT: {
        "id": (
            "Maaf, Kak, untuk yang itu saya belum bisa memberi jawaban yang pasti. Boleh sebutkan "
            "nama produk yang Kakak cari? Kalau ingin dibantu langsung oleh tim kami, cukup balas "
            "*minta staf* ya. 🙏"
        ),
        "en": (
            "Sorry, I can't give you a sure answer to that yet. Could you tell me the name of the "
            "product you are looking for? If you would rather talk to our team, just reply "
            "*talk to staff*. 🙏"
        ),
    },
    FallbackReason.CAPS: {
        "id": (
            "Maaf, Kak, permintaannya belum berhasil saya selesaikan. "
            "Balas *minta staf* supaya dibantu langsung oleh tim kami. 🙏"
        ),
        "en": (
            "Sorry, I was not able to finish that request. "
            "Reply *talk to staff* and our team will help you. 🙏"
        ),
    },
    FallbackReason.NO_ANSWER: {
        "id": (
            "Maaf, Kak, saya belum menangkap maksudnya. Boleh ditulis ulang dengan kata lain? Atau "
            "balas *minta staf* supaya dibantu langsung oleh tim kami. 🙏"
        ),
        "en": (
            "Sorry, I didn't quite get that. Could you say it in other words? Or reply *talk "
            "to staff* and our team will help you. 🙏"
        ),
    },
    FallbackReason.REFUSED: {
        "id": (
            "Maaf, Kak, untuk yang itu saya tidak bisa membantu. Ada yang ingin ditanyakan tentang "
            "produk kami? Atau balas *minta staf* untuk bicara dengan tim kami. 🙏"
        ),
        "en": (
            "Sorry, that is something I can't help with. Is there anything you would like to know "
            "about our products? Or reply *talk to staff* to talk to our team. 🙏"
        ),
    },
}


def fallback_reply(fault: FallbackReason, language: str) -> str:
    """Return the fallback reply for a reason, in Indonesian if the language is unsupported."""
    texts = _TEMPLATES.get(fault, _TEMPLATES[FallbackReason.INVALID_DRAFT])
    return texts.get(language, texts["id"])
