"""Provider faults during a job: its final state, its recorded calls and the cost of an outage."""

import asyncio
import json
from collections.abc import AsyncIterator, Callable
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from email.utils import format_datetime
from uuid import UUID

import pytest
import pytest_asyncio

from llm_worker.infrastructure.llm.circuit_breaker import CircuitState
from shared.kernel.ids import new_id
from tests.support.fakes.fake_llm import (
    CallTools,
    Drip,
    FakeLlm,
    Fault,
    Hang,
    LlmRequest,
    Raw,
    Reset,
    Say,
    Step,
)
from tests.support.llm.job_path import PROMPT, JobPath, open_job_path
from tests.support.servers.fault_proxy import FaultProxy
from tests.support.servers.ports import free_port
from tests.support.servers.postgres import PostgresForTests

ANSWER = "Kopi dari biji yang pernah dimakan luwak."
FIRST_AND_RETRIES = 4
"""Calls of one run: the first and LLM_MAX_RETRIES."""
ONE_SHAPE = pytest.mark.parametrize(
    ("shape", "jobs"), [("openai", False)], indirect=True, ids=["whole-openai"]
)
"""For logic above the adapters, whose responses another test covers in every shape."""
TWO_SHAPES = pytest.mark.parametrize(
    ("shape", "jobs"),
    [("openai", True), ("anthropic", False)],
    indirect=True,
    ids=["streamed-openai", "whole-anthropic"],
)
"""For what each adapter reads in the same way whether it streams or not."""


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def opened_job_path(postgres: PostgresForTests) -> AsyncIterator[JobPath]:
    async with (
        postgres.borrow() as database,
        FakeLlm() as llm,
        open_job_path(database, llm) as opened,
    ):
        yield opened


@pytest_asyncio.fixture(loop_scope="session", params=["openai", "anthropic"])
async def shape(request: pytest.FixtureRequest) -> str:
    return str(request.param)


@pytest_asyncio.fixture(loop_scope="session", params=[False, True], ids=["whole", "streamed"])
async def jobs(opened_job_path: JobPath, shape: str, request: pytest.FixtureRequest) -> JobPath:
    """With nothing of an earlier test, and a provider of each shape, whole and streamed."""
    await opened_job_path.begin_anew(shape=shape, stream=request.param)
    return opened_job_path


async def _waits(jobs: JobPath, job_id: UUID, code: str, *, counted: int) -> None:
    """The job waits for a model, and nobody was told anything in its place."""
    job = await jobs.job(job_id)
    assert (job["status"], job["retry_count"], job["result"]) == ("RETRYING", counted, None)
    assert set(await jobs.outcomes(job_id)) <= {code}
    assert await jobs.count("dead_letters") == 0


async def _recovers(jobs: JobPath, *job_ids: UUID) -> None:
    """From now on the model answers, and so are all jobs, once."""
    jobs.llm.rule = lambda request: Say(ANSWER)
    await jobs.rest()
    for job_id in job_ids:
        job = await jobs.job(job_id)
        assert (job["status"], job["result"], job["agent_type"]) == ("COMPLETED", ANSWER, "main")
        assert (await jobs.outcomes(job_id)).count("ok") == 1
    await jobs.assert_clean()


# -- 11: connections that break as a run ends ------------------------------------------------------


@dataclass(frozen=True)
class Line:
    """A job path whose database is behind a proxy."""

    jobs: JobPath
    proxy: FaultProxy


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def opened_line(postgres: PostgresForTests) -> AsyncIterator[Line]:
    async with (
        postgres.borrow() as database,
        FaultProxy.before(database.url) as proxy,
        FakeLlm() as llm,
    ):
        through = replace(database, url=proxy.address(database.url))
        async with open_job_path(through, llm) as opened:
            yield Line(opened, proxy)


@pytest_asyncio.fixture(loop_scope="session")
async def line(opened_line: Line) -> Line:
    """Over connections that have seen no statement yet."""
    opened_line.proxy.pass_through()
    await opened_line.jobs.begin_anew()
    opened_line.jobs.worker = opened_line.jobs.a_worker(llm_max_retries=0)
    opened_line.proxy.reset()
    return opened_line


