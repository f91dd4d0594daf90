"""``POST /v1/chat/completions`` beside LiteLLM's proxy. ``bench/README.md`` has the method."""

import asyncio
import json
import os
import time
from collections import defaultdict
from collections.abc import Mapping, Sequence
from contextlib import AsyncExitStack
from dataclasses import dataclass
from itertools import repeat
from statistics import median
from typing import Any
from urllib.parse import urlsplit

import httpx2

from bench.audit import audited
from bench.load import Measured, closed_loop, request_bytes
from bench.machine import CpuMeter
from bench.peers import litellm_proxy
from bench.peers.stubs import ANSWER
from bench.platform import Process
from bench.report import Row, invariant, ratios, row
from bench.runner import Options, in_turn
from bench.scenarios.in_flight import model_and_waha
from bench.scenarios.jobs import CLIENTS, PROMPT, SECONDS, our_engine, run_clients

LITELLM_WORKERS = {"litellm_1_worker": 1, "litellm_2_workers": 2}
WARM_UP_SECONDS = 3.0
SINGLE_REQUESTS = 100
STREAMS = 20
"""Both are per round and endpoint."""
UNITS = {
    "rate": "/s",
    "cpu": "ms/request",
    "refused": "",
    "added_p50": "ms",
    "added_p95": "ms",
    "first_token_p50": "ms",
}
_PERCENTILES = {"p50": 0.5, "p95": 0.95}
_PATH = "/v1/chat/completions"
_MODEL_NAME = "bench"
_BODY = {"model": _MODEL_NAME, "messages": [{"role": "user", "content": PROMPT}]}
_TIMEOUT_SECONDS = 60.0

Figures = Mapping[tuple[str, str], list[float]]
"""The value of each round, by endpoint and figure."""


@dataclass(kw_only=True)
class Endpoint:
    """A server of chat completions. ``stores`` are the process ids of its database and cache."""

    port: int
    key: str = "not-needed"
    services: Sequence[Process] = ()
    stores: Sequence[int] = ()
    responses: int = 0
    """Successful responses so far."""

    async def check(self) -> None:
        """Fail unless the response has the model's text, in a form that `bench.load` can read."""
        async with self._client() as client:
            response = await client.post(_PATH, json=_BODY)
        if not response.is_success or "content-length" not in response.headers:
            raise RuntimeError(f"{response.status_code} {response.headers} {response.text}")
        if response.json()["choices"][0]["message"]["content"] != ANSWER:
            raise RuntimeError(f"not the model's text: {response.text}")
        self.responses += 1

    async def under_load(self, seconds: float) -> dict[str, float]:
        meter = CpuMeter(all=[*(each.pid for each in self.services), *self.stores])
        measured, refused = await run_clients(self.port, self._request(), seconds)
        cpu_seconds = meter.read()["all"]
        self._count(measured)
        return {
            "rate": measured.rate,
            "cpu": cpu_seconds / measured.accepted * 1000,
            "refused": refused / (refused + measured.count),
        }

    async def one_at_a_time(self, count: int) -> Measured:
        requests = repeat(self._request(), count)
        measured = await closed_loop(
            "127.0.0.1", self.port, requests, connections=1, seconds=_TIMEOUT_SECONDS
        )
        self._count(measured)
        return measured

    async def first_tokens(self, count: int) -> Measured:
        """Measure the time to each stream's first text, after one that opens the connection."""
        async with self._client() as client:
            latencies = [await _first_token(client) for _ in range(1 + count)]
        self.responses += len(latencies)
        return Measured(latencies=latencies[1:])

    def _count(self, measured: Measured) -> None:
        for process in self.services:
            process.check()
        if measured.errors or measured.accepted != measured.count:
            logs = [each.log.read_text(errors="replace")[-2000:] for each in self.services]
            raise RuntimeError(f"{measured.statuses}, {measured.errors} errors\n{''.join(logs)}")
        self.responses += measured.accepted

    def _request(self) -> bytes:
        return request_bytes(_PATH, json.dumps(_BODY).encode(), list(self._headers().items()))

    def _headers(self) -> dict[str, str]:
        """OpenAI's SDKs send the retry count, and it makes us hash the body."""
        return {"Authorization": f"Bearer {self.key}", "x-stainless-retry-count": "0"}

    def _client(self) -> httpx2.AsyncClient:
        return httpx2.AsyncClient(
            base_url=f"http://127.0.0.1:{self.port}",
            headers=self._headers(),
            timeout=_TIMEOUT_SECONDS,
            trust_env=False,
        )


