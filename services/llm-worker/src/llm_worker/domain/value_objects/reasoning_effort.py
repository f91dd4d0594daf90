"""The reasoning effort setting of reasoning models."""

from enum import StrEnum


class ReasoningEffort(StrEnum):
    """The levels that providers know; each model supports some of them."""

    NONE = "none"
    MINIMAL = "minimal"
    LOW = "low"
    MEDIUM = "medium"
    HIGH = "high"
    XHIGH = "xhigh"
    MAX = "max"
