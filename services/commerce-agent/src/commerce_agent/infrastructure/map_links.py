"""Resolve Google Maps short links by reading their redirects."""

import asyncio
from collections.abc import Callable, Sequence
from datetime import timedelta
from typing import Final

import httpx2

from commerce_agent.domain.services.text.map_links import ShortLink, read_map_link
from commerce_agent.domain.value_objects.delivery import Location
from shared.security.addresses import AddressRefused
from shared.security.outbound import open_client

_TIMEOUT: Final = timedelta(seconds=5)
"""Covers all redirects together, because a customer is waiting for the order total."""
_MAX_REDIRECTS: Final = 3


class HttpMapLinkResolver:
    """HTTP implementation of `MapLinkResolver`.

    It requests only hosts that `read_map_link` recognises as shorteners, and reads only the
    ``Location`` header. The final URL is parsed but never fetched.
    """

    def __init__(
        self,
        allow_hosts: Sequence[str] = (),
        *,
        open_http: Callable[..., httpx2.AsyncClient] = open_client,
    ) -> None:
        self._allow_hosts = allow_hosts
        self._open_http = open_http

    async def follow(self, link: ShortLink) -> Location | None:
        try:
            async with (
                asyncio.timeout(_TIMEOUT.total_seconds()),
                self._open_http(self._allow_hosts, timeout=_TIMEOUT) as client,
            ):
                return await _follow(client, link)
        except TimeoutError, httpx2.HTTPError, httpx2.InvalidURL, AddressRefused:
            return None


async def _follow(client: httpx2.AsyncClient, link: ShortLink) -> Location | None:
    for _ in range(_MAX_REDIRECTS):
        async with client.stream("GET", link.url) as response:
            target = response.headers.get("location")
        found = read_map_link(target) if target else None
        if not isinstance(found, ShortLink):
            return found
        link = found
    return None
