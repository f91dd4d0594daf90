"""A release's programs and scenarios, unedited, give its results but for the listed differences."""

import hashlib
import json
from collections import defaultdict
from pathlib import Path
from uuid import uuid4

import pytest
import pytest_asyncio

from ai_platform.scenarios.environment import open_environment
from ai_platform.scenarios.run import run_scenario
from ai_platform.scenarios.scenario import read_folder
from tests.compat.differences import DIFFERENCES, VIOLATIONS, Difference
from tests.compat.run_program import PARTS, run_program
from tests.support.servers.up import ai_platform

FROZEN = Path(__file__).with_name("frozen")


def read_results():
    """Return each release's results. Those of a later program are in ``<release>_<program>``."""
    results = defaultdict(dict)
    for path in FROZEN.glob("results/*.json"):
        results[path.stem.partition("_")[0]] |= json.loads(path.read_text())
    return dict(results)


RESULTS = read_results()
SCENARIOS = {each.label: each for each in read_folder(FROZEN / "scenarios")}
SCENARIO_RELEASE = "0.5.0"


def compare(release, recorded, today, differences=DIFFERENCES):
    """Describe each recorded case in which today's result and the list disagree."""
    listed = {each.case: each.now for each in differences if each.release == release}
    problems = []
    for case, was in recorded.items():
        now = today[case]
        if case in listed and now == was:
            problems.append(f"stale entry: {release=}, {case=}")
        elif now != listed.get(case, was):
            problems.append(f"unlisted difference: {release=}, {case=}, {now=}, {was=}")
    return problems


@pytest.mark.parametrize(
    ("today", "listed", "problems"),
    [
        (1, {}, []),
        (2, {"0.5.0": 2}, []),
        (2, {}, ["unlisted difference"]),
        (2, {"0.4.0": 2}, ["unlisted difference"]),
        (3, {"0.5.0": 2}, ["unlisted difference"]),
        (1, {"0.5.0": 2}, ["stale entry"]),
        (1, {"0.5.0": 1}, ["stale entry"]),
    ],
)
def test_an_unlisted_difference_and_a_stale_entry_are_found(today, listed, problems):
    differences = [Difference(release=name, case="a", now=now) for name, now in listed.items()]
    found = compare("0.5.0", {"a": 1}, {"a": today}, differences)
    assert [problem.partition(":")[0] for problem in found] == problems


def test_the_frozen_files_are_unedited():
    lines = (FROZEN / "SHA256SUMS").read_text().splitlines()
    recorded = {name: digest for digest, name in map(str.split, lines)}
    found = {
        path.relative_to(FROZEN).as_posix(): hashlib.sha256(path.read_bytes()).hexdigest()
        for pattern in ("program*.py", "results/*", "scenarios/*")
        for path in FROZEN.glob(pattern)
    }
    assert found == recorded, "Undo the edit, and list the difference in differences.py."


def test_each_entry_names_one_case_and_one_reason():
    cases = {(release, case) for release, results in RESULTS.items() for case in results}
    cases |= {(SCENARIO_RELEASE, label) for label in SCENARIOS}
    listed = [(each.release, each.case) for each in DIFFERENCES]
    assert set(listed) <= cases
    assert len(set(listed)) == len(listed)
    for each in DIFFERENCES:
        assert sum(map(bool, (each.corrects, each.restored_by, each.released_in))) == 1, each
        if each.released_in:
            assert RESULTS[each.released_in][each.case] == each.now, each


def test_the_upgrade_notes_name_each_restoring_setting():
    pages = FROZEN.parents[2].glob("docs/operations/upgrade/*.md")
    notes = "\n".join(page.read_text() for page in pages)
    settings = ["=".join(pair) for each in DIFFERENCES for pair in each.restored_by.items()]
    assert [setting for setting in settings if setting not in notes] == []


@pytest.mark.slow
async def test_the_programs_see_only_the_listed_differences():
    today = await run_program(PARTS, {})

    problems = [each for name in RESULTS for each in compare(name, RESULTS[name], today.results)]
    problems += [f"refused by its schema: {each}" for each in today.violations - VIOLATIONS]
    problems += [f"stale violation: {each}" for each in VIOLATIONS - today.violations]
    assert not problems, "\n".join(problems)


@pytest.mark.slow
async def test_the_listed_settings_restore_the_programs_results_and_schemas():
    restorable = [each for each in DIFFERENCES if each.restored_by and each.case not in SCENARIOS]
    settings = {name: value for each in restorable for name, value in each.restored_by.items()}
    parts = {each.case.partition(":")[0] for each in restorable}

    restored = await run_program(parts | {"transfer"}, settings, whole_steps="b5473b54")

    recorded = {each.case: RESULTS[each.release][each.case] for each in restorable}
    assert {case: restored.results[case] for case in recorded} == recorded
    assert restored.violations == set()


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def environment(postgres):
    async with postgres.borrow() as database, open_environment(database.settings) as opened:
        yield opened


@pytest.mark.slow
@pytest.mark.parametrize("label", SCENARIOS)
async def test_a_scenario_has_only_the_listed_differences(environment, label):
    loaded = SCENARIOS[label]

    result = await run_scenario(environment, loaded, config="offline", slug=f"t{uuid4().hex[:12]}")

    assert list(result.forbidden) == []
    problems = compare(SCENARIO_RELEASE, {label: []}, {label: list(result.problems)})
    transcript = [f"{line.who}: {line.text}" for line in result.lines]
    assert not problems, "\n".join(problems + transcript)
    for entry in DIFFERENCES:
        if entry.case == label and entry.restored_by:
            command = ("scenarios", "run", str(loaded.file), "--only", label)
            restored = ai_platform(*command, env=entry.restored_by, timeout=120)
            assert restored.returncode == 0, restored.stdout + restored.stderr
