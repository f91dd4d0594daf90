"""The result types of ``doctor`` checks."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import StrEnum
from typing import Final

_MAX_NAMES: Final = 10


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
    message: str
    """The message. For a failure it includes the fix."""


def ok(subject: str, message: str) -> Finding:
    return Finding(subject, State.OK, message)


def note(subject: str, message: str) -> Finding:
    return Finding(subject, State.NOTE, message)


def failed(subject: str, message: str) -> Finding:
    return Finding(subject, State.FAILED, message)


def name_some(names: Sequence[str]) -> str:
    """Join the names of shops. A long list ends with the number of the others."""
    others = len(names) - _MAX_NAMES
    return ", ".join(names[:_MAX_NAMES]) + (f" and {others} more shops" if others > 0 else "")
