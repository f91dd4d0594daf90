"""Processes crash at every I/O boundary, and the customer is still answered.

A boundary is one statement, commit, request, answer, publish or acknowledgement of a running
service. It is listed once, in a run where nothing breaks; then a run of its own strikes it: the
process dies before it, or with it done and nobody told; it stands still past its lease while
another takes over, then goes on; or the task is cancelled while it waits. Whatever the blow, the
auditor finds nothing and the scenario's own promises hold
(`tests/support/faults/crash_scenarios.py` says exactly which, and which single bubble may be lost
where).

The short part strikes every commit, send and answer of a job, of its post and of its callback, and
a sample of the rest, drawn with the fault seed. `make fault` strikes everything, and checks the
enumeration itself.
"""

import asyncio
import random
from collections.abc import AsyncIterator
from dataclasses import replace

import pytest
import pytest_asyncio

from tests.support.faults.boundaries import Mode, Operation
from tests.support.faults.crash_enumeration import Enumeration, hits, sample
from tests.support.faults.crash_runs import SERVICES, TIMEOUT_SECONDS, Laboratory, open_laboratory
from tests.support.faults.crash_scenarios import SCENARIOS, Recording, Scenario
from tests.support.servers.postgres import PostgresForTests

ONE_MESSAGE = SCENARIOS[0]
ONE_JOB, TOLD_JOB, POSTED_JOB = (
    next(scenario for scenario in SCENARIOS if scenario.name == name)
    for name in ("one job", "job with a callback", "posted job")
)
_OUTCOMES = (Operation.COMMIT, Operation.SEND, Operation.RECEIVE)
_SAMPLED = 3
"""Scenarios in the short part, of which each gets one fault."""
_SOON = 10.0
"""Seconds after which what a planted mistake has lost counts as lost."""
_IDLE = 7.0
"""Seconds: longer than the services' poll of the installation's state."""


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def laboratory(
    embedded_postgres: PostgresForTests, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[Laboratory]:
    async with open_laboratory(embedded_postgres, tmp_path_factory.mktemp("crashes")) as opened:
        yield opened


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def simplest(laboratory: Laboratory) -> Enumeration:
    return Enumeration(laboratory, ONE_MESSAGE)


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def recording(simplest: Enumeration) -> Recording:
    return await simplest.record()


async def test_every_kind_of_boundary_of_every_service_is_listed(recording: Recording) -> None:
    listed = recording.boundaries
    assert len(listed) >= 50
    assert {b.service for b in listed} == set(SERVICES)
    found = {(b.service, b.stage.partition(" #")[0], b.operation) for b in listed}
    webhook = "POST /v1/crm/webhook/whatsapp/*/*"
    assert found >= {
        ("gateway", webhook, "receive"),
        ("gateway", webhook, "send"),
        ("gateway", "inbox-flusher", "commit"),
        ("commerce-agent", "consume crm_tasks", "commit"),
        *(
            ("commerce-agent", stage, operation)
            for stage in ("inbox.waha", "conversation.turn")
            for operation in ("execute", "commit")
        ),
        ("commerce-agent", "conversation.turn", "send"),
        ("commerce-agent", "conversation.turn", "receive"),
        ("messenger", "consume wa_messages", "commit"),
        *(("messenger", "send", operation) for operation in ("execute", *_OUTCOMES)),
    }
    calls = [b.what for b in listed if b.service == "messenger" and b.operation == "send"]
    assert calls[-1] == "POST /api/sendText"
    assert len(hits(recording)) >= 4 * len(listed) - 20  # all but what `hits` says cannot be


@pytest.mark.whole
async def test_the_same_run_crosses_the_same_boundaries(
    simplest: Enumeration, recording: Recording
) -> None:
    assert (await simplest.record()).boundaries == recording.boundaries


@pytest.mark.whole
async def test_idle_services_cross_no_boundary(laboratory: Laboratory) -> None:
    """Timer-driven work that is listed in a slow run cannot be hit in a faster one."""
    async with laboratory.run(services=(*SERVICES, "llm-worker")) as run:
        await asyncio.sleep(_IDLE)
        assert run.boundaries() == []


@pytest.mark.whole
async def test_crash_just_after_a_commit_or_call_is_recovered(
    simplest: Enumeration, recording: Recording
) -> None:
    struck = [
        hit for hit in hits(recording, [Mode.DIE_AFTER]) if hit.boundary.operation in _OUTCOMES
    ]
    assert {hit.boundary.service for hit in struck} == set(SERVICES)
    await simplest.assert_kept(recording, struck)


async def test_a_worker_that_dies_after_any_commit_or_call_of_a_job_leaves_one_result(
    laboratory: Laboratory,
) -> None:
    enumeration = Enumeration(laboratory, ONE_JOB)
    recorded = await enumeration.record()
    found = {(b.stage.partition(" #")[0], b.operation) for b in recorded.boundaries}
    assert found >= {("job.run", operation) for operation in _OUTCOMES}
    struck = [
        hit for hit in hits(recorded, [Mode.DIE_AFTER]) if hit.boundary.operation in _OUTCOMES
    ]
    await enumeration.assert_kept(recorded, struck)


async def test_callback_is_repeated_with_the_same_id_after_any_crash(
    laboratory: Laboratory,
) -> None:
    enumeration = Enumeration(laboratory, TOLD_JOB)
    recorded = await enumeration.record()
    of_it = [b for b in recorded.boundaries if b.stage.startswith("webhook.deliver ")]
    assert {b.operation for b in of_it} >= set(_OUTCOMES)
    assert [b.what for b in of_it if b.operation == Operation.SEND] == ["POST /selesai"]
    struck = [
        hit
        for hit in hits(recorded, [Mode.DIE_AFTER])
        if hit.boundary in of_it and hit.boundary.operation in _OUTCOMES
    ]
    await enumeration.assert_kept(recorded, struck)


async def test_a_gateway_that_dies_anywhere_in_the_post_of_a_job_accepts_it_once(
    laboratory: Laboratory,
) -> None:
    enumeration = Enumeration(laboratory, POSTED_JOB)
    recorded = await enumeration.record()
    posted = [b for b in recorded.boundaries if b.stage.startswith("POST /v1/jobs ")]
    assert {b.operation for b in posted} >= {Operation.COMMIT, Operation.SEND}
    struck = [
        hit
        for hit in hits(recorded, [Mode.DIE_AFTER])
        if hit.boundary in posted and hit.boundary.operation in _OUTCOMES
    ]
    await enumeration.assert_kept(recorded, struck)


async def test_faults_drawn_by_the_seed_break_no_promise(
    laboratory: Laboratory, fault_random: random.Random
) -> None:
    async def sampled(scenario: Scenario, dice: random.Random) -> list[str]:
        enumeration = Enumeration(laboratory, scenario)
        recorded = await enumeration.record()
        return await enumeration.failures(recorded, sample(hits(recorded), 1, dice))

    drawn = fault_random.sample(SCENARIOS, _SAMPLED)
    failures = await asyncio.gather(
        *(sampled(scenario, random.Random(fault_random.random())) for scenario in drawn)
    )
    told = [failure for each in failures for failure in each]
    assert not told, "\n\n".join(told)


@pytest.mark.whole
async def test_planted_mistakes_are_found(simplest: Enumeration) -> None:
    async def found(
        mistake: str, stage: str, operation: Operation, timeout: float = TIMEOUT_SECONDS
    ) -> str:
        patch = f"tests.support.faults.crash_mistakes:{mistake}"
        planted = replace(simplest, patch=patch, timeout=timeout)
        recorded = await planted.record()  # as long as nothing breaks nobody notices
        last = [
            hit
            for hit in hits(recorded, [Mode.DIE_BEFORE])
            if (hit.boundary.stage, hit.boundary.operation) == (stage, operation)
        ][-1]
        [failure] = await planted.failures(recorded, [last])
        return failure

    lost, doubled = await asyncio.gather(
        found("acknowledge_first", "inbox.waha #1", Operation.COMMIT, _SOON),
        found("send_again_blindly", "send #1", Operation.RECEIVE),
    )
    assert "never done: ['an event in the inbox']" in lost, lost
    assert "assert run.texts() == there" in doubled, doubled


@pytest.mark.whole
@pytest.mark.parametrize("mode", Mode)
@pytest.mark.parametrize("scenario", SCENARIOS, ids=lambda scenario: scenario.name)
async def test_no_fault_at_any_boundary_breaks_a_promise(
    laboratory: Laboratory, scenario: Scenario, mode: Mode
) -> None:
    enumeration = Enumeration(laboratory, scenario)
    recorded = await enumeration.record()
    await enumeration.assert_kept(recorded, hits(recorded, [mode]))
