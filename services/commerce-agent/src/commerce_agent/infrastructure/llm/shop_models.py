"""Describes and probes a shop's models, for the check of their health."""

from dataclasses import dataclass, replace
from datetime import date, timedelta
from typing import Final

from langchain_core.messages import HumanMessage

from commerce_agent.application.ports.model_health import ProbeResult
from commerce_agent.domain.entities.model_health import FAULTS_BY_CODE, ModelDescription
from commerce_agent.infrastructure.llm.budgeted_model import MeteredCaller
from llm_worker.application.ports.llm_settings import LLMSettingsSource
from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.services.known_models import service_of, successor_of
from llm_worker.infrastructure.llm.circuit_breaker import CircuitBreakerRegistry
from llm_worker.infrastructure.llm.concurrency_limit import ConcurrencyLimiter
from llm_worker.infrastructure.llm.model_call import ModelCaller
from llm_worker.infrastructure.llm.providers.retirement import fetch_retirement_date
from llm_worker.infrastructure.persistence.model_usage import ModelUsage
from llm_worker.infrastructure.price_list import load_price_list, retires_on
from shared.kernel.errors import DomainError, Unavailable
from shared.kernel.ids import TenantId
from shared.persistence.database import Database

_PROMPT: Final = "Reply with the word OK."
_TIMEOUT: Final = timedelta(seconds=30)


@dataclass(frozen=True, slots=True)
class LiveShopModels:
    """Implements `ShopModels`. A probe passes by the chats' ``circuits``, and closes them."""

    database: Database
    settings: LLMSettingsSource
    caller: ModelCaller
    circuits: CircuitBreakerRegistry

    async def describe(self, tenant_id: TenantId, name: str) -> ModelDescription:
        settings = await self.settings.of(tenant_id, fresh=True)
        try:
            config = settings.chain(name, prompt_tokens=0)[0]
        except DomainError:
            return ModelDescription(model=name)
        await load_price_list(config)
        service = service_of(config.provider, config.preset, config.base_url)
        return ModelDescription(
            model=str(config.model),
            is_platform_model=config.tenant_id is None,
            retires_on=retires_on(config),
            successor=successor_of(service, str(config.model)),
        )

    async def ask_retirement(self, tenant_id: TenantId, name: str) -> date | None:
        settings = await self.settings.of(tenant_id)
        config = settings.chain(name, prompt_tokens=0)[0]
        return await fetch_retirement_date(self.caller.factory, config)

    async def probe(self, tenant_id: TenantId, name: str) -> ProbeResult:
        settings = await self.settings.of(tenant_id)
        try:
            config = settings.chain(name, prompt_tokens=0)[0]
        except DomainError as error:
            return _result_of(error)
        return await self._probe(tenant_id, config)

    async def has_working_fallback(self, tenant_id: TenantId, name: str) -> bool:
        settings = await self.settings.of(tenant_id)
        try:
            fallbacks = settings.chain(name, prompt_tokens=0)[1:]
        except DomainError:
            return False
        for config in fallbacks:
            if (await self._probe(tenant_id, config)).answers:
                return True
        return False

    async def _probe(self, tenant_id: TenantId, config: LLMConfig) -> ProbeResult:
        caller = MeteredCaller(self.caller, ModelUsage(self.database, tenant_id), is_spare=True)
        # If it waited for spare capacity, a busy hour would look like an unreachable provider.
        caller.limiter = ConcurrencyLimiter(1)

        chain = [replace(config, min_answer_length=1)]
        try:
            await caller.call_recorded(
                chain, [HumanMessage(_PROMPT)], deadline=_TIMEOUT, max_retries=0
            )
        except DomainError as error:
            result = _result_of(error)
        else:
            result = ProbeResult(answers=True)
        if result.answers:
            self.circuits.reset_model(config.breaker_prefix)
        return result


def _result_of(error: DomainError) -> ProbeResult:
    """Classify an error. One about the request or the completion shows that the key works."""
    fault = FAULTS_BY_CODE.get(error.code)
    return ProbeResult(answers=fault is None and not isinstance(error, Unavailable), fault=fault)
