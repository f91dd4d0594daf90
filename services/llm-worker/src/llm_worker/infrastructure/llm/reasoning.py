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
_MAX_OPENING_LENGTH: Final = max(map(len, _BLOCKS))
_END_WITHOUT_START: Final = re.compile(r"^</think>\r?\n", re.MULTILINE)
"""Some chat templates put ``<think>`` into the prompt. The model ends it on a line of its own."""


def split_reasoning(text: str) -> tuple[str, str]:
    """Return the reasoning that opens the text, and the rest. An open block leaves no rest."""
    start = text.lstrip()
    for opening, closing in _BLOCKS.items():
        if start.startswith(opening):
            reasoning, _, completion = start.removeprefix(opening).partition(closing)
            return reasoning.strip(), completion
    end = _END_WITHOUT_START.search(text) if "</think>" in text else None
    before = text[: end.start()] if end else ""
    is_quoted = "<think>" in before or before.count("```") % 2
    return (before.strip(), text[end.end() :]) if end and not is_quoted else ("", text)


def has_unmarked_start(text: str) -> bool:
    """Return whether the text opens with reasoning that only its end reveals."""
    return not text.lstrip().startswith(tuple(_BLOCKS)) and bool(split_reasoning(text)[0])


class CompletionStream:
    """A `TextStream` that passes on only what follows the reasoning.

    With ``expects_reasoning`` it passes on nothing until some reasoning has ended.
    """

    def __init__(self, target: TextStream, *, expects_reasoning: bool = False) -> None:
        self._expects_reasoning = expects_reasoning
        self._target = target
        self._text = ""
        self._passed = ""
        self._config_name = ""

    def begin(self, config_name: str) -> None:
        self._config_name = config_name
        self._text = self._passed = ""
        self._target.begin(config_name)

    def add(self, text: str) -> None:
        self._text += text
        start = self._text.lstrip()[: _MAX_OPENING_LENGTH + 1]
        if any(opening.startswith(start) for opening in _BLOCKS):  # not yet known
            return

        _, completion = split_reasoning(self._text)
        if self._expects_reasoning and len(completion) == len(self._text):
            return
        if not completion.startswith(self._passed):  # what was passed on turns out to be reasoning
            self._passed = ""
            self._target.begin(self._config_name)
        self._target.add(completion[len(self._passed) :])
        self._passed = completion
