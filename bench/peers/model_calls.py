"""``python -m bench.peers.model_calls URL CALLS ROUNDS``: the CPU cost of a model call.

Prints a line of JSON with CPU milliseconds per call, one value per round, for each variant.
``invoke`` uses the bare client. ``same_call`` is the coroutine that our code finally awaits, on the
same model object. ``ours`` is that call as jobs make it, through factory, retries, budget, circuit
breaker, timeout and validation.

A round runs one block of each variant. Calls are concurrent, except for single-threaded ``invoke``.
"""

import asyncio
import json
import sys
import time
from collections import defaultdict
from collections.abc import Awaitable, Callable
from datetime import timedelta
from typing import Any

import structlog
from langchain_core.messages import BaseMessage, HumanMessage, SystemMessage

from bench.peers.bare_model import bare_model, our_config
from llm_worker.bootstrap import open_models
from llm_worker.infrastructure.llm.prepared import ToolSet
from shared.config.settings import LlmSettings
from shared.observability.process import run_tuned

AT_ONCE = 100
_MESSAGES: list[BaseMessage] = [
    SystemMessage("You are a helpful assistant. " * 20),
    HumanMessage("Apa itu kopi luwak?"),
]
_DEADLINE = timedelta(minutes=10)
Call = Callable[[], Awaitable[Any]]


async def main(url: str, calls: int, rounds: int) -> dict[str, list[float]]:
    bare = bare_model(url)
    config = our_config(url)
    async with open_models(LlmSettings(), allow_hosts=["127.0.0.1"]) as models:
        prepared = models.factory.prepare(config)
        nothing = ToolSet(())
        ways: dict[str, Call] = {
            "same_call": lambda: prepared.ask(_MESSAGES, nothing),
            "ours": lambda: models.caller.call_recorded(
                [config], _MESSAGES, deadline=_DEADLINE, chat=False
            ),
        }
        spent: dict[str, list[float]] = defaultdict(list)
        for number in range(-1, rounds):  # once for nothing: connections, caches and code get warm
            for name, call in ways.items():
                began = time.process_time()
                await _many(call, calls)
                used = time.process_time() - began
                if number >= 0:
                    spent[name].append(used / calls * 1000)
            began = time.process_time()
            for _ in range(calls):
                bare.invoke(_MESSAGES)
            if number >= 0:
                spent["invoke"].append((time.process_time() - began) / calls * 1000)
    return spent


async def _many(call: Call, calls: int) -> None:
    numbers = iter(range(calls))

    async def one_after_another() -> None:
        for _ in numbers:
            await call()

    await asyncio.gather(*(one_after_another() for _ in range(min(AT_ONCE, calls))))


if __name__ == "__main__":
    structlog.configure(logger_factory=structlog.PrintLoggerFactory(sys.stderr))
    print(json.dumps(run_tuned(main(sys.argv[1], int(sys.argv[2]), int(sys.argv[3])))))
