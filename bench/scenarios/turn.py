"""Turn overhead: the cost of a turn whose model responds at once and calls one tool.

It is measured from the claim of the ``conversation.turn`` task to the commit of the reply: claim,
lease, reads, three journal steps (tool call, tool result, draft), catalogue search, check and
commit. Storing the message and sending the reply are excluded. Turns run sequentially, so they
share no work.
"""

import asyncio
import gc
import time
from collections.abc import Sequence
from contextlib import ExitStack
from datetime import timedelta
from statistics import median
from typing import Any
from unittest.mock import patch

import structlog
from langgraph.graph.state import CompiledStateGraph
from pydantic import SecretStr

from bench.audit import audited
from bench.machine import cpu_seconds
from bench.peers.chat_model import FakeChatModel
from bench.report import Row, row
from bench.runner import Options
from bench.shop import Shop, Worker, a_shop, fill_catalogue, open_conversations, open_worker
from bench.stages import Stages
from commerce_agent.application.services.turns.context_loader import TurnContextLoader
from commerce_agent.application.services.turns.journal import TurnJournal
from commerce_agent.application.services.turns.runner import TurnRun
from commerce_agent.infrastructure.llm import chat_model
from commerce_agent.infrastructure.llm.crm_langgraph_runner import CRMLangGraphRunner
from commerce_agent.infrastructure.llm.draft_check import DraftCheck
from commerce_agent.infrastructure.llm.tool_calls import ToolCalls
from llm_worker.infrastructure.llm.model_call import ModelCaller
from llm_worker.infrastructure.persistence.llm_settings import SqlLLMSettingsSource
from shared.config.settings import (
    CacheSettings,
    LlmSettings,
    PlatformSettings,
    SecuritySettings,
)
from shared.kernel.tasks import Queue
from shared.messaging.rows import QueueRows
from shared.observability.process import run_tuned
from tests.support import rows
from tests.support.servers.postgres import PostgresForTests, TestDatabase
from tests.support.servers.redis import RedisForTests
from tests.support.statements import Statements

TURNS = 300
"""Of each round, after a warm-up."""
STAGES = (
    (QueueRows, "claim_due", "claim"),
    (TurnContextLoader, "take", "load"),
    (SqlLLMSettingsSource, "of", "load"),
    (chat_model, "build_messages", "prompt"),
    (CRMLangGraphRunner, "run", "graph"),
    (ModelCaller, "call_recorded", "model"),
    (ToolCalls, "_run", "tools"),
    (TurnJournal, "_write", "journal"),
    (DraftCheck, "problems", "check"),
    (TurnRun, "_commit", "commit"),
)
ORDER = ("claim", "load", "prompt", "graph", "model", "tools", "journal", "check", "commit", "rest")
ASKED = "Halo kak, ada kopi susu?"


class Turn:
    name = "turn"
    title = "Turn overhead: a model that answers at once, one tool call, real PostgreSQL (fsync on)"

    async def run(self, options: Options) -> list[Row]:
        structlog.configure(wrapper_class=structlog.make_filtering_bound_logger(40))
        return await asyncio.to_thread(run_tuned, self._measure(options))

    async def _measure(self, options: Options) -> list[Row]:
        with ExitStack() as entered:
            redis = entered.enter_context(RedisForTests(private=True))
            async with PostgresForTests(private=True, embedded=True) as server:
                db = await server.database()
                settings = settings_for(db, redis)
                async with open_worker(settings, FakeChatModel()) as worker:
                    shop = await a_shop(db)
                    await fill_catalogue(worker, shop)
                    bench = _Bench(db, worker, shop, server.pid)
                    measured = await bench.measure(options)
                measured.append(await audited(self.name, db, drained=False))  # no messenger runs
        return measured


def settings_for(db: TestDatabase, redis: RedisForTests, **llm: Any) -> PlatformSettings:
    """A worker's settings as they come, on these servers."""
    return PlatformSettings(
        database=db.settings,
        cache=CacheSettings(redis_url=SecretStr(redis.url)),
        security=SecuritySettings(master_key=rows.MASTER_KEY, outbound_allow_hosts=("127.0.0.1",)),
        llm=LlmSettings(**llm),
    )


