"""Seeing to tickets: what staff, the AI and time do with them."""

from dataclasses import dataclass, replace
from typing import Final
from uuid import UUID

from commerce_agent.application.agent_tools.context import as_result
from commerce_agent.application.ports.shop_agent import EffectKey, ToolResultStep
from commerce_agent.application.services.conversations.hand_over import language_for
from commerce_agent.application.services.conversations.participants import ensure_participant
from commerce_agent.application.services.notifications.send import notify
from commerce_agent.application.services.tickets.opening import complete_links, open_ticket
from commerce_agent.application.tasks.tickets import clock_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.ticket import (
    ChecklistItem,
    Comment,
    Ticket,
    TicketDraft,
    TicketLinks,
)
from commerce_agent.domain.services.customer_texts.system import resolved_line
from commerce_agent.domain.services.guardrails.reply_check import find_claims
from commerce_agent.domain.services.optimistic_lock import VersionConflict, expect_version
from commerce_agent.domain.value_objects.ids import BoardId, TicketId, UserId
from commerce_agent.domain.value_objects.ticket_status import TicketPriority, TicketStatus
from shared.kernel.errors import Conflict
from shared.kernel.ids import ConversationId, TenantId
from shared.messaging.port import Claim

AI: Final = "ai"
"""The actor of what the AI does in a chat."""


class TicketHasNoConversation(Conflict):
    """This ticket belongs to no conversation: there is nobody to tell."""

    code = "ticket_without_conversation"
    message = "This ticket belongs to no conversation: there is nobody to tell."


@dataclass(frozen=True, slots=True, kw_only=True)
class TicketChanges:
    """What is to be different; ``None`` leaves a field as it is."""

    subject: str | None = None
    description: str | None = None
    priority: TicketPriority | None = None
    board_id: BoardId | None = None
    watchers: tuple[UserId, ...] | None = None
    checklist: tuple[ChecklistItem, ...] | None = None


