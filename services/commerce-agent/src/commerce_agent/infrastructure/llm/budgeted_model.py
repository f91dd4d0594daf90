"""Asks a shop's model one question outside any turn or job, within the budget."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Final

from langchain_core.messages import BaseMessage

from commerce_agent.domain.entities.tenant import Tenant, TenantStatus
from commerce_agent.infrastructure.persistence.model_usage import ModelUsage
from llm_worker.application.dto.processing_dto import RunRecord
from llm_worker.application.ports.llm_settings import LLMSettingsSource
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.infrastructure.llm.model_call import ModelCaller
from shared.kernel.errors import DomainError
from shared.persistence.database import Database

_PROMPT_TOKENS: Final = 2500


@dataclass(frozen=True, slots=True)
class BudgetedModel:
    database: Database
    settings: LLMSettingsSource
    caller: ModelCaller

    async def ask(
        self, tenant: Tenant, prompt: Sequence[BaseMessage], limit: timedelta, *, sees: bool = False
    ) -> str:
        """Return the completion of the chat model or a fallback; empty if there is none."""
        usage = ModelUsage(self.database, tenant.id)
        is_stopped = tenant.ai_paused_at or tenant.status is not TenantStatus.ACTIVE
        if is_stopped or await usage.is_over_budget():
            return ""
        run, text = RunRecord(), ""
        with suppress(DomainError):  # each caller has a result for an empty completion
            models = await self.settings.of(tenant.id)
            chain = [
                replace(each, min_answer_length=1)
                for each in models.chain(tenant.llm_config_name, prompt_tokens=_PROMPT_TOKENS)
                if each.provider is not ProviderType.OFFLINE and (each.sees_images or not sees)
            ]
            if chain:
                reply = await self.caller.call_recorded(
                    chain, prompt, deadline=limit, attempts=run.attempts
                )
                text = reply.answer.text
        if run.attempts:
            await usage.add(run.tokens_in + run.tokens_out, run.cost_nanos)
        return text
