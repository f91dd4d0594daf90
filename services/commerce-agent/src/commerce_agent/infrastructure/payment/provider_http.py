"""The HTTP client for payment providers: shared by all accounts, with a timeout and no retries.

A call that may have moved money is never repeated here. The caller checks the status first.
"""

import asyncio
import base64
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta
from functools import cached_property
from http.cookiejar import CookieJar, DefaultCookiePolicy
from typing import Any, Final

import httpx2

from commerce_agent.application.ports.payments.gateway import AccountRefused, ProviderUnavailable
from commerce_agent.infrastructure.payment.wire import read_object
from shared.kernel.clock import utc_now
from shared.kernel.retry_after import read_retry_after
from shared.security.outbound import open_client

TIMEOUT: Final = timedelta(seconds=15)
"""Covers the whole call, even if the provider responds slowly."""
_MAX_RESPONSE_BYTES: Final = 1_000_000
_MAX_RETRY_AFTER: Final = timedelta(hours=1)


@dataclass(frozen=True, slots=True)
class ProviderResponse:
    """A provider's response. Authentication failures and outages are raised instead."""

    status: int
    body: dict[str, Any]


class ProviderHttp:
    """A JSON client for provider APIs. Use it as ``async with aclosing(ProviderHttp(hosts))``."""

    def __init__(self, allow_hosts: Sequence[str], *, timeout: timedelta = TIMEOUT) -> None:
        self._allow_hosts = allow_hosts
        self._timeout = timeout

    @cached_property
    def _client(self) -> httpx2.AsyncClient:
        client = open_client(self._allow_hosts, timeout=self._timeout)
        # all shops share this client, so it must not store cookies
        client.cookies = CookieJar(DefaultCookiePolicy(allowed_domains=()))
        return client

    async def aclose(self) -> None:
        if "_client" in self.__dict__:
            await self._client.aclose()

    async def ask(
        self,
        method: str,
        url: str,
        *,
        key: str,
        json: object = None,
        headers: Mapping[str, str] | None = None,
        returns_403: bool = False,
        time_limit: timedelta | None = None,
    ) -> ProviderResponse:
        """Make one request, using Basic auth with ``key`` as the user and no password.

        ``returns_403`` is for a provider whose 403 says in its body whether the key is the cause.
        ``time_limit`` replaces the client's timeout for this request.

        Raises:
            ProviderUnavailable: a timeout, an outage or a rate limit.
            AccountRefused: the provider rejected the key.
        """
        request_headers = {
            "accept": "application/json",
            "authorization": "Basic " + base64.b64encode(f"{key}:".encode()).decode(),
            **(headers or {}),
        }
        seconds = (time_limit or self._timeout).total_seconds()
        request = self._client.build_request(
            method, url, headers=request_headers, json=json, timeout=seconds
        )
        try:
            async with asyncio.timeout(seconds):
                status, response_headers, content = await self._exchange(request)
        except (TimeoutError, httpx2.HTTPError) as error:
            raise ProviderUnavailable from error
        if not (returns_403 and status == 403 and content[:1] == b"{"):
            raise_for_provider_status(status, response_headers)
        try:
            # wrap a top-level list, the only other JSON type that providers return
            body = read_object(b'{"list":%b}' % content if content[:1] == b"[" else content)
        except ValueError as error:
            raise ProviderUnavailable("the payment provider's response is unreadable") from error
        return ProviderResponse(status, body)

    async def _exchange(self, request: httpx2.Request) -> tuple[int, Mapping[str, str], bytes]:
        response = await self._client.send(request, stream=True)
        try:
            content = bytearray()
            async for chunk in response.aiter_bytes():
                content += chunk
                if len(content) > _MAX_RESPONSE_BYTES:
                    raise ProviderUnavailable("the payment provider's response is too large")
            return response.status_code, response.headers, bytes(content)
        finally:
            await response.aclose()


def raise_for_provider_status(code: int, headers: Mapping[str, str] | None = None) -> None:
    """Raise the error for a status that means the same at every provider.

    Midtrans also reports such statuses in the response body.

    Raises:
        ProviderUnavailable, AccountRefused: see `ProviderHttp.ask`.
    """
    if code in (401, 403):
        raise AccountRefused(status=code)
    if code == 429 or code >= 500 or 300 <= code < 400:
        raise ProviderUnavailable(retry_after=_retry_after(headers or {}), status=code)


def _retry_after(headers: Mapping[str, str]) -> timedelta | None:
    """Read ``Retry-After``, or Xendit's seconds until its rate limit window resets."""
    header = headers.get("retry-after") or headers.get("rate-limit-reset")
    return read_retry_after(header, now=utc_now(), max_wait=_MAX_RETRY_AFTER)
