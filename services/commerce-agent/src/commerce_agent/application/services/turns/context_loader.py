"""Loads a turn: takes the conversation's lease and reads what there is to answer."""

from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Final
from uuid import UUID

from commerce_agent.application.ports.conversations.message_store import PendingMessage
from commerce_agent.application.ports.turns.shop_agent import AgentMisconfigured, Draft
from commerce_agent.application.ports.turns.store import (
    CachedHistory,
    PromptCache,
    TurnOutcome,
    TurnSnapshot,
)
from commerce_agent.application.services.conversations.assisted_chats import apply_mode
from commerce_agent.application.services.conversations.held_files import pending_since
from commerce_agent.application.services.model_health.outage import (
    hand_over_or_pause,
    leave_to_staff,
)
from commerce_agent.application.services.turns.bursts import has_unstored_messages
from commerce_agent.application.services.turns.context import (
    MAX_HISTORY_MESSAGES,
    TurnContext,
    current_history,
    read_turn,
)
from commerce_agent.application.services.turns.journal import lock_and_check_lease
from commerce_agent.application.services.turns.limits import TurnLimits
from commerce_agent.application.services.turns.loops import hand_over_for_loop
from commerce_agent.application.services.turns.restore_review import hand_over_after_restore
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.repositories.conversation_repository import Lease, LeaseTaken
from commerce_agent.domain.services.ai_modes import may_demo_model_answer
from commerce_agent.domain.services.text.message_text import TRANSCRIPT
from commerce_agent.domain.value_objects.catalogue.shown import SHOWS
from commerce_agent.domain.value_objects.conversation_state import Owner
from llm_worker.domain.entities.llm_budget import LLMBudgetSpent
from shared.channels.quotes import QUOTED_MEDIA
from shared.kernel.ids import ConversationId
from shared.kernel.tasks import Claim
from shared.messaging.port import Postpone

_SUSPENDED_RETRY_DELAY: Final = timedelta(minutes=5)
"""Delay before the turn of a suspended shop is tried again."""
_RECHECK_DELAY: Final = timedelta(seconds=1)
_FILE_WAIT: Final = timedelta(seconds=30)
_VOICE_DOWNLOAD_WAIT: Final = timedelta(minutes=1)
_TRANSCRIPT_WAIT: Final = timedelta(minutes=10)
"""The task ends much sooner by itself. This only keeps a lost one from silencing the chat."""


class ConversationTaken(Exception):
    """Another worker holds the conversation."""


