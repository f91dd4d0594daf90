"""Fixtures for all tests. Servers are started once per test process and shared."""

import gc
import os
import random
import sys
from collections.abc import AsyncIterator, Callable, Generator, Iterator
from copy import deepcopy
from datetime import datetime
from functools import partial
from pathlib import Path
from typing import Any

import pytest
import pytest_asyncio
import structlog
from pwdlib.hashers.argon2 import Argon2Hasher

from commerce_agent.application.services.conversations import hand_over
from commerce_agent.application.services.notifications import orders as order_notices
from commerce_agent.domain.services.payments import deadlines as payment_deadlines
from commerce_agent.domain.services.quiet_hours import after_quiet_hours
from shared.config.env_file import PATH_VARIABLE
from shared.observability.process import tune_garbage_collector
from shared.persistence.database import Database, open_database
from tests.support.servers.postgres import PostgresForTests, TestDatabase
from tests.support.servers.rabbitmq import RabbitForTests, installed_broker
from tests.support.servers.redis import RedisForTests
from tests.support.servers.reused_database import make_or_borrow_engine

_QUICK_FOLDERS = ("tests/compat/", "tests/unit/")
"""Their tests are quick by default. Elsewhere a quick test carries the mark itself."""


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--fault-seed",
        type=int,
        help="repeat the schedule of faults that printed this seed (not the interleaving)",
    )


def pytest_configure(config: pytest.Config) -> None:
    os.environ[PATH_VARIABLE] = ""  # no test reads the developer's own .env
    for name in ("HTTPS_PROXY", "https_proxy"):  # every server of the tests is on this machine
        os.environ.pop(name, None)
    # the default one draws every frame's variables, which takes minutes where a container is one
    structlog.configure(
        processors=[
            structlog.contextvars.merge_contextvars,
            structlog.processors.add_log_level,
            structlog.dev.ConsoleRenderer(
                colors=False, exception_formatter=structlog.dev.plain_traceback
            ),
        ]
    )
    told = getattr(config, "workerinput", {})  # all of xdist's workers follow one seed
    if config.option.fault_seed is None:
        config.option.fault_seed = told.get(
            "fault_seed", random.SystemRandom().randrange(1_000_000)
        )


@pytest.hookimpl(optionalhook=True)
def pytest_configure_node(node: Any) -> None:
    node.workerinput["fault_seed"] = node.config.option.fault_seed


@pytest.hookimpl(wrapper=True)
def pytest_collection() -> Generator[None, object, object]:
    """What is imported stays: neither the imports nor any test pay for searching it for garbage."""
    gc.disable()
    try:
        return (yield)
    finally:
        tune_garbage_collector()


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Import no module without quick tests when only those are selected."""
    is_only_quick = config.option.markexpr.startswith("quick and")
    if not is_only_quick or not collection_path.match("test_*.py"):
        return None
    path = collection_path.relative_to(config.rootpath).as_posix()
    if path.startswith(_QUICK_FOLDERS) or b"mark.quick" in collection_path.read_bytes():
        return None  # False would overrule --ignore
    return True


@pytest.hookimpl(tryfirst=True)  # before -m selects
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Mark the tests of the quick folders, except the slow ones."""
    for item in items:
        if item.nodeid.startswith(_QUICK_FOLDERS) and not _is_slow(item):
            item.add_marker(pytest.mark.quick)


def _is_slow(item: pytest.Item) -> bool:
    """Whether it is marked so, or uses Hypothesis, whose first use costs a worker ten seconds."""
    uses_hypothesis = hasattr(getattr(item, "function", None), "hypothesis")
    return uses_hypothesis or item.get_closest_marker("slow") is not None


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    """Print a worker's failure at once, because a run that is cut off prints no summary."""
    if report.failed and hasattr(report, "node"):
        sys.stdout.write(f"\nFailed: {report.nodeid}\n{report.longreprtext[-1000:]}\n")
        sys.stdout.flush()


def pytest_report_header(config: pytest.Config) -> str:
    return f"fault seed: {config.option.fault_seed}"


