"""The check of a shop's model (``model.check``), which also finds that it works again."""

from contextlib import suppress
from dataclasses import dataclass, replace

from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.ports.model_health import ProbeResult, ShopModels
from commerce_agent.application.services.conversations.readings import (
    retry_failed_readings,
)
from commerce_agent.application.services.model_health.outage import return_after_outage
from commerce_agent.application.tasks import turn_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.model_health import ModelDescription, ModelHealth
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.value_objects.ticket_status import TicketStatus
from shared.health.problems import ModelFault, ModelRole
from shared.kernel.errors import DomainError
from shared.kernel.ids import TenantId
from shared.kernel.tasks import Claim


@dataclass(frozen=True, slots=True, kw_only=True)
class _Findings:
    description: ModelDescription
    probe: ProbeResult | None = None
    """``None`` if there was no reason to call the model."""
    has_fallback: bool = False


@dataclass(frozen=True, slots=True)
class ModelCheck:
    """Checks the model of one role. It calls the model only if something suggests a fault.

    Without ``models``, as with an agent that calls none, only the budget is checked.
    """

    uow: UnitOfWorkFactory
    announcements: ChangeNotifier
    models: ShopModels | None

    async def handle(self, claim: Claim) -> None:
        """Store the model's state. If customers can be answered, return their chats to the AI.

        Raises:
            ClaimLost: another worker took over the task.
        """
        role = ModelRole(claim.key)
        findings = await self._examine(claim.tenant_id, role)
        async with self.uow(claim.tenant_id) as uow:
            health = await uow.model_health.get(role)
            was_outage = health.is_outage
            is_new_model = findings.description.model != health.description.model
            await _apply(uow, health, findings)
            is_answering = role is ModelRole.CHAT and findings.probe and not health.is_outage
            if is_answering:
                await _resolve_tickets(uow)
            if role is ModelRole.CHAT and (is_new_model or (is_answering and was_outage)):
                await retry_failed_readings(uow, is_new_model=is_new_model)
            await uow.commit()

        if is_answering and was_outage:
            await self._retry_turns(claim.tenant_id)
        if is_answering:
            await self._return_chats(claim.tenant_id)
        async with self.uow(claim.tenant_id) as uow:
            await uow.commit_task(claim)

    async def _examine(self, tenant_id: TenantId, role: ModelRole) -> _Findings:
        async with self.uow(tenant_id) as uow:
            name = model_in_role(await uow.tenants.get(tenant_id), role)
            health = await uow.model_health.get(role)
            health.begin_check(at=await uow.now())
            await uow.model_health.save(health)
            is_chat = role is ModelRole.CHAT
            needs_probe = health.needs_probe or (is_chat and await _has_waiting_work(uow))
            is_over_budget = is_chat and await uow.model_health.is_over_budget()
            await uow.commit()

        models = self.models
        description = ModelDescription(model=name or "")
        if models and name:
            description = await _describe(models, tenant_id, name, health)
        if not needs_probe:
            return _Findings(description=description)
        if is_over_budget:
            return _Findings(
                description=description, probe=ProbeResult(fault=ModelFault.BUDGET_SPENT)
            )
        if not (models and name):
            return _Findings(description=description, probe=ProbeResult(answers=True))

        probe = await models.probe(tenant_id, name)
        has_fallback = not is_chat or health.has_answering_fallback
        if not (probe.answers or has_fallback):
            has_fallback = await models.has_working_fallback(tenant_id, name)
        return _Findings(description=description, probe=probe, has_fallback=has_fallback)

    async def _retry_turns(self, tenant_id: TenantId) -> None:
        async with self.uow(tenant_id) as uow:
            for conversation_id in await uow.model_health.delayed_chats():
                await uow.tx.enqueue(turn_task(conversation_id))
            await uow.commit()

    async def _return_chats(self, tenant_id: TenantId) -> None:
        async with self.uow(tenant_id) as uow:
            waiting = await uow.model_health.waiting_chats()
        for conversation_id in waiting:
            async with self.uow(tenant_id) as uow:
                conversation = await uow.conversations.find(conversation_id)
                if conversation and await uow.model_health.waiting_chats(only=conversation_id):
                    await return_after_outage(uow, conversation)
                    await uow.commit()
            await self.announcements.conversation_changed(tenant_id, conversation_id)


def model_in_role(tenant: Tenant, role: ModelRole) -> str | None:
    """Return a role's configuration. The chat model that checks itself has only the chat role."""
    if role is ModelRole.CHAT:
        return tenant.llm_config_name
    return None if tenant.checking_model == tenant.llm_config_name else tenant.checking_model


async def _describe(
    models: ShopModels, tenant_id: TenantId, name: str, health: ModelHealth
) -> ModelDescription:
    """Describe the model with its provider's retirement date, or else the last one known."""
    description = await models.describe(tenant_id, name)
    known = health.description
    day = known.retires_on if known.model == description.model else None

    if not health.needs_probe:  # a failing model is checked every few minutes
        with suppress(DomainError):  # tomorrow's check asks again
            day = await models.ask_retirement(tenant_id, name)
    return replace(description, retires_on=day or description.retires_on)


async def _has_waiting_work(uow: UnitOfWork) -> bool:
    """Check for what an interrupted check has left."""
    return bool(await uow.model_health.waiting_chats() or await uow.model_health.unsolved_tickets())


async def _apply(uow: UnitOfWork, health: ModelHealth, findings: _Findings) -> None:
    now = await uow.now()
    probe = findings.probe
    if probe is not None:
        # An unreachable provider says nothing new, unless the known fault no longer applies.
        is_same_model = findings.description.model == health.description.model
        is_unchanged = is_same_model and health.fault is not ModelFault.BUDGET_SPENT
        known_fault = health.fault if is_unchanged else None
        if probe.answers:
            health.recover(at=now)
        else:
            fault = probe.fault or known_fault or ModelFault.UNREACHABLE
            health.fail(fault, is_outage=not findings.has_fallback, at=now)
    health.record_description(findings.description)
    await uow.model_health.save(health)


async def _resolve_tickets(uow: UnitOfWork) -> None:
    tenant = await uow.tenants.get(uow.tx.tenant_id)
    now = await uow.now()
    for ticket_id in await uow.model_health.unsolved_tickets():
        ticket = await uow.tickets.get(ticket_id)
        ticket.move(TicketStatus.RESOLVED, actor=PLATFORM, sla=tenant.sla, at=now)
