"""Ticket operations for staff, the AI and the SLA timers."""

from dataclasses import dataclass, replace
from typing import Final
from uuid import UUID

from commerce_agent.application.agent_tools.context import as_result
from commerce_agent.application.ports.turns.shop_agent import (
    EffectKey,
    result_step_for,
)
from commerce_agent.application.services.conversations.hand_over import language_for
from commerce_agent.application.services.conversations.participants import ensure_participant
from commerce_agent.application.services.notifications.send import notify
from commerce_agent.application.services.tickets.opening import complete_links, open_ticket
from commerce_agent.application.tasks import clock_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.ticket import (
    ChecklistItem,
    Comment,
    Ticket,
    TicketDraft,
    TicketLinks,
)
from commerce_agent.domain.repositories.ticket_repository import MAX_TICKETS_IN_CHAT
from commerce_agent.domain.services.customer_texts.system import resolved_line
from commerce_agent.domain.services.optimistic_lock import VersionConflict, expect_version
from commerce_agent.domain.services.reply_check.claims import find_claims
from commerce_agent.domain.value_objects.ids import BoardId, TicketId, UserId
from commerce_agent.domain.value_objects.ticket_status import TicketPriority, TicketStatus
from shared.kernel.errors import Conflict
from shared.kernel.ids import ConversationId, TenantId
from shared.kernel.tasks import Claim

AI: Final = "ai"
"""The actor name of the AI."""


class TicketHasNoConversation(Conflict):
    code = "ticket_without_conversation"
    message = "This ticket has no conversation, so the customer cannot be notified."


@dataclass(frozen=True, slots=True, kw_only=True)
class TicketChanges:
    """Changes to a ticket. ``None`` leaves a field unchanged."""

    subject: str | None = None
    description: str | None = None
    priority: TicketPriority | None = None
    board_id: BoardId | None = None
    watchers: tuple[UserId, ...] | None = None
    checklist: tuple[ChecklistItem, ...] | None = None


