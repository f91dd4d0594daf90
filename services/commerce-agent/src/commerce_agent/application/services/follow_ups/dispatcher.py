"""Decides what becomes of a due follow-up: it is queued, postponed or skipped."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final
from uuid import UUID

from commerce_agent.application.ports.conversations.change_notifier import ChangeNotifier
from commerce_agent.application.services.follow_ups.sending import queue_follow_up
from commerce_agent.application.services.follow_ups.stock_requests import is_in_stock
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.follow_up import FollowUp, FollowUpState, SkipReason
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.quiet_hours import after_quiet_hours
from commerce_agent.domain.value_objects.follow_up_rules import FollowUpKind
from commerce_agent.domain.value_objects.ids import FollowUpId
from commerce_agent.domain.value_objects.service_window import WindowClosed
from shared.messaging.port import Claim

_MAX_LATENESS: Final = timedelta(hours=24)
"""After a longer outage the message would be out of place."""


@dataclass(frozen=True, slots=True)
class FollowUpDispatcher:
    """Handles ``follow_up.due``."""

    uow: UnitOfWorkFactory
    announcements: ChangeNotifier

    async def handle(self, claim: Claim) -> None:
        """Advance the follow-up and finish the task in one transaction.

        Raises:
            ClaimLost: another worker took over the task.
        """
        async with self.uow(claim.tenant_id) as uow:
            found = await _lock_if_open(uow, claim)
            if found is not None:
                await _advance(uow, *found)
            uow.tx.finish_with_commit(claim)
            await uow.commit()
        if found is not None:
            await self.announcements.conversation_changed(claim.tenant_id, found[0].id)

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Skip the follow-up, so that the sweep does not enqueue it forever."""
        if found := await _lock_if_open(uow, claim):
            found[1].skip(SkipReason.ERROR, at=await uow.now())


async def _lock_if_open(uow: UnitOfWork, claim: Claim) -> tuple[Conversation, FollowUp] | None:
    follow_up_id = FollowUpId(UUID(claim.key))
    conversation_id = await uow.follow_ups.find_conversation(follow_up_id)
    conversation = await uow.conversations.find(conversation_id) if conversation_id else None
    if conversation is None:  # erased, or merged: the sweep then finds the follow-up again
        return None
    follow_up = await uow.follow_ups.get(follow_up_id)
    return (conversation, follow_up) if follow_up.state.is_open else None


async def _advance(uow: UnitOfWork, conversation: Conversation, follow_up: FollowUp) -> None:
    tenant, at = await uow.tenants.get(follow_up.tenant_id), await uow.now()
    if follow_up.state is FollowUpState.WAITING:
        await _check_stock(uow, tenant, follow_up, at)
    elif follow_up.due_at > at:
        return
    elif (obstacle := await uow.follow_ups.find_obstacle(follow_up)) is SkipReason.SOLD_OUT:
        follow_up.wait_for_stock(at=at)
    elif obstacle is not None:
        follow_up.skip(obstacle, at=at)
    elif at - follow_up.due_at > _MAX_LATENESS:
        follow_up.skip(SkipReason.TOO_LATE, at=at)
    elif (earliest := await _earliest_time(uow, tenant, follow_up, at)) > at:
        follow_up.postpone(earliest, at=at)
    else:
        try:
            await queue_follow_up(uow, conversation, follow_up, at=at)
        except WindowClosed:
            follow_up.skip(SkipReason.WINDOW_CLOSED, at=at)


async def _check_stock(uow: UnitOfWork, tenant: Tenant, follow_up: FollowUp, at: datetime) -> None:
    assert follow_up.product_id is not None
    if follow_up.due_at <= at:
        follow_up.skip(SkipReason.EXPIRED, at=at)
    elif is_in_stock(await uow.products.get(follow_up.product_id), follow_up.variant_id):
        follow_up.schedule(tenant.follow_ups[follow_up.kind].delay, at=at)


async def _earliest_time(
    uow: UnitOfWork, tenant: Tenant, follow_up: FollowUp, at: datetime
) -> datetime:
    """Wait for the end of quiet hours. A basket's delay restarts with each customer message."""
    if follow_up.kind is FollowUpKind.ABANDONED_BASKET and (
        written_at := await uow.follow_ups.last_customer_message_at(follow_up.conversation_id)
    ):
        at = max(at, written_at + tenant.follow_ups[follow_up.kind].delay)
    return after_quiet_hours(tenant, at)
