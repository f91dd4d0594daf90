"""Files in conversations: sent by staff, and shown to who may read the conversation."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Protocol
from uuid import UUID

from commerce_agent.application.queries.conversation_queries import ConversationQueries
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.inbound.attachments import store_attachment
from commerce_agent.domain.value_objects.ids import UserId
from shared.kernel.errors import NotFound
from shared.kernel.ids import ConversationId, SendId, TenantId, new_id
from shared.media.folder import MediaStore
from shared.media.kinds import file_type


class NoSuchFile(NotFound):
    """No file came or went with this message, or it is not here yet."""

    code = "no_such_file"
    message = "No file came or went with this message, or it is not here yet."


@dataclass(frozen=True, slots=True)
class ChatFile:
    data: bytes
    mimetype: str
    """By its bytes."""
    filename: str | None


class MessageFileReader(Protocol):
    async def find(
        self, tenant_id: TenantId, conversation_id: ConversationId, message: UUID
    ) -> Mapping[str, Any] | None:
        """What a message of this conversation says of its file: ``path`` and more."""
        ...


@dataclass(frozen=True, slots=True)
class ChatFiles:
    store: MediaStore
    messages: MessageFileReader
    conversations: ConversationQueries
    speaking: ConversationService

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
        """Answer with a file, as a person; ``member_id`` is whose draft the text was.

        Raises:
            ConversationNotFound, BadFile, ReplyIncomplete: nothing was sent.
            Unavailable: there is no place for it.
        """
        await self.conversations.get(tenant_id, conversation_id)  # before a word about the file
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
        """Say once more what did not arrive, with the file that went along if there was one.

        Raises:
            ConversationNotFound, NothingToSend, ReplyIncomplete: nothing was sent.
        """
        file = await self.messages.find(tenant_id, conversation_id, message)
        return await self.speaking.send_as_staff(
            tenant_id, conversation_id, text, actor=actor, file=file
        )

    async def get(
        self, tenant_id: TenantId, conversation_id: ConversationId, message: UUID
    ) -> ChatFile:
        """Raises `ConversationNotFound`, `NoSuchFile`."""
        await self.conversations.get(tenant_id, conversation_id)
        said = await self.messages.find(tenant_id, conversation_id, message)
        path = said.get("path") if said else None
        data = await self.store.find(path) if path else None
        mimetype = file_type(data) if data else None
        if said is None or data is None or mimetype is None:
            raise NoSuchFile
        return ChatFile(data, mimetype, said.get("filename"))
