"""Client for WAHA's HTTP API, except sending: sessions, identities, history and files.

Response formats differ between engines, and missing values are returned as ``None``. Never call it
while a database transaction is open.
"""

import asyncio
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from typing import Any
from urllib.parse import quote

import httpx2

from shared.channels.addresses import ChatAddress, is_chat, normalise, phone_of
from shared.channels.json_fields import Unreadable, as_dict, dig, name, read_json, read_timestamp
from shared.kernel.errors import Detail
from shared.kernel.json_codec import decode_json
from shared.waha.errors import (
    FIRST_COMPLETE_VERSION,
    WahaRefused,
    WahaTooOld,
    WahaUnauthorized,
    WahaUnavailable,
    is_unknown_message,
    needs_paid_edition,
)
from shared.waha.identity import native_of

_PAGE_SIZE = 100
_DIRECTORY_PAGE_SIZE = 1000
_MAX_PAGES = 20
_MAX_RESPONSE_BYTES = 16 * 1024 * 1024
_MAX_FILE_BYTES = 32 * 1024 * 1024
_CALL_TIMEOUT = timedelta(seconds=30)
"""Timeout for a whole call.

The HTTP client's timeout applies per read, so a server that trickles bytes could keep a call open
forever.
"""


@dataclass(frozen=True, slots=True)
class SessionState:
    """The current state of a WAHA session."""

    status: str
    """Lower case, as in `SessionStatusEvent`; ``missing`` when WAHA knows no such session.

    It is ``failed`` if WAHA says ``WORKING`` although its engine has lost the connection.
    """
    phone: str | None
    """The connected number in E.164."""
    engine: str | None
    config: Mapping[str, Any] = field(default_factory=dict, repr=False, compare=False)
    lid: str | None = None
    """The connected number's hidden address, if WAHA names it."""

    @property
    def working(self) -> bool:
        return self.status == "working"


@dataclass(frozen=True, slots=True)
class ServerVersion:
    """What a WAHA server says about itself."""

    version: str = ""
    engine: str | None = None
    tier: str | None = None

    @classmethod
    def read(cls, response: Any) -> ServerVersion:
        return cls(
            version=name(dig(response, "version")) or "",
            engine=name(dig(response, "engine")),
            tier=name(dig(response, "tier")),
        )

    @property
    def is_too_old(self) -> bool:
        """True for a free edition that lacks features. The paid one always had them."""
        numbers = tuple(int(part) for part in re.findall(r"[0-9]{1,9}", self.version))
        return self.tier == "CORE" and () < numbers < FIRST_COMPLETE_VERSION

    def age_in_months(self, today: date) -> int | None:
        """Count from the year and month that a version such as 2026.10.1 begins with."""
        found = re.match(r"([0-9]{4})\.([0-9]{1,2})\.", self.version)
        if found is None:
            return None
        return (today.year - int(found[1])) * 12 + today.month - int(found[2])


@dataclass(frozen=True, slots=True)
class ContactNames:
    saved: str | None
    """The name in the phone's address book."""
    own: str | None
    """The name that the contact gave themselves."""


class _EngineError(WahaUnavailable):
    """An HTTP 500. Its body echoes the request, so it stays out of ``detail`` and ``data``."""

    message = "WAHA reported an internal error."

    def __init__(self, body: bytes) -> None:
        super().__init__("WAHA answered 500", status=500)
        self.response = _error_body(body)


