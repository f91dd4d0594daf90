"""Patterns that match whole words only."""

import re
from typing import TypeAlias

from offline_model.parsing.intents import Intent

Phrases: TypeAlias = tuple[tuple[Intent, re.Pattern[str]], ...]


def phrases(*alternatives: str) -> re.Pattern[str]:
    """Compile alternatives into one pattern that matches whole words only."""
    return re.compile("|".join(rf"(?<!\S)(?:{each})(?!\S)" for each in alternatives))
