"""A program written for the last release keeps working, or the changelog says what to do."""

import json
import re
from pathlib import Path
from pkgutil import resolve_name

import pytest

from shared.version import VERSION
from tests.compat import surface

ROOT = Path(__file__).parents[2]


def breaks(release, today):
    """Yield the name and a description of each difference that can break a program."""
    for subject, old in release.items():
        new = today.get(subject)
        if new is None:
            yield subject, f"{subject} is gone"
            continue

        for kind in ("accepts", "returns"):
            gone = set(old.get(kind, ())) - set(new.get(kind, ()))
            for path in gone:
                if _parent(path) not in gone:
                    yield _leaf(path), f"{subject} no longer {kind} {path}"
        for path in set(new.get("requires", ())) - set(old.get("requires", ())):
            if _parent(path) in ("", *old["accepts"]):  # else only a new object needs it
                yield _leaf(path), f"{subject} now requires {path}"
        for path in set(new.get("nullable", ())) - set(old.get("nullable", ())):
            if path in old["returns"]:
                yield _leaf(path), f"{subject} may now return null as {path}"


def _parent(path):
    return path.rpartition(".")[0]


def _leaf(path):
    return path.rpartition(".")[2]


def unexplained(release, today, changelog):
    """Return the breaks whose name is not in backticks in this version's upgrade steps."""
    notes = changelog.partition(f"\n## {VERSION}\n")[2].partition("\n## ")[0]
    steps = notes.partition("\n### Upgrade steps\n")[2]
    named = set(re.findall(r"`([^`]+)`", steps))
    return sorted(description for name, description in breaks(release, today) if name not in named)


@pytest.mark.slow
def test_each_break_has_its_upgrade_step():
    release = json.loads(surface.LAST_RELEASE.read_text())
    missing = unexplained(release, surface.describe(), (ROOT / "CHANGELOG.md").read_text())
    assert not missing, "\n".join(missing)


def test_a_break_passes_only_with_a_step_of_this_version():
    release = {
        "GET /a": {"accepts": ["x", "y", "y.z"], "returns": ["id"]},
        "GET /b": {},
    }
    today = {
        "GET /a": {
            "accepts": ["x", "new", "new.id"],
            "requires": ["x", "new.id"],
            "returns": ["id", "note"],
            "nullable": ["id", "note"],
        },
        "GET /c": {},
    }
    changelog = f"\n## {VERSION}\n`x`\n### Upgrade steps\nDrop `y`.\n## 0.1.0\n`GET /b`"

    assert unexplained(release, today, changelog) == [
        "GET /a may now return null as id",
        "GET /a now requires x",
        "GET /b is gone",
    ]


def test_each_public_python_name_imports():
    page = (ROOT / "docs" / "public-interface.md").read_text()
    rows = re.findall(r"^\| `([\w.]+)` \| (.+) \|$", page, re.MULTILINE)

    assert rows
    for module, cell in rows:
        for name in re.findall(r"`([^`]+)`", cell):
            resolve_name(f"{module}:{name}")