class WahaClient:
    """A client for one WAHA session. ``client`` must have the base URL and API key set.

    Every method raises:
        WahaUnavailable: no response, or an invalid one.
        WahaRefused: WAHA rejected the request.
        WahaUnauthorized: the API key was rejected.
    """

    def __init__(
        self, client: httpx2.AsyncClient, session: str, *, max_call_time: timedelta = _CALL_TIMEOUT
    ) -> None:
        self._client = client
        self._call_timeout = max_call_time.total_seconds()
        self.session = session
        self._session = quote(session, safe="")

    async def status(self) -> SessionState:
        """Get the session's state."""
        response = await self._find(f"/api/sessions/{self._session}")
        if response is None:
            return SessionState("missing", None, None)
        me = normalise(dig(response, "me", "id"))
        status = (name(dig(response, "status")) or "unknown").lower()
        if status == "working" and _is_engine_offline(response):
            status = "failed"
        return SessionState(
            status=status,
            phone=phone_of(me) if me else None,
            engine=name(dig(response, "engine", "engine")),
            config=as_dict(dig(response, "config")),
            lid=normalise(dig(response, "me", "lid")),
        )

    async def version(self) -> ServerVersion:
        """Get the server's version. It is empty if the server or the key does not allow that."""
        try:
            return ServerVersion.read(await self._json("GET", "/api/server/version"))
        except WahaRefused, WahaUnauthorized:
            return ServerVersion()

    async def qr(self) -> bytes:
        """Get the QR code as PNG. Raises `WahaRefused` unless the session is waiting for a scan."""
        return await self._bytes(
            "GET", f"/api/{self._session}/auth/qr", _MAX_RESPONSE_BYTES, {"accept": "image/png"}
        )

    async def config(self) -> dict[str, Any] | None:
        """Get the session's configuration, or ``None`` if the session does not exist."""
        response = await self._find(f"/api/sessions/{self._session}")
        return None if response is None else as_dict(dig(response, "config"))

    async def create(self, config: Mapping[str, Any]) -> None:
        """Create and start the session. Raises `WahaRefused` (422) if it already exists."""
        body = {"name": self.session, "start": True, "config": config}
        await self._json("POST", "/api/sessions", json=body)

    async def replace_config(self, config: Mapping[str, Any]) -> None:
        """Replace the configuration. A running session restarts but stays logged in."""
        await self._json("PUT", f"/api/sessions/{self._session}", json={"config": config})

    async def start(self) -> None:
        """Start the session. An old server refuses if it is running."""
        await self._json("POST", f"/api/sessions/{self._session}/start")

    async def stop(self) -> None:
        """Disconnect the session, also for WAHA's next start; it keeps its login."""
        await self._json("POST", f"/api/sessions/{self._session}/stop")

    async def restart(self) -> None:
        """Stop and start the session; it keeps its login."""
        await self._json("POST", f"/api/sessions/{self._session}/restart")

    async def logout(self) -> None:
        """Unlink the phone. The configuration stays, and a running session starts unpaired."""
        await self._json("POST", f"/api/sessions/{self._session}/logout")

    async def delete(self) -> None:
        """Delete the session with its login and its stored chats. See `shared.waha.unlink`."""
        await self._json("DELETE", f"/api/sessions/{self._session}")

    async def set_presence(self, *, is_online: bool) -> None:
        """Go online or offline. Online lasts until it is ended, and silences the phone."""
        body = {"presence": "online" if is_online else "offline"}
        await self._json("POST", f"/api/{self._session}/presence", json=body)

    async def pairing_code(self, phone: str) -> str:
        """Request the code that links ``phone`` (E.164) without a QR scan."""
        body = {"phoneNumber": phone.removeprefix("+")}
        return _code(await self._json("POST", f"/api/{self._session}/auth/request-code", json=body))

    async def passkey_challenge(self) -> dict[str, Any]:
        """Get the WebAuthn request options. `WahaRefused` unless a passkey is required."""
        return as_dict(await self._json("GET", f"/api/{self._session}/auth/passkey/challenge"))

    async def submit_passkey(self, assertion: Mapping[str, Any]) -> None:
        """Send the signed challenge."""
        await self._json("POST", f"/api/{self._session}/auth/passkey", json=assertion)

    async def passkey_code(self) -> str:
        """Get the code to compare with the phone's. `WahaRefused` unless one is pending."""
        return _code(await self._json("GET", f"/api/{self._session}/auth/passkey/confirmation"))

    async def confirm_passkey(self) -> None:
        """Confirm that the phone shows the same code."""
        await self._json("POST", f"/api/{self._session}/auth/passkey/confirm")

    async def phone_of_lid(self, lid: str) -> ChatAddress | None:
        """Resolve a ``…@lid`` to its ``…@c.us`` address, if WAHA knows it."""
        response = await self._find(f"/api/{self._session}/lids/{quote(lid, safe='')}")
        found = normalise(dig(response, "pn"))
        return found if found and phone_of(found) else None

    async def lid_of_phone(self, address: str) -> ChatAddress | None:
        """Resolve a ``…@c.us`` address to its ``…@lid``, if WAHA knows it."""
        response = await self._find(f"/api/{self._session}/lids/pn/{quote(address, safe='')}")
        return normalise(dig(response, "lid"))

    async def phones_by_lid(self) -> dict[str, str]:
        """Map every ``…@lid`` whose number WAHA knows to its ``…@c.us`` address."""
        entries = await self._list_all(f"/api/{self._session}/lids", {})
        pairs = ((normalise(each.get("lid")), normalise(each.get("pn"))) for each in entries)
        return {lid: phone for lid, phone in pairs if lid and phone}

    async def contact_names(self) -> dict[str, ContactNames]:
        """Get the names of all contacts, by address."""
        query = {"session": self.session, "sortBy": "id", "sortOrder": "asc"}
        return {
            address: ContactNames(name(each.get("name")), name(each.get("pushname")))
            for each in await self._list_all("/api/contacts/all", query)
            if (address := _address(each))
        }

    async def chat_titles(self) -> dict[str, str | None]:
        """Get the titles of all one-to-one chats by address, latest first."""
        query = {"sortBy": "conversationTimestamp", "sortOrder": "desc"}
        return {
            address: name(each.get("name"))
            for each in await self._list_all(f"/api/{self._session}/chats", query, is_merged=True)
            if (address := _address(each)) and is_chat(address)
        }

    async def chats(self, since: datetime) -> list[ChatAddress]:
        """List the one-to-one chats with activity since the given time, latest first."""
        # Not chats/overview, which fetches each chat's profile picture from WhatsApp.
        query = {"limit": _PAGE_SIZE, "sortBy": "conversationTimestamp", "sortOrder": "desc"}
        found: list[ChatAddress] = []
        for page in range(_MAX_PAGES):
            response = await self._list(
                f"/api/{self._session}/chats", query | {"offset": page * _PAGE_SIZE}
            )
            for chat in response:
                address = _address(chat)
                at = _last_activity(chat)
                if address and is_chat(address) and (at is None or at >= since):
                    found.append(address)
            if len(response) < _PAGE_SIZE or _all_older(response, since):
                break
        return list(dict.fromkeys(found))

    async def history(
        self, chat: str, since: datetime, *, own_only: bool = False, until: datetime | None = None
    ) -> list[dict[str, Any]]:
        """List a chat's messages since the given time, oldest first, without their files.

        Parse them with `shared.waha.parsing.parse_message`. GOWS leaves out carts, shared
        products, list taps and live locations.
        """
        query: dict[str, Any] = {
            "limit": _PAGE_SIZE,
            "downloadMedia": "false",
            "sortBy": "timestamp",
            "sortOrder": "desc",
            "filter.timestamp.gte": int(since.timestamp()),
        }
        if until is not None:
            query["filter.timestamp.lte"] = int(until.timestamp())
        if own_only:
            query["filter.fromMe"] = "true"
        messages_by_id: dict[str | None, dict[str, Any]] = {}
        for page in range(_MAX_PAGES):
            response = await self._list(
                f"/api/{self._session}/chats/{quote(chat, safe='')}/messages",
                query | {"offset": page * _PAGE_SIZE},
            )
            before = len(messages_by_id)
            messages_by_id |= {native_of(message.get("id")): message for message in response}
            # A short page is not the last one: engines drop protocol messages after paging.
            if len(messages_by_id) == before or _all_older(response, since):
                break
        found = [
            each
            for each in messages_by_id.values()
            if _since(read_timestamp(each.get("timestamp")), since)
        ]
        return sorted(found, key=lambda message: read_timestamp(message.get("timestamp")) or since)

    async def message(
        self, chat: str, native_id: str, *, from_me: bool = False, download_media: bool = False
    ) -> dict[str, Any] | None:
        """Get one message, or ``None``. ``download_media`` makes WAHA fetch its file."""
        own = "true" if from_me else "false"
        full_id = quote(f"{own}_{chat}_{native_id}", safe="")
        try:
            response = await self._find(
                f"/api/{self._session}/chats/{quote(chat, safe='')}/messages/{full_id}",
                {"downloadMedia": "true" if download_media else "false"},
            )
        except _EngineError as error:
            if not is_unknown_message(error.response):
                raise
            return None
        return as_dict(response) or None

    async def media(self, path: str) -> bytes:
        """Download a file by its media ``path``, always from the configured server.

        Raises:
            WahaRefused: the file is gone or larger than 32 MiB.
        """
        if not path.startswith("/api/files/"):
            raise WahaRefused("The path is not a WAHA file", status=404)
        return await self._bytes("GET", path, _MAX_FILE_BYTES)

    async def _find(self, path: str, query: Mapping[str, Any] | None = None) -> Any:
        """GET a JSON resource. Return ``None`` on 404."""
        try:
            return await self._json("GET", path, query)
        except WahaRefused as error:
            if error.data.get("status") == 404:
                return None
            raise

    async def _list_all(
        self, path: str, query: Mapping[str, Any], *, is_merged: bool = False
    ) -> list[dict[str, Any]]:
        """Read up to the first short page, because an offset past the end can fail.

        With ``is_merged``, only an empty page ends the list: merging can shorten any page.
        """
        entries: list[dict[str, Any]] = []
        for page in range(_MAX_PAGES):
            paging = {"limit": _DIRECTORY_PAGE_SIZE, "offset": page * _DIRECTORY_PAGE_SIZE}
            response = await self._list(path, {**query, **paging})
            entries += response
            if len(response) < (1 if is_merged else _DIRECTORY_PAGE_SIZE):
                break
        return entries

    async def _list(self, path: str, query: Mapping[str, Any]) -> list[dict[str, Any]]:
        response = await self._json("GET", path, query)
        if not isinstance(response, list):
            raise WahaUnavailable(
                Detail(
                    "WAHA did not answer %(request)s with a list", request=path.rpartition("/")[2]
                )
            )
        return [item for item in response if isinstance(item, dict)]

    async def _json(
        self,
        method: str,
        path: str,
        query: Mapping[str, Any] | None = None,
        json: Mapping[str, Any] | None = None,
    ) -> Any:
        body = await self._bytes(method, path, _MAX_RESPONSE_BYTES, query=query, json=json)
        try:
            return decode_json(body) if body.strip() else None
        except ValueError as error:
            raise WahaUnavailable("WAHA's response is not JSON") from error

    async def _bytes(
        self,
        method: str,
        path: str,
        limit: int,
        headers: Mapping[str, str] | None = None,
        query: Mapping[str, Any] | None = None,
        json: Mapping[str, Any] | None = None,
    ) -> bytes:
        request = self._client.stream(method, path, params=query, headers=headers, json=json)
        try:
            async with asyncio.timeout(self._call_timeout), request as response:
                if response.status_code == 500:
                    raise _EngineError(await read_limited(response, _MAX_RESPONSE_BYTES))
                if response.status_code == 422:
                    refusal = _error_body(await read_limited(response, _MAX_RESPONSE_BYTES))
                    if needs_paid_edition(refusal):
                        raise WahaTooOld(status=422)
                _raise_for_status(response.status_code)
                return await read_limited(response, limit)
        except (httpx2.HTTPError, TimeoutError) as error:
            raise WahaUnavailable(Detail("WAHA: %(cause)s", cause=type(error).__name__)) from error


