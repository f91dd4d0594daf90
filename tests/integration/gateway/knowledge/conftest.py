"""A shop's knowledge routes."""

import pytest

from tests.support.gateway.app import a_key
from tests.support.gateway.knowledge import Knowledge


@pytest.fixture
async def knowledge(http, shop, gateway_db):
    return Knowledge(http, shop, await a_key(gateway_db, shop, "*"))
