"""Recognises the checking model's requests, so that a fake model can answer them by itself."""

import json
from collections import deque

NOTHING_UNSUPPORTED = '{"unsupported": []}'
UNSURE = '{"consent": "unsure"}'
SAFETY_UNSURE = '{"safety": "unsure"}'
SILENCE_UNSURE = '{"silence": "unsure"}'
_DEFAULTS = (NOTHING_UNSUPPORTED, UNSURE, SAFETY_UNSURE, SILENCE_UNSURE)


def judged(*verdicts: str) -> str:
    """Return the answer that calls each doubt, in order, ``right`` or ``wrong``."""
    doubts = [{"id": number, "verdict": each} for number, each in enumerate(verdicts, start=1)]
    return json.dumps({"doubts": doubts, "unsupported": []})


def default_verdict(system_text: str) -> str | None:
    """Return the answer to a request with these instructions; ``None`` if it is no check."""
    return next((each for each in _DEFAULTS if each in system_text), None)


class Verdicts[T]:
    """Scripted answers to checking requests. A text for one question never answers another."""

    def __init__(self) -> None:
        self.waiting: deque[T] = deque()

    def next(self, default: str) -> T | str:
        others = [each[1:].partition(":")[0] for each in _DEFAULTS if each != default]
        if not self.waiting:
            return default
        first = self.waiting[0]
        if isinstance(first, str) and any(key in first for key in others):
            return default
        return self.waiting.popleft()
