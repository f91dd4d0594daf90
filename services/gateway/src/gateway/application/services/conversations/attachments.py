"""Sending and downloading of conversation attachments by staff."""

import asyncio
from collections.abc import Mapping
from dataclasses import dataclass
from mimetypes import guess_type
from pathlib import PurePosixPath
from typing import Any, Protocol
from uuid import UUID

from commerce_agent.application.queries.conversation_queries import ConversationQueries
from commerce_agent.application.services.channels.channel_service import ChannelService
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.inbound.attachments import BadFile, store_attachment
from commerce_agent.domain.value_objects.ids import UserId
from shared.channels.file_formats import check_format
from shared.kernel.errors import NotFound
from shared.kernel.ids import ConversationId, SendId, TenantId, new_id
from shared.media.conversion import BadImage, may_have_metadata, normalize_image, normalize_stored
from shared.media.folder import MediaStore
from shared.media.kinds import file_id_of, file_type, image_extension, image_type
from shared.media.shop import ShopMedia


class NoSuchFile(NotFound):
    code = "no_such_file"
    message = "This message has no file, or the file has not been downloaded yet."


class FileRemoved(NoSuchFile):
    code = "file_removed"
    message = "This file was removed after the retention period."


@dataclass(frozen=True, slots=True)
class ChatFile:
    data: bytes
    mimetype: str
    """Detected from the content."""
    filename: str | None


class MessageFileReader(Protocol):
    async def find(
        self, tenant_id: TenantId, conversation_id: ConversationId, message: UUID
    ) -> Mapping[str, Any] | None:
        """Return a message's file metadata, including its ``path``."""
        ...


@dataclass(frozen=True, slots=True)
class ChatFiles:
    store: MediaStore
    messages: MessageFileReader
    conversations: ConversationQueries
    speaking: ConversationService
    channels: ChannelService

    async def send(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        data: bytes,
        *,
        name: str | None,
        text: str,
        actor: str,
        reply_to: str | None = None,
        member_id: UserId | None = None,
    ) -> tuple[SendId, ...]:
        """Send a file as a staff reply; ``member_id`` is the member whose draft the text was.

        Raises:
            ConversationNotFound, BadFile, FormatNotSupported, ReplyIncomplete: nothing was sent.
            Unavailable: the file could not be stored.
        """
        chat = await self.conversations.get(tenant_id, conversation_id)  # access before the file
        check_format(data, (await self.channels.get(tenant_id, chat.channel_id)).capabilities)
        if image_type(data):
            try:
                data = await asyncio.to_thread(normalize_image, data)
            except BadImage as error:
                raise BadFile(error.detail) from error
            if name and guess_type(name)[0] != image_type(data):
                name = f"{PurePosixPath(name).stem}.{image_extension(data)}"
        file = await store_attachment(self.store, tenant_id, new_id(), data, name=name)
        return await self.speaking.send_as_staff(
            tenant_id,
            conversation_id,
            text,
            actor=actor,
            reply_to=reply_to,
            member_id=member_id,
            file=file,
        )

    async def send_again(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        message: UUID,
        text: str,
        *,
        actor: str,
    ) -> tuple[SendId, ...]:
        """Resend an undelivered message, with its file if it had one.

        Raises:
            ConversationNotFound, FileRemoved, NothingToSend, ReplyIncomplete: nothing was sent.
        """
        file = await self._find(tenant_id, conversation_id, message)
        return await self.speaking.send_as_staff(
            tenant_id, conversation_id, text, actor=actor, file=file
        )

    async def get(
        self, tenant_id: TenantId, conversation_id: ConversationId, message: UUID
    ) -> ChatFile:
        """Load a message's file. Raises `ConversationNotFound`, `NoSuchFile`."""
        await self.conversations.get(tenant_id, conversation_id)
        metadata = await self._find(tenant_id, conversation_id, message)
        path = metadata.get("path") if metadata else None
        data = await ShopMedia(self.store, tenant_id).find(path) if path else None
        # a received file is named after its message, and is served as it came
        is_own = path is not None and file_id_of(path) != message
        if is_own and data and image_type(data) and may_have_metadata(data):
            data = await asyncio.to_thread(normalize_stored, data)
        mimetype = file_type(data) if data else None
        if metadata is None or data is None or mimetype is None:
            raise NoSuchFile
        return ChatFile(data, mimetype, metadata.get("filename"))

    async def _find(
        self, tenant_id: TenantId, conversation_id: ConversationId, message: UUID
    ) -> Mapping[str, Any] | None:
        metadata = await self.messages.find(tenant_id, conversation_id, message)
        if metadata and metadata.get("problem") == "removed":
            raise FileRemoved
        return metadata
