"""The stored results of a tenant's models on the planted doubts."""

import asyncio
from collections import defaultdict
from collections.abc import Awaitable, Callable
from datetime import timedelta

from sqlalchemy import select
from sqlalchemy.dialects.postgresql import insert

from llm_worker.infrastructure.persistence.tables import llm_doubt_tests
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction


class SqlDoubtTests:
    """Implements `DoubtTests`.

    The chats of one process wait for a running test. Two processes may each run one, and then
    both use the result that was stored first.
    """

    def __init__(self, database: Database, tenant_id: TenantId) -> None:
        self._database = database
        self._tenant_id = tenant_id
        self._locks: defaultdict[str, asyncio.Lock] = defaultdict(asyncio.Lock)
        self._results: dict[str, bool] = {}
        """Lasts as long as the tenant's cached settings, which a new result replaces."""

    async def run_once(
        self, model_digest: str, test: Callable[[], Awaitable[bool | None]], *, max_wait: timedelta
    ) -> bool | None:
        lock = self._locks[model_digest]
        try:
            async with asyncio.timeout(max_wait.total_seconds()):
                await lock.acquire()
        except TimeoutError:
            return None

        try:
            stored = await self._find(model_digest)
            if stored is not None:
                return stored
            passed = await test()
            if passed is not None:
                await self._add(model_digest, passed=passed)
            return await self._find(model_digest)
        finally:
            lock.release()

    async def _find(self, model_digest: str) -> bool | None:
        if model_digest in self._results:
            return self._results[model_digest]
        query = select(llm_doubt_tests.c.passed).filter_by(
            tenant_id=self._tenant_id, model_digest=model_digest
        )
        async with Transaction(self._database, self._tenant_id) as tx:
            passed: bool | None = await tx.connection.scalar(query)
        if passed is not None:
            self._results[model_digest] = passed
        return passed

    async def _add(self, model_digest: str, *, passed: bool) -> None:
        statement = insert(llm_doubt_tests).values(
            tenant_id=self._tenant_id, model_digest=model_digest, passed=passed
        )
        async with Transaction(self._database, self._tenant_id) as tx:
            await tx.connection.execute(statement.on_conflict_do_nothing())
            await tx.commit()
