"""A customer's request to stop messages."""

from dataclasses import dataclass
from enum import StrEnum


class StopScope(StrEnum):
    """``marketing``: only offers end. ``all``: every unsolicited message ends."""

    MARKETING = "marketing"
    ALL = "all"


@dataclass(frozen=True, slots=True)
class StopRequest:
    """What a message asks to stop."""

    scope: StopScope
    is_whole_message: bool = True
    """False if the message also says something else, which still needs a reply."""
