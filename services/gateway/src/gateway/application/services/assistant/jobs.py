"""Runs the staff assistant's prompts as LLM jobs, with the shop's model and budget."""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta
from typing import Any, Final

import orjson

from commerce_agent.application.queries.tenant_queries import TenantRow
from gateway.application.dto.job_dto import JobDTO, JobStatusDTO
from gateway.application.ports.llm_work import LLMUnitOfWorkFactory
from gateway.application.services.job_service import JobUnitOfWorkFactory
from gateway.application.services.jobs.submission import JobSubmissions
from gateway.application.services.jobs.watcher import JobWatcher
from gateway.domain.entities.job import IllegalJobTransition
from gateway.domain.value_objects.job_id import JobId
from llm_worker.domain.entities.llm_budget import LLMBudgetSpent
from shared.jobs import STAFF_ASSISTANT_TEMPLATE
from shared.kernel.errors import Conflict, Unavailable
from shared.kernel.ids import ConversationId, TenantId

_TIMEOUT: Final = timedelta(seconds=45)
_PRIORITY: Final = 10
"""The highest, because a person is waiting."""


class RealModelRequired(Conflict):
    code = "real_model_required"
    message = (
        "This needs a real AI model, and the shop uses the offline demo model."
        " The owner can connect one in the AI settings."
    )


class AssistantFailed(Unavailable):
    """``data['cause']`` is the job's error code."""

    code = "assistant_failed"
    message = "The AI model did not answer. Try again in a moment."


@dataclass(frozen=True, slots=True, kw_only=True)
class AssistantJobs:
    """Submits a job, waits for it, and erases its texts. Its usage remains."""

    submissions: JobSubmissions
    watcher: JobWatcher
    open_jobs: JobUnitOfWorkFactory
    open_models: LLMUnitOfWorkFactory

    async def run(
        self, shop: TenantRow, conversation_id: ConversationId, task: str, data: Mapping[str, Any]
    ) -> str:
        """Return the model's text. ``task`` is trusted; ``data`` is not, and is sent as JSON.

        Raises `RealModelRequired`, `LLMBudgetSpent`, `AssistantFailed`.
        """
        await self._check_model(shop)
        job_id = self.watcher.new_id()
        request = JobDTO(
            job_id=job_id,
            prompt=f"{task}\n\n{orjson.dumps(data).decode()}",
            config_name=shop.llm_config_name,
            template_name=STAFF_ASSISTANT_TEMPLATE,
            metadata={"conversation_id": str(conversation_id)},
            priority=_PRIORITY,
            max_retries=0,
            deadline_seconds=_TIMEOUT.total_seconds(),
        )
        async with self.watcher.subscribe(shop.id, job_id) as notifications:
            job = await self.submissions.submit(shop.id, request)
            try:
                job = await self.watcher.until_ended(shop.id, job, _TIMEOUT, notifications)
            finally:
                await self._discard(shop.id, job_id)
        if job.error_code == LLMBudgetSpent.code:  # spent while the job was queued
            await self._check_model(shop)
        if job.result is None:
            raise _failure(job)
        return job.result.strip()

    async def _check_model(self, shop: TenantRow) -> None:
        async with self.open_models(shop.id) as work:
            if not (await work.models.get(shop.llm_config_name)).provider.is_remote:
                raise RealModelRequired
            if wait := await work.budget.check():  # other jobs may wait for tomorrow's budget
                raise LLMBudgetSpent(retry_after=wait)

    async def _discard(self, tenant_id: TenantId, job_id: JobId) -> None:
        """Stop the job and erase its texts: those who may read jobs may not see every chat."""
        async with self.open_jobs(tenant_id) as work:
            with suppress(IllegalJobTransition):
                await work.jobs.cancel_job(job_id)
            await work.jobs.erase_texts(job_id)
            await work.commit()


def _failure(job: JobStatusDTO) -> AssistantFailed:
    cause = job.error_code or "timeout"
    match cause:
        case "model_key_invalid" | "model_not_found":
            return AssistantFailed(
                "The AI provider rejects the shop's key or model. Check the AI settings.",
                cause=cause,
            )
        case "model_quota_spent":
            return AssistantFailed("The account at the AI provider is out of credit.", cause=cause)
        case "model_refused":
            return AssistantFailed("The AI provider refuses to work on this text.", cause=cause)
    return AssistantFailed(cause=cause)
