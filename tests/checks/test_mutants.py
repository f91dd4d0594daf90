"""The planted faults fit the code as it is; `make mutants` would take minutes to say so."""

import re
from collections import Counter
from pathlib import Path

import pytest

from tests.mutants.__main__ import main
from tests.mutants.mutant import DID_NOT_RAISE, Mutant
from tests.mutants.planted import PLANTED
from tests.mutants.scratch import ROOT, Failure, Stale, plant

EVERY = pytest.mark.parametrize("mutant", PLANTED, ids=lambda mutant: mutant.name)


@EVERY
def test_mutated_text_occurs_once_in_its_file(mutant: Mutant) -> None:
    assert (ROOT / mutant.file).read_text().count(mutant.old) == 1
    assert mutant.new != mutant.old


@EVERY
def test_named_tests_exist_and_hold_the_catching_assertion(mutant: Mutant) -> None:
    texts = {}
    for test in mutant.tests:
        file, _, name = test.partition("::")
        texts[test] = (ROOT / file).read_text()
        assert re.search(rf"def {name.partition('[')[0]}\(", texts[test]), test
    if not mutant.says.startswith(DID_NOT_RAISE):
        plain = " ".join(" ".join(texts.values()).split())
        assert mutant.says in plain


def test_names_are_given_once() -> None:
    assert [name for name, n in Counter(mutant.name for mutant in PLANTED).items() if n > 1] == []


def test_the_list_names_every_mutant(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["--list"]) == 0

    names = re.findall(r"^\S+", capsys.readouterr().out, re.MULTILINE)
    assert names == [mutant.name for mutant in PLANTED]


def test_the_list_gives_a_chosen_mutants_bug_and_tests(capsys: pytest.CaptureFixture[str]) -> None:
    [mutant] = [mutant for mutant in PLANTED if mutant.name == "generation-ignored"]

    assert main(["--list", mutant.name]) == 0

    assert capsys.readouterr().out.splitlines() == [
        f"generation-ignored (The work queue, rule NOGEN): {mutant.breaks}",
        *(f"    {test}" for test in mutant.tests),
    ]


@pytest.mark.parametrize("text", ["", "x = 1\nx = 1\n"], ids=["gone", "ambiguous"])
def test_missing_or_ambiguous_text_makes_a_mutant_stale(tmp_path: Path, text: str) -> None:
    (tmp_path / "m.py").write_text(text)

    with pytest.raises(Stale):
        plant(_a_mutant(), tmp_path)

    assert (tmp_path / "m.py").read_text() == text


@pytest.mark.parametrize(
    ("raised", "lines", "caught"),
    [
        ("assert 1 == 2", "assert paid == due E assert 1 == 2", True),
        ("AssertionError: late", "assert paid == due E AssertionError: late", True),
        ("assert 1 == 2", "assert other == due E assert 1 == 2", False),
        ("ModuleNotFoundError: shop", "assert paid == due E ModuleNotFoundError", False),
        ("TimeoutError", "assert paid == due E TimeoutError", False),
    ],
)
def test_only_the_named_assertion_is_a_catch(raised: str, lines: str, caught: bool) -> None:
    assert Failure(raised, lines).is_assertion("assert paid == due") is caught


def _a_mutant() -> Mutant:
    return Mutant(name="m", breaks="", file="m.py", old="x = 1", new="x = 2", tests=(), says="")
