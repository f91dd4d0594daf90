"""How staff keep their inbox: whose a conversation is, what is to be done, and notes beside it."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from commerce_agent.application.ports.change_notifier import ChangeNotifier
from commerce_agent.application.ports.message_store import MessageResolution
from commerce_agent.application.ports.turn_store import TurnOutcome
from commerce_agent.application.services.conversations.participants import ensure_participant
from commerce_agent.application.services.conversations.return_to_ai import (
    return_conversation,
    schedule_return_to_ai,
)
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.member import MemberNotFound
from commerce_agent.domain.entities.note import Note
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.events.conversation_events import ParticipantLeft
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus, Owner
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from shared.kernel.errors import Invalid, NotFound
from shared.kernel.ids import ConversationId, TenantId
from shared.messaging.port import Claim


class BadSnooze(Invalid):
    """One snoozes until a time that is still to come."""

    code = "bad_snooze"
    message = "One snoozes until a time that is still to come."


@dataclass(frozen=True, slots=True, kw_only=True)
class InboxChanges:
    """What is to be different; ``None`` leaves it as it is."""

    status: ConversationStatus | None = None
    snoozed_until: datetime | None = None
    priority: TicketPriority | None = None
    assignee: UserId | None = None
    team: str | None = None
    unassign: bool = False
    """Take it from whoever has it; ``assignee`` wins."""
    read: bool = False


@dataclass(frozen=True, slots=True)
class InboxService:
    """Each verb is one transaction for each conversation; ``actor`` names who acts."""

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
        """A conversation that is given to a member is theirs to answer; one that staff resolve goes
        back to the AI.

        Raises:
            ConversationNotFound, MemberNotFound, BadSnooze, BadText: nothing has changed then.
        """
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            at = await uow.now()
            if changes.read:
                conversation.unread = 0
            if changes.priority is not None:
                conversation.priority = changes.priority
            await _assign(uow, conversation, changes, actor=actor, at=at)
            if changes.status is not None:
                await _move(uow, conversation, changes, actor=actor, at=at)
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
        """The same for many, each by itself; returns those that exist.

        Raises:
            MemberNotFound, BadSnooze, BadText: nothing has changed then.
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
        """Write to colleagues; ``@Ani`` calls the member of that name, who takes part from then on.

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
            await uow.commit()
        await self.announcements.conversation_changed(tenant_id, conversation_id)
        return note

    async def add_participant(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        member_id: UserId,
        *,
        actor: str,
    ) -> None:
        """They see the conversation from now on, whatever else they see.

        Raises:
            ConversationNotFound, MemberNotFound: nothing has changed then.
        """
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            member = await uow.members.working(member_id)
            await ensure_participant(uow, conversation.id, [member.id], actor=actor)
            await uow.commit()
        await self.announcements.conversation_changed(tenant_id, conversation_id)

    async def remove_participant(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        member_id: UserId,
        *,
        actor: str,
    ) -> None:
        """Raises `ConversationNotFound`, `MemberNotFound`: they take no part in it."""
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            if not await uow.participants.leave(conversation.id, member_id):
                raise MemberNotFound("this member takes no part in the conversation")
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
        """What a member has begun to write, instead of what was kept before; empty forgets it.

        Raises:
            ConversationNotFound, MemberNotFound: nothing was kept.
        """
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            member = await uow.members.working(member_id)
            await uow.participants.keep_draft(conversation.id, member.id, text)
            await uow.commit()

    async def handle(self, claim: Claim) -> None:
        """Do ``conversation.clock``: end a snooze, or bring the AI back.

        Raises:
            ClaimLost: somebody else did.
        """
        conversation_id = ConversationId(UUID(claim.key))
        async with self.uow(claim.tenant_id) as uow:
            conversation = await uow.conversations.find(conversation_id)
            if conversation is not None:
                await _keep_time(uow, conversation, at=await uow.now())
            uow.tx.finish_with_commit(claim)
            await uow.commit()
        await self.announcements.conversation_changed(claim.tenant_id, conversation_id)


async def _assign(
    uow: UnitOfWork,
    conversation: Conversation,
    changes: InboxChanges,
    *,
    actor: str,
    at: datetime,
) -> None:
    assignee = None if changes.unassign else conversation.assignee
    if changes.assignee is not None:
        member = await uow.members.working(changes.assignee)
        assignee = member.id
        conversation.take_over(actor=member.name, at=at)
        await schedule_return_to_ai(uow, conversation, at=at)
    team = conversation.team if changes.team is None else changes.team
    conversation.assign(assignee, team, actor=actor, at=at)


async def _move(
    uow: UnitOfWork,
    conversation: Conversation,
    changes: InboxChanges,
    *,
    actor: str,
    at: datetime,
) -> None:
    assert changes.status is not None
    until = changes.snoozed_until
    if until is not None and (until <= at or changes.status is not ConversationStatus.SNOOZED):
        raise BadSnooze
    conversation.move(changes.status, actor=actor, at=at, until=until)
    if changes.status is ConversationStatus.RESOLVED and conversation.owner is not Owner.AI:
        await uow.messages.settle(conversation.id, MessageResolution.PERSON, with_unclaimed=True)
        await uow.turns.end_open(conversation.id, TurnOutcome.ANSWERED_BY_PERSON)
        conversation.settle(oldest_waiting=None)
        await return_conversation(uow, conversation, actor=actor, at=at)


async def _keep_time(uow: UnitOfWork, conversation: Conversation, *, at: datetime) -> None:
    if conversation.snoozed_until is not None and conversation.snoozed_until <= at:
        conversation.move(ConversationStatus.OPEN, actor=PLATFORM, at=at)
    if conversation.ai_returns_at is not None and conversation.ai_returns_at <= at:
        if conversation.owner is not Owner.AI:
            await return_conversation(uow, conversation, actor=PLATFORM, at=at)
        conversation.ai_returns_at = None
