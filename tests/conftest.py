"""Fixtures for all tests. Servers are started once per test process and shared."""

import multiprocessing
import os
import random
import sys
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from copy import deepcopy
from datetime import datetime
from functools import cache, partial
from pathlib import Path
from zlib import crc32

import pytest
import pytest_asyncio
import structlog
from pwdlib.hashers.argon2 import Argon2Hasher
from pydantic import BaseModel

from commerce_agent.application.services.conversations import hand_over
from commerce_agent.application.services.notifications import orders as order_notifications
from commerce_agent.domain.services.payments import deadlines as payment_deadlines
from commerce_agent.domain.services.quiet_hours import after_quiet_hours
from commerce_agent.infrastructure.imports.isolated_parser import IsolatedParser
from shared.config.env_file import PATH_VARIABLE
from shared.config.settings import Group
from shared.persistence.database import Database, open_database
from tests.support.commerce.sheet_parser import parse_sheet
from tests.support.servers.postgres import PostgresForTests, TestDatabase
from tests.support.servers.rabbitmq import RabbitForTests, installed_broker
from tests.support.servers.redis import RedisForTests
from tests.support.servers.reused_database import make_or_borrow_engine
from tests.support.template_cache import make_template_cache, use_template_cache

_QUICK_FOLDERS = ("tests/compat/", "tests/unit/")
"""Their tests are quick by default. Elsewhere a quick test carries the mark itself."""
_QUICK_SELECTION = "quick and not whole"
_SLOW_SELECTION = "not quick and not whole"
"""The ``-m`` of CI's two passes."""
_IN_EVERY_SHARE = ("tests/upgrade/test_migrations.py", "tests/upgrade/test_upgrade.py")
"""Each share runs on another version of PostgreSQL, and the migrations must pass on all."""


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--fault-seed",
        type=int,
        help="repeat the schedule of faults that printed this seed (not the interleaving)",
    )
    parser.addoption("--share", metavar="K/N", help="run only the Kth of N shares of the modules")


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
    config.add_cleanup(make_template_cache().cleanup)
    if config.option.fault_seed is None:
        config.option.fault_seed = random.SystemRandom().randrange(1_000_000)


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Import no module of another share, or without the selected kind of tests, quick or slow."""
    if not collection_path.match("test_*.py"):
        return None
    path = collection_path.relative_to(config.rootpath).as_posix()
    if config.option.share and path not in _IN_EVERY_SHARE:
        number, count = map(int, config.option.share.split("/"))
        if crc32(path.encode()) % count != number - 1:
            return True
    selection = config.option.markexpr
    if selection not in (_QUICK_SELECTION, _SLOW_SELECTION):
        return None
    if selection == _QUICK_SELECTION:
        is_needed = path.startswith(_QUICK_FOLDERS) or b"mark.quick" in collection_path.read_bytes()
    else:
        is_needed = not path.startswith(_QUICK_FOLDERS) or _names_slow_tests(collection_path)
    return None if is_needed else True  # False would overrule --ignore


@pytest.hookimpl(tryfirst=True)  # before -m selects
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Mark the tests of the quick folders, except the slow ones."""
    for item in items:
        if not item.nodeid.startswith(_QUICK_FOLDERS):
            continue
        if not _is_slow(item):
            item.add_marker(pytest.mark.quick)
        elif not _names_slow_tests(item.path):
            raise pytest.UsageError(f"CI would not find {item.nodeid}: mark it slow in its module")

    # Hypothesis searches all source for constants if it sees one of its tests, even unselected.
    if config.option.markexpr == _QUICK_SELECTION:
        left_out = {item for item in items if not item.get_closest_marker("quick")}
        config.hook.pytest_deselected(items=list(left_out))
        items[:] = [item for item in items if item not in left_out]


@cache
def _names_slow_tests(module: Path) -> bool:
    source = module.read_bytes()
    return b"mark.slow" in source or b"hypothesis" in source


def _is_slow(item: pytest.Item) -> bool:
    """Whether it is marked so, or uses Hypothesis, whose first use costs a worker ten seconds."""
    uses_hypothesis = hasattr(getattr(item, "function", None), "hypothesis")
    return uses_hypothesis or item.get_closest_marker("slow") is not None


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    """Print a failure at once, because a run that is cut off prints no summary."""
    if report.failed and os.environ.get("CI") and multiprocessing.parent_process() is None:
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
        patch.setattr(order_notifications, "after_quiet_hours", lambda _tenant, at: at)
        yield real


@pytest.fixture
def shop_nights(always_daytime: Callable[..., datetime], monkeypatch: pytest.MonkeyPatch) -> None:
    """Let nights and closing hours move deadlines, for a test that sets the clock itself."""
    monkeypatch.setattr(payment_deadlines, "next_daytime", always_daytime)
    monkeypatch.setattr(hand_over, "after_quiet_hours", after_quiet_hours)
    monkeypatch.setattr(order_notifications, "after_quiet_hours", after_quiet_hours)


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
def reused_templates() -> None:
    use_template_cache()


@pytest.fixture(scope="session", autouse=True)
def cheap_settings() -> Iterator[None]:
    """Let a settings group skip its slow search of the environment if no variable names a field."""
    read_environment = Group.__init__

    def create(group, /, **values):
        is_unset = type(group).model_fields.keys().isdisjoint(map(str.lower, os.environ))
        (BaseModel.__init__ if is_unset else read_environment)(group, **values)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Group, "__init__", create)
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


@pytest.fixture(scope="session", autouse=True)
def sheets_in_process() -> Iterator[Callable[..., Awaitable[None]]]:
    """Parse sheets without a subprocess. Yields the real method, for `parser_process`."""
    real = IsolatedParser._run
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(IsolatedParser, "_run", parse_sheet)
        yield real


@pytest.fixture
def parser_process(
    sheets_in_process: Callable[..., Awaitable[None]], monkeypatch: pytest.MonkeyPatch
) -> None:
    """Parse sheets in the real subprocess, under its limits."""
    monkeypatch.setattr(IsolatedParser, "_run", sheets_in_process)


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
