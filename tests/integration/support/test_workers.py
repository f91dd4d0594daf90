"""Forked workers run every test once, and lose neither a failure nor their own crash."""

import os
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).parents[3]
MODULE = """
import os
import pytest

with open({imports!r}, "a") as imports:
    imports.write("x")

@pytest.mark.parametrize("number", range(3))
def test_it(number):
    print("output of", __name__, number)
    {body}
"""


def run(folder, *bodies):
    for number, body in enumerate(bodies):
        source = MODULE.format(imports=str(folder / "imports"), body=body)
        (folder / f"test_{number}.py").write_text(source)
    plugins = ("-p", "pytest_asyncio.plugin", "-p", "pytest_timeout")
    options = ("-c", ROOT / "pyproject.toml", "--workers", "2")
    return subprocess.run(
        [sys.executable, "-m", "pytest", *plugins, *options, folder],
        env=os.environ | {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"},
        capture_output=True,
        text=True,
        check=False,
    )


def test_each_module_is_imported_once_and_a_failure_has_its_own_output(tmp_path):
    result = run(tmp_path, "pass", "assert number != 1", "pass")

    assert (result.returncode, (tmp_path / "imports").read_text()) == (1, "xxx")
    assert "1 failed, 8 passed" in result.stdout
    captured = [line for line in result.stdout.splitlines() if line.startswith("output of")]
    assert [line[-8:] for line in captured] == ["test_1 1"]


def test_a_worker_that_dies_fails_the_run(tmp_path):
    result = run(tmp_path, "os._exit(9)", "pass")

    assert result.returncode == 1
    assert "a worker ended with 9, in or after" in result.stdout
