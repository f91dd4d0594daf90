"""The result types of ``doctor`` checks."""

from dataclasses import dataclass
from enum import StrEnum


class State(StrEnum):
    OK = "ok"
    NOTE = "note"
    """Worth knowing; the platform works."""
    FAILED = "failed"
    """The platform cannot work like this."""


@dataclass(frozen=True)
class Finding:
    subject: str
    state: State
    told: str
    """The message. For a failure it includes the fix."""


def ok(subject: str, told: str) -> Finding:
    return Finding(subject, State.OK, told)


def note(subject: str, told: str) -> Finding:
    return Finding(subject, State.NOTE, told)


def failed(subject: str, told: str) -> Finding:
    return Finding(subject, State.FAILED, told)
