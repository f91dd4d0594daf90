"""The circuit breaker state of the models that a tenant can use."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Final

from llm_worker.domain.entities.llm_config import LLMConfig
from shared.breakers import read_snapshots
from shared.cache.port import Cache

_STATES: Final = ("unused", "closed", "half_open", "open")
"""From best to worst. ``unused``: no running worker has called the model."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ModelBreaker:
    """A model's worst state among the workers. Counts are left out: tenants may share a key."""

    config_name: str
    model: str
    state: str
    cause: str | None
    retry_in_seconds: float | None


async def breakers_of(cache: Cache, configs: Iterable[LLMConfig]) -> list[ModelBreaker]:
    """Return the state of each of these models."""
    snapshots = [each for worker in await read_snapshots(cache) for each in worker.breakers]
    found = []
    for config in configs:
        own = [each for each in snapshots if each.name.startswith(config.breaker_prefix)]
        worst = max(own, key=lambda each: _STATES.index(each.state), default=None)
        found.append(
            ModelBreaker(
                config_name=config.name,
                model=str(config.model),
                state=worst.state if worst else "unused",
                cause=worst.cause if worst and worst.state != "closed" else None,
                retry_in_seconds=worst.retry_in_seconds if worst else None,
            )
        )
    return found
