"""Committed shops with one of everything."""

from dataclasses import asdict, replace

import pytest_asyncio
from pydantic import SecretStr

from ai_platform.audit.audit import audit_database
from ai_platform.demo.opening import ensure_demo_shop
from ai_platform.embedded.data_dir import DataDir
from shared.security.crypto import KeyRing, new_secret_key
from tests.integration.ai_platform.audit.conftest import Undone
from tests.support import rows
from tests.support.audit.story import tell


async def a_story(db):
    async with db.admin() as connection, connection.transaction():
        story = await tell(Undone(**asdict(db), connection=connection))
    return replace(story, db=db)


@pytest_asyncio.fixture(loop_scope="session")
async def story(test_database):
    return await a_story(test_database)


async def a_demo_shop(database, folder):
    """Load the demo shop with four weeks of chats, orders and tickets."""
    keys, pepper = KeyRing(rows.MASTER_KEY), SecretStr(new_secret_key())
    return await ensure_demo_shop(DataDir(folder), database, keys, pepper, login=True, history=True)


async def violations(db):
    async with db.admin() as connection:
        return [str(each) for each in await audit_database(connection)]


async def rows_of(db, tenant):
    """Return every row of a shop as text, by table."""
    tables = await db.fetch(
        "SELECT table_name FROM information_schema.columns"
        " WHERE table_schema = 'public' AND column_name = 'tenant_id'"
    )
    async with db.admin() as connection:
        return {
            table: await connection.fetchval(
                f"SELECT ARRAY(SELECT t::text FROM {table} t WHERE tenant_id = $1 ORDER BY 1)",
                tenant,
            )
            for (table,) in tables
        }
