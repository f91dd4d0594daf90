"""Metrics and trace spans of model calls. They hold no prompt or answer.

Labels hold model names and error codes, never API keys.
"""

from collections import defaultdict
from collections.abc import Iterator
from functools import cache

from prometheus_client import REGISTRY, Gauge, Histogram
from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily, Metric
from prometheus_client.registry import Collector

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.value_objects.prices import TokenUsage
from shared.observability import tracing

CIRCUIT_STATE = Gauge(
    "llm_circuit_state",
    "0 closed, 1 half open, 2 open; a circuit is provider, model and a digest of address and key",
    ["circuit"],
)
WAITING = Gauge("llm_calls_waiting", "Calls waiting for a concurrency slot", ["provider", "model"])
SECONDS = Histogram(
    "llm_call_seconds",
    "Duration of one attempt",
    ["provider", "model"],
    buckets=(0.1, 0.25, 0.5, 1, 2, 4, 8, 15, 30, 60, 120),
)


class ModelMeters:
    """One model's counters, as plain integers read at scrape time to avoid a lock per update."""

    def __init__(self, provider: str, model: str) -> None:
        self.labels = [provider, model]
        self.in_flight = self.tokens_in = self.tokens_out = 0
        self.calls: defaultdict[str, int] = defaultdict(int)
        self.waiting = WAITING.labels(provider, model)
        self._seconds = SECONDS.labels(provider, model)

    def count(self, outcome: str, seconds: float, tokens_in: int, tokens_out: int) -> None:
        """Record a finished attempt."""
        self.calls[outcome] += 1
        self.tokens_in += tokens_in
        self.tokens_out += tokens_out
        self._seconds.observe(seconds)


class _Models(Collector):
    def __init__(self) -> None:
        self.meters: list[ModelMeters] = []

    def collect(self) -> Iterator[Metric]:
        in_flight = GaugeMetricFamily(
            "llm_calls_in_flight",
            "Calls under way; LLM_PROVIDER_CONCURRENCY bounds those of a provider, model and key",
            labels=["provider", "model"],
        )
        calls = CounterMetricFamily(
            "llm_calls_total",
            "Attempts to call a model; the outcome is ok or the error's code",
            labels=["provider", "model", "outcome"],
        )
        tokens = CounterMetricFamily(
            "llm_tokens_total",
            "Tokens read (in) and written (out)",
            labels=["provider", "model", "direction"],
        )
        for each in self.meters:
            in_flight.add_metric(each.labels, each.in_flight)
            tokens.add_metric([*each.labels, "in"], each.tokens_in)
            tokens.add_metric([*each.labels, "out"], each.tokens_out)
            for outcome, count in list(each.calls.items()):
                calls.add_metric([*each.labels, outcome], count)
        yield from (in_flight, calls, tokens)


_MODELS = _Models()
REGISTRY.register(_MODELS)


@cache  # unbounded, like the label sets in the Prometheus registry
def meters_of(provider: str, model: str) -> ModelMeters:
    _MODELS.meters.append(meters := ModelMeters(str(provider), model))
    return meters


def trace_model_call(config: LLMConfig, outcome: str, seconds: float, usage: TokenUsage) -> None:
    """Record a finished attempt. ``outcome`` is ``ok`` or an error code."""
    if not tracing.is_enabled():
        return
    attributes: tracing.Attributes = {
        "gen_ai.operation.name": "chat",
        "gen_ai.provider.name": str(config.provider),
        "gen_ai.request.model": str(config.model),
        "gen_ai.usage.input_tokens": usage.input,
        "gen_ai.usage.output_tokens": usage.output,
        "gen_ai.usage.cache_read.input_tokens": usage.cache_read,
    }
    error = None if outcome == "ok" else outcome
    tracing.record_call(f"chat {config.model}", attributes, seconds=seconds, error=error)
