"""A test that hangs fails alone, says where it hung, and does not go on running."""

import os
import subprocess
import sys
from pathlib import Path
from xml.etree import ElementTree

ROOT = Path(__file__).parents[3]
TESTS = """
import asyncio, contextlib, time
import pytest

pytestmark = pytest.mark.timeout(1)

async def waits_for_ever():
    await asyncio.Event().wait()

@pytest.fixture
async def never_ends():
    yield
    await waits_for_ever()

async def test_awaits():
    await waits_for_ever()

async def test_hangs_again_while_cleaning_up():
    try:
        await waits_for_ever()
    finally:
        await waits_for_ever()

async def test_suppresses_cancellation():
    with contextlib.suppress(asyncio.CancelledError):
        await waits_for_ever()

async def test_blocks_the_loop():
    time.sleep(600)

def test_is_synchronous():
    time.sleep(600)

async def test_fails_before_its_fixture_hangs(never_ends):
    assert False

@pytest.mark.timeout(60)
async def test_comes_next():
    assert asyncio.all_tasks() == {asyncio.current_task()}
"""


def test_each_kind_of_hang_fails_only_its_own_test(tmp_path):
    (tmp_path / "test_it.py").write_text(TESTS)
    report = tmp_path / "report.xml"
    plugins = ("-p", "pytest_asyncio.plugin", "-p", "pytest_timeout")
    options = ("-c", ROOT / "pyproject.toml", "--workers=2", f"--junitxml={report}")
    run = subprocess.run(
        [sys.executable, "-m", "pytest", *plugins, *options, tmp_path / "test_it.py"],
        env=os.environ | {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"},
        capture_output=True,
        text=True,
        check=False,
    )

    assert "6 failed, 1 passed, 1 error" in run.stdout, run.stdout + run.stderr
    traces = {
        case.get("name"): "".join(case.itertext())
        for case in ElementTree.parse(report).iter("testcase")
    }
    assert "await asyncio.Event().wait()" in traces["test_awaits"]
    assert "await asyncio.Event().wait()" in traces["test_fails_before_its_fixture_hangs"]
    assert "time.sleep(600)" in traces["test_blocks_the_loop"]
    assert traces["test_comes_next"] == ""
