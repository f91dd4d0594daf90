"""The distributed profile: two of each service, with PostgreSQL, Redis and RabbitMQ between them,
do their work while one after the other is killed."""

import asyncio
import os
import random
from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from uuid import uuid4

import httpx2
import pytest

from commerce_agent.domain.services.customer_texts.system import hand_over_line
from shared.channels.events import MessageEvent
from shared.messaging.consume import MAX_ATTEMPTS
from shared.waha.parsing import parse_event
from tests.support.fakes.fake_llm import FakeLlm, Say
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.faults.crash_scenarios import repeat_until_accepted
from tests.support.servers.fork_server import SERVICES, ForkedService, spawn
from tests.support.servers.ports import free_port
from tests.support.servers.postgres import PostgresForTests
from tests.support.servers.rabbitmq import RabbitForTests
from tests.support.servers.stack import KILL_LEASES, Shop, Stack
from tests.support.waiting import until

pytestmark = pytest.mark.rabbitmq

TIMEOUT_SECONDS = 300.0
ANSWER = "Siap Kak, ada yang bisa dibantu?"
EACH = 2


class Fleet:
    """Two processes of each service, on one database; whoever is killed is started again."""

    def __init__(self, stack: Stack, dice: random.Random) -> None:
        self._stack = stack
        self._dice = dice
        self._ports = [stack.port, *(free_port() for _ in range(1, EACH))]
        self._processes: dict[tuple[str, int], ForkedService] = {}
        self.kills: Counter[str] = Counter()

    @contextmanager
    def running(self) -> Iterator[None]:
        try:
            for service in SERVICES:
                for number in range(EACH):
                    self._start(service, number)
            yield
        finally:
            for process in self._processes.values():
                process.terminate()
            for process in self._processes.values():
                process.stop(timeout=10)

    def _start(self, service: str, number: int) -> None:
        environment = {
            **self._stack.environment,
            "RUN_DIR": str(self._stack.run_dir / str(number)),  # one heartbeat a service
            "HTTP_PORT": str(self._ports[number]),
        }
        log = self._stack.folder / f"{service}.log"
        self._processes[service, number] = spawn(service, environment, log)

    async def kill_at_random(self, kills: int, done: Callable[[], int], of: int) -> None:
        """Kill one of the eight, let it be missing for a moment, start it, and so on. When is drawn
        by how much is ``done``, so that a slow machine sees as many at work as a quick one."""
        for when in sorted(self._dice.sample(range(of), kills)):
            await until(lambda when=when: done() >= when, seconds=TIMEOUT_SECONDS)
            service, number = self._dice.choice(list(self._processes))
            process = self._processes[service, number]
            assert process.poll() is None, f"{service} ended:\n{self._stack.log(service)[-3000:]}"
            process.kill()
            self.kills[service] += 1
            await asyncio.sleep(self._dice.random())
            self._start(service, number)

    @property
    def gateway(self) -> str:
        """The address of either, as a balancer chooses."""
        return f"http://127.0.0.1:{self._dice.choice(self._ports)}"


class Outside:
    """WhatsApp and a program with jobs: both repeat what was not taken."""

    def __init__(self, fleet: Fleet, shop: Shop, http: httpx2.AsyncClient) -> None:
        self._fleet = fleet
        self._shop = shop
        self._http = http

    async def writes(self, chat: str) -> None:
        webhook = self._shop.hooks.message("halo", chat=chat)
        while await self._post(self._shop.webhook_url, webhook.body, webhook.headers) != 200:
            await asyncio.sleep(0.2)
        self._shop.stack.auditor.accepted(self._shop.id, webhook.body)

    async def asks(self, number: int, config_name: str) -> None:
        body = f'{{"prompt": "Soal {number}", "config_name": "{config_name}"}}'.encode()

        async def post(key: str) -> int:
            headers = {
                "Authorization": f"Bearer {self._shop.key}",
                "Content-Type": "application/json",
                "Idempotency-Key": key,
            }
            return await self._post("/v1/jobs", body, headers)

        await repeat_until_accepted(post)

    async def _post(self, path: str, body: bytes, headers: Mapping[str, str]) -> int:
        with suppress(httpx2.TransportError):
            address = f"{self._fleet.gateway}{path}"
            return (await self._http.post(address, content=body, headers=headers)).status_code
        return 0


