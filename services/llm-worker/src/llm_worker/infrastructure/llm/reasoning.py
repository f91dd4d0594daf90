"""Separates the block of reasoning that opens a compatible server's answer from the answer."""

import re
from typing import Final

from llm_worker.application.services.processing_service import TextStream

_BLOCKS: Final = {
    "<think>": "</think>",
    "<thinking>": "</thinking>",
    "<thought>": "</thought>",
    "<reasoning>": "</reasoning>",
    "<seed:think>": "</seed:think>",
    "[THINK]": "[/THINK]",  # Magistral
    "<|channel>thought": "<channel|>",  # Gemma
}
_LONGEST_OPENING: Final = max(map(len, _BLOCKS))
_END_WITHOUT_START: Final = re.compile(r"(?<![^\n])</think>|</think>(?=\r?\n)")
"""Some chat templates put ``<think>`` into the prompt. Within a line, the tag is only quoted."""


def split_reasoning(text: str) -> tuple[str, str]:
    """Return the reasoning that opens the text, and the rest. An open block leaves no rest."""
    start = text.lstrip()
    for opening, closing in _BLOCKS.items():
        if start.startswith(opening):
            reasoning, _, answer = start.removeprefix(opening).partition(closing)
            return reasoning.strip(), answer
    end = _END_WITHOUT_START.search(text) if "</think>" in text else None
    if end and "<think>" not in text[: end.start()]:
        return text[: end.start()].strip(), text[end.end() :]
    return "", text


class AnswerStream:
    """A `TextStream` that passes on only what follows the reasoning."""

    def __init__(self, target: TextStream) -> None:
        self._target = target
        self._text = ""
        self._passed = ""

    def begin(self) -> None:
        self._text = self._passed = ""
        self._target.begin()

    def add(self, text: str) -> None:
        self._text += text
        start = self._text.lstrip()[: _LONGEST_OPENING + 1]
        if any(opening.startswith(start) for opening in _BLOCKS):  # not yet known
            return

        _, answer = split_reasoning(self._text)
        if not answer.startswith(self._passed):  # what was passed on turns out to be reasoning
            self._passed = ""
            self._target.begin()
        self._target.add(answer[len(self._passed) :])
        self._passed = answer
