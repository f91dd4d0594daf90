"""Send messages through WAHA. An import contract restricts this module to the messenger."""

import asyncio
from collections.abc import Mapping, Sequence
from dataclasses import KW_ONLY, dataclass
from datetime import timedelta
from typing import Any
from urllib.parse import quote

import httpx2

from shared.channels.errors import NotSent, SendRefused, SendUnknown, SessionNotReady
from shared.channels.json_fields import dig, name
from shared.kernel.clock import utc_now
from shared.kernel.errors import Forbidden
from shared.kernel.json_codec import decode_json, encode_json
from shared.kernel.retry_after import read_retry_after
from shared.waha.client import read_limited
from shared.waha.errors import (
    WahaRefused,
    WahaTooOld,
    is_not_connected,
    needs_paid_edition,
    rejection_reason,
)
from shared.waha.identity import native_of
from shared.waha.responses import native_id_of_response

VOICE_NOTE = "audio/ogg; codecs=opus"
"""The MIME type that phones record and play as a voice message."""
_AUXILIARY_TIMEOUT = timedelta(seconds=12)
"""For read receipts, typing indicators and id reservations.

WAHA itself waits ten seconds before it reports a broken session.
"""
_MAX_RETRY_AFTER = timedelta(minutes=5)
_MAX_RESPONSE_BYTES = 4 * 1024 * 1024
_NOT_SENT_ERRORS = (
    httpx2.ConnectError,
    httpx2.ConnectTimeout,
    httpx2.PoolTimeout,
    httpx2.UnsupportedProtocol,
    Forbidden,  # the SSRF check rejected the address
)


@dataclass(eq=False)
class WahaSender:
    """Sends messages for one session. ``client`` must have the base URL and API key set.

    Every method raises:
        SendRefused: not sent, and a retry will not help.
        NotSent: not sent, but can be retried; `SessionNotReady` if the number is disconnected.
        SendUnknown: the message may or may not have been sent.
    """

    client: httpx2.AsyncClient
    session: str
    _: KW_ONLY
    call_timeout: timedelta = timedelta(seconds=30)

    async def mark_read(self, chat: str, native_ids: Sequence[str] = ()) -> None:
        """Mark the customer's messages as read."""
        ids = [full_id(chat, native_id) for native_id in native_ids]
        await self._post(
            "/api/sendSeen", chat, {"messageIds": ids} if ids else {}, _AUXILIARY_TIMEOUT
        )

    async def mark_unread(self, chat: str) -> None:
        """Mark the chat as unread on the shop's phone. The customer sees nothing of it."""
        path = f"/api/{quote(self.session, safe='')}/chats/{quote(chat, safe='')}/unread"
        await self._request("POST", path, None, _AUXILIARY_TIMEOUT)

    async def go_offline(self) -> None:
        """End the session's online presence, during which the phone gets no notifications."""
        path = f"/api/{quote(self.session, safe='')}/presence"
        await self._request("POST", path, {"presence": "offline"}, _AUXILIARY_TIMEOUT)

    async def start_typing(self, chat: str) -> None:
        await self._post("/api/startTyping", chat, {}, _AUXILIARY_TIMEOUT)

    async def stop_typing(self, chat: str) -> None:
        await self._post("/api/stopTyping", chat, {}, _AUXILIARY_TIMEOUT)

    async def reserve_id(self) -> str | None:
        """Reserve an id for the next message. Return ``None`` if the engine does not support it."""
        path = f"/api/{quote(self.session, safe='')}/new-message-id"
        try:
            response = await self._request("GET", path, None, _AUXILIARY_TIMEOUT)
        except SendRefused:
            return None
        except SendUnknown as error:
            if "status" in error.data:
                return None
            raise NotSent("WAHA did not respond to the message id reservation") from error
        return native_of(dig(response, "id"))

    async def send_text(
        self, chat: str, text: str, *, id: str | None = None, reply_to: str | None = None
    ) -> str | None:
        """Send text and return its native id, or ``None`` if WAHA accepted it without an id."""
        body = {"text": text} | _optional(id=id, reply_to=reply_to and full_id(chat, reply_to))
        return await self._send("/api/sendText", chat, body)

    async def send_image(
        self,
        chat: str,
        file: Mapping[str, str],
        *,
        caption: str | None = None,
        reply_to: str | None = None,
    ) -> str | None:
        """Send an image. ``file`` is ``{mimetype, filename?, url | data}`` with base64 data."""
        body = {"file": dict(file)} | _optional(
            caption=caption, reply_to=reply_to and full_id(chat, reply_to)
        )
        return await self._send("/api/sendImage", chat, body)

    async def send_file(
        self,
        kind: str,
        chat: str,
        file: Mapping[str, str],
        *,
        caption: str | None = None,
        reply_to: str | None = None,
    ) -> str | None:
        """Send a ``voice`` message, ``video`` or ``document``. ``file`` is as in `send_image`.

        WAHA converts audio and video to a format that phones play, if needed.
        """
        path = {"voice": "/api/sendVoice", "video": "/api/sendVideo"}.get(kind, "/api/sendFile")
        body: dict[str, Any] = {"file": dict(file)} | _optional(
            caption=caption, reply_to=reply_to and full_id(chat, reply_to)
        )
        if kind in ("voice", "video"):
            body["convert"] = file["mimetype"] not in (VOICE_NOTE, "video/mp4")
        return await self._send(path, chat, body)

    async def send_location(
        self,
        chat: str,
        latitude: float,
        longitude: float,
        *,
        title: str = "",
        id: str | None = None,
        reply_to: str | None = None,
    ) -> str | None:
        body = {"latitude": latitude, "longitude": longitude, "title": title} | _optional(
            id=id, reply_to=reply_to and full_id(chat, reply_to)
        )
        return await self._send("/api/sendLocation", chat, body)

    async def _send(self, path: str, chat: str, body: Mapping[str, Any]) -> str | None:
        response = await self._post(path, chat, body, self.call_timeout)
        return native_id_of_response(response)

    async def _post(self, path: str, chat: str, body: Mapping[str, Any], timeout: timedelta) -> Any:
        return await self._request(
            "POST", path, {"session": self.session, "chatId": chat} | dict(body), timeout
        )

    async def _request(
        self, method: str, path: str, body: Mapping[str, Any] | None, timeout: timedelta
    ) -> Any:
        """Make one request, with ``timeout`` as the limit for the whole call."""
        content = encode_json(body) if body is not None else None
        headers = {"content-type": "application/json"} if body is not None else None
        try:
            async with (
                asyncio.timeout(timeout.total_seconds()),
                self.client.stream(method, path, content=content, headers=headers) as response,
            ):
                raw = await read_limited(response, _MAX_RESPONSE_BYTES)
        except _NOT_SENT_ERRORS as error:
            raise NotSent(f"WAHA: {type(error).__name__}") from error
        except (httpx2.HTTPError, TimeoutError, WahaRefused) as error:
            raise SendUnknown(f"WAHA: {type(error).__name__}") from error
        _raise_for_status(response, _parsed(raw), path)
        return _parsed(raw)