_EXECUTE_AND_SYNC = b"E\0\0\0\x09\0\0\0\0\0S\0\0\0\x04"
BREAKS = ("before COMMIT", "in COMMIT", "after COMMIT")
ENDINGS: dict[str, tuple[Step, str]] = {
    "COMPLETED": (Say(ANSWER), "ok"),
    "FAILED": (Fault(401), "model_key_invalid"),
    "RETRYING": (Fault(503), "model_unavailable"),
}


@pytest.mark.parametrize("when", BREAKS)
@pytest.mark.parametrize("status", ENDINGS)
async def test_11_a_connection_that_breaks_as_the_end_is_stored_leaves_one_end_of_one_call(
    line: Line, status: str, when: str
) -> None:
    """What became of the COMMIT is looked up by the run: the end is written once, and what was
    called is neither called again nor told twice."""
    jobs = line.jobs
    proxy = line.proxy
    step, outcome = ENDINGS[status]
    jobs.llm.rule = lambda request: step
    job_id = await jobs.submit()
    ending = f"status = '{status}'".encode()
    before = proxy.cuts
    if when == "before COMMIT":
        proxy.cut_when(ending, direction="up", forward=False)
    else:  # a completion is one statement, which commits with the Sync behind its Execute
        commits = _EXECUTE_AND_SYNC if status == "COMPLETED" else b"COMMIT"
        proxy.cut_when(commits, after=ending, direction="up", forward=when == "after COMMIT")
    await jobs.settle()

    assert proxy.cuts == before + 1
    assert await jobs.status(job_id) == status
    assert len(jobs.llm.requests) == 1
    assert [(row["run"], row["outcome"]) for row in await jobs.attempts(job_id)] == [(1, outcome)]
    assert await jobs.events(job_id) == ["created", status.lower()]
    assert (await jobs.usage())[2] == 1
    jobs.llm.rule = lambda request: Say(ANSWER)
    await jobs.rest()
    assert await jobs.status(job_id) == ("FAILED" if status == "FAILED" else "COMPLETED")
    assert await jobs.count("dead_letters") == 0
    await jobs.assert_clean()


# -- 16: nobody there, half there ------------------------------------------------------------------


@TWO_SHAPES
async def test_16_a_provider_that_cannot_be_reached_makes_the_job_wait(jobs: JobPath) -> None:
    url = f"http://127.0.0.1:{free_port()}"
    model = await jobs.a_model(base_url=f"{url}/v1" if jobs.shape == "openai" else url)
    job_id = await jobs.submit(config_name=model)
    await jobs.settle()
    await _waits(jobs, job_id, "model_unavailable", counted=1)
    assert len(await jobs.attempts(job_id)) == FIRST_AND_RETRIES
    base_url = jobs.llm.openai_url if jobs.shape == "openai" else jobs.llm.anthropic_url
    await jobs.db.execute("UPDATE llm_configs SET base_url = $1 WHERE name = $2", base_url, model)
    await _recovers(jobs, job_id)


CUT_SHORT: dict[str, tuple[Step, str]] = {
    "before the first byte": (Hang(), "model_timeout"),
    "a byte at a time": (Drip("this will never be complete", 0.05), "model_timeout"),
    "in the middle of the answer": (Reset(), "model_unavailable"),
}


@pytest.mark.parametrize("when", CUT_SHORT)
async def test_16_half_an_answer_is_never_a_result(jobs: JobPath, when: str) -> None:
    step, code = CUT_SHORT[when]
    model = await jobs.a_model(timeout=timedelta(seconds=0.6))
    jobs.llm.rule = lambda request: step
    job_id = await jobs.submit(config_name=model)
    await jobs.settle()
    await _waits(jobs, job_id, code, counted=1)
    assert len(await jobs.attempts(job_id)) == FIRST_AND_RETRIES
    assert await jobs.usage() == (0, 0, FIRST_AND_RETRIES)
    await _recovers(jobs, job_id)


# -- 17: the provider is down ----------------------------------------------------------------------


def _always_429(request: LlmRequest) -> Step:
    return Fault(429)


def _always_500(request: LlmRequest) -> Step:
    return Fault(500)