async def _prove(
    stack: Stack, llm: FakeLlm, waha: FakeWaha, dice: random.Random, *, many: int, kills: int
) -> None:
    """So many customers and as many jobs, while processes die."""
    llm.rule = lambda request: Say(ANSWER, delay=0.2)
    fleet = Fleet(stack, dice)
    async with httpx2.AsyncClient(timeout=5, trust_env=False) as http:
        with fleet.running():
            await until(lambda: _answers(stack))
            shop = await stack.a_shop("kopi", llm=llm, waha=waha)
            outside = Outside(fleet, shop, http)
            chats = [f"62812{number:07}@c.us" for number in range(many)]

            async def one(number: int) -> None:
                await asyncio.sleep(number / 10)
                await outside.writes(chats[number])
                await outside.asks(number, f"fake-{llm.port}")

            await asyncio.gather(
                # the last one dies while some customers still wait; a few may never be answered
                fleet.kill_at_random(kills, done=lambda: len(waha.sent), of=many * 9 // 10),
                *(one(number) for number in range(many)),
            )
            await stack.auditor.fault_ended()
            _allow_for_the_machine(stack)
            await stack.auditor.assert_clean()

    await _assert_jobs_ended(stack, many, worker_kills=fleet.kills["llm-worker"])
    # What nobody can do better: a messenger that died between its claim and its call has perhaps
    # sent, so nobody sends again; a turn that three died over is given to people, who are told;
    # an event that three died over is parked, to be redriven.
    unknown = await _chats(stack, "SELECT conversation_id FROM sends WHERE state = 'failed'")
    given_up = await _chats(
        stack, "SELECT key::uuid FROM dead_letters WHERE kind = 'conversation.turn'"
    )
    parked = await _parked_chats(stack)
    assert len(unknown | given_up | parked) < many / 2
    for chat in chats:
        if chat in given_up:
            assert waha.texts(chat) in ([], [hand_over_line("id")])
        elif chat in parked:
            assert waha.texts(chat) == []
        else:
            assert waha.texts(chat) == ([] if chat in unknown else [ANSWER])


async def _assert_jobs_ended(stack: Stack, many: int, *, worker_kills: int) -> None:
    """Every job completed, unless three workers died on it: then it has a dead letter."""
    jobs = await stack.database.fetch(
        "SELECT j.status, j.result, j.error_code, d.code FROM jobs j"
        " LEFT JOIN dead_letters d ON d.kind = 'job.run' AND d.key = j.id::text"
    )
    outcomes = Counter(tuple(job) for job in jobs)
    completed = ("COMPLETED", ANSWER, None, None)
    given_up = ("FAILED", None, "attempts_spent", "attempts_spent")
    assert set(outcomes) <= {completed, given_up}
    assert outcomes.total() == many
    assert outcomes[given_up] <= (0 if worker_kills < MAX_ATTEMPTS else many / 4)


def _allow_for_the_machine(stack: Stack) -> None:
    """From here on nobody waits longer than lease, sweep and 15 seconds; where more processes want
    to run than there are cores, what takes 15 seconds takes as much longer."""
    crowd = max(1.0, os.getloadavg()[0] / (os.cpu_count() or 1))
    bounds = stack.auditor.bounds
    stack.auditor.bounds = replace(bounds, work=bounds.work * crowd)


async def _answers(stack: Stack) -> bool:
    with suppress(httpx2.TransportError):
        return (await stack.http.get("/health")).is_success
    return False


async def _chats(stack: Stack, conversations: str) -> set[str]:
    rows = await stack.database.fetch(
        f"SELECT address FROM conversations WHERE id IN ({conversations})"
    )
    return {row["address"] for row in rows}


async def _parked_chats(stack: Stack) -> set[str]:
    rows = await stack.database.fetch(
        "SELECT e.body FROM inbox_events e JOIN dead_letters d ON d.key = e.id::text"
        " WHERE e.state = 'parked' AND d.code = 'attempts_spent'"
    )
    events = [parse_event(row["body"]) for row in rows]
    return {event.chat for event in events if isinstance(event, MessageEvent) and not event.from_me}


@pytest.fixture
def open_stack(
    tmp_path: Path, embedded_postgres: PostgresForTests, rabbitmq_server: RabbitForTests
) -> Callable[[Mapping[str, str]], Stack]:
    run = uuid4().hex[:8]
    broker = {
        "RABBITMQ_URL": rabbitmq_server.url,
        "RABBITMQ_TASK_QUEUE": f"ai_tasks_{run}",
        "RABBITMQ_CRM_QUEUE": f"crm_tasks_{run}",
        "RABBITMQ_WA_QUEUE": f"wa_messages_{run}",
    }
    return lambda settings: Stack(
        tmp_path, services=(), settings={**settings, **broker}, postgres=embedded_postgres
    )


@pytest.mark.whole
async def test_two_of_each_lose_nothing_while_they_die(
    open_stack: Callable[[Mapping[str, str]], Stack],
    llm: FakeLlm,
    waha: FakeWaha,
    fault_random: random.Random,
) -> None:
    quick = {**KILL_LEASES, "QUEUE_SWEEP_SECONDS": "1", "UNKNOWN_SEND_SECONDS": "2"}
    async with open_stack(quick) as stack:
        await _prove(stack, llm, waha, fault_random, many=100, kills=12)


@pytest.mark.whole
async def test_two_of_each_lose_nothing_with_production_timeouts(
    open_stack: Callable[[Mapping[str, str]], Stack],
    llm: FakeLlm,
    waha: FakeWaha,
    fault_random: random.Random,
) -> None:
    real = {
        "QUEUE_LEASE_SECONDS": "30",
        "QUEUE_SWEEP_SECONDS": "5",
        "CONVERSATION_LEASE_SECONDS": "30",
        "MESSAGE_BUFFER_INITIAL_DELAY": "2",
        "MESSAGE_BUFFER_MAX_DELAY": "10",
        "UNKNOWN_SEND_SECONDS": "60",
    }
    async with open_stack(real) as stack:
        # a dead messenger's bubble waits out the lease, and then for its echo
        bounds = stack.auditor.bounds
        stack.auditor.bounds = replace(bounds, lease=bounds.lease + timedelta(seconds=60))
        await _prove(stack, llm, waha, fault_random, many=500, kills=40)
