"""The owner's choice of whom the AI answers."""

from enum import StrEnum


class AiMode(StrEnum):
    """The AI's role on a number, or for one contact on every number."""

    ASSIST = "assist"
    """Staff answer. The AI reads and proposes."""
    AFTER_HOURS = "after_hours"
    """It assists while the shop is open, and answers while it is closed."""
    ANSWER = "answer"
    PRIVATE = "private"
    """Only for a contact: nothing is kept, read or sent."""
