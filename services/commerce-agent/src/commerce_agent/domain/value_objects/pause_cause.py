"""Why the AI does not answer a chat, and the sentence that says so to people."""

from enum import StrEnum, auto
from typing import Final


class PauseCause(StrEnum):
    """Why the AI does not answer a chat."""

    TAKEN_OVER = auto()
    HANDED_OVER = auto()
    TYPED_ON_PHONE = auto()
    SHOP_PAUSE = auto()
    """The chat returns to the AI when the shop resumes it."""
    MODEL_OUTAGE = auto()
    """The chat returns to the AI when its model works again."""
    ASSISTED = auto()
    """The chat returns to the AI when its mode allows that."""

    def sentence(self, detail: str = "") -> str:
        """Write the ``owner_reason``. ``detail`` is who took over, or why the AI handed over."""
        return _SENTENCES[self] + detail


# Programs read these in `owner_reason`, so they cannot be reworded.
_SENTENCES: Final = {
    PauseCause.TAKEN_OVER: "taken over by ",
    PauseCause.HANDED_OVER: "handed over: ",
    PauseCause.TYPED_ON_PHONE: "typed on the phone",
    PauseCause.SHOP_PAUSE: "the AI was paused for the whole shop",
    PauseCause.MODEL_OUTAGE: "the AI's model cannot answer",
    PauseCause.ASSISTED: "the AI only assists",
}
