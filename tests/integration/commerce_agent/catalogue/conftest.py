"""Shops over memory and over SQL, and the services that keep them."""

from functools import partial
from typing import cast

import pytest

from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.infrastructure.persistence.tenants.repository import SqlTenantRegistry
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.persistence.database import Database
from tests.support.commerce.catalogue import Shop
from tests.support.fakes.memory_shop import MemoryShop


@pytest.fixture
def sql_shop(database: Database) -> Shop:
    return Shop(partial(SqlUnitOfWork, database), SqlTenantRegistry(database))


@pytest.fixture(params=["memory", "sql"])
def shop(request: pytest.FixtureRequest) -> Shop:
    """Every promise is kept by both."""
    if request.param == "sql":
        sql: Shop = request.getfixturevalue("sql_shop")
        return sql
    memory = MemoryShop()
    return Shop(cast(UnitOfWorkFactory, memory), memory)
