"""The SPIN model of a message's way (docs/models) holds with its rules, and breaks without each.

Where spin or gcc is missing, nothing of this module is collected. Each case is a model checker of
its own, built and run in a folder of the test.

To check safety by hand, with any of the options at the top of turn.pml:

    spin -a -DSEND=0 -DCRASHES=1 -DSTALLS=1 turn.pml
    gcc -O2 -DSAFETY -DCOLLAPSE -DVECTORSZ=2048 -o pan pan.c && ./pan -m2000000 -w26

To look for a livelock:

    gcc -O2 -DNP -DNFAIR=6 -DCOLLAPSE -DVECTORSZ=2048 -o pan pan.c && ./pan -l -f -m2000000

`spin -t -p -g`, with the same options, shows a counterexample. `-DBITSTATE` with `./pan -w34 -k3`
samples larger bounds, which is no proof.
"""

import re
import shutil
import subprocess
from pathlib import Path

import pytest

from tests.support.faults.spin_model import ALONE, BUGS, CALM, MODES, RULES, TURN, Case

__test__ = all(map(shutil.which, ("spin", "gcc")))

pytestmark = pytest.mark.whole

MODEL = Path(__file__).parents[2] / "docs" / "models" / "turn.pml"


HOLDS = (
    Case("turn", (*TURN, "CHECK_EFFOWNER=1")),
    Case("turn, three messages", (*TURN, *CALM, "NM=3")),
    Case("turn, hints", (*TURN, "HINTS=1", "FIX_REPOST=0", "CRASHES=0")),
    Case("turn, hints lost", (*TURN, *CALM, "HINTS=1", "HINTFAULTS=1")),
    Case("sending", CALM),
    Case("sending, the mode changes", (*MODES, "STAFF=0")),
    Case("sending, the mode changes beside staff", (*MODES, "NM=1", "REVOKE=0")),
    Case("sending, a messenger dies", ALONE),
    Case("sending, dead letters", (*ALONE, "ATTEMPTS=2", "CRASHES=2")),
    Case("notices", (*ALONE, "KIND=1")),
    Case("notices, lies", (*CALM, "ATTEMPTS=2", "KIND=1", "LIES=2")),
    Case("notices, echoes", (*ALONE, "KIND=1", "ECHO=1", "LIES=2", "CRASHES=0")),
    Case("turn goes on", (*TURN, *CALM), livelock=True),
    Case("turn goes on after deaths", (*TURN, "STALLS=0", "STAFF=0"), livelock=True),
    Case("sending goes on", (*CALM, "REVOKE=0", "STAFF=0"), livelock=True),
)
"""With every rule."""


def check(folder: Path, case: Case, *more: str) -> str:
    """Build and run a checker of the model; what it printed."""
    shutil.copy(MODEL, folder)
    defines = [f"-D{option}" for option in (*case.options, *more)]
    what = ["-DNP", "-DNFAIR=6"] if case.livelock else ["-DSAFETY"]
    for command in (
        ["spin", "-a", *defines, MODEL.name],
        ["gcc", "-O1", *what, "-DCOLLAPSE", "-DVECTORSZ=2048", "-o", "pan", "pan.c"],
    ):
        subprocess.run(command, cwd=folder, check=True, capture_output=True, timeout=300)
    search = ["-l", "-f"] if case.livelock else []
    told = subprocess.run(
        ["./pan", *search, "-m2000000", "-w24"],
        cwd=folder,
        check=False,
        capture_output=True,
        text=True,
        timeout=600,
    )
    (folder / "pan").unlink()
    return told.stdout


def broken(report: str) -> str | None:
    """The promise that was found broken, without spaces; ``None``: the whole space was searched."""
    assert "max search depth too small" not in report
    assert "out of memory" not in report
    found = re.search(r"pan:1: (?:assertion violated )?(.*) \(at depth", report)
    if found is None:
        assert "errors: 0" in report
        return None
    text = found[1]
    return text if "cycle" in text else text.replace(" ", "")


@pytest.mark.parametrize("case", HOLDS, ids=str)
def test_with_every_rule_every_promise_holds(tmp_path: Path, case: Case) -> None:
    assert broken(check(tmp_path, case)) is None


@pytest.mark.parametrize("case", RULES, ids=str)
def test_without_a_rule_a_promise_breaks(tmp_path: Path, case: Case) -> None:
    assert broken(check(tmp_path, case, f"FIX_{case.name}=0")) == case.breaks


@pytest.mark.parametrize("case", BUGS, ids=str)
def test_a_planted_fault_is_found(tmp_path: Path, case: Case) -> None:
    assert broken(check(tmp_path, case, f"BUG_{case.name}=1")) == case.breaks


def test_both_readings_of_revoke_are_safe(tmp_path: Path) -> None:
    """An answer may be void when one of its messages is deleted, or only when all are."""
    assert broken(check(tmp_path, Case("REVOKE", CALM), "FIX_REVOKE=0")) is None
