"""Send outgoing webhooks: public addresses only, no redirects, and a short timeout."""

import asyncio
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, replace
from datetime import timedelta
from functools import cached_property
from http.cookiejar import CookieJar, DefaultCookiePolicy
from typing import Final

import httpx2

from commerce_agent.application.ports.webhooks import GONE, CallbackResult
from commerce_agent.domain.services.callback_rules import MAX_RETRY_DELAY
from shared.kernel.clock import Clock, utc_now
from shared.kernel.retry_after import read_retry_after
from shared.security.addresses import AddressRefused
from shared.security.outbound import open_client

TIMEOUT: Final = timedelta(seconds=15)
"""Covers the whole attempt, even if the receiver responds slowly."""


@dataclass(eq=False, repr=False)
class HttpCallbackSender:
    """HTTP implementation of `CallbackSender`. ``allow_hosts`` is OUTBOUND_ALLOW_HOSTS."""

    allow_hosts: Sequence[str]
    _: KW_ONLY
    timeout: timedelta = TIMEOUT
    now: Clock = utc_now
    monotonic: Callable[[], float] = time.monotonic

    @cached_property
    def _client(self) -> httpx2.AsyncClient:
        client = open_client(self.allow_hosts, timeout=self.timeout)
        # all tenants share this client, so it must not store cookies
        client.cookies = CookieJar(DefaultCookiePolicy(allowed_domains=()))
        return client

    async def aclose(self) -> None:
        if "_client" in self.__dict__:
            await self._client.aclose()

    async def send(self, url: str, headers: Mapping[str, str], body: bytes) -> CallbackResult:
        started = self.monotonic()
        outcome = await self._outcome(url, headers, body)
        return replace(outcome, milliseconds=round((self.monotonic() - started) * 1000))

    async def _outcome(self, url: str, headers: Mapping[str, str], body: bytes) -> CallbackResult:
        seconds = self.timeout.total_seconds()
        try:
            async with asyncio.timeout(seconds):
                status, retry_after = await self._post(url, headers, body)
        except AddressRefused, httpx2.InvalidURL, httpx2.UnsupportedProtocol:
            return CallbackResult(error="The address is not public, or not https", final=True)
        except TimeoutError, httpx2.TimeoutException:
            return CallbackResult(error=f"No answer came within {seconds:g} seconds")
        except httpx2.HTTPError as error:
            return CallbackResult(error=f"The address cannot be reached ({type(error).__name__})")
        if 200 <= status < 300:
            return CallbackResult(status=status)
        if status == GONE:
            return CallbackResult(
                status=status, error="The receiver answered 410 (Gone)", final=True
            )
        wait = read_retry_after(retry_after, now=self.now(), max_wait=MAX_RETRY_DELAY)
        return CallbackResult(
            status=status, error=f"The receiver answered {status}", retry_after=wait
        )

    async def _post(
        self, url: str, headers: Mapping[str, str], body: bytes
    ) -> tuple[int, str | None]:
        """POST and return the status and Retry-After header. The body is not read."""
        async with self._client.stream(
            "POST", url, headers=dict(headers), content=body
        ) as response:
            return response.status_code, response.headers.get("retry-after")
