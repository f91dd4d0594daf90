"""``ai-platform queues``."""

import json
import os
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from dataclasses import asdict
from pathlib import Path
from typing import Annotated, Any

import typer
lazy from pydantic import SecretStr

from ai_platform.commands.arguments import DataDirOption, JsonOption, blocking
from ai_platform.errors import CommandFailed
lazy from ai_platform.jobs.display import screen
lazy from ai_platform.jobs.queue_tables import breaker_table, queue_table
lazy from ai_platform.targets import data_dir_at, find_target
lazy from shared.breakers import WorkerSnapshot, read_snapshots, request_reset
lazy from shared.cache.open import open_cache
lazy from shared.cache.port import Cache
lazy from shared.config.settings import CacheSettings
lazy from shared.messaging.status import QueueStatus, queue_status

commands = typer.Typer(no_args_is_help=True, help="Inspect queues and circuit breakers.")


@commands.command("status")
@blocking
async def status(as_json: JsonOption = False, data_dir: DataDirOption = None) -> None:
    """Show queue depths by task kind, and circuit breaker states."""
    async with find_target(data_dir).open() as database:
        queues = await queue_status(database)
    async with _cache(data_dir) as cache:
        workers = None if cache is None else await read_snapshots(cache)
    if as_json:
        typer.echo(json.dumps(_as_json(queues, workers)))
    else:
        _print(queues, workers)


@commands.command("reset-breaker")
@blocking
async def reset_breaker(
    name: Annotated[
        str | None, typer.Argument(help="A name from `queues status`: provider:model:key.")
    ] = None,
    everything: Annotated[bool, typer.Option("--all", help="Every breaker.")] = False,
    data_dir: DataDirOption = None,
) -> None:
    """Close a circuit breaker in every worker, without waiting for its timeout."""
    if (name is not None) is everything:
        raise typer.BadParameter("give a breaker's name, or --all")
    async with _cache(data_dir) as cache:
        if cache is None:
            raise CommandFailed("REDIS_URL is not set, and it is needed to reach the workers")
        responses = await request_reset(cache, name)
    if not responses:
        raise CommandFailed("No worker answered; do they run, and with the same REDIS_URL?")
    count = sum(responses.values())
    if name is not None and not count:
        raise CommandFailed(f"No worker has a breaker {name}; see: ai-platform queues status")
    typer.echo(f"{count} reset in {len(responses)} worker{'s' if len(responses) > 1 else ''}")


@asynccontextmanager
async def _cache(path: Path | None) -> AsyncIterator[Cache | None]:
    """Open the installation's cache, or yield ``None`` if its URL is unknown."""
    url = os.environ.get("REDIS_URL")
    if not os.environ.get("DATABASE_URL"):
        server = data_dir_at(path).running()
        url = (server.redis_url if server else None) or url
    if not url:
        yield None
        return
    async with open_cache(CacheSettings(redis_url=SecretStr(url))) as cache:
        yield cache


def _as_json(
    queues: Sequence[QueueStatus], workers: Sequence[WorkerSnapshot] | None
) -> dict[str, Any]:
    return {
        "queues": [
            asdict(each)
            | {"oldest_due": each.oldest_due and round(each.oldest_due.total_seconds(), 1)}
            for each in queues
        ],
        "breakers": [
            {"worker": worker.worker, **asdict(breaker)}
            for worker in workers or ()
            for breaker in worker.breakers
        ]
        if workers
        else "unknown",
    }


def _print(queues: Sequence[QueueStatus], workers: Sequence[WorkerSnapshot] | None) -> None:
    console = screen()
    if queues:
        console.print(queue_table(queues))
    else:
        console.print("No work waits, and there are no dead letters.")
    console.print()
    if not workers:
        console.print("Circuit breakers: [yellow]unknown[/] [dim](no worker reports them)[/]")
    elif not any(worker.breakers for worker in workers):
        names = ", ".join(worker.worker for worker in workers)
        console.print(f"Circuit breakers: none yet [dim]({names} called no model)[/]")
    else:
        console.print(breaker_table(workers))