@pytest.mark.parametrize(
    ("down", "speaks", "stream", "pause"),
    [
        (_always_429, "openai", False, 50),
        *(
            pytest.param(down, speaks, stream, 10, marks=pytest.mark.whole)
            for down in (_always_429, _always_500)
            for speaks in ("openai", "anthropic")
            for stream in (False, True)
        ),
    ],
)
async def test_17_ten_minutes_of_outage_lose_no_job_and_cost_hardly_a_call_each(
    opened_job_path: JobPath,
    down: Callable[[LlmRequest], Step],
    speaks: str,
    stream: bool,
    pause: int,
) -> None:
    """Five jobs come every ten or fifty seconds, and nobody is there for ten minutes."""
    jobs = opened_job_path
    await jobs.begin_anew(shape=speaks, stream=stream)
    jobs.llm.rule = down
    submitted: list[UUID] = []
    opened_after = None
    for second in range(0, 600, pause):
        for _ in range(5):
            submitted.append(await jobs.submit(f"Soal {len(submitted)}"))
        await jobs.later(pause)
        if opened_after is None and _circuit(jobs) is not CircuitState.CLOSED:
            opened_after = second
    assert opened_after is not None
    assert opened_after <= 10
    calls = len(jobs.llm.requests)
    assert calls / len(submitted) <= 1.2
    assert calls <= 5 + 3 + 11  # until it opened, the retries of a minute, a probe each minute
    assert await jobs.count("jobs", "status = 'RETRYING'") == len(submitted)
    assert await jobs.count("jobs", "result IS NOT NULL") == 0
    assert await jobs.count("dead_letters") == 0
    assert await jobs.count("job_attempts") == calls

    jobs.llm.rule = lambda request: Say(ANSWER)
    trips = 0
    before = _circuit(jobs)
    for _ in range(240):
        await jobs.later(5)
        now = _circuit(jobs)
        trips += now is CircuitState.OPEN and before is not CircuitState.OPEN
        before = now
        if not await jobs.count("jobs", "status <> 'COMPLETED'"):
            break
    assert trips == 0
    assert _circuit(jobs) is CircuitState.CLOSED
    assert await jobs.count("jobs", "status = 'COMPLETED'") == len(submitted)
    assert len(jobs.llm.requests) == calls + len(submitted)
    assert await jobs.count("job_attempts", "outcome = 'ok'") == len(submitted)
    await jobs.assert_clean()


def _circuit(jobs: JobPath) -> CircuitState:
    states = [
        state for name, state in jobs.worker.circuits.states().items() if f":{jobs.model}:" in name
    ]
    return states[0] if states else CircuitState.CLOSED


# -- 18: too many requests -------------------------------------------------------------------------


async def _pause(jobs: JobPath, job_id: UUID) -> float:
    job = await jobs.job(job_id)
    return float((job["next_retry_at"] - job["updated_at"]).total_seconds())


def _date() -> str:
    return format_datetime(datetime.now(UTC) + timedelta(seconds=120), usegmt=True)


@pytest.mark.parametrize(
    ("told", "least"),
    [("120", 120), ("date", 110), ("1e999", 600), ("-5", 1)],
)
@ONE_SHAPE
async def test_18_retry_after_is_kept_up_to_ten_minutes_and_no_retry_counts(
    jobs: JobPath, told: str, least: float
) -> None:
    jobs.worker = jobs.a_worker(llm_max_retries=0)
    jobs.llm.script(Fault(429, {"retry-after": _date() if told == "date" else told}))
    job_id = await jobs.submit()
    await jobs.settle()
    await _waits(jobs, job_id, "model_unavailable", counted=0)
    due = await _pause(jobs, job_id)
    assert least - 0.1 <= due <= max(least, 120) * 1.2
    if least > 1:  # a loaded machine needs longer than the shortest pause
        await jobs.later(least - 2)
    assert len(jobs.llm.requests) == 1
    await _recovers(jobs, job_id)


