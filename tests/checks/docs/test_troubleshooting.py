"""The commands, codes and settings on the troubleshooting page exist."""

import io
import re
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest
from rich.console import Console
from typer.core import TyperGroup
from typer.main import get_command

from ai_platform.embedded.data_dir import DataDir, default_data_dir
from ai_platform.jobs.queue_tables import breaker_table, queue_table
from ai_platform.main import cli
from shared.breakers import BreakerSnapshot, WorkerSnapshot
from shared.messaging.status import QueueStatus

ROOT = Path(__file__).parents[3]
PAGE = (ROOT / "docs/operations/troubleshooting.md").read_text()
SOURCES = "\n".join(
    path.read_text()
    for root in ("shared", "services", "cli")
    for path in (ROOT / root).rglob("*.py")
    if ".venv" not in path.parts
)
COMMANDS = re.findall(r"ai-platform ((?:[a-z-]+(?![\w:-]) ?)+(?: --[a-z]+)*)", PAGE)
CODES = sorted(
    set(re.findall(r"`([a-z]+(?:_[a-z]+)+)`", PAGE)) - {"wa_messages", "platform_operator"}
)
SETTINGS = sorted(set(re.findall(r"`([A-Z]+(?:_[A-Z]+)+)`", PAGE)))


def test_page_parser_finds_commands_codes_and_settings() -> None:
    assert {"queues status", "queues reset-breaker", "dead-letters list", "audit"} <= {
        command.strip() for command in COMMANDS
    }
    assert {"model_circuit_open", "model_timeout", "scheduling_retry"} <= set(CODES)
    assert "CIRCUIT_BREAKER_TIMEOUT_SECONDS" in SETTINGS


@pytest.mark.parametrize("command", sorted({command.strip() for command in COMMANDS}))
def test_every_command_exists(command: str) -> None:
    found: Any = get_command(cli)
    for word in command.split():
        if isinstance(found, TyperGroup):
            assert word in found.commands, command
            found = found.commands[word]
        else:
            assert word.startswith("--"), command
            assert any(word in each.opts for each in found.params), command
    assert not isinstance(found, TyperGroup), command


def test_options_that_are_named_apart_exist() -> None:
    assert "# or --all --kind KIND" in PAGE
    assert "# or --all\n" in PAGE
    group = get_command(cli)
    assert isinstance(group, TyperGroup)
    for name, command, options in (
        ("dead-letters", "redrive", {"--all", "--kind"}),
        ("queues", "reset-breaker", {"--all"}),
    ):
        part = group.commands[name]
        assert isinstance(part, TyperGroup)
        assert options <= {option for each in part.commands[command].params for option in each.opts}


@pytest.mark.parametrize("code", CODES)
def test_every_code_and_event_is_one_of_the_platforms(code: str) -> None:
    assert re.search(rf"\b{code}\b", SOURCES)


@pytest.mark.parametrize("name", SETTINGS)
def test_every_named_setting_exists(name: str) -> None:
    assert re.search(rf"^#?{name}=", (ROOT / ".env.example").read_text(), re.MULTILINE)


def test_logs_are_where_the_page_says(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("sys.platform", "linux")
    monkeypatch.delenv("XDG_DATA_HOME", raising=False)
    [place] = re.findall(r"~(/[\w./-]+\.log)", PAGE)
    assert DataDir(default_data_dir()).logs / "worker.log" == Path.home() / place[1:]


def test_the_status_looks_as_the_page_shows_it() -> None:
    queues = [
        QueueStatus(
            queue="ai_tasks",
            kind="job.run",
            waiting=12,
            planned=3,
            leased=32,
            failing=0,
            oldest_due=timedelta(seconds=45),
            dead=0,
        )
    ]
    breaker = BreakerSnapshot(
        name="openai:gpt-5.4:2c26b46b68ff",
        state="open",
        calls=93,
        failures=9,
        refused=48,
        opened=1,
        cause="model_unavailable",
        retry_in_seconds=41.2,
    )
    out = io.StringIO()
    console = Console(file=out, width=200)
    console.print(queue_table(queues))
    console.print()
    console.print(breaker_table([WorkerSnapshot("llm-worker@a:812", [breaker])]))
    shown = [line.rstrip() for line in out.getvalue().rstrip().splitlines()]

    written = PAGE.partition("$ ai-platform queues status\n")[2].partition("\n```")[0]
    assert written.splitlines() == shown
