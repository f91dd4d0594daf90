"""Why the AI does not answer a chat, and the sentence that says so to people."""

from enum import StrEnum, auto
from typing import Final

SHOP_PAUSE: Final = "the AI was paused for the whole shop"


class PauseCause(StrEnum):
    """Why the AI does not answer a chat.

    Only its sentence is stored, as ``owner_reason``. An earlier release that runs on the same
    database writes nothing else, so a stored cause could become wrong.
    """

    TAKEN_OVER = auto()
    HANDED_OVER = auto()
    TYPED_ON_PHONE = auto()
    SHOP_PAUSE = auto()
    """The chat returns to the AI when the shop resumes it."""
    MODEL_OUTAGE = auto()
    """The chat returns to the AI when its model works again."""
    ASSISTED = auto()
    """The chat returns to the AI when its mode allows that."""

    @classmethod
    def of(cls, owner_reason: str | None) -> PauseCause | None:
        """Return the cause that an ``owner_reason`` states.

        "handed over: too_many_replies" gives `HANDED_OVER`.
        """
        if owner_reason is None:
            return None
        return next((cause for cause in cls if owner_reason.startswith(cause.sentence())), None)

    def sentence(self, detail: str = "") -> str:
        """Write the ``owner_reason``. ``detail`` is who took over, or why the AI handed over."""
        return _SENTENCES[self] + detail


# Releases have stored these, so they cannot be reworded.
_SENTENCES: Final = {
    PauseCause.TAKEN_OVER: "taken over by ",
    PauseCause.HANDED_OVER: "handed over: ",
    PauseCause.TYPED_ON_PHONE: "typed on the phone",
    PauseCause.SHOP_PAUSE: SHOP_PAUSE,
    PauseCause.MODEL_OUTAGE: "the AI's model cannot answer",
    PauseCause.ASSISTED: "the AI only assists",
}
