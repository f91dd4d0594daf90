"""The channel for a WhatsApp number connected through a WAHA server."""

import asyncio
from base64 import b64decode, b64encode
from collections.abc import Awaitable, Collection, Mapping
from datetime import datetime, timedelta
from pathlib import PurePosixPath
from typing import Any

import httpx2
import structlog

from messenger.domain import OutgoingMessage
from messenger.infrastructure.media import JPEG, MediaNotSupported, mimetype_of, path_of, point_of
from shared.channels.errors import SENDS_FAILING, NotSent, SessionNotReady
from shared.channels.events import MessageEvent
from shared.channels.json_fields import Unreadable
from shared.kernel.errors import DomainError, Forbidden, Unavailable
from shared.media.conversion import is_normalized, to_jpeg
from shared.media.folder import MediaStore
from shared.media.kinds import image_type, is_opus, is_private, product_image_url
from shared.media.shop import ShopMedia
from shared.waha.client import WahaClient
from shared.waha.errors import WahaUnauthorized
from shared.waha.parsing import parse_message
from shared.waha.send import VOICE_NOTE, WahaSender, full_id

log = structlog.get_logger()

_CLOCK_SKEW = timedelta(minutes=1)
"""The history search starts this long before the claim, to allow for clock skew."""


class WahaChannel:
    """Sends through one WAHA session. ``client`` has the server's address and key set."""

    def __init__(
        self,
        client: httpx2.AsyncClient,
        session: str,
        state: str,
        *,
        call_timeout: timedelta,
        media_from: str,
        media: MediaStore,
        problem: str | None = None,
        has_mode: bool = False,
    ) -> None:
        """Create the channel.

        WAHA fetches product images from the gateway at ``media_from``. Private chat attachments are
        read from ``media`` and sent inline.
        """
        self._media = media
        self.state = state
        self._problem = problem
        self._has_mode = has_mode
        self._media_from = media_from
        self._client = WahaClient(client, session)
        self._sender = WahaSender(client, session, call_timeout=call_timeout)

    async def ready(self) -> None:
        if self._problem == SENDS_FAILING:
            raise NotSent("the session waits for its restart")
        try:
            session = await self._client.status()
        except WahaUnauthorized as error:
            raise SessionNotReady(error.detail, status="unauthorized") from error
        except (Unavailable, Forbidden) as error:
            raise NotSent(error.detail) from error
        if not session.working:
            raise SessionNotReady(f"the session is {session.status}", status=session.status)

    async def mark_read(self, send: OutgoingMessage) -> None:
        await self._sender.mark_read(send.chat, send.unread)

    async def typing(self, send: OutgoingMessage, *, on: bool) -> None:
        if on:
            await self._sender.start_typing(send.chat)
        else:
            await self._sender.stop_typing(send.chat)

    async def reserve_id(self, send: OutgoingMessage) -> str | None:
        """Reserve an id. WAHA accepts one only for text and location messages."""
        if send.attachment is not None and send.attachment.get("type") != "location":
            return None
        return await self._sender.reserve_id()

    async def send(self, send: OutgoingMessage, reserved_id: str | None) -> str | None:
        quoted = send.reply_to and full_id(send.chat, send.reply_to, from_me=send.quotes_own)
        if send.attachment is None:
            return await self._sender.send_text(
                send.chat, send.body, id=reserved_id, reply_to=quoted
            )
        match send.attachment.get("type"):
            case "image":
                file = await self._as_jpeg(send, send.attachment) or await self._file(
                    send, send.attachment
                )
                return await self._sender.send_image(
                    send.chat, file, caption=send.body, reply_to=quoted
                )
            case "voice" | "video" | "document" as kind:
                file = await self._file(send, send.attachment)
                return await self._sender.send_file(
                    kind, send.chat, file, caption=send.body, reply_to=quoted
                )
            case "location":
                latitude, longitude = point_of(send.attachment)
                return await self._sender.send_location(
                    send.chat,
                    latitude,
                    longitude,
                    title=str(send.attachment.get("title") or send.body),
                    id=reserved_id,
                    reply_to=quoted,
                )
        raise MediaNotSupported

    async def leave_chat(self, send: OutgoingMessage) -> None:
        if send.marks_unread:
            await _log_failure(self._sender.mark_unread(send.chat))
        await _log_failure(self._sender.go_offline())

    async def send_alert(self, chat: str, text: str) -> None:
        await self._sender.send_text(chat, text)
        if self._has_mode:
            await _log_failure(self._sender.go_offline())

    async def find(
        self, send: OutgoingMessage, since: datetime, taken: Collection[str]
    ) -> str | None:
        """Match by the reserved id if there is one, otherwise by equal text since the claim."""
        if send.reserved_id is not None:
            known = await self._client.message(send.chat, send.reserved_id, from_me=True)
            if known is not None:
                return send.reserved_id
        history = await self._client.history(send.chat, since - _CLOCK_SKEW, own_only=True)
        for payload in history:
            message = self._own_message(payload)
            if message is None or message.native_id in taken:
                continue
            if send.reserved_id == message.native_id:
                return message.native_id
            if send.reserved_id is None and _same_text(message, send):
                return message.native_id
        return None

    async def _as_jpeg(
        self, send: OutgoingMessage, media: Mapping[str, Any]
    ) -> dict[str, str] | None:
        """Convert an image to a normalized JPEG. Return ``None`` to send it unchanged."""
        path = path_of(send)
        files = ShopMedia(self._media, send.tenant_id)
        original = await files.find(path) if path else b64decode(media.get("data") or "")
        if not original:
            return None
        if image_type(original) == JPEG and is_normalized(original):
            return None
        jpeg = await asyncio.to_thread(to_jpeg, original)
        if jpeg is None:
            raise MediaNotSupported("the image is damaged or too large")
        stem = PurePosixPath(str(media.get("filename") or path or "image")).stem
        return {"mimetype": JPEG, "filename": f"{stem}.jpg", "data": b64encode(jpeg).decode()}

    async def _file(self, send: OutgoingMessage, media: Mapping[str, Any]) -> dict[str, str]:
        """Build WAHA's file object, with either a URL or base64 data."""
        source = {key: str(media[key]) for key in ("url", "data") if media.get(key)}
        mimetype = mimetype_of(media)
        path = path_of(send)
        if is_private(path):
            data = await ShopMedia(self._media, send.tenant_id).find(path)
            if data is None:
                raise MediaNotSupported("the file is not in this machine's MEDIA_DIR")
            source["data"] = b64encode(data).decode()
            if is_opus(data):
                mimetype = VOICE_NOTE
        elif path:
            source["url"] = product_image_url(self._media_from, path)
        if len(source) != 1:
            raise MediaNotSupported("an attachment needs exactly one of path, url and data")
        filename = {"filename": str(media["filename"])} if media.get("filename") else {}
        return {"mimetype": mimetype} | filename | source

    def _own_message(self, payload: dict[str, Any]) -> MessageEvent | None:
        try:
            message = parse_message(payload, session=self._client.session)
        except Unreadable:
            return None
        return message if isinstance(message, MessageEvent) and message.from_me else None


def _same_text(message: MessageEvent, send: OutgoingMessage) -> bool:
    return (message.text or "").strip() == send.body.strip() and (
        send.attachment is None or "media" in message.content or "latitude" in message.content
    )


async def _log_failure(call: Awaitable[None]) -> None:
    """Make a call that needs no retry: Home lists the chat, and WAHA goes offline after 25 s."""
    try:
        await call
    except DomainError as error:
        log.warning("chat_not_left", code=error.code)
