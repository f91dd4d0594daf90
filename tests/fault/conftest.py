"""Fixtures of the fault tests: a seed that repeats the schedule of faults, a stack and fakes."""

import random
from collections.abc import AsyncIterator
from pathlib import Path
from typing import TYPE_CHECKING

import pytest
import pytest_asyncio

from tests.support.fakes.fake_llm import FakeLlm
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.fakes.waha_webhooks import Engine
from tests.support.servers.postgres import PostgresForTests
from tests.support.servers.stack import Stack

if TYPE_CHECKING:
    from tests.support.faults.attacked_platform import AttackedPlatform
    from tests.support.faults.whole_path import WholePath


@pytest.fixture(scope="session")
def fault_seed(pytestconfig: pytest.Config) -> int:
    return int(pytestconfig.option.fault_seed)


@pytest.fixture
def fault_random(fault_seed: int, request: pytest.FixtureRequest) -> random.Random:
    """This test's own dice: the same with the same seed, whatever else runs."""
    return random.Random(f"{fault_seed} {request.node.nodeid}")


@pytest_asyncio.fixture(loop_scope="session")
async def stack(tmp_path: Path, embedded_postgres: PostgresForTests) -> AsyncIterator[Stack]:
    """This test's own stack, with short waiting times."""
    async with Stack(tmp_path, postgres=embedded_postgres) as started:
        yield started


@pytest_asyncio.fixture(loop_scope="session")
async def waha() -> AsyncIterator[FakeWaha]:
    async with FakeWaha() as server:
        yield server


@pytest_asyncio.fixture(loop_scope="session")
async def llm() -> AsyncIterator[FakeLlm]:
    async with FakeLlm() as server:
        yield server


@pytest.fixture
def engine() -> Engine:
    """WAHA's, where a test does not name others."""
    return "NOWEB"


@pytest_asyncio.fixture(loop_scope="session")
async def path(opened_path: WholePath, engine: Engine) -> WholePath:
    """The module's own `opened_path`, with nothing of an earlier test."""
    await opened_path.begin_anew(engine=engine)
    return opened_path


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def opened_platform(postgres: PostgresForTests) -> AsyncIterator[AttackedPlatform]:
    from tests.support.faults.attacked_platform import (
        open_attacked_platform,  # what only some tests need to load
    )

    async with open_attacked_platform(postgres) as opened:
        yield opened


@pytest_asyncio.fixture(loop_scope="session")
async def platform(opened_platform: AttackedPlatform) -> AsyncIterator[AttackedPlatform]:
    """The platform with a new shop. Afterwards everything stored has been processed, and
    the auditor finds nothing."""
    opened_platform.tenant = await opened_platform.move_in()
    yield opened_platform
    await opened_platform.settle()
    await opened_platform.path.assert_clean()
