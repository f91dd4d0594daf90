"""A broken invariant marks a benchmark's run as failed, in the table and in the result file."""

import json
from io import StringIO

import pytest
from rich.console import Console

from bench.report import invariant, save, show


@pytest.mark.parametrize(
    ("value", "expected", "note"),
    [
        (0, 0, "of all"),
        (2, 0, "FAILED RUN: of all"),
        (1.0, 1, "of all"),
        (0.999, 1, "FAILED RUN: of all"),
    ],
)
def test_only_a_broken_invariant_marks_the_run_as_failed(value, expected, note, tmp_path):
    rows = [invariant("checked", value, expected=expected, note="of all")]
    printed = StringIO()

    show("Title", rows, Console(file=printed, width=120))
    saved = json.loads(save("today", {}, rows, {}, tmp_path).read_text())

    assert note in printed.getvalue()
    assert saved["rows"] == [
        {"id": "checked", "value": value, "lo": value, "hi": value, "note": note}
    ]


def test_a_broken_invariant_without_a_note_is_marked_too():
    assert invariant("checked", 1).note == "FAILED RUN"
