"""Callbacks of jobs: over real HTTP, from the end of a job to what REST tells of them."""

import asyncio
import time
from collections.abc import AsyncIterator
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

import pytest
import pytest_asyncio

from commerce_agent.application.ports.webhooks import Callback, CallbackResult, CallbackSubject
from commerce_agent.application.services.webhooks import MAX_CALLS_PER_TENANT
from commerce_agent.infrastructure.persistence.webhooks.deliveries import SqlDeliveryRepository
from commerce_agent.infrastructure.webhooks import HttpCallbackSender
from shared.jobs import CALLBACK, callback_task
from shared.kernel.ids import TenantId
from shared.kernel.tasks import Claim, ClaimLost, Queue
from shared.messaging.dead_letters import redrive
from shared.persistence.unit_of_work import Transaction
from tests.support.audit.auditor import Auditor
from tests.support.fakes.receiver import Receiver, Reply, verified
from tests.support.gateway.app import KEYS, a_key, is_problem, running
from tests.support.gateway.callbacks import CallbackEnv, open_callback_env, platform
from tests.support.servers.postgres import TestDatabase

LEASE = 60
"""Seconds after which what a dead worker held is anybody's."""


class CrashingDeliveryRepository(SqlDeliveryRepository):
    """A worker that is killed after the call and before it can write down what came of it."""

    async def settle(
        self, claim: Claim, callback: Callback, answered: CallbackResult, *, again: timedelta | None
    ) -> None:
        raise asyncio.CancelledError


@pytest_asyncio.fixture(loop_scope="session")
async def callback_env(test_database: TestDatabase) -> AsyncIterator[CallbackEnv]:
    """At the end what is written down of its callbacks is what happened."""
    async with open_callback_env(test_database, "127.0.0.1") as opened:
        yield opened
        auditor = Auditor(test_database, receivers=[opened.receiver])
        found = await auditor.violations(settled=False)
        # jobs are ended by hand here, and tell of nothing else
        assert [each for each in found if each.rule.startswith("callback-")] == []


# what is told


@pytest.mark.parametrize("status", ["COMPLETED", "FAILED"])
async def test_the_end_of_a_job_is_told_as_rest_shows_it_and_signed(
    callback_env: CallbackEnv, status: str
) -> None:
    made = await callback_env.post("/v1/webhook-secret/rotate", 200)
    job = await callback_env.ended(status)

    assert await callback_env.tell() == "done"
    assert await callback_env.tell() is None

    (got,) = callback_env.receiver.got
    shown = await callback_env.get(f"/v1/jobs/{job}")
    assert (got.method, got.path) == ("POST", "/selesai?toko=1")
    assert got.headers["content-type"] == "application/json"
    assert got.json == {
        "type": f"job.{status.lower()}",
        "timestamp": shown["finished_at"],
        "data": shown,
    }
    assert verified(got, made["secret"])
    age = time.time() - int(got.headers["webhook-timestamp"])
    assert 0 <= age < 60
    delivery = await callback_env.delivery(job)
    assert got.headers["webhook-id"] == delivery["id"]
    assert delivery | {"log": None} == {
        "id": delivery["id"],
        "job_id": job,
        "endpoint_id": None,
        "type": f"job.{status.lower()}",
        "url": callback_env.receiver.url,
        "state": "delivered",
        "attempts": 1,
        "last_status": 204,
        "last_error": None,
        "next_at": None,
        "created_at": delivery["created_at"],
        "finished_at": delivery["finished_at"],
        "log": None,
    }
    (attempt,) = delivery["log"]
    assert (attempt["number"], attempt["status"], attempt["error"]) == (1, 204, None)
    assert attempt["milliseconds"] is not None


@pytest.mark.quick
async def test_a_job_that_is_cancelled_is_told_too(callback_env: CallbackEnv) -> None:
    job = await callback_env.submit()
    await callback_env.post(f"/v1/jobs/{job}/cancel", 200)
    await callback_env.post(f"/v1/jobs/{job}/cancel", 200)
    await callback_env.db.execute("DELETE FROM queue_messages WHERE queue = 'ai_tasks'")

    assert await callback_env.tell() == "done"
    assert await callback_env.tell() is None

    (got,) = callback_env.receiver.got
    assert got.json["type"] == "job.cancelled"
    assert got.json["data"] == await callback_env.get(f"/v1/jobs/{job}")