@dataclass(frozen=True, slots=True, kw_only=True)
class TurnContextLoader:
    """Loads the turn of one claim, or finishes the claim if there is nothing to answer."""

    uow: UnitOfWorkFactory
    prompts: PromptCache
    limits: TurnLimits
    claim: Claim
    awaits_transcripts: bool = False
    public_url: str = ""

    async def take(self, worker: UUID) -> tuple[Lease, TurnContext] | None:
        """Take the lease and load the turn in one transaction.

        ``None`` means the claim is finished.

        Raises:
            ConversationTaken: another worker holds the lease.
            ClaimLost: another worker took over the task.
            Postpone: the shop is suspended.
        """
        conversation_id = ConversationId(UUID(self.claim.key))
        cached = await self.prompts.get(self.claim.tenant_id, conversation_id)
        async with self.uow(self.claim.tenant_id) as uow:
            lease = await uow.conversations.take_lease(
                conversation_id, worker=worker, for_=self.limits.lease
            )
            if isinstance(lease, LeaseTaken):
                raise ConversationTaken
            if lease is None:  # merged into another conversation, which has its own turn
                await uow.commit_task(self.claim)
                return None
            context = await self._read(uow, lease, cached, left=self.limits.deadline)
        await self._cache_history(conversation_id, context, cached)
        return None if context is None else (lease, context)

    async def reload(
        self, lease: Lease, *, rejected: Draft | None, left: timedelta
    ) -> TurnContext | None:
        """Reload the turn. ``None`` means that it has ended and the claim is finished.

        ``rejected`` is a draft that failed to commit; ``left`` is the turn's remaining time.

        Raises:
            Fenced: another worker holds the conversation.
            ClaimLost: another worker took over the task.
        """
        cached = await self.prompts.get(self.claim.tenant_id, lease.conversation_id)
        async with self.uow(self.claim.tenant_id) as uow:
            context = await self._read(uow, lease, cached, left=left, rejected=rejected)
        await self._cache_history(lease.conversation_id, context, cached)
        return context

    async def _read(
        self,
        uow: UnitOfWork,
        lease: Lease,
        cached: CachedHistory | None,
        *,
        left: timedelta,
        rejected: Draft | None = None,
    ) -> TurnContext | None:
        conversation = await lock_and_check_lease(uow, lease)
        snapshot = None
        if conversation.owner is Owner.AI:
            stamp = cached.stamp if cached else None
            snapshot = await uow.turn_snapshots.read(
                conversation, known_stamp=stamp, history=MAX_HISTORY_MESSAGES
            )
        if snapshot is None or not await self._should_answer(uow, conversation, snapshot, cached):
            await self.close(uow, lease)
            return None
        if snapshot.has_stale_state:  # such as after a hand-over, or a basket that staff filled
            await uow.conversations.follow_orders(conversation.customer_id)
        context = await read_turn(
            uow,
            conversation,
            snapshot,
            lease=lease,
            rejected=rejected,
            cached=cached,
            left=left,
            public_url=self.public_url,
        )
        if snapshot.has_mode:
            is_allowed = may_demo_model_answer(await uow.channels.get(conversation.channel_id))
            context = replace(context, turn=replace(context.turn, allows_demo_model=is_allowed))
        await uow.commit()
        return context

    async def _should_answer(
        self,
        uow: UnitOfWork,
        conversation: Conversation,
        snapshot: TurnSnapshot,
        cached: CachedHistory | None,
    ) -> bool:
        """Check whether the AI should answer now; otherwise end, postpone or hand over the turn."""
        if not snapshot.waiting:
            conversation.settle(oldest_waiting=None)
            if snapshot.open_turn is not None:
                await uow.turns.end(snapshot.open_turn.id, TurnOutcome.NOTHING_LEFT)
            return False
        if not snapshot.tenant.is_active:
            raise Postpone(_SUSPENDED_RETRY_DELAY)
        if snapshot.has_mode:
            await apply_mode(uow, conversation, at=snapshot.now)
            if conversation.is_assisted:
                return False
        if snapshot.tenant.ai_paused_at is not None and await uow.tenants.is_ai_paused():
            conversation.pause(at=snapshot.now, whole_shop=True)
            return False
        if snapshot.inbox_is_behind and await has_unstored_messages(
            uow, conversation, now=snapshot.now
        ):
            raise Postpone(_RECHECK_DELAY)
        if conversation.awaits_earlier(snapshot.now):
            raise Postpone(_RECHECK_DELAY)
        if _is_file_pending(conversation, snapshot):
            raise Postpone(_RECHECK_DELAY)
        if _is_transcript_pending(conversation, snapshot) and (
            self.awaits_transcripts
            or await uow.turn_snapshots.accepts_audio(snapshot.tenant.llm_config_name)
        ):
            raise Postpone(_RECHECK_DELAY)
        history = current_history(snapshot, cached).history
        handover = self.limits.hand_over_reason(conversation, snapshot)
        handover = handover or await hand_over_for_loop(uow, conversation, snapshot, history)
        handover = handover or await hand_over_after_restore(uow, conversation, snapshot)
        if handover is not None:
            await hand_over_or_pause(uow, conversation, handover)
            return False
        if snapshot.is_over_budget and snapshot.open_turn is None:  # one in progress may finish
            spent = AgentMisconfigured(LLMBudgetSpent.message, cause=LLMBudgetSpent.code)
            await leave_to_staff(uow, conversation, spent)
            return False
        return True

    async def close(self, uow: UnitOfWork, lease: Lease) -> None:
        """Release the lease and finish the claim."""
        await uow.conversations.release_lease(lease)
        await uow.commit_task(self.claim)

    async def _cache_history(
        self,
        conversation_id: ConversationId,
        context: TurnContext | None,
        cached: CachedHistory | None,
    ) -> None:
        if context is not None and context.remembered is not cached:
            await self.prompts.put(self.claim.tenant_id, conversation_id, context.remembered)


def _waited(conversation: Conversation, message: PendingMessage, now: datetime) -> timedelta:
    """Count from a message's arrival if that was later, as after an outage."""
    since = pending_since(message)
    return now - max(since, conversation.first_unanswered_at or since)


def _is_file_pending(conversation: Conversation, snapshot: TurnSnapshot) -> bool:
    """Check whether a recent message's image or document is still being downloaded or compared."""
    for message in snapshot.waiting:
        content = message.content
        may_be_read = message.content_type in ("image", "document")
        is_loading = may_be_read and "media" in content and "file" not in content
        is_pending = is_loading or QUOTED_MEDIA in content or "pending" in content.get(SHOWS, ())
        if is_pending and _waited(conversation, message, snapshot.now) < _FILE_WAIT:
            return True
    return False


def _is_transcript_pending(conversation: Conversation, snapshot: TurnSnapshot) -> bool:
    """Check whether a pending voice note is still being downloaded or transcribed."""
    for message in snapshot.waiting:
        if message.content_type != "voice" or "media" not in message.content:
            continue
        waited = _waited(conversation, message, snapshot.now)
        if "file" not in message.content and waited < _VOICE_DOWNLOAD_WAIT:
            return True
        if "pending" in message.content.get(TRANSCRIPT, ()) and waited < _TRANSCRIPT_WAIT:
            return True
    return False