def full_id(chat: str, native_id: str, *, from_me: bool = False) -> str:
    """Build WAHA's full id of a customer's message, or with ``from_me`` of the shop's."""
    own = "true" if from_me else "false"
    return native_id if "_" in native_id else f"{own}_{chat}_{native_id}"


def _retry_after(response: httpx2.Response) -> timedelta | None:
    header = response.headers.get("retry-after")
    return read_retry_after(header, now=utc_now(), max_wait=_MAX_RETRY_AFTER)


def _optional(**fields: Any) -> dict[str, Any]:
    return {key: value for key, value in fields.items() if value}


def _parsed(raw: bytes) -> Any:
    try:
        return decode_json(raw) if raw.strip() else None
    except ValueError:
        return None


def _raise_for_status(response: httpx2.Response, body: Any, path: str) -> None:
    """Raise the error for an HTTP status, leaving out the body, which echoes the message."""
    status = response.status_code
    detail = f"WAHA answered {status} to {path.rpartition('/')[2]}"
    if status < 300:
        return
    if status == 422 and dig(body, "session|expected"):
        state = name(dig(body, "status")) or "missing"
        raise SessionNotReady(detail, status=state.lower())
    if status == 422 and needs_paid_edition(body):
        raise SendRefused(WahaTooOld.message, status=status)
    if status == 500 and is_not_connected(body):
        raise SessionNotReady(detail, status="failed")
    if status in (401, 403):
        raise SessionNotReady(detail, status="unauthorized")
    if status in (408, 425, 429):
        raise NotSent(detail, retry_after=_retry_after(response))
    if status == 500 and (reason := rejection_reason(body)):
        raise SendRefused(reason, status=status)
    if status >= 500 and status != 501:
        raise SendUnknown(detail, status=status)
    raise SendRefused(detail, status=status)