@TWO_SHAPES
async def test_18_a_job_is_retrying_instead_of_sleeping_in_its_worker(jobs: JobPath) -> None:
    jobs.llm.script(Fault(429, {"retry-after": "35"}))
    job_id = await jobs.submit()
    await jobs.settle()
    await _waits(jobs, job_id, "model_unavailable", counted=0)
    assert jobs.waits.slept == []
    await _recovers(jobs, job_id)


@ONE_SHAPE
async def test_18_jobs_with_the_same_retry_after_are_spread_out(jobs: JobPath) -> None:
    jobs.worker = jobs.a_worker(llm_max_retries=0, circuit_breaker_failure_threshold=99)
    jobs.llm.rule = lambda request: Fault(429, {"retry-after": "60"})
    waiting = [await jobs.submit() for _ in range(30)]
    await jobs.settle()
    due = [await _pause(jobs, job_id) for job_id in waiting]
    assert min(due) >= 59.9
    assert max(due) - min(due) >= 0.1 * 60
    await _recovers(jobs, *waiting)


# -- 19: refused for good --------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("step", "code"),
    [
        (Fault(400, message="maximum context length is 8192 tokens"), "model_context_too_long"),
        (Fault(400, message="content management policy", code="content_filter"), "model_refused"),
        (Say("", finish="content_filter"), "model_refused"),
        (Fault(401, message="invalid api key sk-canary-1"), "model_key_invalid"),
        (Fault(402, message="credit balance is too low"), "model_quota_spent"),
        (Fault(404), "model_not_found"),
    ],
    ids=["too long", "refused", "refused as an end", "bad key", "no credit", "no such model"],
)
async def test_19_permanent_error_fails_the_job_after_one_request(
    jobs: JobPath, step: Step, code: str
) -> None:
    jobs.auditor.secret("sk-canary-1")
    jobs.llm.rule = lambda request: step
    job_id = await jobs.submit()
    await jobs.rest()
    job = await jobs.job(job_id)
    assert (job["status"], job["error_code"]) == ("FAILED", code)
    assert "canary" not in job["error"]
    assert len(jobs.llm.requests) == 1
    await jobs.assert_clean()


# -- 20: answers that are none ---------------------------------------------------------------------


NOTHING: dict[str, Step] = {
    "empty": Say(""),
    "white space": Say("   \n\u200b "),
    "only thoughts": Say("<think>hm</think>"),
    "an error text": Say("Internal Server Error"),
    "an error as JSON": Say('{"error": {"message": "overloaded"}}'),
    "a page": Say("<!DOCTYPE html><html>Bad gateway</html>"),
}


@pytest.mark.parametrize("kind", NOTHING)
@TWO_SHAPES
async def test_20_invalid_answer_is_retried_once_and_then_fails_the_job(
    jobs: JobPath, kind: str
) -> None:
    jobs.llm.rule = lambda request: NOTHING[kind]
    job_id = await jobs.submit()
    await jobs.rest()
    job = await jobs.job(job_id)
    if (jobs.shape, kind) == ("anthropic", "only thoughts"):  # it sends its reasoning apart
        assert (job["status"], job["result"]) == ("COMPLETED", "<think>hm</think>")
        return
    assert (job["status"], job["error_code"], job["result"]) == (
        "FAILED",
        "model_answer_invalid",
        None,
    )
    assert len(jobs.llm.requests) == 2
    assert sum(row["tokens_in"] for row in await jobs.attempts(job_id)) == job["tokens_in"]
    await jobs.assert_clean()


@ONE_SHAPE
async def test_20_the_pipeline_answers_it_by_its_fallback(jobs: JobPath) -> None:
    jobs.llm.script(
        NOTHING["empty"], NOTHING["an error text"], "Coba tanyakan dengan cara lain, ya."
    )
    job_id = await jobs.submit(pipeline="multi")
    await jobs.rest()
    job = await jobs.job(job_id)
    assert (job["status"], job["agent_type"]) == ("COMPLETED", "fallback")
    assert PROMPT not in job["result"]
    await jobs.assert_clean()


GARBAGE: dict[str, Step] = {
    "no JSON": Raw("garbage"),
    "half of it": Raw("{"),
    "a list": Raw([]),
    "a text": Raw("hm", content_type="text/plain"),
}
OPENAI_GARBAGE: dict[str, Step] = {
    "no choices": Raw({"choices": [], "object": "chat.completion"}),
    "an error in a 200": Raw({"error": {"message": "Provider returned error", "code": 502}}),
}


