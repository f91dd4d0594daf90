"""Short links to Google Maps, followed step by step and never off the map."""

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
"""For all steps together: somebody is waiting for their total."""
_MOST_STEPS: Final = 3


class HttpMapLinkResolver:
    """Keeps the promise of `MapLinkResolver`.

    Only hosts that `read_map_link` knows as shorteners are asked, and nothing but the ``Location``
    header of their answer is read: where it leads to is judged, not visited.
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
        except (TimeoutError, httpx2.HTTPError, httpx2.InvalidURL, AddressRefused):
            return None


async def _follow(client: httpx2.AsyncClient, link: ShortLink) -> Location | None:
    for _ in range(_MOST_STEPS):
        async with client.stream("GET", link.url) as answer:
            target = answer.headers.get("location")
        found = read_map_link(target) if target else None
        if not isinstance(found, ShortLink):
            return found
        link = found
    return None
