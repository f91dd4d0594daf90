"""Shared test helpers live in tests/support, and every folder of tests is run."""

import re
from pathlib import Path

TESTS = Path(__file__).parents[1]
MODULES = sorted(TESTS.rglob("*.py"))
IMPORT_FROM_TESTS = re.compile(
    r"^ *(?:from|import) tests\b[\w.]*(?: import (?:\([^)]*|.*))?", re.MULTILINE
)


def test_nothing_imports_a_conftest_or_a_test_module() -> None:
    forbidden = {path.stem for path in MODULES if path.stem.startswith(("test_", "conftest"))}
    found = [
        f"{path.relative_to(TESTS)}: {statement}"
        for path in MODULES
        for statement in IMPORT_FROM_TESTS.findall(path.read_text())
        if forbidden.intersection(re.findall(r"\w+", statement))
    ]
    assert found == [], "move the helper to tests/support"


def test_every_folder_with_tests_is_run(pytestconfig) -> None:
    folders = {path.relative_to(TESTS).parts[0] for path in MODULES if path.match("test_*")}
    listed = {Path(path).name for path in pytestconfig.getini("testpaths")}
    assert folders == listed | {"checks", "deploy"}, "list it under testpaths in pyproject.toml"
