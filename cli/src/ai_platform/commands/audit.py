"""``ai-platform audit``."""

import json
from pathlib import Path
from typing import Annotated

import typer

from ai_platform.commands.arguments import DataDirOption, JsonOption, run
from ai_platform.errors import CommandFailed
lazy from ai_platform.audit.report import run_audit
lazy from ai_platform.targets import find_target

CANNOT_RUN = 2


def audit(
    tenant: Annotated[str | None, typer.Option(help="Audit only this tenant (slug or id).")] = None,
    as_json: JsonOption = False,
    data_dir: DataDirOption = None,
) -> None:
    """Check the database for lost, duplicated or out-of-order work.

    The audit is read-only and safe to run at any time. Exits with 0 if every rule holds, 1 if a
    rule is violated, and 2 if it could not run.
    """
    try:
        is_clean = run(_audit(tenant, data_dir, as_json=as_json))
    except CommandFailed as error:
        typer.echo(f"ai-platform: {error}", err=True)
        raise typer.Exit(CANNOT_RUN) from error
    if not is_clean:
        raise typer.Exit(1)


async def _audit(tenant: str | None, path: Path | None, *, as_json: bool) -> bool:
    target = find_target(path)
    if target.migration_url is None:
        raise CommandFailed("DATABASE_MIGRATION_URL is not set: it names the database's owner")
    report = await run_audit(target.migration_url, tenant)
    if as_json:
        typer.echo(json.dumps(report.as_json(), indent=2))
    else:
        report.print()
    return not report.violations