@dataclass(frozen=True, slots=True)
class TicketService:
    """Each verb is one transaction; ``actor`` names the person or key that acts. Where a customer
    is told something the conversation is locked before the ticket."""

    uow: UnitOfWorkFactory

    async def open(self, tenant_id: TenantId, draft: TicketDraft, *, actor: str) -> Ticket:
        """A conversation's customer is the ticket's. Raises, by kind, that something which it names
        does not exist."""
        async with self.uow(tenant_id) as uow:
            draft = replace(draft, links=await complete_links(uow, draft.links))
            if draft.board_id is not None:
                await uow.ticket_boards.get(draft.board_id)
            if draft.assignee is not None:
                await uow.members.working(draft.assignee)
            ticket = await open_ticket(uow, draft, opened_by=actor)
            await _include(uow, ticket, actor=actor)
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
        """The AI opens one for the customer it talks with.

        Returns:
            The tool's result, ``{"ticket": 12, "status": "open"}``; for an effect that has happened
            before, what it returned then.

        Raises:
            ConversationNotFound, BadText: nothing was opened.
            Fenced: the effect's worker has lost the conversation.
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
            await uow.commit(
                None if effect is None else ToolResultStep(request=effect.request, result=result)
            )
        return result

    async def told_in_chat(
        self, tenant_id: TenantId, conversation_id: ConversationId, *, number: int | None = None
    ) -> str:
        """What ``get_ticket_status`` tells the model: the newest tickets of the customer who
        writes, or the one with this number if it is theirs.

        Raises:
            ConversationNotFound: there is nobody to tell.
        """
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            theirs = await uow.tickets.of_customer(conversation.customer_id, number=number)
        told = [
            {"ticket": each.number, "subject": each.subject, "status": each.status}
            for each in theirs
        ]
        return as_result({"tickets": told})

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
                ticket.press(changes.priority, actor=actor, sla=sla, at=at)
            if changes.board_id is not None:
                board = await uow.ticket_boards.get(changes.board_id)
                ticket.put_on(board.id, actor=actor, at=at)
            if changes.watchers is not None:
                for watcher in changes.watchers:
                    await uow.members.get(watcher)
                ticket.watch(changes.watchers, actor=actor, at=at)
            if changes.checklist is not None:
                ticket.check(changes.checklist, actor=actor, at=at)
            await uow.commit()
        return ticket

    async def assign(
        self, tenant_id: TenantId, ticket_id: TicketId, assignee: UserId | None, *, actor: str
    ) -> Ticket:
        """Whoever sees to it takes part in its conversation.

        Raises:
            TicketNotFound, MemberNotFound, TicketClosed: nothing has changed then.
        """
        async with self.uow(tenant_id) as uow:
            ticket = await uow.tickets.get(ticket_id)
            if assignee is not None:
                await uow.members.working(assignee)
            ticket.assign(assignee, actor=actor, at=await uow.now())
            await _include(uow, ticket, actor=actor)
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
        """Give it another status. Who is told that it is resolved may object by writing.

        Raises:
            TicketNotFound, VersionConflict, IllegalTicketTransition: nothing has changed then.
        """
        async with self.uow(tenant_id) as uow:
            ticket, conversation = await _with_conversation(uow, ticket_id)
            expect_version(ticket.version, expected_version)
            tell = conversation if tell_customer else None
            await _move(uow, ticket, status, actor=actor, tell=tell)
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
        """Put it into a column of its board, right behind another ticket or on top.

        Raises:
            TicketNotFound, ColumnNotFound, VersionConflict, IllegalTicketTransition: nothing has
                changed then.
        """
        async with self.uow(tenant_id) as uow:
            ticket, conversation = await _with_conversation(uow, ticket_id)
            expect_version(ticket.version, expected_version)
            board = await uow.ticket_boards.get(ticket.board_id)
            status = board.status_in(column, ticket.status)
            tell = conversation if tell_customer else None
            await _move(uow, ticket, status, actor=actor, tell=tell)
            await uow.tickets.place(ticket, after=after)
            await uow.commit()
        return ticket

    async def comment(
        self, tenant_id: TenantId, ticket_id: TicketId, text: str, *, public: bool, actor: str
    ) -> Comment:
        """Say something about it; what is public is sent to the customer.

        Raises:
            TicketNotFound, TicketClosed, BadText: nothing was said.
            TicketHasNoConversation, RecipientOptedOut: it cannot be public.
        """
        async with self.uow(tenant_id) as uow:
            ticket, conversation = await _with_conversation(uow, ticket_id)
            sla = (await uow.tenants.get(tenant_id)).sla
            said = ticket.comment(text, public=public, author=actor, sla=sla, at=await uow.now())
            if public:
                if conversation is None:
                    raise TicketHasNoConversation
                await notify(uow, conversation, said.text, author=actor)
            await uow.tickets.comment(ticket, said)
            await uow.commit()
        return said

    async def handle(self, claim: Claim) -> None:
        """Do ``ticket.clock``: see what time has brought.

        Raises:
            ClaimLost: somebody else did.
        """
        async with self.uow(claim.tenant_id) as uow:
            ticket = await uow.tickets.find(TicketId(UUID(claim.key)))
            if ticket is not None:
                sla = (await uow.tenants.get(claim.tenant_id)).sla
                ticket.tick(sla=sla, at=await uow.now())
                if ticket.next_at is not None:
                    await uow.tx.enqueue(clock_task(ticket))
            uow.tx.finish_with_commit(claim)
            await uow.commit()


async def _include(uow: UnitOfWork, ticket: Ticket, *, actor: str) -> None:
    """Who has a ticket has to see what it is about."""
    if ticket.assignee is not None and ticket.links.conversation_id is not None:
        await ensure_participant(uow, ticket.links.conversation_id, [ticket.assignee], actor=actor)


async def _with_conversation(
    uow: UnitOfWork, ticket_id: TicketId
) -> tuple[Ticket, Conversation | None]:
    """Both locked, the conversation first."""
    conversation_id = await uow.tickets.conversation_of(ticket_id)
    conversation = None
    if conversation_id is not None:
        conversation = await uow.conversations.find(conversation_id)
    ticket = await uow.tickets.get(ticket_id)
    if ticket.links.conversation_id != (conversation and conversation.id):
        raise VersionConflict  # two customers were made one
    return ticket, conversation


async def _move(
    uow: UnitOfWork, ticket: Ticket, status: TicketStatus, *, actor: str, tell: Conversation | None
) -> None:
    """``tell``: whose customer hears that it is resolved, and may object."""
    tenant = await uow.tenants.get(ticket.tenant_id)
    at = await uow.now()
    is_news = status is TicketStatus.RESOLVED is not ticket.status
    ticket.move(status, actor=actor, sla=tenant.sla, at=at)
    if tell is None or not is_news or not (await uow.customers.get(tell.customer_id)).may_be_told:
        return
    # written for staff, perhaps by the AI: what a reply would have to prove, no notice repeats
    is_plain = not any(find_claims(ticket.subject, currency=tenant.currency))
    subject = ticket.subject if is_plain else ""
    line = resolved_line(await language_for(uow, tell), ticket.number, subject)
    await notify(uow, tell, line, author=actor)
    tell.objects_until = at + tenant.service.reopen_within
