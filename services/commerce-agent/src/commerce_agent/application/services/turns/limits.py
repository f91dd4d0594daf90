"""Limits on a turn's duration, and the conditions that hand a conversation to staff."""

from dataclasses import dataclass
from datetime import timedelta

from commerce_agent.application.ports.turns.shop_agent import AgentMisconfigured
from commerce_agent.application.ports.turns.store import TurnSnapshot
from commerce_agent.application.services.conversations.hand_over import hand_over_to_staff
from commerce_agent.application.services.tickets.opening import open_ticket
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation, HandOver
from commerce_agent.domain.entities.ticket import PLATFORM, TicketDraft
from commerce_agent.domain.services.turn_rules import MAX_MESSAGE_AGE, MAX_REPLIES_PER_WINDOW
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from commerce_agent.domain.value_objects.ticket_texts import SystemText
from llm_worker.domain.entities.llm_budget import LLMBudgetSpent


@dataclass(frozen=True, slots=True, kw_only=True)
class TurnLimits:
    """Time and rate limits of turns."""

    lease: timedelta = timedelta(seconds=30)
    deadline: timedelta = timedelta(seconds=90)
    turns_per_hour: int = 60

    def hand_over_reason(self, conversation: Conversation, scene: TurnSnapshot) -> HandOver | None:
        """Return the reason to hand over to staff instead of answering, if there is one."""
        since = conversation.first_unanswered_at
        if since is not None and scene.now - since > MAX_MESSAGE_AGE:
            return HandOver(
                reason=conversation.trouble or "too_old",
                summary="The customer has been waiting for more than two hours.",
            )
        if scene.recent_replies >= MAX_REPLIES_PER_WINDOW:
            return HandOver(
                reason="too_many_replies",
                summary="Many replies in a few minutes: perhaps a machine is writing.",
            )
        if scene.open_turn is not None:  # a turn in progress may finish
            return None
        if scene.recent_turns >= self.turns_per_hour:
            return HandOver(
                reason="too_many_turns",
                summary=f"This customer has used up {self.turns_per_hour} answers within an hour.",
            )
        if scene.is_over_budget:
            return HandOver(
                reason=LLMBudgetSpent.code,
                summary="The shop's budget for models is spent until tomorrow.",
            )
        return None


async def hand_over_for_model(
    uow: UnitOfWork, conversation: Conversation, error: AgentMisconfigured
) -> None:
    """Hand over with the cause, and open one ticket per shop, model, cause and day.

    The ticket is linked to no customer, who would otherwise be told of it. The caller commits.
    """
    now = await uow.now()
    conversation.delay(cause=error.cause, at=now)
    await hand_over_to_staff(uow, conversation, HandOver(reason=error.cause, summary=error.detail))
    name = (await uow.tenants.get(conversation.tenant_id)).llm_config_name
    ticket = TicketDraft.of_system(
        SystemText(
            "model_failing", {"model": name, "detail": f"{error.detail}\nCode: {error.cause}"}
        ),
        priority=TicketPriority.URGENT,
        source_key=f"model {name} {error.cause} {now.date()}",
    )
    await open_ticket(uow, ticket, opened_by=PLATFORM)
