"""Chat attachments: downloaded from the channel and saved in the shop's media store."""

from base64 import b64decode, b64encode
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta
from hashlib import sha256
from typing import Any, Final
from uuid import UUID

from commerce_agent.application.ports.channels import AdImages, ChannelFiles, FileGone
from commerce_agent.application.ports.conversations.message_store import PendingAttachment
from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.ports.payments.proof_reader import ProofReader
from commerce_agent.application.services.conversations.assisted_chats import (
    is_mode_chosen,
    may_reach_model,
)
from commerce_agent.application.services.conversations.held_files import lock_chat_of
from commerce_agent.application.services.conversations.readings import read_again_if_missed
from commerce_agent.application.services.payments.escalations import escalate_unfiled_proof
from commerce_agent.application.services.payments.proof_filing import (
    DIGEST,
    expects_proof,
    take_proof,
)
from commerce_agent.application.tasks import removal_task, schedule_matching, schedule_transcription
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.payments.proof import ProofReading
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.events.conversation_events import MessageChanged
from commerce_agent.domain.services.text.message_text import IS_PREVIEW, PAYMENT_PROOF
from commerce_agent.domain.value_objects.ids import MessageId
from shared.kernel.errors import Invalid, Unavailable
from shared.kernel.ids import TenantId
from shared.kernel.tasks import Claim
from shared.media.dimensions import oversize_reason
from shared.media.folder import MediaStore, NoMediaFolder
from shared.media.kinds import (
    UNDISPLAYABLE_IMAGES,
    file_id_of,
    file_type,
    image_type,
    kind_of,
    private_path,
)
from shared.media.shop import ShopMedia

MAX_ATTACHMENT_BYTES: Final = 16_000_000
"""WhatsApp has the same limit for audio and video."""
_MAX_FILENAME_LENGTH: Final = 120
_MAX_READINGS_PER_HOUR: Final = 10
"""Of one customer's images. Staff get the others unread."""
_HOUR: Final = timedelta(hours=1)
_RETRY_WINDOW: Final = timedelta(hours=1)
"""Downloads are retried for this long while the server or the media store is unavailable."""


class BadFile(Invalid):
    code = "bad_file"
    message = (
        "The file must be an image, audio, video, PDF, office document or text of at most 16 MB."
    )


async def store_attachment(
    store: MediaStore, tenant_id: TenantId, file_id: UUID, data: bytes, *, name: str | None
) -> dict[str, Any]:
    """Store an attachment, detecting its type from its bytes and not from its name.

    Returns:
        The metadata saved with the message: ``type``, ``path``, ``mimetype``, ``size`` and
            optionally ``filename``.

    Raises:
        BadFile: the file is too large, empty or of an unsupported type.
        Unavailable: the media store is unavailable.
    """
    mimetype = file_type(data) if len(data) <= MAX_ATTACHMENT_BYTES else None
    if mimetype is None:
        raise BadFile
    if reason := oversize_reason(data):
        raise BadFile(reason)
    path = private_path(tenant_id, file_id, mimetype)
    await ShopMedia(store, tenant_id).put(path, data)
    metadata = {"type": kind_of(mimetype), "path": path, "mimetype": mimetype, "size": len(data)}
    clean_name = " ".join("".join(c if c.isprintable() else " " for c in name or "").split())
    return metadata | ({"filename": clean_name[-_MAX_FILENAME_LENGTH:]} if clean_name else {})


