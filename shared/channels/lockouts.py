"""The reasons for which WhatsApp refuses to connect a session that is still linked."""

from enum import StrEnum, auto


class Lockout(StrEnum):
    BANNED = auto()
    """The number is blocked for a time."""
    OUTDATED = auto()
    """The engine is too old."""
