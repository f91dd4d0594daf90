"""Files of chats: fetched from the channel that they came by, and kept with the shop's."""

from dataclasses import dataclass
from datetime import timedelta
from typing import Any, Final
from uuid import UUID

from commerce_agent.application.ports.change_notifier import ChangeNotifier
from commerce_agent.application.ports.channel_files import ChannelFiles, FileGone
from commerce_agent.application.tasks.attachments import removal_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.events.conversation_events import MessageChanged
from commerce_agent.domain.value_objects.ids import MessageId
from shared.kernel.errors import Invalid, Unavailable
from shared.kernel.ids import TenantId
from shared.media.dimensions import oversize_reason
from shared.media.folder import MediaStore, NoMediaFolder
from shared.media.kinds import file_type, kind_of, private_path
from shared.messaging.port import Claim

MAX_ATTACHMENT_BYTES: Final = 16_000_000
"""Bytes; of sound and films WhatsApp takes no more either."""
_LONGEST_NAME: Final = 120
_PATIENCE: Final = timedelta(hours=1)
"""For so long a server that is away is asked again."""


class BadFile(Invalid):
    """A file is a picture, sound, film, PDF, office document or text, and has at most 16 MB."""

    code = "bad_file"
    message = (
        "A file is a picture, sound, film, PDF, office document or text, and has at most 16 MB."
    )


async def store_attachment(
    store: MediaStore, tenant_id: TenantId, file_id: UUID, data: bytes, *, name: str | None
) -> dict[str, Any]:
    """Store a file of a chat by what its bytes are, whatever it is called; returns what messages
    say of it: ``type``, ``path``, ``mimetype``, ``size`` and perhaps ``filename``.

    Raises:
        BadFile: it is too large, empty, or of a kind that is not taken.
        Unavailable: there is no place for it.
    """
    mimetype = file_type(data) if len(data) <= MAX_ATTACHMENT_BYTES else None
    if mimetype is None:
        raise BadFile
    if reason := oversize_reason(data):
        raise BadFile(reason)
    path = private_path(tenant_id, file_id, mimetype)
    await store.put(path, data)
    kept = {"type": kind_of(mimetype), "path": path, "mimetype": mimetype, "size": len(data)}
    shown = " ".join("".join(c if c.isprintable() else " " for c in name or "").split())
    return kept | ({"filename": shown[-_LONGEST_NAME:]} if shown else {})


@dataclass(frozen=True, slots=True, kw_only=True)
class AttachmentDownloader:
    """Handles ``message.file``."""

    uow: UnitOfWorkFactory
    files: ChannelFiles
    store: MediaStore
    announcements: ChangeNotifier

    async def handle(self, claim: Claim) -> None:
        """Fetch what came with a message. What cannot be kept is noted at the message.

        Raises:
            ClaimLost: somebody else did.
            Unavailable: the server or our folder is away; worth another try.
        """
        message_id = MessageId(UUID(claim.key))
        async with self.uow(claim.tenant_id) as uow:
            tenant = await uow.tenants.get(claim.tenant_id)
            found = await uow.messages.file_of(message_id)
            if found is None:
                uow.tx.finish_with_commit(claim)
                await uow.commit()
                return
            channel = await uow.channels.get(found.channel_id)
        try:
            data = await self.files.fetch(tenant, channel, found.wanted)
            kept = await store_attachment(
                self.store, claim.tenant_id, message_id, data, name=found.filename
            )
        except (FileGone, BadFile, NoMediaFolder) as refusal:
            kept = {"problem": refusal.code}
        except Unavailable as away:
            if claim.age < _PATIENCE:
                raise
            kept = {"problem": away.code}
        async with self.uow(claim.tenant_id) as uow:
            if not await _note(uow, message_id, kept) and "path" in kept:
                await uow.tx.enqueue(removal_task(kept["path"]))
            uow.tx.finish_with_commit(claim)
            await uow.commit()
        await self.announcements.conversation_changed(claim.tenant_id, found.conversation_id)

    async def remove(self, claim: Claim) -> None:
        """Handles ``file.remove``: the file whose path is the key.

        Raises:
            Unavailable: the folder is away; worth another try.
        """
        await self.store.remove(claim.key)
        async with self.uow(claim.tenant_id) as uow:
            uow.tx.finish_with_commit(claim)
            await uow.commit()

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Let staff see that it will not come; the caller commits."""
        await _note(uow, MessageId(UUID(claim.key)), {"problem": code})


async def _note(uow: UnitOfWork, message_id: MessageId, kept: dict[str, Any]) -> bool:
    """Whether the message is still there and waits for its file."""
    found = await uow.messages.file_of(message_id)
    if found is None:
        return False
    await uow.messages.keep_file(message_id, kept)
    uow.tx.record(
        MessageChanged(
            tenant_id=uow.tx.tenant_id,
            conversation_id=found.conversation_id,
            occurred_at=await uow.now(),
            change="file",
            native_id=found.wanted.native_id,
        )
    )
    return True
