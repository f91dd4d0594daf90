"""Plays a shop's unfinished test runs, one test for each claim."""

from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass, replace

from commerce_agent.application.services.ai_tests.ai_test_service import AiTestService
from commerce_agent.application.tasks import ai_tests_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.ai_test import (
    AiTest,
    AiTestNotFound,
    AiTestResult,
    AiTestRun,
    Outcome,
)
from commerce_agent.domain.entities.tenant import Tenant
from shared.kernel.tasks import Claim


@dataclass(frozen=True, slots=True)
class AiTestRunner:
    """Handles ``ai_tests.play``. After a crash, the interrupted test starts again."""

    service: AiTestService
    play: Callable[[Tenant, AiTestRun, AiTest], Awaitable[Outcome]]

    async def handle(self, claim: Claim) -> None:
        async with self.service.uow(claim.tenant_id) as uow:
            tenant = await uow.tenants.get(claim.tenant_id)
            run = await uow.ai_tests.find_running()
        if run and run.waiting:
            await self._play(tenant, run, run.waiting[0])
        async with self.service.uow(claim.tenant_id) as uow:
            if run:
                await uow.tx.enqueue(ai_tests_task())
            await uow.commit_task(claim)

    async def _play(self, tenant: Tenant, run: AiTestRun, result: AiTestResult) -> None:
        shop = (tenant.profile, tenant.llm_config_name)
        saved = AiTestRun().settings(*shop)
        tried = run.settings(*shop)
        before = None
        outcome = Outcome(verdict="no_verdict", cause=AiTestNotFound.code)
        with suppress(AiTestNotFound):
            test = await self.service.get(tenant.id, result.test_id)
            before = test.baseline if tried == saved else test.baseline_with(saved)
            if before is None and tried != saved:
                before = replace(await self.play(tenant, AiTestRun(), test), settings=saved)
            outcome = replace(await self.play(tenant, run, test), settings=tried)
        async with self.service.uow(tenant.id) as uow:
            await uow.ai_tests.set_baseline(result.test_id, outcome if tried == saved else before)
            await uow.ai_tests.record(run.id, replace(result, before=before, outcome=outcome))
            await uow.commit()

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """End the waiting tests without a verdict, so that no run stays unfinished."""
        outcome = Outcome(verdict="no_verdict", cause=code)
        while run := await uow.ai_tests.find_running():
            for result in run.waiting:
                await uow.ai_tests.record(run.id, replace(result, outcome=outcome))
