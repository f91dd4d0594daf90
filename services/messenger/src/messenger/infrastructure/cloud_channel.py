"""The channel for a WhatsApp number on Meta's Cloud API."""

import asyncio
from base64 import b64decode
from collections.abc import Collection, Mapping
from dataclasses import KW_ONLY, dataclass
from datetime import datetime
from pathlib import PurePosixPath
from typing import Any, Final

from messenger.domain import OutgoingMessage
from messenger.infrastructure.media import MediaNotSupported, mimetype_of, path_of, point_of
from shared.channels.choices import MAX_BODY_LENGTH
from shared.kernel import limits
from shared.media.conversion import normalize_stored
from shared.media.folder import MediaStore
from shared.media.kinds import image_extension, image_type, is_private, product_image_url
from shared.media.shop import ShopMedia
from shared.whatsapp_cloud.send import (
    CloudSender,
    choices_content,
    location_content,
    media_content,
    template_content,
    text_content,
)

_MEDIA_KINDS: Final = {"image": "image", "voice": "audio", "video": "video", "document": "document"}


@dataclass(eq=False)
class CloudChannel:
    """Sends through one Cloud API number.

    Files are read from ``media`` and uploaded. Meta fetches a product image that is missing there
    from the gateway at ``media_from``.
    """

    sender: CloudSender
    state: str
    _: KW_ONLY
    media_from: str
    media: MediaStore

    async def ready(self) -> None:
        """Check that Meta answers. Only a send shows whether the account works."""
        await self.sender.ping()

    async def mark_read(self, send: OutgoingMessage) -> None:
        if send.unread:
            await self.sender.mark_read(send.unread[0])

    async def typing(self, send: OutgoingMessage, *, on: bool) -> None:
        """Show the indicator. Meta removes it when the message arrives."""
        if on and send.unread:
            await self.sender.mark_read(send.unread[0], typing=True)

    async def reserve_id(self, send: OutgoingMessage) -> str | None:
        return None

    async def send(self, send: OutgoingMessage, reserved_id: str | None) -> str | None:
        content = await self._content(send)
        return await self.sender.send(
            send.chat, content, reply_to=send.reply_to, callback_data=str(send.id)
        )

    async def leave_chat(self, send: OutgoingMessage) -> None:
        """Do nothing: Meta has neither a presence nor an unread mark."""

    async def send_alert(self, chat: str, text: str) -> None:
        await self.sender.send(chat, text_content(text))

    async def find(
        self, send: OutgoingMessage, since: datetime, taken: Collection[str]
    ) -> str | None:
        """Find nothing: Meta keeps no history, and reports a send by status webhook instead."""
        return None

    async def _content(self, send: OutgoingMessage) -> dict[str, Any]:
        if send.attachment is not None:
            return await self._attachment(send, send.attachment)
        if (template := send.media) is not None:
            return template_content(template["name"], template["language"], template["components"])
        if send.choices is None:
            return text_content(send.body)
        if len(send.body) > MAX_BODY_LENGTH:
            return text_content(send.choices.as_text(send.body))
        return choices_content(send.body, send.choices)

    async def _attachment(self, send: OutgoingMessage, media: Mapping[str, Any]) -> dict[str, Any]:
        caption = send.body
        if media.get("type") == "location":
            return location_content(*point_of(media), str(media.get("title") or caption))
        kind = _MEDIA_KINDS.get(str(media.get("type")))
        if kind is None:
            raise MediaNotSupported
        if len(caption) > limits.CAPTION:
            raise MediaNotSupported(f"a caption may have {limits.CAPTION} characters")
        filename = PurePosixPath(str(media.get("filename") or media.get("path") or kind)).name
        source = await self._source(send, kind, media, filename)
        if kind == "image" and send.choices is not None and send.choices.fit_buttons:
            return choices_content(caption, send.choices, header=media_content(kind, source))
        return media_content(kind, source, caption=caption, filename=filename)

    async def _source(
        self, send: OutgoingMessage, kind: str, media: Mapping[str, Any], filename: str
    ) -> dict[str, str]:
        """Upload the file if its bytes are at hand, otherwise return its public link."""
        path = path_of(send)
        files = ShopMedia(self.media, send.tenant_id)
        data = await files.find(path) if path else b64decode(media.get("data") or "")
        if data:
            mimetype = mimetype_of(media)
            if kind == "image":
                if (data := await asyncio.to_thread(normalize_stored, data)) is None:
                    raise MediaNotSupported("the image is damaged or too large")
                mimetype = image_type(data) or mimetype
                filename = f"{PurePosixPath(filename).stem}.{image_extension(data)}"
            return {"id": await self.sender.upload(data, mimetype, filename)}
        if media.get("url"):
            return {"link": str(media["url"])}
        if path and not is_private(path):
            return {"link": product_image_url(self.media_from, path)}
        raise MediaNotSupported("the file is not in this machine's MEDIA_DIR")
