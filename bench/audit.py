"""The audit after a load run. A run that violates an invariant fails, however fast it was."""

from datetime import timedelta

from ai_platform.audit.audit import audit_database
from ai_platform.audit.rules import Bounds
from bench.report import Row, invariant
from tests.support.servers.postgres import TestDatabase


async def audited(name: str, database: TestDatabase, *, drained: bool) -> Row:
    """The row ``<name>.violations``: what the auditor found; one is one too many.

    Unless the run has ``drained``, what still waits is not wrong: it may be as old as the run.
    """
    bounds = Bounds() if drained else Bounds(work=timedelta(hours=1))
    async with database.admin() as connection:
        broken = await audit_database(connection, settled=drained, bounds=bounds)
    worst = sorted({violation.rule for violation in broken})
    note = ", ".join(worst) if broken else "the auditor found nothing"
    return invariant(f"{name}.violations", len(broken), note=note)
