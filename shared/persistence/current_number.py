"""The SQL condition that the agent and the messenger share for the 24-hour window."""

from typing import Final

FROM_CURRENT_NUMBER: Final = (
    "(c.redirected_at IS NULL OR m.received_at > c.redirected_at OR m.sender = c.address)"
)
"""Message ``m`` of conversation ``c`` is not from a number that staff have since replaced."""