@pytest.mark.parametrize("stream", [False, True])
@pytest.mark.parametrize("kind", [*GARBAGE, *OPENAI_GARBAGE])
async def test_20_unreadable_response_counts_as_an_outage(
    opened_job_path: JobPath, kind: str, stream: bool
) -> None:
    jobs = opened_job_path
    for speaks in ("openai", "anthropic") if kind in GARBAGE else ("openai",):
        await jobs.begin_anew(shape=speaks, stream=stream)
        jobs.llm.script((GARBAGE | OPENAI_GARBAGE)[kind])
        jobs.worker = jobs.a_worker(llm_max_retries=0)
        job_id = await jobs.submit()
        await jobs.settle()
        await _waits(jobs, job_id, "model_unavailable", counted=1)
        await _recovers(jobs, job_id)


@pytest.mark.parametrize("speaker", ["moderation", "main"])
@ONE_SHAPE
async def test_20_pipeline_outage_is_retried_instead_of_using_the_fallback_agent(
    jobs: JobPath, speaker: str
) -> None:
    def answer(request: LlmRequest) -> Step:
        judging = "You judge whether a request" in json.dumps(request.body)
        if judging != (speaker == "moderation"):
            return _allowed(jobs) if judging else Say(ANSWER)
        return Fault(503)

    jobs.worker = jobs.a_worker(llm_max_retries=0)
    jobs.llm.rule = answer
    job_id = await jobs.submit(pipeline="multi", needs_moderation=True)
    await jobs.settle()
    job = await jobs.job(job_id)
    assert (job["status"], job["retry_count"], job["result"]) == ("RETRYING", 1, None)
    agents = [row["agent"] for row in await jobs.attempts(job_id)]
    assert "fallback" not in agents
    assert agents[-1] == speaker
    jobs.llm.rule = lambda request: (
        _allowed(jobs) if "You judge whether a request" in json.dumps(request.body) else Say(ANSWER)
    )
    await jobs.rest()
    job = await jobs.job(job_id)
    assert (job["status"], job["agent_type"], job["result"]) == ("COMPLETED", "main", ANSWER)
    await jobs.assert_clean()


def _allowed(jobs: JobPath) -> Step:
    verdict = {"verdict": "allowed", "categories": [], "reason": ""}
    return Say(json.dumps(verdict)) if jobs.shape == "openai" else CallTools(("Verdict", verdict))


# -- 21: without end -------------------------------------------------------------------------------


async def test_21_ten_megabytes_are_not_kept(jobs: JobPath) -> None:
    jobs.worker = jobs.a_worker(llm_max_retries=0)
    jobs.llm.script(Raw("x" * 10_000_000, content_type="text/event-stream"), Say(ANSWER))
    job_id = await jobs.submit()
    await jobs.rest()
    job = await jobs.job(job_id)
    assert (job["status"], job["result"]) == ("COMPLETED", ANSWER)
    await jobs.assert_clean()


@TWO_SHAPES
async def test_21_result_above_the_maximum_length_fails_the_job(jobs: JobPath) -> None:
    jobs.llm.script(Say("kopi " * 30_000))
    job_id = await jobs.submit()
    await jobs.settle()
    job = await jobs.job(job_id)
    assert (job["status"], job["error_code"]) == ("FAILED", "model_answer_truncated")
    await jobs.assert_clean()


# -- 44: one key is bad ----------------------------------------------------------------------------


@ONE_SHAPE
async def test_44_a_bad_key_fails_the_jobs_of_that_key_alone(jobs: JobPath) -> None:
    bad = await jobs.a_model()
    jobs.llm.rule = lambda request: Fault(401) if request.body["model"] == bad else Say(ANSWER)
    with_bad = [await jobs.submit(config_name=bad) for _ in range(3)]
    with_good = [await jobs.submit() for _ in range(3)]
    await jobs.rest()
    assert {(await jobs.job(each))["error_code"] for each in with_bad} == {"model_key_invalid"}
    assert {await jobs.status(each) for each in with_good} == {"COMPLETED"}
    await jobs.assert_clean()