async def test_nobody_is_told_who_did_not_ask(callback_env: CallbackEnv) -> None:
    job = await callback_env.post("/v1/jobs", 202, prompt="Halo", config_name="offline")
    await callback_env.post(f"/v1/jobs/{job['job_id']}/cancel", 200)
    assert await callback_env.claim() is None

    await callback_env.end((await callback_env.post("/v1/jobs", 202, prompt="Halo"))["job_id"])
    assert await callback_env.tell() == "done"
    assert callback_env.receiver.got == []
    assert (await callback_env.get("/v1/webhook-deliveries"))["data"] == []


async def test_a_body_with_everything_in_it_is_still_what_rest_shows(
    callback_env: CallbackEnv,
) -> None:
    job = await callback_env.submit()
    await callback_env.db.execute(
        'UPDATE jobs SET moderation = \'{"verdict": "allowed", "categories": []}\','
        " template_version = 3, retry_of = gen_random_uuid(), retry_count = 2,"
        " created_at = date_trunc('second', created_at) WHERE id = $1",
        UUID(job),
    )
    await callback_env.end(job)
    await callback_env.tell()
    assert callback_env.receiver.got[0].json["data"] == await callback_env.get(f"/v1/jobs/{job}")


# what goes wrong


async def test_a_receiver_in_trouble_is_told_again_with_the_same_id(
    callback_env: CallbackEnv,
) -> None:
    callback_env.receiver.script(Reply(500), Reply(503, {"retry-after": "600"}), Reply(200))
    job = await callback_env.ended()

    assert await callback_env.tell() == "done"
    assert await callback_env.tell() is None  # not at once
    delivery = await callback_env.delivery(job)
    assert (delivery["state"], delivery["last_status"]) == ("pending", 500)
    assert delivery["last_error"] == "The receiver answered 500"
    wait = datetime.fromisoformat(delivery["next_at"]) - datetime.fromisoformat(
        delivery["log"][0]["started_at"]
    )
    assert timedelta(seconds=4) < wait < timedelta(seconds=8)

    await callback_env.later(8)
    assert await callback_env.tell() == "done"
    await callback_env.later(90)  # the rung is a minute, but ten were asked for
    assert await callback_env.tell() is None
    await callback_env.later(520)
    assert await callback_env.tell() == "done"

    assert len({got.headers["webhook-id"] for got in callback_env.receiver.got}) == 1
    assert len({got.headers["webhook-timestamp"] for got in callback_env.receiver.got}) == 3
    delivery = await callback_env.delivery(job)
    assert (delivery["state"], delivery["attempts"]) == ("delivered", 3)
    assert [attempt["status"] for attempt in delivery["log"]] == [200, 503, 500]


async def test_delivery_fails_after_nine_attempts(callback_env: CallbackEnv) -> None:
    callback_env.receiver.script(*[Reply(500)] * 20)
    job = await callback_env.ended()
    while await callback_env.tell() is not None:
        await callback_env.later(9 * 3600)

    delivery = await callback_env.delivery(job)
    assert (delivery["state"], delivery["attempts"], delivery["next_at"]) == ("failed", 9, None)
    assert len(callback_env.receiver.got) == 9
    assert await callback_env.db.fetchval("SELECT count(*) FROM dead_letters") == 0


async def test_a_receiver_that_wants_no_more_gets_no_more(callback_env: CallbackEnv) -> None:
    callback_env.receiver.script(Reply(410))
    job = await callback_env.ended()
    assert await callback_env.tell() == "done"
    await callback_env.later(9 * 3600)
    assert await callback_env.tell() is None
    assert (await callback_env.delivery(job))["state"] == "failed"
    assert len(callback_env.receiver.got) == 1


async def test_a_redirect_is_a_failure_and_not_followed(callback_env: CallbackEnv) -> None:
    async with Receiver() as elsewhere:
        callback_env.receiver.script(Reply(307, {"location": elsewhere.url}))
        job = await callback_env.ended()
        await callback_env.tell()
        assert elsewhere.got == []
    assert (await callback_env.delivery(job))["last_error"] == "The receiver answered 307"