@dataclass(frozen=True, slots=True)
class TicketService:
    """Ticket operations, one transaction each.

    ``actor`` names the staff member or API key that acts. Operations that notify the customer lock
    the conversation before the ticket.
    """

    uow: UnitOfWorkFactory

    async def open(self, tenant_id: TenantId, draft: TicketDraft, *, actor: str) -> Ticket:
        """Open a ticket, taking its customer from the conversation if it has one.

        Raises the matching `NotFound` error if anything that the draft references does not exist.
        """
        async with self.uow(tenant_id) as uow:
            draft = replace(draft, links=await complete_links(uow, draft.links))
            if draft.board_id is not None:
                await uow.ticket_boards.get(draft.board_id)
            if draft.assignee is not None:
                await uow.members.get_assignable(draft.assignee)
            ticket = await open_ticket(uow, draft, opened_by=actor)
            await _add_assignee_to_conversation(uow, ticket, actor=actor)
            await uow.commit()
        return ticket

    async def open_in_chat(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        *,
        subject: str,
        description: str,
        priority: TicketPriority = TicketPriority.MEDIUM,
        effect: EffectKey | None = None,
    ) -> str:
        """Open a ticket on behalf of the AI for the conversation's customer.

        Returns:
            The tool's result, ``{"ticket": 12, "status": "open"}``.
            A repeated effect returns the stored result.

        Raises:
            ConversationNotFound, BadText: nothing was opened.
            Fenced: the worker has lost the conversation's lease.
        """
        async with self.uow(tenant_id, effect) as uow:
            if uow.replayed is not None:
                return uow.replayed
            conversation = await uow.conversations.get(conversation_id)
            links = TicketLinks(
                conversation_id=conversation.id, customer_id=conversation.customer_id
            )
            draft = TicketDraft(
                subject=subject, description=description, priority=priority, links=links
            )
            ticket = await open_ticket(uow, draft, opened_by=AI)
            result = as_result({"ticket": ticket.number, "status": ticket.status})
            await uow.commit(result_step_for(effect, result))
        return result

    async def status_for_chat(
        self, tenant_id: TenantId, conversation_id: ConversationId, *, number: int | None = None
    ) -> str:
        """Return the result of ``get_ticket_status``.

        It lists the customer's newest tickets, or the one with ``number`` if it is theirs.

        Raises:
            ConversationNotFound: there is no such conversation.
        """
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            tickets = await uow.tickets.of_customer(conversation.customer_id, number=number)
        summaries = [
            {"ticket": each.number, "subject": each.subject, "status": each.status}
            for each in tickets
        ]
        older = {"unlisted": "older tickets, if any"} if len(tickets) >= MAX_TICKETS_IN_CHAT else {}
        return as_result({"tickets": summaries} | older)

    async def change(
        self,
        tenant_id: TenantId,
        ticket_id: TicketId,
        changes: TicketChanges,
        *,
        actor: str,
        expected_version: int | None = None,
    ) -> Ticket:
        """Raises `TicketNotFound`, `VersionConflict`, `TicketClosed`, `BoardNotFound`,
        `MemberNotFound`, `BadText`."""
        async with self.uow(tenant_id) as uow:
            ticket = await uow.tickets.get(ticket_id)
            expect_version(ticket.version, expected_version)
            at = await uow.now()
            ticket.edit(
                subject=changes.subject, description=changes.description, actor=actor, at=at
            )
            if changes.priority is not None:
                sla = (await uow.tenants.get(tenant_id)).sla
                ticket.set_priority(changes.priority, actor=actor, sla=sla, at=at)
            if changes.board_id is not None:
                board = await uow.ticket_boards.get(changes.board_id)
                ticket.move_to_board(board.id, actor=actor, at=at)
            if changes.watchers is not None:
                for watcher in changes.watchers:
                    await uow.members.get(watcher)
                ticket.set_watchers(changes.watchers, actor=actor, at=at)
            if changes.checklist is not None:
                ticket.set_checklist(changes.checklist, actor=actor, at=at)
            await uow.commit()
        return ticket

    async def assign(
        self, tenant_id: TenantId, ticket_id: TicketId, assignee: UserId | None, *, actor: str
    ) -> Ticket:
        """Assign a ticket. The assignee becomes a participant of its conversation.

        Raises:
            TicketNotFound, MemberNotFound, TicketClosed: nothing is changed.
        """
        async with self.uow(tenant_id) as uow:
            ticket = await uow.tickets.get(ticket_id)
            if assignee is not None:
                await uow.members.get_assignable(assignee)
            ticket.assign(assignee, actor=actor, at=await uow.now())
            await _add_assignee_to_conversation(uow, ticket, actor=actor)
            await uow.commit()
        return ticket

    async def move(
        self,
        tenant_id: TenantId,
        ticket_id: TicketId,
        status: TicketStatus,
        *,
        actor: str,
        tell_customer: bool = True,
        expected_version: int | None = None,
    ) -> Ticket:
        """Change a ticket's status.

        A customer notified of the resolution can reopen it by replying.

        Raises:
            TicketNotFound, VersionConflict, IllegalTicketTransition: nothing is changed.
        """
        async with self.uow(tenant_id) as uow:
            ticket, conversation = await _lock_with_conversation(uow, ticket_id)
            expect_version(ticket.version, expected_version)
            notify_in = conversation if tell_customer else None
            await _change_status(uow, ticket, status, actor=actor, notify_in=notify_in)
            await uow.commit()
        return ticket

    async def drop(
        self,
        tenant_id: TenantId,
        ticket_id: TicketId,
        column: str,
        *,
        after: TicketId | None,
        actor: str,
        tell_customer: bool = True,
        expected_version: int | None = None,
    ) -> Ticket:
        """Move a ticket to a column of its board, right behind ``after`` or at the top.

        Raises:
            TicketNotFound, ColumnNotFound, VersionConflict, IllegalTicketTransition: nothing is
                changed.
        """
        async with self.uow(tenant_id) as uow:
            ticket, conversation = await _lock_with_conversation(uow, ticket_id)
            expect_version(ticket.version, expected_version)
            board = await uow.ticket_boards.get(ticket.board_id)
            status = board.status_in(column, ticket.status)
            notify_in = conversation if tell_customer else None
            await _change_status(uow, ticket, status, actor=actor, notify_in=notify_in)
            await uow.tickets.place(ticket, after=after)
            await uow.commit()
        return ticket

    async def comment(
        self, tenant_id: TenantId, ticket_id: TicketId, text: str, *, public: bool, actor: str
    ) -> Comment:
        """Add a comment. A public comment is also sent to the customer.

        Raises:
            TicketNotFound, TicketClosed, BadText: no comment is added.
            TicketHasNoConversation, RecipientOptedOut: the comment cannot be public.
        """
        async with self.uow(tenant_id) as uow:
            ticket, conversation = await _lock_with_conversation(uow, ticket_id)
            sla = (await uow.tenants.get(tenant_id)).sla
            new_comment = ticket.comment(
                text, public=public, author=actor, sla=sla, at=await uow.now()
            )
            if public:
                if conversation is None:
                    raise TicketHasNoConversation
                await notify(uow, conversation, new_comment.text, author=actor)
            await uow.tickets.comment(ticket, new_comment)
            await uow.commit()
        return new_comment

    async def handle(self, claim: Claim) -> None:
        """Fire a ticket's due timers and schedule the next (``ticket.clock``).

        Raises:
            ClaimLost: another worker took over the task.
        """
        async with self.uow(claim.tenant_id) as uow:
            ticket = await uow.tickets.find(TicketId(UUID(claim.key)))
            if ticket is not None:
                sla = (await uow.tenants.get(claim.tenant_id)).sla
                ticket.tick(sla=sla, at=await uow.now())
                if ticket.next_at is not None:
                    await uow.tx.enqueue(clock_task(ticket.id, ticket.next_at))
            await uow.commit_task(claim)


