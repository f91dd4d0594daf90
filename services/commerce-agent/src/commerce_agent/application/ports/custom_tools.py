"""The port for calling the endpoints of a shop's custom tools."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta
from enum import StrEnum
from typing import Final, Protocol

MAX_RESPONSE_BYTES: Final = 8192


class ToolFailure(StrEnum):
    """Why a call has no result."""

    TIMEOUT = "timeout"
    UNREACHABLE = "unreachable"
    ADDRESS_REFUSED = "address_refused"
    BAD_STATUS = "bad_status"
    """Any status but 2xx, redirects included."""
    TOO_LARGE = "too_large"


@dataclass(frozen=True, slots=True, kw_only=True)
class ToolResponse:
    """An endpoint's response. ``body`` is empty after a failure."""

    failure: ToolFailure | None = None
    status: int | None = None
    body: bytes = b""
    milliseconds: int = 0

    @property
    def is_outage(self) -> bool:
        """Whether the endpoint is down. A 4xx may be its answer to the customer's question."""
        return self.failure is not None and (self.status is None or self.status >= 500)


class ToolEndpoints(Protocol):
    def rejection_reason(self, url: str) -> str | None:
        """Explain why a URL will never be called, where that is clear without resolving it."""
        ...

    async def post(
        self, url: str, headers: Mapping[str, str], body: bytes, *, timeout: timedelta
    ) -> ToolResponse:
        """POST once, to public addresses only. Failures are returned, never raised."""
        ...
