"""Model calls outside any real turn or job, within the shop's budget."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Any, Final

from langchain_core.messages import BaseMessage

from commerce_agent.domain.entities.tenant import Tenant, TenantStatus
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.infrastructure.llm.model_results import agent_error
from llm_worker.application.dto.processing_dto import RunRecord
from llm_worker.application.ports.llm_settings import LLMSettingsSource
from llm_worker.domain.entities.llm_budget import LLMBudgetSpent
from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.infrastructure.llm.circuit_breaker import CircuitBreakerRegistry
from llm_worker.infrastructure.llm.concurrency_limit import SpareCapacity
from llm_worker.infrastructure.llm.errors import ContextTooLong, ModelRefused
from llm_worker.infrastructure.llm.model_call import ModelCaller, ModelReply
from llm_worker.infrastructure.llm.response_validator import InvalidResponse
from llm_worker.infrastructure.persistence.model_usage import ModelUsage
from shared.kernel import limits
from shared.kernel.errors import DomainError
from shared.persistence.database import Database

_PROMPT_TOKENS: Final = 2500


class MeteredCaller(ModelCaller):
    """A caller that adds each call to one shop's usage.

    ``is_spare`` marks work for which no customer waits. It has breakers and retry budgets of its
    own, takes none of ``live``'s slots, and stops before the budget is spent.
    """

    def __init__(self, live: ModelCaller, usage: ModelUsage, *, is_spare: bool) -> None:
        super().__init__(
            live.factory,
            CircuitBreakerRegistry() if is_spare else live._registry,
            live._settings,
            limiter=SpareCapacity(live.limiter) if is_spare else live.limiter,
            budgets=None if is_spare else live._budgets,
        )
        self._usage = usage
        self._percent = limits.SPARE_BUDGET_PERCENT if is_spare else 100
        self.cost_nanos = 0
        self.outage = ""
        """The cause of the last outage; empty if there was none."""
        self.authors: set[str] = set()
        """The configurations that answered as the agent, which alone is offered tools."""

    async def require_budget(self) -> None:
        if await self._usage.is_over_budget(self._percent):
            raise LLMBudgetSpent(retry_after=timedelta(0))

    async def ask(
        self,
        chain: Sequence[LLMConfig],
        prompt: Sequence[BaseMessage],
        limit: timedelta,
        *,
        end_user: str | None = None,
    ) -> str:
        """Return a completion of any length. Raises `LLMBudgetSpent` and a call's errors."""
        await self.require_budget()
        chain = [replace(each, min_answer_length=1) for each in chain]
        reply = await self.call_recorded(chain, prompt, deadline=limit, end_user=end_user)
        return reply.completion.text

    async def call_recorded(self, *args: Any, **options: Any) -> ModelReply:
        attempts = options.setdefault("attempts", [])
        earlier = len(attempts)
        try:
            reply = await super().call_recorded(*args, **options)
        except DomainError as error:
            if not isinstance(error, InvalidResponse | ModelRefused | ContextTooLong):
                self.outage = agent_error(error).data["cause"]
            raise
        finally:
            used = RunRecord(attempts=attempts[earlier:])
            self.cost_nanos += used.cost_nanos
            await self._usage.add_attempts(used)
        if "tools" in options:
            self.authors.add(reply.record.config_name)
        return reply


@dataclass(frozen=True, slots=True)
class BudgetedModel:
    database: Database
    settings: LLMSettingsSource
    caller: ModelCaller
    is_spare: bool = False

    async def ask(
        self,
        tenant: Tenant,
        customer_id: CustomerId,
        prompt: Sequence[BaseMessage],
        limit: timedelta,
        *,
        sees: bool = False,
    ) -> str:
        """Return the completion of the chat model or a fallback; empty if there is none."""
        usage = ModelUsage(self.database, tenant.id)
        caller = MeteredCaller(self.caller, usage, is_spare=self.is_spare)
        with suppress(DomainError):  # each caller has a result for an empty completion
            models = await self.settings.of(tenant.id)
            chain = [
                each
                for each in models.chain(tenant.llm_config_name, prompt_tokens=_PROMPT_TOKENS)
                if each.provider is not ProviderType.OFFLINE and (each.sees_images or not sees)
            ]
            if chain and not tenant.ai_paused_at and tenant.status is TenantStatus.ACTIVE:
                end_user = models.pseudonym(customer_id)
                return await caller.ask(chain, prompt, limit, end_user=end_user)
        return ""
