"""Calls custom tools: public addresses only, no redirects, a timeout and a size limit."""

import asyncio
import time
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import timedelta
from functools import cached_property
from typing import TYPE_CHECKING

import httpx2

from commerce_agent.application.ports.custom_tools import (
    MAX_RESPONSE_BYTES,
    ToolFailure,
    ToolResponse,
)
from shared.security.addresses import AddressRefused, AllowedHosts
from shared.security.outbound import safe_transport

if TYPE_CHECKING:
    from shared.security.transport import CheckedTransport


class HttpToolEndpoints:
    """HTTP implementation of `ToolEndpoints`. ``allow_hosts`` is OUTBOUND_ALLOW_HOSTS."""

    def __init__(self, allow_hosts: Sequence[str]) -> None:
        self._allow_hosts = allow_hosts

    @cached_property
    def _transport(self) -> "CheckedTransport":
        return safe_transport(self._allow_hosts)

    async def aclose(self) -> None:
        if "_transport" in self.__dict__:
            await self._transport.aclose()

    def rejection_reason(self, url: str) -> str | None:
        return AllowedHosts(self._allow_hosts).rejection_reason(url)

    async def post(
        self, url: str, headers: Mapping[str, str], body: bytes, *, timeout: timedelta
    ) -> ToolResponse:
        started = time.monotonic()
        try:
            async with asyncio.timeout(timeout.total_seconds()):
                response = await self._post(url, headers, body)
        except AddressRefused, httpx2.InvalidURL, httpx2.UnsupportedProtocol:
            response = ToolResponse(failure=ToolFailure.ADDRESS_REFUSED)
        except TimeoutError, httpx2.TimeoutException:
            response = ToolResponse(failure=ToolFailure.TIMEOUT)
        except httpx2.HTTPError:
            response = ToolResponse(failure=ToolFailure.UNREACHABLE)
        return replace(response, milliseconds=round((time.monotonic() - started) * 1000))

    async def _post(self, url: str, headers: Mapping[str, str], body: bytes) -> ToolResponse:
        request = httpx2.Request("POST", url, headers=dict(headers), content=body)
        response = await self._transport.handle_async_request(request)
        status = response.status_code
        received = b""
        try:
            if not response.is_success:
                return ToolResponse(failure=ToolFailure.BAD_STATUS, status=status)
            async for chunk in response.aiter_raw():
                received += chunk
                if len(received) > MAX_RESPONSE_BYTES:
                    return ToolResponse(failure=ToolFailure.TOO_LARGE, status=status)
        finally:
            await response.aclose()
        return ToolResponse(status=status, body=received)