@dataclass(frozen=True, slots=True, kw_only=True)
class AttachmentDownloader:
    """Downloads and removes attachments (``message.file`` and ``file.remove``)."""

    uow: UnitOfWorkFactory
    files: ChannelFiles
    store: MediaStore
    announcements: ChangeNotifier
    transcribes: bool = False
    """True if voice notes are transcribed even if the shop's model takes no audio."""
    ads: AdImages | None = None
    proof_reader: ProofReader | None = None

    async def handle(self, claim: Claim) -> None:
        """Download a message's attachment. A permanent failure is recorded on the message.

        Raises:
            ClaimLost: another worker took over the task.
            Unavailable: the server or the media store is unavailable; the task is retried.
        """
        message_id = MessageId(UUID(claim.key))
        async with self.uow(claim.tenant_id) as uow:
            tenant = await uow.tenants.get(claim.tenant_id)
            found = await uow.messages.file_of(message_id)
            if found is None:
                await uow.commit_task(claim)
                return
            channel = await uow.channels.get(found.channel_id)
            wants_transcript = await self._wants_transcript(uow, tenant, message_id, found)
        try:
            data = await self._fetch(tenant, channel, found)
            metadata = await store_attachment(
                self.store, claim.tenant_id, message_id, data, name=found.filename
            )
        except (FileGone, BadFile, NoMediaFolder) as error:
            metadata = {"problem": error.code}
        except Unavailable as outage:
            if claim.age < _RETRY_WINDOW:
                raise
            metadata = {"problem": outage.code}
        is_image = metadata.get("type") == "image"
        if is_image and found.quoted and found.quoted.get("thumbnail") == b64encode(data).decode():
            metadata[IS_PREVIEW] = True
        reading = await self._read_proof(tenant, found, data) if is_image else None
        async with self.uow(claim.tenant_id) as uow:
            if is_image:
                await read_again_if_missed(uow, message_id)
            if "path" in metadata and await _file_as_proof(
                uow, message_id, data, metadata, reading
            ):
                metadata[PAYMENT_PROOF] = True
            elif "path" in metadata and found.proof_from:
                metadata[DIGEST] = sha256(data).hexdigest()  # the model may yet take it for one
            if not await _record_download(uow, message_id, metadata):
                if "path" in metadata:
                    await uow.tx.enqueue(removal_task(metadata["path"]))
            elif is_image and (found.proof_from or found.quoted is not None):
                if not (reading and reading.is_proof):
                    await schedule_matching(uow, message_id)
            elif wants_transcript and _has_sound(metadata):
                await schedule_transcription(uow, message_id)
            await uow.commit_task(claim)
        await self.announcements.conversation_changed(claim.tenant_id, found.conversation_id)

    async def _wants_transcript(
        self, uow: UnitOfWork, tenant: Tenant, message_id: MessageId, found: PendingAttachment
    ) -> bool:
        """Check for a voice note that can be transcribed. Only a reading needs those of staff."""
        if found.is_staff_voice_note:
            conversation = await lock_chat_of(uow, message_id)
            is_wanted = conversation is not None and await is_mode_chosen(uow, conversation)
        else:
            is_wanted = found.is_customer_voice_note
        return is_wanted and (
            self.transcribes or await uow.turn_snapshots.accepts_audio(tenant.llm_config_name)
        )

    async def _fetch(self, tenant: Tenant, channel: Channel, found: PendingAttachment) -> bytes:
        """Download an attachment, or a quoted image from the best of its sources that works."""
        if found.quoted is None:
            return await self.files.fetch(tenant, channel, found.wanted)
        # the customer is waiting, so a thumbnail now is better than a retry
        with suppress(FileGone, Unavailable):
            if self.ads and "url" in found.quoted:
                return _image(await self.ads.fetch(channel, found.quoted["url"]))
            if found.wanted.native_id:
                return _image(await self.files.fetch(tenant, channel, found.wanted))
        with suppress(ValueError):
            return _image(b64decode(found.quoted.get("thumbnail", "")))
        raise FileGone

    async def _read_proof(
        self, tenant: Tenant, found: PendingAttachment, image: bytes
    ) -> ProofReading | None:
        if self.proof_reader is None or found.proof_from is None:
            return None
        async with self.uow(tenant.id) as uow:
            sees = await uow.turn_snapshots.accepts_images(tenant.llm_config_name)
            conversation = await uow.conversations.find(found.conversation_id) if sees else None
            if conversation is None or not await may_reach_model(uow, conversation):
                return None
            if not await expects_proof(uow, found.proof_from):
                return None
            recent = await uow.messages.recent_from_customer(found.conversation_id, _HOUR)
        if sum("file" in each.content for each in recent) >= _MAX_READINGS_PER_HOUR:
            return None
        return await self.proof_reader.read(tenant, found.proof_from, image)

    async def remove(self, claim: Claim) -> None:
        """Delete the file whose path is the task's key, unless it is not the task's to delete.

        Earlier releases let a send name the file of another shop or of another customer's message.

        Raises:
            Unavailable: the media store is unavailable; the task is retried.
        """
        source = file_id_of(claim.key)  # a received file is named after its message
        async with self.uow(claim.tenant_id) as uow:
            is_in_use = source and await uow.messages.has_file(MessageId(source), claim.key)
        if not is_in_use:
            await ShopMedia(self.store, claim.tenant_id).remove(claim.key)
        async with self.uow(claim.tenant_id) as uow:
            await uow.commit_task(claim)

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Mark the download as failed, so that staff see it. The caller commits."""
        await _record_download(uow, MessageId(UUID(claim.key)), {"problem": code})


def _image(data: bytes) -> bytes:
    if image_type(data) is None:
        raise FileGone
    return data


async def _file_as_proof(
    uow: UnitOfWork,
    message_id: MessageId,
    data: bytes,
    metadata: dict[str, Any],
    reading: ProofReading | None,
) -> bool:
    found = await uow.messages.file_of(message_id)  # it may have been revoked during the download
    path = metadata["path"]
    mimetype = metadata["mimetype"]
    return found is not None and await take_proof(
        uow, message_id, found, data=data, path=path, mimetype=mimetype, reading=reading
    )


def _has_sound(metadata: dict[str, Any]) -> bool:
    """Check for audio, or for MP4, whose first bytes may not tell audio from video."""
    return metadata.get("type") in ("voice", "video")


async def _record_download(
    uow: UnitOfWork, message_id: MessageId, metadata: dict[str, Any]
) -> bool:
    """Save the download's result. Returns ``False`` if the message no longer awaits its file."""
    found = await uow.messages.file_of(message_id)
    if found is None:
        return False
    is_unusable = "problem" in metadata or metadata["mimetype"] in UNDISPLAYABLE_IMAGES
    if is_unusable and found.proof_from and await expects_proof(uow, found.proof_from):
        await escalate_unfiled_proof(uow, found.proof_from, found.conversation_id)
    await uow.messages.record_download(message_id, metadata)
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
