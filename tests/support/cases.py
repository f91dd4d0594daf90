"""Several inputs in one test, where each would otherwise build the same expensive state."""

from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def case(value: object) -> Iterator[None]:
    """Name the input in a failure."""
    try:
        yield
    except Exception as error:
        error.add_note(f"The case was {value!r:.200}")
        raise
