"""HTTP to payment providers: one client for all accounts, a time limit, and no hidden retry.

A call that may have moved money is never repeated here; whoever made it asks for the status first.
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

from commerce_agent.application.ports.payment_gateway import AccountRefused, ProviderUnavailable
from commerce_agent.infrastructure.payment.wire import read_object
from shared.kernel.clock import utc_now
from shared.kernel.retry_after import read_retry_after
from shared.security.outbound import open_client

TIMEOUT: Final = timedelta(seconds=15)
"""For a whole call, however slowly the provider speaks."""
_LONGEST_ANSWER: Final = 1_000_000
_LONGEST_WAIT: Final = timedelta(hours=1)


@dataclass(frozen=True, slots=True)
class ProviderResponse:
    """Neither a refused key nor an outage: those are raised."""

    status: int
    body: dict[str, Any]


class ProviderHttp:
    """``async with aclosing(ProviderHttp(allow_hosts)) as http``."""

    def __init__(self, allow_hosts: Sequence[str], *, timeout: timedelta = TIMEOUT) -> None:
        self._allow_hosts = allow_hosts
        self._timeout = timeout

    @cached_property
    def _client(self) -> httpx2.AsyncClient:
        client = open_client(self._allow_hosts, timeout=self._timeout)
        # accounts of different shops share this client: nobody's cookie goes to another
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
    ) -> ProviderResponse:
        """Make one call, signed in with ``key`` as user and no password.

        Raises:
            ProviderUnavailable: no answer, an outage, or too many calls.
            AccountRefused: the provider does not accept the key.
        """
        said = {
            "accept": "application/json",
            "authorization": "Basic " + base64.b64encode(f"{key}:".encode()).decode(),
            **(headers or {}),
        }
        request = self._client.build_request(method, url, headers=said, json=json)
        try:
            async with asyncio.timeout(self._timeout.total_seconds()):
                status, told, content = await self._exchange(request)
        except (TimeoutError, httpx2.HTTPError) as error:
            raise ProviderUnavailable from error
        raise_for_provider_status(status, told)
        try:
            # a list is the one other thing that is ever answered
            body = read_object(b'{"list":%b}' % content if content[:1] == b"[" else content)
        except ValueError as error:
            raise ProviderUnavailable("the payment provider's answer is unreadable") from error
        return ProviderResponse(status, body)

    async def _exchange(self, request: httpx2.Request) -> tuple[int, Mapping[str, str], bytes]:
        answer = await self._client.send(request, stream=True)
        try:
            content = bytearray()
            async for chunk in answer.aiter_bytes():
                content += chunk
                if len(content) > _LONGEST_ANSWER:
                    raise ProviderUnavailable("the payment provider's answer has no end")
            return answer.status_code, answer.headers, bytes(content)
        finally:
            await answer.aclose()


def raise_for_provider_status(code: int, headers: Mapping[str, str] | None = None) -> None:
    """Raise what a status means at every provider; Midtrans also writes it into the body.

    Raises:
        ProviderUnavailable, AccountRefused: as `ProviderHttp.ask` says.
    """
    if code in (401, 403):
        raise AccountRefused(status=code)
    if code == 429 or code >= 500 or 300 <= code < 400:
        raise ProviderUnavailable(retry_after=_retry_after(headers or {}), status=code)


def _retry_after(headers: Mapping[str, str]) -> timedelta | None:
    """Midtrans and others say ``Retry-After``, Xendit the seconds until its window ends."""
    said = headers.get("retry-after") or headers.get("rate-limit-reset")
    return read_retry_after(said, now=utc_now(), longest=_LONGEST_WAIT)
