"""Fallback chain rules: how long to wait for a model, and which error to report."""

from collections.abc import Sequence
from datetime import timedelta
from typing import NamedTuple

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.repositories.llm_config_repository import LLMConfigNotFound
from llm_worker.infrastructure.llm.circuit_breaker import CircuitOpenError
from shared.kernel.errors import DomainError, Unavailable

MAX_CHAT_RETRY_AFTER = timedelta(seconds=20)
"""Beyond this the turn is postponed, so that the customer gets the holding line."""
MAX_JOB_RETRY_AFTER = timedelta(seconds=3)
"""Beyond this the job becomes RETRYING, which frees its worker and shows ``next_retry_at``."""
_RECHECK_AFTER = timedelta(seconds=30)
"""The retry delay for a model that sent no Retry-After, if another model sent a longer one."""


class Failure(NamedTuple):
    """The error with which one configuration of a chain ended."""

    config: LLMConfig
    error: DomainError

    def __str__(self) -> str:
        return f"{self.config.name} ({self.config.model}): {self.error.detail}"


def max_retry_after(failures: Sequence[Failure], *, has_fallback: bool, chat: bool) -> timedelta:
    """Return the longest Retry-After that is waited for inside a call.

    It is zero while a fallback remains, and never longer than an earlier model's delay.
    """
    if has_fallback:
        return timedelta(0)
    earlier = [error.retry_after for error in _temporary(failures) if error.retry_after]
    return min([MAX_CHAT_RETRY_AFTER if chat else MAX_JOB_RETRY_AFTER, *earlier])


def chain_error(failures: Sequence[Failure]) -> DomainError:
    """Return the error of a chain in which every model failed.

    If waiting helps with any model, that is the error with the soonest ``retry_after``; otherwise
    it is the first model's. ``data["failures"]`` has a line for each model.
    """
    if not failures:
        return LLMConfigNotFound()
    error = failures[0].error
    if temporary := _temporary(failures):
        error = soonest = min(temporary, key=lambda each: each.retry_after or timedelta.max)
        if soonest.retry_after and any(each.retry_after is None for each in temporary):
            soonest.retry_after = min(soonest.retry_after, _RECHECK_AFTER)
    error.data["failures"] = [str(failure) for failure in failures]
    return error


def permanent_cause(error: DomainError) -> DomainError | None:
    """Return the error that someone has to fix; ``None`` if waiting may help."""
    if isinstance(error, CircuitOpenError):
        return error.refusal
    return None if isinstance(error, Unavailable) else error


def _temporary(failures: Sequence[Failure]) -> list[Unavailable]:
    return [
        error
        for _, error in failures
        if isinstance(error, Unavailable) and permanent_cause(error) is None
    ]