class _Bench:
    """Turns of one worker, one after the other."""

    def __init__(self, db: TestDatabase, worker: Worker, shop: Shop, postmaster: int) -> None:
        self._db = db
        self._worker = worker
        self._shop = shop
        self._postmaster = postmaster

    async def measure(self, options: Options) -> list[Row]:
        turns = options.count(TURNS)
        await self._turns(60)  # prepared statements, imports, breakers
        if others := await self._db.fetch("SELECT outcome FROM turns WHERE outcome <> 'replied'"):
            raise RuntimeError(f"A turn ended as {others[0]['outcome']} instead of with a reply")
        sent = await self._counted()
        whole: list[float] = []
        database: list[float] = []
        added: list[float] = []
        by_stage: dict[str, list[tuple[float, float]]] = {name: [] for name in ORDER}
        for number in range(options.rounds):
            options.say(f"turns, round {number + 1}: {turns}")
            plain = await self._round(turns)
            whole.append(plain[0])
            database.append(plain[1])
            with patch.object(CompiledStateGraph, "ainvoke", plain_loop):
                added.append(plain[0] - (await self._round(turns))[0])
            stages = Stages()
            with stages.watching(*STAGES):
                await self._turns(turns, stages)
            for name in ORDER:
                by_stage[name].append((_median(stages.cpu[name]), _median(stages.wall[name])))
        both = [mine + theirs for mine, theirs in zip(whole, database, strict=True)]
        return [
            row("turn.statements", [sent.statements]),
            row("turn.commits", [sent.commits]),
            row("turn.round_trips", [sent.round_trips]),
            row("turn.cpu", whole, unit="ms", note="the worker's"),
            row("turn.cpu_with_database", both, unit="ms"),
            row("turn.cpu_over_plain_loop", added, unit="ms"),
            *(
                row(
                    f"turn.{name}.cpu",
                    [cpu for cpu, _ in pairs],
                    unit="ms",
                    note=f"wall {median(wall for _, wall in pairs):.2f} ms",
                )
                for name, pairs in by_stage.items()
            ),
        ]

    async def _counted(self) -> Statements:
        await open_conversations(self._db, self._shop, 1, text=ASKED)
        with Statements(self._worker.work.database) as sent:
            await self._one()
        return sent

    async def _round(self, turns: int) -> tuple[float, float]:
        """Milliseconds of CPU per turn of this process and of the database."""
        await open_conversations(self._db, self._shop, turns, text=ASKED)
        gc.collect()
        used = time.process_time()
        theirs = cpu_seconds([self._postmaster])
        for _ in range(turns):
            await self._one()
        used = time.process_time() - used
        theirs = cpu_seconds([self._postmaster]) - theirs
        return used / turns * 1000, theirs / turns * 1000

    async def _turns(self, count: int, stages: Stages | None = None) -> None:
        await open_conversations(self._db, self._shop, count, text=ASKED)
        for _ in range(count):
            if stages is None:
                await self._one()
            else:
                with stages.run():
                    await self._one()

    async def _one(self) -> None:
        queue = self._worker.work.queue
        container = self._worker.container
        [claim] = await queue.claim(Queue.CRM_TASKS, 1, wait=timedelta(seconds=5))
        await container.routes[claim.kind].handle(claim)


async def plain_loop(graph: object, state: dict[str, Any]) -> dict[str, Any]:
    """Run the agent's nodes without LangGraph, to measure what the graph costs."""
    run = state["run"]
    nodes = {"model": run.call_model, "tools": run.run_tools, "reply": run.reply}
    while state["outcome"] is None:
        state["outcome"] = await nodes[run.next_node()]()
    return state


def _median(values: Sequence[float]) -> float:
    """In milliseconds; 0 where a stage did not occur."""
    ordered = sorted(values)
    return ordered[len(ordered) // 2] * 1000 if ordered else 0.0
