"""Committed shops with one of everything."""

import pytest_asyncio

from tests.support.audit.databases import a_story


@pytest_asyncio.fixture(loop_scope="session")
async def story(test_database):
    return await a_story(test_database)
