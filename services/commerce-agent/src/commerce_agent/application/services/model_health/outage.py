"""Pausing chats during a model's outage, and returning them to the AI afterwards."""

from datetime import timedelta
from typing import Final

from commerce_agent.application.ports.conversations.message_store import MessageResolution
from commerce_agent.application.ports.turns.shop_agent import AgentMisconfigured
from commerce_agent.application.ports.turns.store import TurnOutcome
from commerce_agent.application.services.conversations.hand_over import (
    announce_staff,
    hand_over_to_staff,
    return_conversation,
)
from commerce_agent.application.services.tickets.opening import open_ticket
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.conversations.ownership import HandOver
from commerce_agent.domain.entities.model_health import (
    FAILURE_TICKET,
    FAULTS_BY_CODE,
    OUTAGE_TICKET,
)
from commerce_agent.domain.entities.ticket import PLATFORM, TicketDraft
from commerce_agent.domain.value_objects.ticket_status import TicketPriority, TicketStatus
from commerce_agent.domain.value_objects.ticket_texts import SystemText
from shared.health.problems import ModelFault, ModelRole

MAX_WAIT_FOR_MODEL: Final = timedelta(hours=23)
"""After a longer silence only staff reply. The Cloud API's window for free text is 24 hours."""


async def leave_to_staff(
    uow: UnitOfWork, conversation: Conversation, error: AgentMisconfigured
) -> None:
    """Pause a chat for an outage of the shop's model, or hand it over if the cause may be its own.

    The caller commits.
    """
    now = await uow.now()
    is_new_incident = conversation.delay(cause=error.cause, at=now)
    fault = FAULTS_BY_CODE.get(error.cause)
    if fault is None:
        handover = HandOver(reason=error.cause, summary=error.detail)
        await hand_over_to_staff(uow, conversation, handover)
        await open_model_ticket(uow, FAILURE_TICKET, error, occasion=str(now.date()))
        return

    conversation.pause_for_model(cause=error.cause, at=now)
    await announce_staff(uow, conversation, is_repeat=not is_new_incident)
    await record_outage(uow, fault, error)


async def hand_over_or_pause(
    uow: UnitOfWork, conversation: Conversation, handover: HandOver
) -> None:
    """Hand a chat over, or pause it if the reason is a model's outage. The caller commits."""
    is_delayed = handover.reason == conversation.trouble
    health = await uow.model_health.get(ModelRole.CHAT) if is_delayed else None
    if health is None or not health.is_outage:
        await hand_over_to_staff(uow, conversation, handover)
        return

    conversation.pause_for_model(cause=handover.reason, at=await uow.now())
    await announce_staff(uow, conversation)


async def suspect_model(uow: UnitOfWork, role: ModelRole, *, has_fallback: bool) -> None:
    """Have a model probed that did not answer. The caller commits."""
    health = await uow.model_health.get(role)
    health.suspect(at=await uow.now(), has_fallback=has_fallback)
    await uow.model_health.save(health)


async def record_outage(uow: UnitOfWork, fault: ModelFault, error: AgentMisconfigured) -> None:
    """Mark the chat model as failing, which alerts the owner. The caller commits."""
    now = await uow.now()
    health = await uow.model_health.get(ModelRole.CHAT)
    is_new = not health.is_outage
    health.fail(fault, is_outage=True, at=now)
    await uow.model_health.save(health)
    if fault in (ModelFault.BUDGET_SPENT, ModelFault.CAP_REACHED):  # no provider has a message
        return

    occasion = str(health.failing_since)
    await open_model_ticket(uow, OUTAGE_TICKET, error, occasion=occasion, reopens=is_new)


async def open_model_ticket(
    uow: UnitOfWork, text: str, error: AgentMisconfigured, *, occasion: str, reopens: bool = False
) -> None:
    """Open one ticket per model, cause and occasion. A linked customer would be told of it."""
    tenant = await uow.tenants.get(uow.tx.tenant_id)
    name = tenant.llm_config_name
    health = await uow.model_health.get(ModelRole.CHAT)
    model = health.description.model or name  # the console makes up a configuration's name
    draft = TicketDraft.of_system(
        SystemText(text, {"model": model, "detail": f"{error.detail}\nCode: {error.cause}"}),
        priority=TicketPriority.URGENT,
        source_key=f"model {name} {error.cause} {occasion}",
    )
    ticket = await open_ticket(uow, draft, opened_by=PLATFORM)
    if reopens and ticket.status is TicketStatus.RESOLVED:
        ticket.move(TicketStatus.OPEN, actor=PLATFORM, sla=tenant.sla, at=await uow.now())


async def return_after_outage(uow: UnitOfWork, conversation: Conversation) -> None:
    """Return a chat to the AI, which answers what waits unless that is too old.

    The caller commits.
    """
    now = await uow.now()
    tenant = await uow.tenants.get(conversation.tenant_id)
    max_wait = MAX_WAIT_FOR_MODEL
    if tenant.restore is not None:  # the old server may have answered what came before
        max_wait = min(max_wait, now - tenant.restore.restored_at)

    if await uow.messages.last_customer_message_at(conversation.id, within=max_wait):
        since = conversation.owner_since or now
        await uow.model_health.reopen_messages(conversation.id, since=since)
    else:
        await uow.messages.settle(conversation.id, MessageResolution.RECOVERED)
        await uow.turns.end_open(conversation.id, TurnOutcome.NOTHING_LEFT)
        conversation.keep_waiting_for_staff()

    incident_since = conversation.incident_since
    oldest = await uow.messages.first_waiting_since(conversation.id)
    conversation.count_unanswered_from(oldest)
    await return_conversation(uow, conversation, actor=PLATFORM, at=now)
    conversation.settle(oldest_waiting=oldest)
    if oldest is not None:  # only a reply ends the incident, so a relapse repeats no notice
        conversation.continue_incident(incident_since)
