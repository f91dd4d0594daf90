"""Returning a conversation to the AI: manually, after a timeout, or when staff resolve it."""

from datetime import datetime
from zoneinfo import ZoneInfo

from commerce_agent.application.tasks.turns import turn_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation


async def return_conversation(
    uow: UnitOfWork, conversation: Conversation, *, actor: str, at: datetime
) -> None:
    """Return a conversation to the AI, with a note on the period that staff handled.

    Pending messages get a turn at once.

    Raises:
        NotOwnedByPerson: the AI has it already.
    """
    tenant = await uow.tenants.get(conversation.tenant_id)
    note = _return_note(conversation, actor=actor, at=at, zone=ZoneInfo(tenant.timezone))
    conversation.return_to_ai(actor=actor, at=at, note=note)
    if await uow.messages.first_waiting_since(conversation.id) is not None:
        await uow.tx.enqueue(turn_task(conversation.id))


async def schedule_return_to_ai(
    uow: UnitOfWork, conversation: Conversation, *, at: datetime
) -> None:
    """Restart the timer for the return to the AI, after staff activity."""
    pause = (await uow.tenants.get(conversation.tenant_id)).service.ai_returns_after
    conversation.ai_returns_at = None if pause is None else at + pause


def _return_note(conversation: Conversation, *, actor: str, at: datetime, zone: ZoneInfo) -> str:
    since = conversation.owner_since
    span = f"from {since.astimezone(zone):%d %b %H:%M} to " if since else "until "
    return (
        f"The shop's staff had this conversation {span}{at.astimezone(zone):%d %b %H:%M}"
        f" ({conversation.owner_reason}), then {actor} gave it back to you. What they agreed with"
        " the customer holds."
    )