@pytest.mark.parametrize("host", ["127.0.0.1", "localhost"])
async def test_an_address_that_is_not_public_is_never_called(
    test_database: TestDatabase, host: str
) -> None:
    async with open_callback_env(test_database) as callback_env:
        for scheme in ("http", "https"):
            url = f"{scheme}://{host}:{callback_env.receiver.port}/"
            asked = {"prompt": "Halo", "config_name": "offline", "callback_url": url}
            refused = await callback_env.post("/v1/jobs", 422, **asked)
            assert (refused["code"], refused["data"]) == ("invalid_job", {"field": "callback_url"})
            await callback_env.post("/v1/jobs/batch", 422, jobs=[asked])

            # accepted while the operator still allowed the host
            async with running(platform(test_database, host)) as earlier:
                job = (await earlier.post("/v1/jobs", json=asked, headers=callback_env.key)).json()[
                    "job_id"
                ]
            await callback_env.end(job)
            assert await callback_env.tell() == "done"
            delivery = await callback_env.delivery(job)
            assert (delivery["state"], delivery["attempts"]) == ("failed", 1)
            assert delivery["last_error"] == "The address is not public, or not https"
        assert callback_env.receiver.got == []
        assert await callback_env.claim() is None


async def test_unreachable_receiver_is_retried(callback_env: CallbackEnv) -> None:
    async with Receiver() as gone:
        url = gone.url
    job = await callback_env.ended(url=url)
    await callback_env.tell()
    delivery = await callback_env.delivery(job)
    assert (delivery["state"], delivery["last_status"]) == ("pending", None)
    assert delivery["last_error"].startswith("The address cannot be reached")


async def test_slow_response_hits_the_total_timeout() -> None:
    sender = HttpCallbackSender(("127.0.0.1",), timeout=timedelta(seconds=0.5))
    async with Receiver() as receiver:
        receiver.script(Reply(slowly=True))
        answered = await sender.send(receiver.url, {}, b"{}")
    await sender.aclose()
    assert (answered.status, answered.final) == (None, False)
    assert answered.error == "No answer came within 0.5 seconds"
    assert answered.milliseconds >= 500


async def test_a_receivers_cookies_are_not_kept() -> None:
    sender = HttpCallbackSender(("127.0.0.1",))
    async with Receiver() as receiver:
        receiver.script(Reply(200, {"set-cookie": "toko=1; Path=/"}))
        for _ in range(2):
            await sender.send(receiver.url, {}, b"{}")
        assert "cookie" not in receiver.got[1].headers
    await sender.aclose()


async def test_a_worker_that_dies_after_the_call_tells_twice_and_loses_nothing(
    callback_env: CallbackEnv,
) -> None:
    job = await callback_env.ended()
    claim = await callback_env.claim()
    assert claim is not None
    service = callback_env.container.routes[CALLBACK].handle.__self__  # type: ignore[attr-defined] # the service it is bound to
    dying = type(service)(
        CrashingDeliveryRepository(callback_env.work.database, KEYS),
        service.sender,
        service.lines,
        service.rng,
    )
    with pytest.raises(asyncio.CancelledError):
        await dying.handle(claim)

    assert await callback_env.tell() is None  # the dead worker still has it
    await callback_env.later(LEASE)
    assert await callback_env.tell() == "done"

    first, second = callback_env.receiver.got
    assert first.headers["webhook-id"] == second.headers["webhook-id"]
    assert first.body == second.body
    delivery = await callback_env.delivery(job)
    assert (delivery["state"], delivery["attempts"]) == ("delivered", 2)
    assert [attempt["milliseconds"] is None for attempt in delivery["log"]] == [False, True]


async def test_an_attempt_is_kept_before_it_is_made(callback_env: CallbackEnv) -> None:
    seen: list[Any] = []

    async def look() -> None:
        seen.extend(
            await callback_env.db.fetch("SELECT number, milliseconds FROM webhook_attempts")
        )

    callback_env.receiver.while_asked = look
    await callback_env.ended()
    assert await callback_env.tell() == "done"
    assert [tuple(row) for row in seen] == [(1, None)]


async def test_work_for_what_was_delivered_tells_nobody_again(callback_env: CallbackEnv) -> None:
    job = await callback_env.ended()
    assert await callback_env.tell() == "done"
    async with Transaction(callback_env.work.database, TenantId(callback_env.shop.id)) as tx:
        await tx.enqueue(callback_task(UUID(job)))
        await tx.commit()
    assert await callback_env.tell() == "done"
    assert len(callback_env.receiver.got) == 1
    assert (await callback_env.delivery(job))["attempts"] == 1


