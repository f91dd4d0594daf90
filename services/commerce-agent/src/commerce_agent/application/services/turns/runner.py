"""Runs one turn, from taking the conversation's lease to releasing it."""

import random
from collections.abc import Sequence
from dataclasses import dataclass

import structlog
from structlog.contextvars import bound_contextvars

from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.ports.conversations.send_store import MessagePart, SendKind
from commerce_agent.application.ports.turns.shop_agent import (
    AgentMisconfigured,
    AgentOutcome,
    AgentUnavailable,
    Draft,
    Fenced,
    JournalStep,
    ModelResponseStep,
    ShopAgent,
    Silence,
    Turn,
)
from commerce_agent.application.services.conversations.hand_over import language_for
from commerce_agent.application.services.model_health.outage import leave_to_staff, suspect_model
from commerce_agent.application.services.notifications.confirmations import announce_placed
from commerce_agent.application.services.payments.proof_filing import acknowledge_proofs
from commerce_agent.application.services.turns.commit import commit_reply, commit_silence
from commerce_agent.application.services.turns.context import TurnContext
from commerce_agent.application.services.turns.context_loader import TurnContextLoader
from commerce_agent.application.services.turns.journal import TurnJournal, lock_and_check_lease
from commerce_agent.application.services.turns.lease import HeldLease, TurnDeadlineExceeded
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.repositories.conversation_repository import Lease
from commerce_agent.domain.services.customer_texts.system import please_wait_line
from commerce_agent.domain.services.turn_rules import model_retry_delay
from commerce_agent.domain.value_objects.conversation_state import Owner
from commerce_agent.domain.value_objects.ids import ReplyId
from shared.health.problems import ModelRole
from shared.kernel.ids import TenantId, new_id
from shared.kernel.tasks import Claim
from shared.messaging.port import Postpone

log = structlog.get_logger()