@pytest.fixture(scope="session", autouse=True)
def always_daytime() -> Iterator[Callable[..., datetime]]:
    """Keep deadlines, orders' notices and the AI's return independent of the hour of the test run.

    Most tests use the real clock. Yields the real function, for `shop_nights`.
    """
    real = payment_deadlines.next_daytime
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(payment_deadlines, "next_daytime", lambda _tenant, at: at)
        patch.setattr(hand_over, "after_quiet_hours", lambda _tenant, at: at)
        patch.setattr(order_notices, "after_quiet_hours", lambda _tenant, at: at)
        yield real


@pytest.fixture
def shop_nights(always_daytime: Callable[..., datetime], monkeypatch: pytest.MonkeyPatch) -> None:
    """Let nights and closing hours move deadlines, for a test that sets the clock itself."""
    monkeypatch.setattr(payment_deadlines, "next_daytime", always_daytime)
    monkeypatch.setattr(hand_over, "after_quiet_hours", after_quiet_hours)
    monkeypatch.setattr(order_notices, "after_quiet_hours", after_quiet_hours)


@pytest.fixture(scope="session", autouse=True)
def cheap_hashes() -> Iterator[None]:
    """Hash passwords with little work. Services that run as processes use the real cost."""
    cheap = partial(Argon2Hasher, time_cost=1, memory_cost=64, parallelism=1)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("gateway.application.services.auth.passwords.Argon2Hasher", cheap)
        yield


@pytest.fixture(scope="session", autouse=True)
def reused_engines() -> Iterator[None]:
    """Let `open_database` keep the engine of a reused database, wherever it is called."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("shared.persistence.database.make_engine", make_or_borrow_engine)
        yield


@pytest.fixture(scope="session", autouse=True)
def reused_tool_schemas() -> Iterator[None]:
    """Convert each agent tool to its schema once. A worker builds one agent, the tests hundreds."""
    registry = sys.modules.get("commerce_agent.infrastructure.llm.tools.tool_registry")
    if registry is None:  # importing it would cost a run without an agent two seconds
        yield
        return
    convert = registry.convert_to_openai_tool
    schemas = {}

    def convert_once(tool):
        key = (tool.name, tool.description, tool.args_schema)
        if key not in schemas:
            schemas[key] = convert(tool)
        return deepcopy(schemas[key])

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(registry, "convert_to_openai_tool", convert_once)
        yield


@pytest_asyncio.fixture(scope="session", loop_scope="session")
async def postgres() -> AsyncIterator[PostgresForTests]:
    """The shared PostgreSQL. Never restarted: a test that wants that makes its own."""
    async with PostgresForTests() as server:
        yield server


@pytest_asyncio.fixture(scope="session", loop_scope="session")
async def embedded_postgres() -> AsyncIterator[PostgresForTests]:
    """The server that newcomers get: the newest PostgreSQL."""
    async with PostgresForTests(embedded=True) as server:
        yield server


@pytest_asyncio.fixture(loop_scope="session")
async def test_database(
    postgres: PostgresForTests, request: pytest.FixtureRequest
) -> AsyncIterator[TestDatabase]:
    """A migrated database without rows of other tests; a new one for a `private_database` test."""
    is_private = request.node.get_closest_marker("private_database") is not None
    async with postgres.borrow(private=is_private) as database:
        yield database


@pytest_asyncio.fixture(loop_scope="session")
async def database(test_database: TestDatabase) -> AsyncIterator[Database]:
    """The same, opened as the runtime role."""
    async with open_database(test_database.settings) as opened:
        yield opened


@pytest.fixture(scope="session")
def redis_server() -> Iterator[RedisForTests]:
    """The shared Redis. Never flushed: a test that wants that makes its own."""
    with RedisForTests() as server:
        yield server


@pytest.fixture(scope="session")
def rabbitmq_server() -> Iterator[RabbitForTests]:
    """The shared RabbitMQ, started with the first test that asks. Never restarted or purged: each
    test opens queues of its own (`RabbitForTests.queues`)."""
    if "TEST_RABBITMQ_URL" not in os.environ and installed_broker() is None:
        pytest.skip("rabbitmq-server is not installed; TEST_RABBITMQ_URL is not set")
    with RabbitForTests() as server:
        yield server
