"""Only a block that opens an answer is reasoning, whole or streamed."""

import pytest

from llm_worker.infrastructure.llm.completions import strip_reasoning
from llm_worker.infrastructure.llm.reasoning import (
    CompletionStream,
    has_unmarked_start,
    split_reasoning,
)

WITH_REASONING = [
    "<think>Rahasia.</think>Kopi.",
    "\n<think>\nRahasia.\n</think>\n\nKopi.",
    "Rahasia.\n</think>\n\nKopi.",
    "<|channel>thought\nRahasia.\n<channel|>Kopi.",
    "[THINK]Rahasia.[/THINK]Kopi.",
]
WITHOUT = [
    "Some models wrap their notes in a `<think>` tag. Remove it.",
    '{"summary": "A stray </think> in replies", "tag": "</think>"}',
    "For example:\n<think>\nnotes\n</think>\nanswer",
    "<table><tr><td>1 < 2</td></tr></table>",
    "[1, 2]",
    "Step 1: find the closing tag </think>\nStep 2: cut there.",
    "It ends like this:\n```\n</think>\n```",
    "thought\nbought",
]


class Screen:
    def __init__(self):
        self.shown = []

    def begin(self, config_name):
        self.shown.append("")

    def add(self, text):
        self.shown[-1] += text


def streamed(text, size, **options):
    screen = Screen()
    stream = CompletionStream(screen, **options)
    stream.begin("local")
    for start in range(0, len(text), size):
        stream.add(text[start : start + size])
    return screen.shown


@pytest.mark.parametrize("text", WITH_REASONING)
def test_an_opening_block_is_separated(text):
    reasoning, answer = split_reasoning(text)
    assert (reasoning, answer.strip()) == ("Rahasia.", "Kopi.")
    assert strip_reasoning(text) == "Kopi."


@pytest.mark.parametrize("text", WITHOUT)
def test_any_other_text_stays(text):
    assert split_reasoning(text) == ("", text)


@pytest.mark.parametrize("size", [1, 3, 7])
@pytest.mark.parametrize("text", WITH_REASONING + WITHOUT)
def test_a_stream_ends_as_the_whole_text_does(text, size):
    assert streamed(text, size)[-1] == split_reasoning(text)[1]


@pytest.mark.parametrize("size", [1, 3, 7])
def test_marked_reasoning_is_never_shown(size):
    assert streamed(WITH_REASONING[0], size) == ["Kopi."]


def test_unmarked_reasoning_is_held_back_once_it_is_expected():
    assert has_unmarked_start(WITH_REASONING[2])
    assert streamed(WITH_REASONING[2], 3, expects_reasoning=True) == ["\nKopi."]


def test_thoughts_that_have_lost_their_marks_reach_no_customer():
    assert strip_reasoning("thought\nShe seems stingy.\nAda keripik kak, mau berapa?") == ""