@dataclass(slots=True)
class TurnRun:
    """One worker's run of one claimed turn."""

    uow: UnitOfWorkFactory
    agent: ShopAgent
    announcements: ChangeNotifier
    reader: TurnContextLoader
    rng: random.Random
    claim: Claim
    held: HeldLease

    @property
    def tenant_id(self) -> TenantId:
        return self.claim.tenant_id

    @property
    def lease(self) -> Lease:
        return self.held.lease

    async def answer(self, first: TurnContext) -> None:
        """Run the agent and commit its reply; reload and repeat if the conversation changed.

        Raises:
            Fenced: another worker holds the conversation.
            ClaimLost: another worker took over the task.
            Postpone: no model can answer now.
        """
        context: TurnContext | None = first
        while context is not None:
            rejected: Draft | None = None
            try:
                outcome = await self._run_agent(context)
            except Fenced:
                pass  # reloading shows whether the lease or only the owner changed
            except AgentUnavailable as error:
                await self._defer(error)
                return
            else:
                if isinstance(outcome, Draft):
                    if await self._commit(context, outcome):
                        return
                    rejected = outcome
                elif isinstance(outcome, Silence) and await self._stay_silent(context, outcome):
                    return
            context = await self.reader.reload(self.lease, rejected=rejected, left=self.held.left)
        self.held.given_back = True

    async def _run_agent(self, context: TurnContext) -> AgentOutcome:
        journal = TurnJournal(
            uow=self.uow,
            tenant_id=self.tenant_id,
            turn_id=context.turn_id,
            lease=self.lease,
            owner_epoch=context.owner_epoch,
            entries=context.entries,
            next_step=context.next_step,
        )
        with bound_contextvars(**self._ids(context)):
            try:
                outcome = await self.held.run(self.agent.run(context.turn, journal))
            except TurnDeadlineExceeded as error:
                raise AgentUnavailable(cause="turn_deadline") from error
        for role in _replaced_models(context.turn, journal.steps):
            await self._suspect(role)
        return outcome

    async def _suspect(self, role: ModelRole) -> None:
        async with self.uow(self.tenant_id) as uow:
            await suspect_model(uow, role, has_fallback=True)
            await uow.commit()

    async def _commit(self, context: TurnContext, draft: Draft) -> bool:
        async with self.uow(self.tenant_id) as uow:
            committed = await commit_reply(uow, context, draft, lease=self.lease, claim=self.claim)
        if committed:
            self.held.given_back = True
            log.info(
                "turn_ended", fault=draft.fault, discards=context.discards, **self._ids(context)
            )
        return committed

    async def _stay_silent(self, context: TurnContext, silence: Silence) -> bool:
        async with self.uow(self.tenant_id) as uow:
            committed = await commit_silence(
                uow, context, silence, lease=self.lease, claim=self.claim
            )
        if committed:
            self.held.given_back = True
            log.info("turn_silent", **self._ids(context))
        return committed

    def _ids(self, context: TurnContext) -> dict[str, str]:
        return {**self._conversation_ids(), "turn_id": str(context.turn_id)}

    def _conversation_ids(self) -> dict[str, str]:
        return {
            "tenant_id": str(self.tenant_id),
            "conversation_id": str(self.lease.conversation_id),
        }

    async def _defer(self, error: AgentUnavailable) -> None:
        """Wait for a model, or leave the chat to staff where waiting cannot help.

        The customer gets one holding line per outage, and staff see the cause.
        """
        cause = str(error.data.get("cause", error.code))
        async with self.uow(self.tenant_id) as uow:
            conversation = await lock_and_check_lease(uow, self.lease)
            if conversation.owner is not Owner.AI:
                await self.reader.close(uow, self.lease)
                self.held.given_back = True
                return
            is_first_failure = conversation.incident_since is None
            if isinstance(error, AgentMisconfigured) and not (error.may_pass and is_first_failure):
                await leave_to_staff(uow, conversation, error)
                await self.reader.close(uow, self.lease)
                self.held.given_back = True
                log.warning("turn_handed_over", cause=cause, **self._conversation_ids())
                return
            now = await uow.now()
            is_new_incident = conversation.delay(cause=cause, at=now)
            await _send_confirmations(uow, conversation, asks_to_wait=is_new_incident)
            await suspect_model(uow, ModelRole.CHAT, has_fallback=False)
            since = conversation.incident_since or now
            await uow.conversations.release_lease(self.lease)
            await uow.commit()
        self.held.given_back = True
        log.warning("turn_deferred", cause=cause, **self._conversation_ids())
        await self.announcements.conversation_changed(self.tenant_id, self.lease.conversation_id)
        raise Postpone(
            model_retry_delay(incident_since=since, now=now, asked=error.retry_after, rng=self.rng)
        )


def _replaced_models(turn: Turn, steps: Sequence[JournalStep]) -> set[ModelRole]:
    """Return the roles in which another model answered than the one that the shop chose."""
    chosen = {ModelRole.CHAT: turn.llm_config_name, ModelRole.CHECKING: turn.shop.checking_model}
    replaced = set()
    for step in steps:
        if isinstance(step, ModelResponseStep) and step.config_name:
            role = ModelRole.CHECKING if step.is_check else ModelRole.CHAT
            if chosen[role] and chosen[role] != step.config_name:
                replaced.add(role)
    return replaced


async def _send_confirmations(
    uow: UnitOfWork, conversation: Conversation, *, asks_to_wait: bool
) -> None:
    """Confirm an order or a proof whose reply has to wait, in one message with the holding line."""
    language = await language_for(uow, conversation)
    line = please_wait_line(language) if asks_to_wait else ""
    if await announce_placed(uow, conversation, language, then=line):
        line = ""
    if not await acknowledge_proofs(uow, conversation, language, then=line) and line:
        parts = [MessagePart(body=line)]
        await uow.sends.add(conversation, parts, kind=SendKind.HOLDING, reply_id=ReplyId(new_id()))