# -- hostile bytes ---------------------------------------------------------------------------------


async def test_answers_of_hostile_bytes_are_kept_as_they_can_be(jobs: JobPath) -> None:
    jobs.llm.script(Say("Ko\x00pi \x1b[31mluwak\ud800 \ud83d\ude00 ✅"))
    job_id = await jobs.submit("x" * 100_000)
    await jobs.settle()
    job = await jobs.job(job_id)
    assert job["status"] == "COMPLETED"
    assert job["result"].startswith("Kopi [31mluwak")
    assert "\x00" not in job["result"]
    await jobs.assert_clean()


@pytest.mark.parametrize("payload", ['{"job_id": 7}', '{"job_id": "nobody"}', "[]"])
@ONE_SHAPE
async def test_work_that_names_no_job_is_a_dead_letter_and_its_job_fails(
    jobs: JobPath, payload: str
) -> None:
    poisoned = await jobs.submit()
    good = await jobs.submit()
    jobs.llm.rule = lambda request: Say(ANSWER)
    await jobs.db.execute(
        "UPDATE queue_messages SET payload = $2::text::jsonb WHERE key = $1", str(poisoned), payload
    )
    await jobs.rest()
    job = await jobs.job(poisoned)
    assert (job["status"], job["error_code"]) == ("FAILED", "unreadable_job_task")
    assert await jobs.status(good) == "COMPLETED"
    assert await jobs.count("dead_letters", "code = 'unreadable_job_task'") == 1
    await jobs.assert_clean()


@ONE_SHAPE
async def test_work_whose_key_is_no_jobs_is_a_dead_letter(jobs: JobPath) -> None:
    await jobs.db.execute(
        "SELECT enqueue_task($1, $2, 'ai_tasks', 'job.run', 'nobody', '{}',"
        " NULL, NULL, 0, NULL, 0)",
        new_id(),
        jobs.tenant,
    )
    await jobs.rest()
    assert await jobs.count("dead_letters") == 1
    assert await jobs.count("queue_messages") == 0


@ONE_SHAPE
async def test_work_of_a_job_that_is_gone_ends(jobs: JobPath) -> None:
    await jobs.submit()
    await jobs.db.execute("DELETE FROM jobs")
    await jobs.rest()
    assert await jobs.count("dead_letters") == 0
    assert await jobs.count("queue_messages") == 0


# -- many ------------------------------------------------------------------------------------------


@pytest.mark.whole
async def test_two_workers_do_none_of_ten_thousand_jobs_twice(
    opened_job_path: JobPath,
) -> None:
    jobs = opened_job_path
    await jobs.begin_anew()
    jobs.llm.rule = lambda request: Say(ANSWER)
    await jobs.db.execute(
        """
        WITH made AS (
            INSERT INTO jobs (tenant_id, id, prompt, config_name, template_name, deadline_at)
            SELECT $1, gen_random_uuid(), 'Soal ' || n, $2, 'default-assistant',
                   platform_now() + interval '1 day' FROM generate_series(1, 10000) AS n
            RETURNING tenant_id, id
        ), told AS (
            INSERT INTO domain_events (id, tenant_id, name, version, body, occurred_at)
            SELECT gen_random_uuid(), tenant_id, 'job.created', 1,
                   jsonb_build_object('job_id', id), platform_now() FROM made
        )
        SELECT count(enqueue_task(gen_random_uuid(), tenant_id, 'ai_tasks', 'job.run', id::text,
                                  jsonb_build_object('job_id', id), NULL, NULL, 0, NULL, 0))
        FROM made
        """,
        jobs.tenant,
        jobs.model,
    )
    await asyncio.gather(jobs.settle(), jobs.settle(jobs.a_worker()))
    assert await jobs.count("jobs", "status = 'COMPLETED' AND run = 1") == 10_000
    assert await jobs.count("job_attempts") == len(jobs.llm.requests) == 10_000
    assert await jobs.count("domain_events", "name = 'job.completed'") == 10_000
    await jobs.assert_clean()
