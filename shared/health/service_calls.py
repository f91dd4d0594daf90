"""Watches the calls to outside services, to know since when each one fails, and why."""

from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager
from dataclasses import KW_ONLY, dataclass
from enum import StrEnum, auto
from typing import Final, Protocol
from uuid import UUID

from shared.kernel.errors import DomainError, Unavailable
from shared.kernel.ids import TenantId


class OutsideService(StrEnum):
    """Models, bank feeds, webhook endpoints and backups have records of their own."""

    WHATSAPP = auto()
    PAYMENTS = auto()
    COURIERS = auto()
    MEDIA_BUCKET = auto()
    TRANSCRIPTION = auto()
    EMBEDDINGS = auto()
    CUSTOM_TOOL = auto()
    EMAIL = auto()
    PUSH = auto()


class Cause(StrEnum):
    NO_ANSWER = auto()
    ERROR = auto()
    RATE_LIMITED = auto()
    KEY_REFUSED = auto()
    NO_CREDIT = auto()

    @property
    def needs_person(self) -> bool:
        """Whether it lasts until someone acts."""
        return self in (Cause.KEY_REFUSED, Cause.NO_CREDIT)


_BY_STATUS: Final = {
    401: Cause.KEY_REFUSED,
    402: Cause.NO_CREDIT,
    403: Cause.KEY_REFUSED,
    408: Cause.NO_ANSWER,
    429: Cause.RATE_LIMITED,
}
_BAD_INPUT: Final = (400, 413, 414, 415, 422)


def cause_of_status(status: int | None) -> Cause | None:
    """Explain a failed HTTP request. ``None`` if only this request was at fault."""
    if status is None:
        return Cause.NO_ANSWER
    return None if status in _BAD_INPUT else _BY_STATUS.get(status, Cause.ERROR)


def cause_of(error: Exception) -> Cause | None:
    """Explain a client's error by its HTTP status. ``None`` if the service is not at fault."""
    status = next(_statuses(error), None)
    if isinstance(error, Unavailable | TimeoutError) or status in _BY_STATUS:
        return cause_of_status(status)
    return None


def _statuses(error: BaseException | None) -> Iterator[int]:
    while isinstance(error, DomainError):
        if isinstance(status := error.data.get("status"), int):
            yield status
        error = error.__cause__


@dataclass(frozen=True, slots=True)
class ServiceCall:
    tenant_id: TenantId
    service: OutsideService
    _: KW_ONLY
    subject_id: UUID | None = None
    """The number, account, tool or device, where a shop can have several."""
    name: str = ""
    """The provider or the tool, where the service alone does not say it."""
    is_minor: bool = False
    """Its success ends only the failures of minor calls: a full bucket can still be read."""


class FailureStore(Protocol):
    async def record(self, call: ServiceCall, cause: Cause) -> None: ...

    async def clear(self, call: ServiceCall) -> None: ...


@dataclass(frozen=True, slots=True)
class ServiceWatch:
    """Records how calls end. Use it outside transactions. Without a store it records nothing."""

    store: FailureStore | None = None

    @asynccontextmanager
    async def calling(
        self, call: ServiceCall, explain: Callable[[Exception], Cause | None] = cause_of
    ) -> AsyncIterator[None]:
        """Record the block's outcome. Its error is raised unchanged."""
        try:
            yield
        except Exception as error:
            await self.record(call, explain(error))
            raise
        await self.clear(call)

    async def record(self, call: ServiceCall, cause: Cause | None) -> None:
        """Record a failed call. One without a cause neither starts nor ends a failure."""
        if self.store and cause:
            await self.store.record(call, cause)

    async def clear(self, call: ServiceCall) -> None:
        """End the failure, because the call succeeded or the service was disconnected."""
        if self.store:
            await self.store.clear(call)


UNWATCHED: Final = ServiceWatch()
