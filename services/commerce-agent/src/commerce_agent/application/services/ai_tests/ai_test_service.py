"""A shop's AI tests: adding and changing them, and starting runs."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from uuid import UUID

from commerce_agent.application.queries.conversation_queries import ConversationQueries
from commerce_agent.application.queries.product_queries import ProductQueries
from commerce_agent.application.services.ai_tests.chats import (
    exchanges,
    read_ending,
    read_units,
    read_visit,
)
from commerce_agent.application.services.ai_tests.starters import starter_tests
from commerce_agent.application.services.conversations.assisted_chats import require_model_may_read
from commerce_agent.application.tasks import ai_tests_task
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.ai_test import (
    NOTHING,
    AiTest,
    AiTestNotFound,
    AiTestResult,
    AiTestRun,
    Ending,
    IncompleteAiTest,
)
from commerce_agent.domain.value_objects.catalogue.units import Unit
from shared.kernel.ids import ConversationId, TenantId


@dataclass(frozen=True, slots=True)
class AiTestService:
    """Every method raises `AiTestNotFound` for an unknown id."""

    uow: UnitOfWorkFactory
    threads: ConversationQueries
    products: ProductQueries

    async def sync_and_list(self, tenant_id: TenantId) -> list[AiTest]:
        """Return the shop's own tests, newest first, and then its starters, brought up to date."""
        first = await self.products.list(tenant_id, active=True)
        sold_out = await self.products.list(tenant_id, active=True, sold_out=True, limit=1)
        async with self.uow(tenant_id) as uow:
            stored = await uow.ai_tests.all()
            tests = [each for each in stored if not each.is_starter]
            starters = {each.id: each for each in stored if each.is_starter}
            tenant = await uow.tenants.get(tenant_id)
            for test in starter_tests(tenant, (*first.data, *sold_out.data)):
                old = starters.pop(test.id, None)
                if old and old.is_deleted:
                    continue
                tests.append(old if old and replace(old, baseline=None) == test else test)
                if tests[-1] != old:
                    await uow.ai_tests.save(tests[-1])
            for unfit in (each for each in starters.values() if not each.is_deleted):
                await uow.ai_tests.remove(unfit.id)
            await uow.commit()
        return tests

    async def units_in(self, tenant_id: TenantId, endings: Iterable[Ending]) -> dict[str, Unit]:
        async with self.uow(tenant_id) as uow:
            return await read_units(uow, endings)

    async def get(self, tenant_id: TenantId, test_id: UUID) -> AiTest:
        for test in await self.sync_and_list(tenant_id):
            if test.id == test_id:
                return test
        raise AiTestNotFound

    async def save(self, tenant_id: TenantId, test: AiTest) -> AiTest:
        async with self.uow(tenant_id) as uow:
            await uow.ai_tests.save(test)
            await uow.commit()
        return test

    async def add_from_chat(
        self,
        tenant_id: TenantId,
        chat: ConversationId,
        *,
        up_to: UUID | None = None,
        test_id: UUID | None = None,
        expected: Ending = NOTHING,
    ) -> AiTest:
        """Make a test of the customer's last visit, or of the one that ends with a message.

        By default it expects what happened. It replaces an earlier test with that ``test_id``.
        Raises `ConversationNotFound`, `ChatHiddenFromModels`, `IncompleteAiTest`.
        """
        async with self.uow(tenant_id) as uow:
            await require_model_may_read(uow, chat, is_asked=True)
        rows = await read_visit(self.threads, tenant_id, chat, up_to)
        if not (pairs := exchanges(rows)):
            raise IncompleteAiTest
        if expected == NOTHING:
            async with self.uow(tenant_id) as uow:
                expected = await read_ending(uow, chat, rows)
            if not (expected.order_placed or expected.handed_over):
                expected = replace(expected, words=pairs[-1][1])
        messages = tuple(asked for asked, _ in pairs)
        test = AiTest(messages=messages, expected=expected, conversation_id=chat)
        return await self.save(tenant_id, replace(test, id=test_id or test.id))

    async def remove(self, tenant_id: TenantId, test_id: UUID) -> None:
        test = await self.get(tenant_id, test_id)
        async with self.uow(tenant_id) as uow:
            await uow.ai_tests.remove(test.id)
            if test.is_starter:
                await uow.ai_tests.save(replace(test, is_deleted=True))
            await uow.commit()

    async def latest_run(self, tenant_id: TenantId, *, trial: bool = False) -> AiTestRun | None:
        """Return the last run with the saved settings, or the console's trial."""
        async with self.uow(tenant_id) as uow:
            return await uow.ai_tests.find_run(trial=trial)

    async def get_run(self, tenant_id: TenantId, run_id: UUID) -> AiTestRun:
        async with self.uow(tenant_id) as uow:
            if run := await uow.ai_tests.find_run(run_id):
                return run
        raise AiTestNotFound

    async def save_run(self, tenant_id: TenantId, run: AiTestRun, *, start: bool) -> AiTestRun:
        """Store a run, and with ``start`` have a worker play all tests. Raises `BadText`."""
        tests = await self.sync_and_list(tenant_id) if start else ()
        run = replace(run, results=tuple(AiTestResult(each.id, each.messages) for each in tests))
        async with self.uow(tenant_id) as uow:
            replace((await uow.tenants.get(tenant_id)).profile, **run.profile)  # validates it
            if run.replaces is not None:
                await uow.ai_tests.remove_trial()
            await uow.ai_tests.save_run(run)
            if tests:
                await uow.tx.enqueue(ai_tests_task())
            await uow.commit()
        return run

    async def apply_run(self, tenant_id: TenantId, run: AiTestRun) -> None:
        """Save the profile that a run tried, and compare later runs with its results."""
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            tenant.update(profile=replace(tenant.profile, **run.profile), at=await uow.now())
            for result in run.results:
                await uow.ai_tests.set_baseline(result.test_id, result.outcome)
            await uow.ai_tests.save_run(replace(run, model=None, profile={}, replaces=None))
            await uow.commit()

    async def discard_trial(self, tenant_id: TenantId) -> None:
        async with self.uow(tenant_id) as uow:
            await uow.ai_tests.remove_trial()
            await uow.commit()