def _is_engine_offline(session: Any) -> bool:
    """Check GOWS' own report. WAHA misses some losses, such as a login that is used elsewhere."""
    gows = dig(session, "engine", "gows")
    return dig(gows, "connected") is False or dig(gows, "error") is not None


def _error_body(body: bytes) -> dict[str, Any]:
    try:
        return read_json(body)
    except Unreadable:
        return {}


def _code(response: Any) -> str:
    code = name(dig(response, "code"))
    if code is None:
        raise WahaUnavailable("WAHA's response has no code")
    return code


def _raise_for_status(status: int) -> None:
    if status < 300:
        return
    if status in (401, 403):
        raise WahaUnauthorized(status=status)
    if status in (408, 425, 429) or (status >= 500 and status != 501):
        raise WahaUnavailable(Detail("WAHA answered %(status)s", status=status), status=status)
    raise WahaRefused(Detail("WAHA answered %(status)s", status=status), status=status)


async def read_limited(response: httpx2.Response, limit: int) -> bytes:
    """Read the body of a streamed response, up to a size limit.

    Raises:
        WahaRefused: it is larger than ``limit`` bytes.
    """
    body = bytearray()
    async for chunk in response.aiter_bytes():
        body += chunk
        if len(body) > limit:
            raise WahaRefused(
                Detail("WAHA's response is larger than %(limit)s bytes", limit=limit), status=413
            )
    return bytes(body)


def _address(entry: dict[str, Any]) -> ChatAddress | None:
    return normalise(dig(entry, "id", "_serialized") or entry.get("id"))


def _last_activity(chat: dict[str, Any]) -> datetime | None:
    return read_timestamp(dig(chat, "lastMessage", "timestamp")) or read_timestamp(
        dig(chat, "timestamp|conversationTimestamp")
    )


def _since(at: datetime | None, since: datetime) -> bool:
    return at is None or at >= since.replace(microsecond=0)


def _all_older(items: list[dict[str, Any]], since: datetime) -> bool:
    """Check whether a page's newest item is too old, so that later pages can be skipped."""
    times = [at for item in items if (at := _last_activity(item))]
    return bool(times) and max(times) < since - timedelta(seconds=1)
