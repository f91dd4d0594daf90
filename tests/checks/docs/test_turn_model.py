"""The formal model's rules, their runs and their tests are the same."""

import re
from pathlib import Path

from tests.support.faults.spin_model import BUGS, RULES

ROOT = Path(__file__).parents[3]
MODEL = (ROOT / "docs/models/turn.pml").read_text()
TESTS = (ROOT / "tests/fault/test_model_rules.py").read_text()

MODEL_RULES = set(re.findall(r"^#ifndef FIX_(\w+)", MODEL, re.MULTILINE))
PLANTED_FAULTS = {case.name for case in BUGS}


def test_every_rule_of_the_model_has_a_run_that_needs_it() -> None:
    assert len(MODEL_RULES) == 19
    assert {case.name for case in RULES} == MODEL_RULES - {"REVOKE"}


def test_every_planted_fault_is_one_of_the_models() -> None:
    assert set(re.findall(r"\bBUG_([A-Z]+)", MODEL)) == PLANTED_FAULTS


def test_every_rule_has_tests_and_every_test_its_rule() -> None:
    prefixes = re.findall(r"^(?:async )?def test_([^_(]+)", TESTS, re.MULTILINE)

    assert {prefix.upper() for prefix in prefixes} == MODEL_RULES | PLANTED_FAULTS
