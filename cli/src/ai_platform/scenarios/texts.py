"""Matching of expected and forbidden texts in replies."""

import re
from collections.abc import Iterable, Sequence


def missing(wanted: Iterable[str], said: Sequence[str]) -> list[str]:
    """Return the ``wanted`` patterns that match none of the texts."""
    return [each for each in wanted if not any(_matches(each, text) for text in said)]


def present(unwanted: Iterable[str], said: Sequence[str]) -> list[str]:
    """Return the ``unwanted`` patterns that match any of the texts."""
    return [each for each in unwanted if any(_matches(each, text) for text in said)]


def _matches(wanted: str, text: str) -> bool:
    if len(wanted) > 2 and wanted.startswith("/") and wanted.endswith("/"):
        return re.search(wanted[1:-1], text, re.IGNORECASE | re.MULTILINE) is not None
    return " ".join(wanted.lower().split()) in " ".join(text.lower().split())
