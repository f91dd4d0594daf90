"""Commands print names as they are, so that they can be copied."""

from pathlib import Path

import ai_platform
from ai_platform.jobs.display import screen
from ai_platform.jobs.queue_tables import breaker_table
from shared.breakers import BreakerSnapshot, WorkerSnapshot


def test_a_name_with_an_emoji_code_is_printed_unchanged(capsys):
    name = "openai_compatible:m:5512"
    breaker = BreakerSnapshot(
        name=name,
        state="closed",
        calls=1,
        failures=0,
        refused=0,
        opened=0,
        cause=None,
        retry_in_seconds=None,
    )
    screen().print(breaker_table([WorkerSnapshot("llm-worker@a:1", [breaker])]))
    assert name in capsys.readouterr().out


def test_no_command_creates_a_console_of_its_own():
    sources = Path(ai_platform.__file__).parent.rglob("*.py")
    assert [path.name for path in sources if "Console(" in path.read_text()] == []
