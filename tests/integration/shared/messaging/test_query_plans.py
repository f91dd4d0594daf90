"""The query plans of the queue's statements."""

from datetime import timedelta
from uuid import UUID

import pytest
from sqlalchemy import text

from shared.kernel.ids import TenantId, new_id
from shared.kernel.tasks import Finish, Queue, Task
from shared.messaging.rows import QueueRows
from shared.persistence.database import Database, open_database
from shared.persistence.unit_of_work import Transaction
from tests.support.queue_bench import LEASE, SqlBench, add_tenant
from tests.support.servers.postgres import TestDatabase
from tests.support.waiting import until

_SCANS = "SELECT seq_scan FROM pg_stat_user_tables WHERE relname = 'queue_messages'"
_READ_BY_INDEX = """
    SELECT sum(idx_tup_read)::bigint FROM pg_stat_user_indexes WHERE relname = 'queue_messages'
"""
_NOBODY_BEGAN_BEFORE = "SELECT txid_snapshot_xmin(txid_current_snapshot()) > $1"
_LANE_IS_CLOSED = """
    SELECT count(*) = 0 FROM pg_stat_activity
    WHERE datname = current_database() AND application_name = 'queue'
"""
_PROBES = "SELECT idx_scan FROM pg_stat_user_tables WHERE relname = 'queue_messages'"

by_either_statement = pytest.mark.parametrize("below", [None, 3], ids=["all that is due", "fair"])


@by_either_statement
@pytest.mark.private_database
async def test_plans_made_while_the_queue_is_empty_never_read_all_of_it(
    test_database: TestDatabase, below: int | None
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
            await _hop(database, tenant, below)
        async with database.engine.connect() as connection:
            await connection.execute(text("SELECT pg_stat_force_next_flush()"))
    assert await test_database.fetchval(_SCANS) == before


@by_either_statement
@pytest.mark.private_database
async def test_claims_after_a_burst_do_not_read_its_finished_rows_again_and_again(
    test_database: TestDatabase, below: int | None
) -> None:
    burst = 5000
    claims = 20
    await test_database.execute("ALTER TABLE queue_messages SET (autovacuum_enabled = off)")
    await test_database.execute(
        "INSERT INTO queue_messages (id, tenant_id, queue, kind, key)"
        " SELECT gen_random_uuid(), $1, 'crm_tasks', 'hop', n FROM generate_series(1, $2) n",
        await add_tenant(test_database),
        burst,
    )
    await test_database.execute("ANALYZE queue_messages")
    # nobody marks a row as dead before its end is in the log
    await test_database.execute("SET LOCAL synchronous_commit = on; DELETE FROM queue_messages")
    await test_database.execute("ANALYZE queue_messages")  # many pages, and no row in them
    ended = await test_database.fetchval("SELECT txid_current()")
    await until(lambda: test_database.fetchval(_NOBODY_BEGAN_BEFORE, ended))

    async with open_database(test_database.settings) as database:
        rows = QueueRows(database, LEASE)
        for _ in range(claims):
            await rows.claim_due(Queue.CRM_TASKS, 10, below)

    # a connection has told its figures when it is gone
    await until(lambda: test_database.fetchval(_LANE_IS_CLOSED))
    read = await test_database.fetchval(_READ_BY_INDEX)
    assert isinstance(read, int)
    assert 0 < read < burst * claims / 2


@pytest.mark.private_database
async def test_a_worker_that_has_caught_up_does_not_walk_over_all_tenants(
    test_database: TestDatabase,
) -> None:
    tenants = 500
    await test_database.execute(
        "INSERT INTO queue_messages (id, tenant_id, queue, kind, key, available_at)"
        " SELECT gen_random_uuid(), gen_random_uuid(), 'crm_tasks', 'hop', n, now() + '1 day'"
        " FROM generate_series(1, $1) n",
        tenants,
    )
    async with open_database(test_database.settings) as database:
        async with Transaction(database, await add_tenant(test_database)) as tx:
            for key in "abc":
                await tx.enqueue(Task(queue=Queue.CRM_TASKS, kind="hop", key=key))
            await tx.commit()
        rows = QueueRows(database, LEASE)
        claimed = [len((await rows.claim_due(Queue.CRM_TASKS, 2)).claims) for _ in range(20)]

    assert claimed == [2, 1] + [0] * 18
    await until(lambda: test_database.fetchval(_LANE_IS_CLOSED))
    probes = await test_database.fetchval(_PROBES)
    assert isinstance(probes, int)
    assert round(probes / (2 * tenants)) == 2  # walks, of two probes a tenant


@pytest.mark.parametrize(
    ("due", "claimed", "emptied"),
    [
        ((1,), 1, True),
        ((2, 2), 4, True),
        ((8,), 8, True),
        ((9,), 8, False),
        ((9, 1, 1, 1), 7, False),
    ],
)
async def test_a_claim_says_that_it_emptied_the_queue_only_when_nothing_is_left(
    postgres_bench: SqlBench, due: tuple[int, ...], claimed: int, emptied: bool
) -> None:
    for count in due:
        tasks = [Task(queue=Queue.CRM_TASKS, kind="hop", key=str(n)) for n in range(count)]
        await postgres_bench.put_as(await add_tenant(postgres_bench.test_database), *tasks)

    picked = await QueueRows(postgres_bench.database, LEASE).claim_due(Queue.CRM_TASKS, 8)

    assert (len(picked.claims), picked.emptied) == (claimed, emptied)


async def _hop(database: Database, tenant: TenantId, below: int | None) -> None:
    async with Transaction(database, tenant) as tx:
        await tx.enqueue(Task(queue=Queue.CRM_TASKS, kind="hop", key=str(UUID(int=1))))
        await tx.commit()
    picked = await QueueRows(database, timedelta(seconds=30)).claim_due(Queue.CRM_TASKS, 10, below)
    async with Transaction(database, tenant) as tx:
        assert await tx.finish(picked.claims[0]) is Finish.DELETED
        await tx.commit()
