"""The staff inbox: assignment, status, notes, participants and drafts of conversations."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from commerce_agent.application.ports.conversations.message_store import MessageResolution
from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.ports.turns.store import TurnOutcome
from commerce_agent.application.services.conversations.ai_modes import follow_mode
from commerce_agent.application.services.conversations.hand_over import (
    return_conversation,
    schedule_return_to_ai,
)
from commerce_agent.application.services.conversations.participants import ensure_participant
from commerce_agent.application.tasks import deal_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.member import MemberNotFound
from commerce_agent.domain.entities.note import Note
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.events.conversation_events import ParticipantLeft
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus, Owner
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from shared.channels.attention import Attention
from shared.kernel.errors import Invalid, NotFound
from shared.kernel.ids import ConversationId, TenantId
from shared.kernel.tasks import Claim


class BadSnooze(Invalid):
    code = "bad_snooze"
    message = 'A snooze time must be in the future and requires the status "snoozed".'


@dataclass(frozen=True, slots=True, kw_only=True)
class InboxChanges:
    """Changes to a conversation. ``None`` leaves a field unchanged."""

    status: ConversationStatus | None = None
    snoozed_until: datetime | None = None
    priority: TicketPriority | None = None
    assignee: UserId | None = None
    team: str | None = None
    unassign: bool = False
    """Remove the assignee. Ignored if ``assignee`` is given."""
    read: bool = False
    reader: UserId | None = None
    """With ``read``, the member whose unread mention is cleared."""


@dataclass(frozen=True, slots=True)
class InboxService:
    """Inbox actions, one transaction per conversation. ``actor`` names who acts."""

    uow: UnitOfWorkFactory
    announcements: ChangeNotifier

    async def change(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        changes: InboxChanges,
        *,
        actor: str,
    ) -> None:
        """Update a conversation.

        Assigning it to a member makes staff the owner; resolving it returns it to the AI.

        Raises:
            ConversationNotFound, MemberNotFound, BadSnooze, BadText: nothing is changed.
        """
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            at = await uow.now()
            if changes.read:
                conversation.mark_read()
                readers = [changes.reader] if changes.reader else []
                await uow.participants.set_unread_mention(conversation.id, readers, unread=False)
            if changes.priority is not None:
                conversation.prioritise(changes.priority)
            await _assign(uow, conversation, changes, actor=actor, at=at)
            if changes.status is not None:
                await _change_status(uow, conversation, changes, actor=actor, at=at)
            await uow.commit()
        await self.announcements.conversation_changed(tenant_id, conversation_id)

    async def change_all(
        self,
        tenant_id: TenantId,
        conversation_ids: Sequence[ConversationId],
        changes: InboxChanges,
        *,
        actor: str,
    ) -> Sequence[ConversationId]:
        """Update many conversations, one transaction each, and return the ids that exist.

        Raises:
            MemberNotFound, BadSnooze, BadText: nothing is changed.
        """
        changed = []
        for conversation_id in sorted(set(conversation_ids)):
            try:
                await self.change(tenant_id, conversation_id, changes, actor=actor)
            except NotFound as missing:
                if missing.code != "conversation_not_found":
                    raise
            else:
                changed.append(conversation_id)
        return changed

    async def write_note(
        self, tenant_id: TenantId, conversation_id: ConversationId, text: str, *, actor: str
    ) -> Note:
        """Add an internal note. A mention such as ``@Ani`` makes that member a participant.

        The conversation is marked for them until they read it.

        Raises:
            ConversationNotFound, BadText: nothing was written.
        """
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            note = Note.write(
                text,
                tenant_id=tenant_id,
                conversation_id=conversation.id,
                author=actor,
                members=await uow.members.active() if "@" in text else (),
                at=await uow.now(),
            )
            uow.notes.add(note)
            await ensure_participant(uow, conversation.id, note.mentions, actor=actor)
            await uow.participants.set_unread_mention(conversation.id, note.mentions, unread=True)
            await uow.commit()
        await self.announcements.conversation_changed(tenant_id, conversation_id)
        return note

    async def add_participant(
        self, tenant_id: TenantId, conversation_id: ConversationId, member_id: UserId, *, actor: str
    ) -> None:
        """Add a participant, who then sees the conversation regardless of their visibility.

        Raises:
            ConversationNotFound, MemberNotFound: nothing is changed.
        """
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            member = await uow.members.get_assignable(member_id)
            await ensure_participant(uow, conversation.id, [member.id], actor=actor)
            await uow.commit()
        await self.announcements.conversation_changed(tenant_id, conversation_id)

    async def remove_participant(
        self, tenant_id: TenantId, conversation_id: ConversationId, member_id: UserId, *, actor: str
    ) -> None:
        """Remove a participant. Raises `ConversationNotFound`, `MemberNotFound`."""
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            if not await uow.participants.leave(conversation.id, member_id):
                raise MemberNotFound("This member is not a participant of the conversation.")
            uow.tx.record(
                ParticipantLeft(
                    tenant_id=tenant_id,
                    conversation_id=conversation.id,
                    occurred_at=await uow.now(),
                    member_id=member_id,
                    actor=actor,
                )
            )
            await uow.commit()
        await self.announcements.conversation_changed(tenant_id, conversation_id)

    async def keep_draft(
        self, tenant_id: TenantId, conversation_id: ConversationId, member_id: UserId, text: str
    ) -> None:
        """Save a member's draft reply, replacing the previous one. An empty text deletes it.

        Raises:
            ConversationNotFound, MemberNotFound: nothing is saved.
        """
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            member = await uow.members.get_assignable(member_id)
            await uow.participants.keep_draft(conversation.id, member.id, text)
            await uow.commit()

    async def handle(self, claim: Claim) -> None:
        """End a snooze, follow the mode or return to the AI when due (``conversation.clock``).

        Raises:
            ClaimLost: another worker took over the task.
        """
        conversation_id = ConversationId(UUID(claim.key))
        async with self.uow(claim.tenant_id) as uow:
            conversation = await uow.conversations.find(conversation_id)
            if conversation is not None:
                await _fire_due_timers(uow, conversation, at=await uow.now())
            await uow.commit_task(claim)
        await self.announcements.conversation_changed(claim.tenant_id, conversation_id)


async def _assign(
    uow: UnitOfWork, conversation: Conversation, changes: InboxChanges, *, actor: str, at: datetime
) -> None:
    assignee = None if changes.unassign else conversation.assignee
    if changes.assignee is not None:
        member = await uow.members.get_assignable(changes.assignee)
        assignee = member.id
        conversation.take_over(actor=member.name, at=at)
        await schedule_return_to_ai(uow, conversation, at=at)
    team = conversation.team if changes.team is None else changes.team
    conversation.assign(assignee, team, actor=actor, at=at)


async def _change_status(
    uow: UnitOfWork, conversation: Conversation, changes: InboxChanges, *, actor: str, at: datetime
) -> None:
    assert changes.status is not None
    until = changes.snoozed_until
    if until is not None and (until <= at or changes.status is not ConversationStatus.SNOOZED):
        raise BadSnooze
    conversation.move(changes.status, actor=actor, at=at, until=until)
    if changes.status is not ConversationStatus.RESOLVED:
        return
    conversation.attend(at=at)
    if conversation.owner is not Owner.AI:
        await uow.messages.settle(conversation.id, MessageResolution.PERSON, with_unclaimed=True)
        await uow.turns.end_open(conversation.id, TurnOutcome.ANSWERED_BY_PERSON)
        conversation.settle(oldest_waiting=None)
        await return_conversation(uow, conversation, actor=actor, at=at)
    elif order := await uow.orders.find_with_waiting_deal(conversation.customer_id):
        await uow.tx.enqueue(deal_task(order.id))  # it reopens the chat, as after a return


async def _fire_due_timers(uow: UnitOfWork, conversation: Conversation, *, at: datetime) -> None:
    if conversation.snoozed_until is not None and conversation.snoozed_until <= at:
        conversation.move(ConversationStatus.OPEN, actor=PLATFORM, at=at)
    is_due = conversation.ai_returns_at is not None and conversation.ai_returns_at <= at
    if conversation.waits_for_mode or not is_due:
        await follow_mode(uow, conversation, at=at)
    else:
        conversation.schedule_return_to_ai(None)
        if conversation.is_hand_over_unanswered:
            if conversation.status is ConversationStatus.OPEN:
                conversation.need_attention(Attention.NOT_ANSWERED, at=at)
            elif not conversation.attention:  # staff have snoozed it or put it on hold
                conversation.attend(at=at)
        if conversation.owner is not Owner.AI:
            await return_conversation(uow, conversation, actor=PLATFORM, at=at)
