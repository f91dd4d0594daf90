"""Whether responses have the fields that 0.7.0 added inside money and units.

The schema of 0.6.0 forbids further fields there, so a client that was generated from it can fail.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Final

_ARE_SHOWN: Final[ContextVar[bool]] = ContextVar("shows_nested_fields", default=True)


@contextmanager
def nested_fields(*, shown: bool) -> Iterator[None]:
    """Choose for the responses that are serialized in this block."""
    token = _ARE_SHOWN.set(shown)
    try:
        yield
    finally:
        _ARE_SHOWN.reset(token)


def is_left_out(value: object) -> bool:
    """The ``exclude_if`` of such a field."""
    return value is None or not _ARE_SHOWN.get()