async def _first_token(client: httpx2.AsyncClient) -> float:
    """Read a whole stream, and return the seconds until its first text."""
    arrivals = []
    text = ""
    began = time.perf_counter()
    async with client.stream("POST", _PATH, json={**_BODY, "stream": True}) as response:
        response.raise_for_status()
        async for line in response.aiter_lines():
            if line.startswith("data: {") and (part := _text_of(json.loads(line[6:]))):
                arrivals.append(time.perf_counter())
                text += part
    if text != ANSWER:
        raise RuntimeError(f"{client.base_url} streamed {text!r}")
    return arrivals[0] - began


def _text_of(chunk: Mapping[str, Any]) -> str:
    return "".join(choice["delta"].get("content") or "" for choice in chunk.get("choices", ()))


class ChatCompletions:
    name = "chat-completions"
    title = f"Chat completions beside LiteLLM's proxy {litellm_proxy.VERSION}"

    async def run(self, options: Options) -> list[Row]:
        await asyncio.to_thread(litellm_proxy.ensure_installed)
        async with AsyncExitStack() as entered:
            url = (await entered.enter_async_context(model_and_waha(0))).model_url
            engine = await our_engine(entered, options.folder, "ours", {_MODEL_NAME: url})
            key = dict(engine.headers)["Authorization"].removeprefix("Bearer ")
            ours = Endpoint(
                port=engine.port, key=key, services=engine.services, stores=engine.stores
            )
            endpoints = {"ours": ours, **await _litellm(entered, url, options)}
            direct = Endpoint(port=urlsplit(url).port or 0)

            figures = await _measure(endpoints, direct, options)

            not_stored = abs(ours.responses - await engine.completed())
            assert engine.database is not None
            violations = await audited("chat_completions.ours", engine.database, drained=True)
        load = ", ".join(f"{each:.1f}" for each in os.getloadavg())
        options.notes[self.name] = f"{CLIENTS} clients; load average at the end {load}."
        return [
            rate_ratio(figures),
            invariant("chat_completions.responses_without_job", not_stored),
            violations,
            *(
                row(f"chat_completions.{name}.{figure}", values, unit=unit)
                for figure, unit in UNITS.items()
                for name in (*endpoints, "direct")
                if (values := figures.get((name, figure)))
            ),
        ]


def rate_ratio(figures: Figures) -> Row:
    """Return our rate over that of LiteLLM's faster setup, round by round."""
    faster = max(LITELLM_WORKERS, key=lambda name: median(figures[name, "rate"]))
    each_round = ratios(figures["ours", "rate"], figures[faster, "rate"])
    return row("chat_completions.vs_litellm_rate", each_round, note=faster)


async def _litellm(entered: AsyncExitStack, url: str, options: Options) -> dict[str, Endpoint]:
    endpoints = {}
    for name, workers in LITELLM_WORKERS.items():
        proxy = await litellm_proxy.start_proxy(
            entered, options.folder, model_name=_MODEL_NAME, model_url=url, workers=workers
        )
        endpoints[name] = Endpoint(port=proxy.port, key=proxy.master_key, services=[proxy.process])
    return endpoints


async def _measure(
    endpoints: Mapping[str, Endpoint], direct: Endpoint, options: Options
) -> Figures:
    for endpoint in endpoints.values():
        await endpoint.check()
        await endpoint.under_load(options.seconds(WARM_UP_SECONDS))

    figures: dict[tuple[str, str], list[float]] = defaultdict(list)
    streaming = {"direct": direct, **endpoints}
    for number in range(options.rounds):
        baseline = await direct.one_at_a_time(options.count(SINGLE_REQUESTS))
        # latencies first, so that none is measured while a server catches up after the load
        for name in in_turn(streaming, number):
            streams = await streaming[name].first_tokens(options.count(STREAMS))
            figures[name, "first_token_p50"].append(streams.milliseconds(0.5))
        for name in in_turn(endpoints, number):
            single = await endpoints[name].one_at_a_time(options.count(SINGLE_REQUESTS))
            for label, share in _PERCENTILES.items():
                added = single.milliseconds(share) - baseline.milliseconds(share)
                figures[name, f"added_{label}"].append(added)
        for name in in_turn(endpoints, number):
            loaded = await endpoints[name].under_load(options.seconds(SECONDS))
            for figure, value in loaded.items():
                figures[name, figure].append(value)
        rates = ", ".join(f"{name} {figures[name, 'rate'][-1]:,.0f}" for name in endpoints)
        options.say(f"round {number + 1}: {rates} requests/s")
    return figures
