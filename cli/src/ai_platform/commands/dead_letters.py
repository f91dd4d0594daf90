"""``ai-platform dead-letters``."""

import json
from collections.abc import Sequence
from pathlib import Path
from typing import Annotated, Any
from uuid import UUID
lazy from datetime import UTC, datetime

import typer
lazy from rich.markup import escape

from ai_platform.commands.arguments import DataDirOption, JsonOption, blocking, run
from ai_platform.errors import CommandFailed
lazy from ai_platform.jobs.display import ago, plain_table, screen
lazy from ai_platform.targets import find_target
lazy from gateway.infrastructure.persistence.units_of_work import REDRIVE_HANDLERS
lazy from shared.kernel.tasks import Queue
lazy from shared.messaging.dead_letters import (
    AlreadyRedriven,
    DeadLetter,
    find_dead_letter,
    list_dead_letters,
)
lazy from shared.messaging.dead_letters import redrive as redrive_letter

commands = typer.Typer(
    no_args_is_help=True, help=("Inspect and redrive failed queue tasks of all tenants.")
)

QueueOption = Annotated[
    str | None, typer.Option(help="Filter by queue: ai_tasks, crm_tasks or wa_messages.")
]
KindOption = Annotated[str | None, typer.Option(help="Filter by task kind, e.g. job.run.")]
_MAX_LETTERS = 10_000


@commands.command("list")
def list_letters(
    queue: QueueOption = None,
    kind: KindOption = None,
    everything: Annotated[
        bool, typer.Option("--all", help="Include dead letters that were redriven.")
    ] = False,
    limit: Annotated[int, typer.Option(min=1, max=_MAX_LETTERS)] = 50,
    as_json: JsonOption = False,
    data_dir: DataDirOption = None,
) -> None:
    """List dead letters and their errors, newest first."""
    found = run(_load_letters(data_dir, queue, kind, everything=everything))[:limit]
    if as_json:
        typer.echo(json.dumps([_as_json(letter) for letter in found]))
    elif not found:
        typer.echo("There are no dead letters.")
    else:
        _print_table(found)


@commands.command("show")
@blocking
async def show(
    letter: Annotated[UUID, typer.Argument(metavar="ID")],
    as_json: JsonOption = False,
    data_dir: DataDirOption = None,
) -> None:
    """Show all fields of one dead letter."""
    async with find_target(data_dir).open() as database:
        facts = _as_json(await find_dead_letter(database, letter))
    if as_json:
        typer.echo(json.dumps(facts))
        return
    for name, value in facts.items():
        shown = json.dumps(value) if isinstance(value, dict) else "" if value is None else value
        typer.echo(f"{name:12} {shown}")


@commands.command("redrive")
def redrive(
    letters: Annotated[list[UUID] | None, typer.Argument(metavar="[ID]...")] = None,
    everything: Annotated[
        bool, typer.Option("--all", help="Redrive all that match --queue and --kind.")
    ] = False,
    queue: QueueOption = None,
    kind: KindOption = None,
    data_dir: DataDirOption = None,
) -> None:
    """Requeue dead letters. A failed job is resubmitted as a new job, as by `jobs retry`."""
    if bool(letters) is everything:
        raise typer.BadParameter("give ids, or --all")
    if letters and (queue or kind):
        raise typer.BadParameter("--queue and --kind go with --all")
    count = run(_redrive(data_dir, letters or [], queue, kind))
    typer.echo(f"{count} put back" if count else "There are no dead letters to put back.")


async def _redrive(
    path: Path | None, ids: Sequence[UUID], queue: str | None, kind: str | None
) -> int:
    count = 0
    async with find_target(path).open() as database:
        if ids:
            chosen = [await find_dead_letter(database, each) for each in ids]
            for letter in chosen:
                await redrive_letter(database, letter.tenant_id, letter.id, anew=REDRIVE_HANDLERS)
            return len(chosen)
    for letter in await _load_letters(path, queue, kind, everything=False):
        async with find_target(path).open() as database:
            try:
                await redrive_letter(database, letter.tenant_id, letter.id, anew=REDRIVE_HANDLERS)
            except AlreadyRedriven:  # redriven concurrently
                continue
        count += 1
    return count


async def _load_letters(
    path: Path | None, queue: str | None, kind: str | None, *, everything: bool
) -> list[DeadLetter]:
    found: list[DeadLetter] = []
    before: UUID | None = None
    async with find_target(path).open() as database:
        while len(found) < _MAX_LETTERS:
            page = await list_dead_letters(database, queue=_queue(queue), before=before, limit=500)
            found += [
                letter
                for letter in page
                if kind in (None, letter.kind) and (everything or letter.redriven_at is None)
            ]
            if len(page) < 500:
                break
            before = page[-1].id
    return found


def _queue(name: str | None) -> Any:
    if name is None:
        return None
    try:
        return Queue(name)
    except ValueError as error:
        raise CommandFailed(f"There is no queue {name}; there are {', '.join(Queue)}") from error


def _as_json(letter: DeadLetter) -> dict[str, Any]:
    return {
        "id": str(letter.id),
        "tenant_id": str(letter.tenant_id),
        "queue": letter.queue.value,
        "kind": letter.kind,
        "key": letter.key,
        "code": letter.code,
        "detail": letter.detail,
        "attempts": letter.attempts,
        "created_at": letter.created_at.isoformat(),
        "redriven_at": letter.redriven_at and letter.redriven_at.isoformat(),
        "payload": dict(letter.payload),
    }


def _print_table(found: Sequence[DeadLetter]) -> None:
    table = plain_table()
    for name in ("id", "queue", "kind", "age", "why"):
        table.add_column(name, no_wrap=name != "why", justify="right" if name == "age" else "left")
    for letter in found:
        reason = f"[red]{escape(letter.code)}[/] [dim]{escape(letter.detail)}[/]"
        table.add_row(
            str(letter.id),
            letter.queue.value,
            escape(letter.kind),
            ago(datetime.now(UTC) - letter.created_at),
            reason if letter.redriven_at is None else f"{reason} [dim](put back)[/]",
        )
    screen().print(table)
