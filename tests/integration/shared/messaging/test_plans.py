"""How the database finds the queue's rows."""

from datetime import timedelta
from uuid import UUID

import pytest
from sqlalchemy import text

from shared.kernel.ids import TenantId, new_id
from shared.messaging.port import Finish, Queue, Task
from shared.messaging.rows import QueueRows
from shared.persistence.database import Database, open_database
from shared.persistence.unit_of_work import Transaction
from tests.integration.shared.messaging.bench import LEASE, SqlBench, add_tenant
from tests.support.postgres import TestDatabase

_SCANS = "SELECT seq_scan FROM pg_stat_user_tables WHERE relname = 'queue_messages'"


async def test_plans_made_while_the_queue_is_empty_never_read_all_of_it(
    test_database: TestDatabase,
) -> None:
    tenant = TenantId(new_id())
    await test_database.execute(
        "INSERT INTO tenants (id, slug, name, wrapped_key) VALUES ($1, 'a', 'A', '')", tenant
    )
    await test_database.execute("VACUUM ANALYZE queue_messages")  # its statistics say: empty
    before = await test_database.fetchval(_SCANS)
    settings = test_database.settings.model_copy(
        update={"database_pool_size": 1, "database_max_overflow": 0}
    )
    async with open_database(settings) as database:
        for _ in range(8):  # from the sixth on a connection keeps its plan
            await _hop(database, tenant)
        async with database.engine.connect() as connection:
            await connection.execute(text("SELECT pg_stat_force_next_flush()"))
    assert await test_database.fetchval(_SCANS) == before


@pytest.mark.parametrize(
    ("due", "claimed", "emptied"),
    [((1,), 1, True), ((2, 2), 4, True), ((9,), 8, False), ((9, 1, 1, 1), 7, False)],
)
async def test_a_claim_says_that_it_emptied_the_queue_only_when_nothing_is_left(
    postgres_bench: SqlBench, due: tuple[int, ...], claimed: int, emptied: bool
) -> None:
    for count in due:
        tasks = [Task(queue=Queue.CRM_TASKS, kind="hop", key=str(n)) for n in range(count)]
        await postgres_bench.put_as(await add_tenant(postgres_bench.test_database), *tasks)

    picked = await QueueRows(postgres_bench.database, LEASE).claim_due(Queue.CRM_TASKS, 8)

    assert (len(picked.claims), picked.emptied) == (claimed, emptied)


async def _hop(database: Database, tenant: TenantId) -> None:
    async with Transaction(database, tenant) as tx:
        await tx.enqueue(Task(queue=Queue.CRM_TASKS, kind="hop", key=str(UUID(int=1))))
        await tx.commit()
    picked = await QueueRows(database, timedelta(seconds=30)).claim_due(Queue.CRM_TASKS, 10)
    async with Transaction(database, tenant) as tx:
        assert await tx.finish(picked.claims[0]) is Finish.DELETED
        await tx.commit()
