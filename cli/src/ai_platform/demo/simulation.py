"""The customer simulation behind ``ai-platform demo simulate``."""

import asyncio
import random
from functools import partial
from time import monotonic
from typing import Final

import httpx2
from rich.console import Console
from rich.live import Live

from ai_platform.chat.client import SimulatorClient
from ai_platform.demo.shop import kopi_braga
from ai_platform.demo.simulated_customers import Shopper, ShopperSimulation, random_request
from ai_platform.demo.simulation_view import summary, view

_FRAMES: Final = 4
"""Frames per second."""
_SETTLE_SECONDS: Final = 5
"""Time for the shop to confirm the last payment with the provider."""


async def simulate(
    base_url: str, key: str | None, *, customers: int, speed: float, console: Console
) -> None:
    """Run ``customers`` shoppers with staggered starts, at ``speed`` times human speed.

    Raises:
        CommandFailed: the demo shop is not reachable.
    """
    rng = random.Random()
    started = monotonic()
    async with (
        SimulatorClient(base_url, key) as client,
        httpx2.AsyncClient(base_url=base_url, timeout=30, trust_env=False) as http,
    ):
        shop = await client.shop(kopi_braga().slug)
        products = kopi_braga().products
        people = [
            Shopper(
                phone=await client.join(shop),
                wants=random_request(products, rng),
                is_english=rng.random() < 0.2,
            )
            for _ in range(customers)
        ]
        simulation = ShopperSimulation(pay=partial(_pay, http), speed=speed, chance=rng)

        async def run_shopper(shopper: Shopper, position: int) -> None:
            await asyncio.sleep(position * rng.uniform(1, 5) / speed)
            await simulation.visit(shopper)

        before = await _orders(http, shop.slug, key)
        visits = asyncio.gather(
            *(run_shopper(shopper, position) for position, shopper in enumerate(people))
        )
        with Live(console=console, refresh_per_second=_FRAMES) as live:
            while not visits.done():
                live.update(view(shop.name, people, seconds=monotonic() - started))
                await asyncio.wait([visits], timeout=1 / _FRAMES)
            live.update(view(shop.name, people, seconds=monotonic() - started))
        await visits
        await asyncio.sleep(_SETTLE_SECONDS)
        placed = await _orders(http, shop.slug, key)
    new = [order for number, order in placed.items() if number not in before]
    console.print(summary(people, new, seconds=monotonic() - started))


async def _pay(http: httpx2.AsyncClient, link: str) -> bool:
    """Submit the sandbox payment page."""
    response = await http.post(link, data={"do": "pay"}, follow_redirects=True)
    return response.is_success


async def _orders(
    http: httpx2.AsyncClient, shop: str, key: str | None
) -> dict[str, tuple[str, int]]:
    """Return the status and total of every numbered order, by order number."""
    found: dict[str, tuple[str, int]] = {}
    cursor: str | None = ""
    while key is not None and cursor is not None:
        response = await http.get(
            f"/v1/crm/tenants/{shop}/orders",
            params={"limit": 200, "include_tests": True} | ({"cursor": cursor} if cursor else {}),
            headers={"authorization": f"Bearer {key}"},
        )
        page = response.raise_for_status().json()
        for order in page["data"]:
            if order["number"]:
                found[order["number"]] = order["status"], order["total"]["amount"]
        cursor = page["next_cursor"]
    return found
