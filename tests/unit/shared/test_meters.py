from types import ModuleType

import prometheus_client
from prometheus_client import CollectorRegistry

from shared.observability import meters


def _counted(library: ModuleType) -> list[tuple[str, dict[str, str], float]]:
    registry = CollectorRegistry()
    calls = library.Counter("calls", "", ["kind"], registry=registry)
    seconds = library.Histogram("seconds", "", ["kind"], buckets=(1, 2), registry=registry)
    for kind, took in [("a", 0.5), ("a", 1), ("a", 1.5), ("b", 2), ("b", 99)]:
        calls.labels(kind).inc()
        calls.labels("all").inc(2)
        seconds.labels(kind).observe(took)
    samples = [sample for metric in registry.collect() for sample in metric.samples]
    return [(it.name, it.labels, it.value) for it in samples if not it.name.endswith("_created")]


def test_meters_count_like_prometheus_client_at_bucket_edges() -> None:
    assert _counted(meters) == _counted(prometheus_client)
