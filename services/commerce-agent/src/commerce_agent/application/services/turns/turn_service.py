"""The turn engine: one reply at a time to all of a customer's unanswered messages.

A worker takes the conversation's lease, loads the turn, runs the agent with no transaction open,
and commits the reply if nothing has changed meanwhile. Every write is fenced by the lease's epoch.
If the worker dies, the next one resumes from the journal.
"""

import random
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Final
from uuid import UUID

from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.ports.turns.shop_agent import Fenced, ShopAgent
from commerce_agent.application.ports.turns.store import PromptCache
from commerce_agent.application.services.conversations.hand_over import hand_over_to_staff
from commerce_agent.application.services.turns.context import TurnContext
from commerce_agent.application.services.turns.context_loader import (
    ConversationTaken,
    TurnContextLoader,
)
from commerce_agent.application.services.turns.lease import HeldLease, LeaseKeeper
from commerce_agent.application.services.turns.limits import TurnLimits
from commerce_agent.application.services.turns.runner import TurnRun
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversations.ownership import HandOver
from commerce_agent.domain.repositories.conversation_repository import Lease
from commerce_agent.domain.value_objects.conversation_state import Owner
from shared.kernel.ids import ConversationId, new_id
from shared.kernel.tasks import Claim
from shared.messaging.port import Postpone

_LEASE_RETRY_DELAY: Final = timedelta(seconds=1)
"""Minimum delay before retrying a conversation that another worker holds."""


@dataclass(frozen=True, slots=True, kw_only=True)
class TurnService:
    """Runs the AI's turns (``conversation.turn``)."""

    uow: UnitOfWorkFactory
    agent: ShopAgent
    announcements: ChangeNotifier
    prompts: PromptCache
    leases: LeaseKeeper
    limits: TurnLimits = field(default_factory=TurnLimits)
    rng: random.Random = field(default_factory=random.Random)
    new_worker: Callable[[], UUID] = new_id
    awaits_transcripts: bool = False
    """True if a turn waits for transcripts even if the shop's model takes no audio."""
    public_url: str = ""
    """The gateway's address, for links to a shop's public catalogue."""

    async def uncache(self, claim: Claim) -> None:
        """Remove a deleted conversation's history from the cache (``conversation.uncache``)."""
        await self.prompts.delete(claim.tenant_id, ConversationId(UUID(claim.key)))
        async with self.uow(claim.tenant_id) as uow:
            await uow.commit_task(claim)

    async def handle(self, claim: Claim) -> None:
        """Answer one conversation.

        Raises:
            ClaimLost: another worker took over the task.
            Postpone: another worker holds the conversation, or no model can answer now.
        """
        reader = TurnContextLoader(
            uow=self.uow,
            prompts=self.prompts,
            limits=self.limits,
            claim=claim,
            awaits_transcripts=self.awaits_transcripts,
            public_url=self.public_url,
        )
        try:
            taken = await reader.take(self.new_worker())
        except ConversationTaken as error:
            raise Postpone(self._retry_delay()) from error
        if taken is not None:
            await self._run_under_lease(claim, reader, *taken)
        conversation_id = ConversationId(UUID(claim.key))
        await self.announcements.conversation_changed(claim.tenant_id, conversation_id)

    async def _run_under_lease(
        self, claim: Claim, reader: TurnContextLoader, lease: Lease, context: TurnContext
    ) -> None:
        async with self.leases.hold(claim.tenant_id, lease, deadline=self.limits.deadline) as held:
            try:
                await self._run(claim, reader, held).answer(context)
            except Fenced as error:  # the task, if still ours, is retried soon
                raise Postpone(self._retry_delay()) from error

    def _run(self, claim: Claim, reader: TurnContextLoader, held: HeldLease) -> TurnRun:
        return TurnRun(
            uow=self.uow,
            agent=self.agent,
            announcements=self.announcements,
            reader=reader,
            rng=self.rng,
            claim=claim,
            held=held,
        )

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Hand a conversation to staff because its turn failed too often; the caller commits."""
        conversation = await uow.conversations.find(ConversationId(UUID(claim.key)))
        if conversation is not None and conversation.owner is Owner.AI:
            await hand_over_to_staff(
                uow, conversation, HandOver(reason=code, summary="The AI could not answer.")
            )

    def _retry_delay(self) -> timedelta:
        return _LEASE_RETRY_DELAY * self.rng.uniform(1, 2)
