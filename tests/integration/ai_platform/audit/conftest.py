"""One story for all tests of the audit, in a transaction that is rolled back to it after each test:
so a test may also drop a constraint or stop the clock."""

from collections.abc import AsyncIterator
from dataclasses import asdict, replace

import pytest_asyncio

from tests.support.audit.auditor import audit_connection
from tests.support.audit.databases import RECEIVER, WAHA, Undone
from tests.support.audit.story import Story, tell
from tests.support.servers.postgres import PostgresForTests


@pytest_asyncio.fixture(scope="package", loop_scope="session")
async def told(postgres: PostgresForTests) -> AsyncIterator[Story]:
    """Told once, and never committed."""
    made = await postgres.database()
    async with audit_connection(made) as connection:
        transaction = connection.transaction()
        await transaction.start()
        undone = Undone(**asdict(made), connection=connection)
        yield await tell(undone, waha_url=WAHA, callback_url=RECEIVER)
        await transaction.rollback()
    await postgres.drop(made)


@pytest_asyncio.fixture(loop_scope="session")
async def story(told: Story) -> AsyncIterator[Story]:
    """As it was told: whatever a test does to it or to the schema is undone."""
    async with told.db.admin() as connection:
        savepoint = connection.transaction()
        await savepoint.start()
        yield replace(told)
        await savepoint.rollback()