async def test_two_workers_with_one_claim_write_one_end(callback_env: CallbackEnv) -> None:
    job = await callback_env.ended()
    old = await callback_env.claim()
    assert old is not None
    await callback_env.later(LEASE)
    assert await callback_env.tell() == "done"
    with pytest.raises(ClaimLost):
        await callback_env.container.routes[CALLBACK].handle(old)
    assert len(callback_env.receiver.got) == 1
    assert (await callback_env.delivery(job))["attempts"] == 1


async def test_a_worker_that_wakes_up_ends_what_another_one_has_begun_again(
    callback_env: CallbackEnv,
) -> None:
    """Its call was taken; the one that took over hears that the work is done."""
    job = await callback_env.ended()
    old = await callback_env.claim()
    assert old is not None
    repository = SqlDeliveryRepository(callback_env.work.database, KEYS)
    begun: list[tuple[Claim, Callback]] = []

    async def take_over() -> None:
        callback_env.receiver.while_asked = None
        await callback_env.later(LEASE)
        other = await callback_env.claim()
        assert other is not None
        callback = await repository.begin(other, CallbackSubject(job_id=UUID(job)))
        assert callback is not None
        begun.append((other, callback))

    callback_env.receiver.while_asked = take_over
    assert await callback_env.do(old) == "done"
    [(other, callback)] = begun
    with pytest.raises(ClaimLost):
        await repository.settle(other, callback, CallbackResult(status=204), again=None)

    delivery = await callback_env.delivery(job)
    assert (delivery["state"], delivery["attempts"]) == ("delivered", 2)
    assert await callback_env.tell() is None
    assert await callback_env.container.sweeper.restore_lost_work() == 0


async def test_work_whose_row_is_gone_is_found_again(callback_env: CallbackEnv) -> None:
    callback_env.receiver.script(Reply(500))
    job = await callback_env.ended()
    await callback_env.tell()
    await callback_env.db.execute("DELETE FROM queue_messages WHERE queue = 'crm_tasks'")
    await callback_env.later(60)

    assert await callback_env.container.sweeper.restore_lost_work() == 1
    assert await callback_env.tell() == "done"
    assert (await callback_env.delivery(job))["state"] == "delivered"
    assert await callback_env.container.sweeper.restore_lost_work() == 0


async def test_dead_lettered_callback_fails_and_can_be_redriven(callback_env: CallbackEnv) -> None:
    callback_env.receiver.script(Reply(500))
    job = await callback_env.ended()
    await callback_env.tell()
    await callback_env.later(10)
    claim = await callback_env.claim()
    assert claim is not None
    give_up = callback_env.container.routes[CALLBACK].give_up
    await callback_env.work.queue.dead_letter(
        claim, code="attempts_spent", detail="", give_up=give_up
    )
    assert (await callback_env.delivery(job))["last_error"] == "It was given up (attempts_spent)"

    letter = await callback_env.db.fetchval("SELECT id FROM dead_letters")
    await redrive(callback_env.work.database, TenantId(callback_env.shop.id), letter)
    assert await callback_env.tell() == "done"
    assert (await callback_env.delivery(job))["state"] == "delivered"


async def test_receivers_that_hang_do_not_take_the_whole_worker(callback_env: CallbackEnv) -> None:
    asked = asyncio.Semaphore(0)
    answer = asyncio.Event()

    async def hang() -> None:
        asked.release()
        await answer.wait()

    callback_env.receiver.while_asked = hang
    for _ in range(MAX_CALLS_PER_TENANT + 1):
        await callback_env.ended()
    claims = await callback_env.work.queue.claim(
        Queue.CRM_TASKS, MAX_CALLS_PER_TENANT, wait=timedelta(0)
    )
    telling = [asyncio.create_task(callback_env.do(claim)) for claim in claims]
    for _ in telling:
        await asked.acquire()

    assert await callback_env.tell() == "postponed"
    answer.set()
    assert set(await asyncio.gather(*telling)) == {"done"}
    await callback_env.later(11)
    assert await callback_env.tell() == "done"
    states = (await callback_env.get("/v1/webhook-deliveries"))["data"]
    assert [delivery["state"] for delivery in states] == ["delivered"] * len(states)


# once more


@pytest.mark.parametrize("answered", [204, 500])
async def test_a_replay_sends_it_again_whatever_became_of_it(
    callback_env: CallbackEnv, answered: int
) -> None:
    callback_env.receiver.script(Reply(answered))
    job = await callback_env.ended()
    await callback_env.tell()

    replayed = await callback_env.replay(job)
    assert (replayed["state"], replayed["finished_at"]) == ("pending", None)
    assert await callback_env.tell() == "done"
    assert await callback_env.tell() is None

    first, second = callback_env.receiver.got
    assert first.headers["webhook-id"] == second.headers["webhook-id"]
    delivery = await callback_env.delivery(job)
    assert (delivery["state"], delivery["attempts"]) == ("delivered", 2)


