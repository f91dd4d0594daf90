"""Terminal output for jobs and queues, without colours."""

import io
import json
from datetime import UTC, datetime, timedelta
from typing import Any

import httpx2
import pytest
from rich.console import Console

from ai_platform.jobs.client import JobsClient
from ai_platform.jobs.display import JobWatchDisplay, ago, describe_result, jobs_table
from ai_platform.jobs.queue_tables import breaker_table, queue_table
from shared.breakers import BreakerSnapshot, WorkerSnapshot
from shared.messaging.status import QueueStatus

NOW = datetime(2026, 11, 25, 12, tzinfo=UTC)
JOB: dict[str, Any] = {
    "job_id": "019ac000-0000-7000-8000-000000000000",
    "status": "COMPLETED",
    "result": "Kopi luwak\nadalah [bold]kopi[/bold]. " * 20,
    "agent_type": "main",
    "answered_by": "spare",
    "error": None,
    "tokens": 42,
    "cost": {"amount": "0.00012", "currency": "USD"},
    "config_name": "default-smart",
    "created_at": "2026-11-25T11:57:00Z",
    "finished_at": "2026-11-25T11:57:02.500Z",
}


def shown(what: Any, width: int = 120) -> list[str]:
    out = io.StringIO()
    Console(file=out, width=width).print(what)
    return out.getvalue().rstrip("\n").split("\n")


@pytest.mark.parametrize(
    ("span", "words"),
    [(0, "0 s"), (89, "89 s"), (90, "2 min"), (3600, "60 min"), (7200, "2 h"), (2e5, "2 d")],
)
def test_a_length_of_time_is_read_at_a_glance(span: float, words: str) -> None:
    assert ago(timedelta(seconds=span)) == words


@pytest.mark.parametrize("width", [100, 130, 200])
def test_a_job_is_one_line_with_its_whole_id(width: int) -> None:
    failed = JOB | {"status": "FAILED", "error": {"code": "x_code", "detail": "Away"}}
    head, *lines = shown(jobs_table([JOB, failed], width=width, now=NOW), width)
    assert head.split() == ["job", "status", "age", "model", "tokens", "result"]
    assert len(lines) == 2
    for line in lines:
        assert line.startswith(JOB["job_id"])
        assert "spare" in line
        assert "3 min" in line
    assert "[bold]" in lines[0] or width < 130
    assert "Away (x_co" in lines[1]


def test_a_job_that_waits_says_until_when_and_why() -> None:
    waiting = JOB | {
        "status": "RETRYING",
        "result": None,
        "error": {"code": None, "detail": "The model's provider answered 500"},
        "next_retry_at": "2026-11-25T12:00:34Z",
    }
    line = shown(jobs_table([waiting], width=200, now=NOW), 200)[1]
    assert line.endswith("again in 34 s: The model's provider answered 500")


def test_the_end_of_a_job_says_what_it_took() -> None:
    plain = Console(width=200, file=io.StringIO()).render_str(describe_result(JOB)).plain
    assert plain == "✓ completed · spare · 42 tokens · $0.00012 · 2.5 s"


def test_queues_and_breakers_are_tables() -> None:
    queue = QueueStatus(
        queue="ai_tasks", kind="job.run", waiting=1200, planned=3, leased=32, failing=2,
        oldest_due=timedelta(minutes=4), dead=1,
    )  # fmt: skip
    table = shown(queue_table([queue, queue]))
    assert table[1].split() == ["ai_tasks", "job.run", "1200", "3", "32", "2", "4", "min", "1"]
    assert table[2].split()[0] == "job.run"

    breaker = BreakerSnapshot(
        name="openai:gpt:ab12", state="open", calls=9, failures=5, refused=7, opened=1,
        cause="model_unavailable", retry_in_seconds=41.4,
    )  # fmt: skip
    line = shown(breaker_table([WorkerSnapshot("llm-worker@a:1", [breaker])]))[1]
    assert "○ open model_unavailable, probe in 41 s" in line
    assert line.split()[-4:] == ["9", "5", "7", "1"]


def step(agent, **fields):
    usual = {"model": "m", "milliseconds": 12, "cost": {"amount": "0.001"}, "outcome": "ok"}
    return {"agent": agent, "verdict": None, "output": None, "error": None} | usual | fields


async def watched(job, steps, *, terminal=False):
    """Return stdout and stderr. Without ``steps``, the server has no such route."""

    def respond(request):
        if request.url.path.endswith("/events"):
            return httpx2.Response(200, text=f"event: status\ndata: {json.dumps(job)}\n\n")
        if not request.url.path.endswith("/steps"):
            return httpx2.Response(200, json=job)
        if steps is None:
            return httpx2.Response(404, json={"code": "not_found", "detail": "Not Found"})
        if steps == "broken":
            return httpx2.Response(500, json={"code": "internal", "detail": "Broken"})
        return httpx2.Response(200, json={"data": steps, "next_cursor": None})

    out = Console(file=io.StringIO(), force_terminal=terminal)
    err = Console(file=io.StringIO())
    async with JobsClient("http://test", "key") as client:
        client._http._transport = httpx2.MockTransport(respond)
        await JobWatchDisplay(client, out, err).until_ended(job["job_id"])
    return out.file.getvalue(), err.file.getvalue()


async def test_watching_shows_each_step_and_the_result_once():
    steps = [
        step("moderation", verdict="allowed"),
        step("router", verdict="main", model="", output="No history."),
        step("main", outcome="model_answer_cut_off", error="Cut off", output="Kopi\n" * 50),
        step("fallback", output="Sorry"),
    ]
    out, err = await watched(JOB | {"result": "Sorry"}, steps)
    assert out == "Sorry\n"
    assert err.splitlines() == [
        "✓ moderation  allowed · m · 12 ms · $0.001",
        "✓ router      main",
        "              No history.",
        "✗ main        model_answer_cut_off · m · 12 ms · $0.001",
        "              Cut off",
        "              " + "Kopi " * 23 + "Kopi…",
        "✓ fallback    ok · m · 12 ms · $0.001",
    ]


@pytest.mark.parametrize("steps", [[step("main")], [], None])
async def test_a_plain_job_or_an_older_server_adds_no_lines(steps):
    assert await watched(JOB | {"result": "Halo"}, steps) == ("Halo\n", "")


async def test_a_job_is_shown_although_its_steps_cannot_be_read():
    out, err = await watched(JOB | {"result": "Halo"}, "broken")
    assert out == "Halo\n"
    assert err.startswith("The job's steps are unknown.")


async def test_model_text_cannot_command_the_terminal():
    text = "\x1b]0;title\x07\x9b2J[red]a[/b]"
    job = JOB | {"status": "FAILED", "result": text, "error": {"code": "x", "detail": text}}
    steps = [step("main", outcome="x", output=text, error=text), step("router", verdict=text)]
    printed = "".join(await watched(job, steps, terminal=True))
    assert printed.count("]0;title2J[red]a[/b]") == 5
    assert not set(printed) & set("\x1b\x07\x9b")


async def test_tool_calls_are_printed_as_json():
    calls = [{"id": "1", "type": "function", "function": {"name": "stock", "arguments": "{}"}}]
    out, _ = await watched(JOB | {"result": "", "tool_calls": calls}, [step("main")])
    assert json.loads(out) == {"tool_calls": calls}
