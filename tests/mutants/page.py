"""Generate docs/testing/mutants.md from the list of mutants."""

from collections.abc import Iterator

from tests.mutants.mutant import Mutant
from tests.mutants.planted import AREAS, PLANTED
from tests.mutants.scratch import ROOT

PAGE = ROOT / "docs" / "testing" / "mutants.md"

_HEAD = """\
# Mutation tests

`make mutants` checks that the tests detect real bugs. It applies one mutant, a deliberate bug, to a
scratch copy of the tree and runs the tests that should fail. The mutant is caught only if the named
assertion fails; an import error, a broken fixture or a timeout does not count. The same tests must
first pass in the unchanged copy. A mutant whose source text no longer matches is stale, which fails
the run and a unit test.

Where two layers guard the same thing, each is tested alone. Tenant filters are tested as the table
owner, whom the row-level security policies let through. The policies and the unique indexes are
tested with plain SQL.

The last column names a rule of the [formal model](../architecture/formal-model.md). Regenerate this
page from `tests/mutants` with `python -m tests.mutants --table`.
"""


def page() -> str:
    """The whole page."""
    return "\n".join([_HEAD, *_tables(), f"There are {len(PLANTED)} mutants.", ""])


def _tables() -> Iterator[str]:
    for area, mutants in AREAS:
        yield f"## {area}\n"
        yield "| Mutant | Bug | Caught by | Rule |"
        yield "|---|---|---|---|"
        yield from map(_row, mutants)
        yield ""


def _row(mutant: Mutant) -> str:
    tests = "<br>".join(
        f"`{file.rpartition('/')[2]}` {test.partition('[')[0]}"
        for file, _, test in (test.partition("::") for test in mutant.tests)
    )
    return f"| {mutant.name} | {mutant.breaks} | {tests} | {mutant.rule or ''} |"
