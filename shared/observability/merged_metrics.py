"""Merge the metrics of all local processes into one page, labelled by process."""

import asyncio
from collections.abc import Iterable, Mapping
from pathlib import Path

from prometheus_client import REGISTRY, generate_latest
from prometheus_client.core import Metric
from prometheus_client.parser import text_string_to_metric_families
from prometheus_client.registry import Collector

from shared.observability.metrics import REPLICA_MARK, SOCKET_SUFFIX, own_sockets, read_metrics


async def read_all(process: str, run_dir: Path | None) -> bytes:
    """Return the metrics of this process and the others in ``run_dir``, in Prometheus format.

    ``process`` labels this process, unless it serves a metrics socket, whose name is then used. A
    process that does not respond is left out.
    """
    sockets = [] if run_dir is None else sorted(run_dir.glob(f"*{SOCKET_SUFFIX}"))
    own_paths = own_sockets()
    neighbours = [socket for socket in sockets if socket not in own_paths]
    responses = await asyncio.gather(*(read_metrics(socket) for socket in neighbours))
    pages = {next((_name(socket) for socket in own_paths), process): generate_latest(REGISTRY)}
    pages.update((_name(socket), text) for socket, text in zip(neighbours, responses, strict=True))
    return await asyncio.to_thread(merge, pages)


def merge(expositions: Mapping[str, bytes]) -> bytes:
    """Merge metrics pages: list each family once and add a ``process`` label to every sample."""
    families: dict[str, Metric] = {}
    for name, text in expositions.items():
        labels = _labels(name)
        for family in text_string_to_metric_families(text.decode()):
            known = families.setdefault(
                family.name, Metric(family.name, family.documentation, family.type)
            )
            known.samples += [
                sample._replace(labels=sample.labels | labels) for sample in family.samples
            ]
    return generate_latest(_Families(families.values()))


class _Families(Collector):
    def __init__(self, families: Iterable[Metric]) -> None:
        self._families = families

    def collect(self) -> Iterable[Metric]:
        return self._families


def _name(socket: Path) -> str:
    return socket.name.removesuffix(SOCKET_SUFFIX)


def _labels(name: str) -> dict[str, str]:
    process, _, replica = name.partition(REPLICA_MARK)
    return {"process": process, "replica": replica} if replica else {"process": process}
