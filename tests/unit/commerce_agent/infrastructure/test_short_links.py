"""Short map links: followed on the shorteners' own hosts, judged, and never visited beyond."""

from collections.abc import Callable
from typing import Any

import httpx2
import pytest

from commerce_agent.domain.services.text.map_links import ShortLink
from commerce_agent.domain.value_objects.delivery import Location
from commerce_agent.infrastructure.map_links import HttpMapLinkResolver

LINK = ShortLink("https://maps.app.goo.gl/abc123")
BRAGA = "https://www.google.com/maps/place/Jl.+Braga/@-6.9175,107.6095,17z"


def links(
    answer: Callable[[httpx2.Request], httpx2.Response],
) -> tuple[HttpMapLinkResolver, list[str]]:
    asked: list[str] = []

    def told(request: httpx2.Request) -> httpx2.Response:
        asked.append(str(request.url))
        return answer(request)

    def open_http(allow_hosts: Any, *, timeout: Any) -> httpx2.AsyncClient:
        return httpx2.AsyncClient(transport=httpx2.MockTransport(told))

    return HttpMapLinkResolver(open_http=open_http), asked


def leads_to(url: str) -> Callable[[httpx2.Request], httpx2.Response]:
    return lambda request: httpx2.Response(302, headers={"location": url})


async def test_the_place_is_read_from_where_the_link_leads_without_going_there() -> None:
    maps, asked = links(leads_to(BRAGA))
    assert await maps.follow(LINK) == Location(-6.9175, 107.6095)
    assert asked == [LINK.url]


@pytest.mark.parametrize(
    "target",
    [
        "https://evil.example/maps/@-6.9,107.6",
        "http://169.254.169.254/latest/meta-data",
        "https://www.google.com@evil.example/maps/@-6.9,107.6",
        "https://www.google.com/maps?q=Jl.+Braga",
        "/maps/@-6.9,107.6",
    ],
)
async def test_a_link_that_leads_off_the_map_is_no_place(target: str) -> None:
    maps, asked = links(leads_to(target))
    assert await maps.follow(LINK) is None
    assert asked == [LINK.url]


async def test_short_links_in_a_circle_come_to_an_end() -> None:
    maps, asked = links(leads_to(LINK.url))
    assert await maps.follow(LINK) is None
    assert len(asked) == 3


async def test_a_map_that_does_not_answer_is_no_place() -> None:
    def away(request: httpx2.Request) -> httpx2.Response:
        raise httpx2.ConnectError("away")

    maps, _ = links(away)
    assert await maps.follow(LINK) is None
