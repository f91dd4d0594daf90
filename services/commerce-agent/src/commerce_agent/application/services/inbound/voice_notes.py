"""Transcription of customers' voice notes, and of staff's in a chat with a mode.

The message's ``content["transcript"]`` is ``{"pending": True}`` while its task exists, and then
holds the ``text`` or a ``problem``.
"""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from datetime import timedelta
from pathlib import PurePosixPath
from typing import Final
from uuid import UUID

import structlog

from commerce_agent.application.ports.conversations.message_store import PendingVoiceNote
from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.ports.inbound import (
    TRANSCRIPTION_TIMEOUT,
    HintedTranscriber,
    SpeechHints,
    Transcriber,
    TranscriberUnavailable,
    TranscriptionRefused,
)
from commerce_agent.application.services.conversations.assisted_chats import (
    may_reach_model,
)
from commerce_agent.application.services.conversations.held_files import HELD_BACK, lock_chat_of
from commerce_agent.application.services.conversations.readings import read_again_if_missed
from commerce_agent.application.services.inbound.stop_requests import apply_voice_stop_request
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.events.conversation_events import MessageChanged
from commerce_agent.domain.services.inbound.one_time_codes import mask_codes
from commerce_agent.domain.services.text.silence import is_silence
from commerce_agent.domain.value_objects.ids import MessageId
from shared.health.service_calls import UNWATCHED, OutsideService, ServiceCall, ServiceWatch
from shared.kernel.ids import ConversationId, TenantId
from shared.kernel.tasks import Claim
from shared.media.folder import MediaStore
from shared.media.shop import ShopMedia

log = structlog.get_logger()

MAX_AUDIO_BYTES: Final = 5_000_000
_MAX_TRANSCRIPT_LENGTH: Final = 4096
_RETRY_WINDOW: Final = timedelta(seconds=15)
"""Short, because the customer is waiting for an answer."""


@dataclass(frozen=True, slots=True, kw_only=True)
class VoiceNoteTranscription:
    """Transcribes downloaded voice notes (``message.transcribe``)."""

    uow: UnitOfWorkFactory
    transcriber: Transcriber | None
    store: MediaStore
    announcements: ChangeNotifier
    timeout: timedelta = TRANSCRIPTION_TIMEOUT
    of_shop: Callable[[TenantId], Transcriber] | None = None
    """Gives a transcriber whose calls count as the shop's. Used without ``transcriber``."""
    hints: Callable[[TenantId, ConversationId], Awaitable[SpeechHints]] | None = None
    watch: ServiceWatch = UNWATCHED

    async def handle(self, claim: Claim) -> None:
        """Save a voice note's transcript, or the reason why it has none.

        Raises:
            ClaimLost: another worker took over the task.
            TranscriberUnavailable: the task is retried.
        """
        message_id = MessageId(UUID(claim.key))
        async with self.uow(claim.tenant_id) as uow:
            conversation = await lock_chat_of(uow, message_id)
            note = await uow.messages.pending_voice_note(message_id)
            if not (conversation and note and await may_reach_model(uow, conversation)):
                await _save(uow, message_id, HELD_BACK)
                await uow.commit_task(claim)
                return
        try:
            transcript = await self._transcribe(claim.tenant_id, note)
        except (TranscriberUnavailable, TranscriptionRefused) as error:
            log.warning("transcription_failed", message_id=claim.key, cause=str(error))
            if isinstance(error, TranscriberUnavailable) and claim.age < _RETRY_WINDOW:
                raise
            transcript = {"problem": error.code}
        if "text" in transcript:
            transcript = {"text": mask_codes(transcript["text"])}
        async with self.uow(claim.tenant_id) as uow:
            await _save(uow, message_id, transcript)
            await uow.commit_task(claim)
        await self.announcements.conversation_changed(claim.tenant_id, note.conversation_id)

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Mark the transcription as failed, so that the turn stops waiting. The caller commits."""
        await _save(uow, MessageId(UUID(claim.key)), {"problem": code})

    async def _transcribe(self, tenant_id: TenantId, note: PendingVoiceNote) -> dict[str, str]:
        transcriber = self.transcriber or (self.of_shop and self.of_shop(tenant_id))
        if transcriber is None:
            raise TranscriptionRefused("TRANSCRIPTION_MODEL is no longer set")
        audio = await ShopMedia(self.store, tenant_id).find(note.path)
        if audio is None:
            return {"problem": "file_gone"}
        if len(audio) > MAX_AUDIO_BYTES:
            return {"problem": "too_long"}
        if self.hints and isinstance(transcriber, HintedTranscriber):
            transcriber = transcriber.with_hints(await self.hints(tenant_id, note.conversation_id))
        name = f"voice{PurePosixPath(note.path).suffix}"  # servers tell the format by it
        call = ServiceCall(tenant_id, OutsideService.TRANSCRIPTION)
        try:
            async with self.watch.calling(call), asyncio.timeout(self.timeout.total_seconds()):
                words = await transcriber.transcribe(audio, filename=name, mimetype=note.mimetype)
        except TimeoutError as error:
            raise TranscriberUnavailable("the transcription timed out") from error
        text = " ".join("".join(c if c.isprintable() else " " for c in words).split())
        text = text[:_MAX_TRANSCRIPT_LENGTH]
        if is_silence(text):
            return {"problem": "no_speech"}
        return {"text": text}


async def _save(uow: UnitOfWork, message_id: MessageId, transcript: dict[str, str]) -> None:
    """Save the result, unless the message was erased or revoked meanwhile."""
    note = await uow.messages.pending_voice_note(message_id)
    if note is None:
        return
    if "text" in transcript:
        await read_again_if_missed(uow, message_id)
    if note.is_from_customer:
        await apply_voice_stop_request(uow, message_id, note, transcript.get("text"))
    await uow.messages.save_transcript(message_id, transcript)
    uow.tx.record(
        MessageChanged(
            tenant_id=uow.tx.tenant_id,
            conversation_id=note.conversation_id,
            occurred_at=await uow.now(),
            change="transcript",
            native_id=note.native_id,
        )
    )
