"""Two workers handle events about the same message at the same moment."""

import asyncio

from commerce_agent.application.ports.conversations.message_store import NewMessage
from commerce_agent.application.ports.inbound import OutOfOrderEvent
from commerce_agent.domain.value_objects.ids import MessageId
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import new_id
from shared.persistence.database import Database
from tests.support import rows
from tests.support.locks import until_blocked
from tests.support.servers.postgres import TestDatabase
from tests.support.waiting import until


async def test_concurrent_stores_of_one_message_insert_it_once(
    database: Database, test_database: TestDatabase
) -> None:
    tenant = await rows.a_tenant(test_database)
    conversation = await rows.a_conversation(
        test_database, tenant, await rows.a_channel(test_database, tenant)
    )

    async def store() -> bool:
        async with SqlUnitOfWork(database, tenant) as work:
            stored = await work.messages.add(
                NewMessage(
                    id=MessageId(new_id()),
                    channel_id=conversation.channel_id,
                    conversation_id=conversation.id,
                    direction="in",
                    native_id="3EB0ONE",
                    sender=conversation.address,
                    content_type="text",
                    body="halo",
                    sent_at=await work.now(),
                )
            )
            await first_may_commit.wait()
            await work.commit()
        return stored

    first_may_commit = asyncio.Event()
    first = asyncio.create_task(store())
    await _until_written(test_database)
    second = asyncio.create_task(store())
    await until_blocked(test_database, second)
    first_may_commit.set()

    outcomes = await asyncio.gather(first, second, return_exceptions=True)
    assert set(outcomes) == {True, False}
    assert await test_database.fetchval("SELECT count(*) FROM messages") == 1


async def test_a_deletion_that_commits_while_its_message_waits_is_applied(chat_env):
    message = chat_env.hooks.message("salah kirim")
    await chat_env.deliver(message)
    claim = await chat_env.claim("inbox.waha")
    channel = await chat_env.db.fetchval("SELECT endpoint_id FROM inbox_events")

    async with SqlUnitOfWork(chat_env.work.database, claim.tenant_id) as work:
        await work.out_of_order.lock(channel, message.native_id)
        body = {"at": (await work.now()).isoformat(), "own": False}
        await work.out_of_order.add(
            channel, message.native_id, OutOfOrderEvent(kind="revoked", body=body)
        )
        storing = asyncio.create_task(chat_env.do(claim))
        await until_blocked(chat_env.db, storing)
        await work.commit()

    assert await storing == "done"
    revoked_at = await chat_env.db.fetchval("SELECT revoked_at FROM messages")
    assert revoked_at is not None


async def _until_written(db: TestDatabase) -> None:
    """Return when the first has written and not committed: it holds its table's lock."""
    locks = (
        "SELECT count(*) FROM pg_locks WHERE relation = 'messages'::regclass"
        " AND mode = 'RowExclusiveLock'"
        " AND database = (SELECT oid FROM pg_database WHERE datname = current_database())"
    )
    await until(lambda: db.fetchval(locks))
