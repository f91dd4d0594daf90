"""An HTTP client for the WhatsApp simulator, used by ``ai-platform chat``."""

import json
from collections.abc import AsyncIterator, Sequence
from dataclasses import dataclass
from typing import Any
from urllib.parse import quote

import httpx2

from ai_platform.errors import CommandFailed

_TIMEOUT = httpx2.Timeout(15.0)


@dataclass(frozen=True, kw_only=True)
class Shop:
    slug: str
    name: str
    is_offline: bool
    """True if the shop uses the offline demo model."""
    model_label: str


@dataclass(frozen=True, kw_only=True)
class ChatMessage:
    id: str
    text: str
    state: str


@dataclass(frozen=True, kw_only=True)
class Reply:
    """The shop's reply to a message. ``complete`` means that no more of it will arrive."""

    state: str
    complete: bool
    bubbles: Sequence[ChatMessage]


class SimulatorClient:
    """A client for one server's simulator. Error responses are raised as `CommandFailed`."""

    def __init__(self, base_url: str, key: str | None) -> None:
        headers = {"Authorization": f"Bearer {key}"} if key else {}
        self._base_url = base_url.rstrip("/")
        # no proxy: the server is local, or one that the user named
        self._http = httpx2.AsyncClient(
            base_url=self._base_url, headers=headers, timeout=_TIMEOUT, trust_env=False
        )

    async def __aenter__(self) -> SimulatorClient:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self._http.aclose()

    async def shop(self, wanted: str | None) -> Shop:
        """Return the shop with this slug or id, or by default the first available one.

        Raises:
            CommandFailed: no such shop exists.
        """
        shops = (await self._get("/simulator/api/info"))["tenants"]
        for shop in shops:
            if wanted in (None, shop["slug"], shop["tenant_id"]):
                return Shop(
                    slug=shop["slug"],
                    name=shop["name"],
                    is_offline=shop["offline"],
                    model_label=shop["label"],
                )
        if wanted is None:
            raise CommandFailed(f"No shop at {self._base_url} has a simulated number")
        known = ", ".join(shop["slug"] for shop in shops) or "none"
        raise CommandFailed(f"There is no shop {wanted} with a simulated number (known: {known})")

    async def join(self, shop: Shop) -> Phone:
        """Create a new simulated customer of the shop."""
        path = f"/simulator/api/tenants/{quote(shop.slug)}/customers"
        customer = await self._post(path, {})
        return Phone(self, f"{path}/{quote(customer['address'])}", customer["name"])

    async def _get(self, path: str) -> Any:
        return await self._request("GET", path)

    async def _post(self, path: str, body: Any) -> Any:
        return await self._request("POST", path, json=body)

    async def _request(self, method: str, path: str, **content: Any) -> Any:
        try:
            response = await self._http.request(method, path, **content)
        except (httpx2.HTTPError, httpx2.InvalidURL) as error:
            raise CommandFailed(
                f"No server answers at {self._base_url}; start one with: ai-platform up"
            ) from error
        if not response.is_success:
            raise CommandFailed(self._error_message(response))
        return response.json()

    def _error_message(self, response: httpx2.Response) -> str:
        if response.status_code == 401:
            return f"{self._base_url} asks for a key: give one with --key"
        if response.status_code == 403:
            return "This key may not use the simulator; it needs the scope simulator"
        if response.status_code == 404:
            return f"There is no simulator at {self._base_url}"
        return f"{self._base_url} answered {response.status_code}{_detail(response)}"

    async def stream(self, path: str) -> AsyncIterator[tuple[str, Any]]:
        """Yield server-sent events as (name, data), until the stream ends or breaks."""
        timeout = httpx2.Timeout(_TIMEOUT.connect, read=None)
        try:
            async with self._http.stream("GET", path, timeout=timeout) as response:
                name = ""
                async for line in response.aiter_lines():
                    field, _, value = line.partition(":")
                    if field == "event":
                        name = value.strip()
                    elif field == "data":
                        yield name, json.loads(value)
        except httpx2.HTTPError, ValueError:
            return


class Phone:
    """One simulated customer."""

    def __init__(self, client: SimulatorClient, path: str, name: str) -> None:
        self._client = client
        self._path = path
        self.name = name

    async def say(self, text: str) -> str:
        """Send a message; returns its id."""
        sent = await self._client._post(f"{self._path}/messages", {"text": text})
        return str(sent["native_id"])

    async def reply(self, message_id: str) -> Reply:
        """Return the reply to a message so far."""
        response = await self._client._get(f"{self._path}/messages/{quote(message_id)}/answer")
        return Reply(
            state=response["state"],
            complete=response["complete"],
            bubbles=[
                ChatMessage(id=part["id"], text=part["text"], state=part["state"])
                for part in response["bubbles"]
            ],
        )

    async def is_with_a_person(self) -> bool:
        """Return whether the conversation is with staff rather than the AI."""
        chat = await self._client._get(f"{self._path}/messages")
        return chat["owner"] not in (None, "ai")

    def events(self) -> AsyncIterator[tuple[str, Any]]:
        """Stream the chat's ``typing`` and ``changed`` events."""
        return self._client.stream(f"{self._path}/events")


def _detail(response: httpx2.Response) -> str:
    try:
        return f": {response.json()['detail']}"
    except ValueError, KeyError, TypeError:
        return ""