async def test_a_replay_while_it_is_being_told_is_not_forgotten(callback_env: CallbackEnv) -> None:
    job = await callback_env.ended()

    async def replayed() -> None:
        callback_env.receiver.while_asked = None
        await callback_env.replay(job)

    callback_env.receiver.while_asked = replayed
    assert await callback_env.tell() == "done"
    assert await callback_env.tell() == "done"
    assert await callback_env.tell() is None
    assert len(callback_env.receiver.got) == 2
    delivery = await callback_env.delivery(job)
    assert (delivery["state"], delivery["attempts"]) == ("delivered", 2)


async def test_lists_are_filtered_and_paged(callback_env: CallbackEnv) -> None:
    callback_env.receiver.script(Reply(500))
    jobs = []
    for _ in range(3):
        jobs.append(await callback_env.ended())
        await callback_env.tell()

    page = await callback_env.get("/v1/webhook-deliveries", limit=2)
    rest = await callback_env.get("/v1/webhook-deliveries", limit=2, cursor=page["next_cursor"])
    assert [row["job_id"] for row in page["data"] + rest["data"]] == jobs[::-1]
    pending = await callback_env.get("/v1/webhook-deliveries", state="pending")
    assert [row["job_id"] for row in pending["data"]] == jobs[:1]
    unknown = "/v1/webhook-deliveries/019ac000-0000-7000-8000-000000000000"
    answer = await callback_env.http.get(unknown, headers=callback_env.key)
    is_problem(answer, 404, "webhook_delivery_not_found")
    answer = await callback_env.http.post(f"{unknown}/replay", headers=callback_env.key)
    is_problem(answer, 404, "webhook_delivery_not_found")


# what it is signed with


async def test_a_secret_is_shown_once_and_signs_for_a_day_beside_the_next(
    callback_env: CallbackEnv,
) -> None:
    empty = {"created_at": None, "previous_valid_until": None}
    assert await callback_env.get("/v1/webhook-secret") == empty
    old = await callback_env.post("/v1/webhook-secret/rotate", 200)
    assert old["previous_valid_until"] is None
    new = await callback_env.post("/v1/webhook-secret/rotate", 200)
    assert old["secret"] != new["secret"]
    shown = await callback_env.get("/v1/webhook-secret")
    assert shown == {name: new[name] for name in empty}
    until = datetime.fromisoformat(new["previous_valid_until"])
    overlap = until - datetime.fromisoformat(new["created_at"])
    assert abs(overlap - timedelta(days=1)) < timedelta(seconds=1)

    await callback_env.ended()
    await callback_env.tell()
    await callback_env.later(24 * 3600 + 1)
    await callback_env.ended()
    await callback_env.tell()

    during, after = callback_env.receiver.got
    assert verified(during, old["secret"])
    assert verified(during, new["secret"])
    assert not verified(after, old["secret"])
    assert verified(after, new["secret"])
    assert (await callback_env.get("/v1/webhook-secret"))["previous_valid_until"] is None
    stored = await callback_env.db.fetch("SELECT secret_ciphertext FROM webhook_secrets")
    assert new["secret"].encode() not in stored[0]["secret_ciphertext"]


async def test_without_a_secret_one_is_made_and_the_first_rotation_takes_its_place(
    callback_env: CallbackEnv,
) -> None:
    await callback_env.ended()
    await callback_env.tell()
    assert (await callback_env.get("/v1/webhook-secret"))["created_at"] is not None
    made = await callback_env.post("/v1/webhook-secret/rotate", 200)
    assert not verified(callback_env.receiver.got[0], made["secret"])
    await callback_env.ended()
    await callback_env.tell()
    assert verified(callback_env.receiver.got[1], made["secret"])


async def test_reading_needs_no_right_to_write(callback_env: CallbackEnv) -> None:
    reader = await a_key(callback_env.db, callback_env.shop, "jobs:read")
    assert (await callback_env.http.get("/v1/webhook-secret", headers=reader)).status_code == 200
    answer = await callback_env.http.post("/v1/webhook-secret/rotate", headers=reader)
    is_problem(answer, 403, "scope_missing")
