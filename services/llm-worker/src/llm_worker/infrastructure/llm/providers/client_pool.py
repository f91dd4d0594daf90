"""An LRU pool of provider SDK clients.

Connections belong to the event loop that opened them, so each loop has its own clients.
"""

import asyncio
from collections import OrderedDict
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import timedelta
from hashlib import sha256
from typing import Any
from weakref import WeakKeyDictionary

import httpx2

from llm_worker.infrastructure.llm.providers.bounded_transport import BoundedTransport
from shared.security.transport import CheckedTransport

Transport = Callable[[], CheckedTransport]
"""A factory of client transports. The transport enforces which addresses may be reached."""


@dataclass(slots=True)
class _LoopClients[C]:
    open: OrderedDict[tuple[str, str, bytes], tuple[C, httpx2.AsyncClient]] = field(
        default_factory=OrderedDict
    )
    retiring: dict[asyncio.Task[None], httpx2.AsyncClient] = field(default_factory=dict)


class ClientPool:
    """At most ``capacity`` clients per event loop; the least recently used one is evicted.

    An evicted client is closed only after ``grace``, because a call may still be using it.
    """

    def __init__(
        self, transport: Transport, *, capacity: int = 128, grace: timedelta = timedelta(minutes=15)
    ) -> None:
        self._transport = transport
        self._capacity = capacity
        self._grace = grace
        self._loops: WeakKeyDictionary[asyncio.AbstractEventLoop, _LoopClients[Any]] = (
            WeakKeyDictionary()
        )

    def get[C](self, provider: str, base_url: str, key: str, build: Callable[..., C]) -> C:
        """Return the client for this provider, address and key, building it if necessary.

        ``build`` is called with ``base_url``, ``api_key`` and ``http``. Needs a running loop.
        """
        loop = asyncio.get_running_loop()
        clients = self._loops.get(loop) or self._loops.setdefault(loop, _LoopClients())
        # a digest, so that the dictionary holds no plain-text API key
        identity = (provider, base_url, sha256(key.encode()).digest())
        found = clients.open.get(identity)
        if found is None:
            http = httpx2.AsyncClient(
                transport=BoundedTransport(self._transport()),
                follow_redirects=False,  # a redirect must not receive the API key
                trust_env=False,
                timeout=None,
            )
            found = (build(base_url=base_url, api_key=key, http=http), http)
            clients.open[identity] = found
            if len(clients.open) > self._capacity:
                _, (_, old) = clients.open.popitem(last=False)
                task = asyncio.create_task(self._retire(old))
                clients.retiring[task] = old
                task.add_done_callback(lambda done: clients.retiring.pop(done, None))
        clients.open.move_to_end(identity)
        client: C = found[0]
        return client

    async def aclose(self) -> None:
        """Close what the running loop opened; calls still running on it fail."""
        clients = self._loops.pop(asyncio.get_running_loop(), None)
        if clients is None:
            return
        retiring = dict(clients.retiring)
        for task in retiring:
            task.cancel()
        await asyncio.gather(*retiring, return_exceptions=True)
        for http in (*retiring.values(), *(http for _, http in clients.open.values())):
            await http.aclose()

    async def _retire(self, http: httpx2.AsyncClient) -> None:
        await asyncio.sleep(self._grace.total_seconds())
        await http.aclose()
