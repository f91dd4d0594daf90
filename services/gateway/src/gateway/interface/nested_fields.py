"""Whether responses have the fields that were added to objects which once forbade them.

Up to 0.7.0, the schemas of money, units and some settings allowed no further fields, so a client
that was generated from an older one can fail.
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


def is_left_out_unless_set(value: object) -> bool:
    """The ``exclude_if`` of such a setting, which is null until a shop or its program sets it."""
    return value is None and not _ARE_SHOWN.get()
