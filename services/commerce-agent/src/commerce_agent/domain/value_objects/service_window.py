"""The customer service window: how long a shop may write freely after a customer's message."""

from dataclasses import dataclass
from datetime import datetime

from shared.kernel.errors import Conflict


class WindowClosed(Conflict):
    code = "window_closed"
    message = (
        "The customer last wrote more than 24 hours ago, so WhatsApp accepts only an approved "
        "template."
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class ServiceWindow:
    """The window of one conversation. On a channel that has none, it is open and never closes."""

    is_open: bool
    closes_at: datetime | None = None
    has_templates: bool = False
    """Staff can send a template on this channel."""

    @property
    def applies(self) -> bool:
        """False on a channel without a window."""
        return not self.is_open or self.closes_at is not None