async def _add_assignee_to_conversation(uow: UnitOfWork, ticket: Ticket, *, actor: str) -> None:
    """Make the assignee a participant, so that they can see the ticket's conversation."""
    if ticket.assignee is not None and ticket.links.conversation_id is not None:
        await ensure_participant(uow, ticket.links.conversation_id, [ticket.assignee], actor=actor)


async def _lock_with_conversation(
    uow: UnitOfWork, ticket_id: TicketId
) -> tuple[Ticket, Conversation | None]:
    """Lock and return a ticket and its conversation. The conversation is locked first."""
    conversation_id = await uow.tickets.conversation_of(ticket_id)
    conversation = None
    if conversation_id is not None:
        conversation = await uow.conversations.find(conversation_id)
    ticket = await uow.tickets.get(ticket_id)
    if ticket.links.conversation_id != (conversation and conversation.id):
        raise VersionConflict  # its customer was merged concurrently
    return ticket, conversation


async def _change_status(
    uow: UnitOfWork,
    ticket: Ticket,
    status: TicketStatus,
    *,
    actor: str,
    notify_in: Conversation | None,
) -> None:
    """Change the status. A resolution is announced in ``notify_in``, if given."""
    tenant = await uow.tenants.get(ticket.tenant_id)
    at = await uow.now()
    was_resolved = ticket.status is TicketStatus.RESOLVED
    is_newly_resolved = status is TicketStatus.RESOLVED and not was_resolved
    ticket.move(status, actor=actor, sla=tenant.sla, at=at)
    if (
        notify_in is None
        or not is_newly_resolved
        or not (await uow.customers.get(notify_in.customer_id)).accepts_notifications
    ):
        return
    # The subject was written for staff, perhaps by the AI. Omit it if it holds a claim that the
    # reply check would require evidence for.
    is_plain = not any(find_claims(ticket.subject, currency=tenant.currency))
    subject = ticket.subject if is_plain else ""
    line = resolved_line(await language_for(uow, notify_in), ticket.number, subject)
    await notify(uow, notify_in, line, author=actor)
    notify_in.await_objection(until=at + tenant.service.reopen_within)
