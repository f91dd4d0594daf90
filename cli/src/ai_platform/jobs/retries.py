"""Retries the failed jobs of a batch or a period, and waits for them."""

import asyncio
import re
from datetime import UTC, datetime, timedelta

import typer

from ai_platform.jobs.batch import BatchCounts
from ai_platform.jobs.client import JobsClient, Json
from ai_platform.jobs.display import BatchProgress

_UNITS = {"m": "minutes", "h": "hours", "d": "days"}
_POLL_SECONDS = 1


def selection_of(batch: str | None, since: str | None, until: str | None) -> Json:
    """Turn the options into the API's fields."""
    if not (batch or since):
        raise typer.BadParameter("give --batch or --since")

    fields = {
        "batch_id": batch,
        "created_from": since and _parse_time(since).isoformat(),
        "created_before": until and _parse_time(until).isoformat(),
    }
    return {name: value for name, value in fields.items() if value}


def _parse_time(text: str) -> datetime:
    """Parse an age, or an ISO time, which is local unless it names a zone."""
    try:
        if age := re.fullmatch(r"(\d+)([mhd])", text):
            return datetime.now(UTC) - timedelta(**{_UNITS[age[2]]: int(age[1])})
        return datetime.fromisoformat(text).astimezone(UTC)
    except (ValueError, OverflowError) as error:
        raise typer.BadParameter(
            f"{text} is no time like 30m, 2h, 1d or 2026-11-25T14:00"
        ) from error


async def retry_selection(
    client: JobsClient, selection: Json, *, error_code: str | None, watch: bool
) -> None:
    """Retry each failed job once. With ``watch``, exit with 1 unless all jobs then complete."""
    # Later jobs and later failures are left out, or the command might never end.
    started = await client.server_time(selection)
    selection = {"created_before": started} | selection
    await _retry_all(client, selection | {"failed_before": started, "error_code": error_code})
    if not watch:
        return

    counts = await _until_ended(client, selection)
    typer.echo(f"{counts.completed} completed, {counts.failed} failed", err=True)
    if counts.failed:
        raise typer.Exit(1)


async def _retry_all(client: JobsClient, request: Json) -> None:
    retried = 0
    while True:
        step = await client.retry_failed(request)
        retried += step["retried"]
        if not step["remaining"]:
            break
        typer.echo(f"{retried} of {retried + step['remaining']} retried", err=True)

    typer.echo(f"{retried} retried" if retried else "There are no failed jobs to retry.")


async def _until_ended(client: JobsClient, selection: Json) -> BatchCounts:
    counts = await _count(client, selection)
    with BatchProgress(counts.total, begun=0) as progress:
        progress.show(counts)
        while counts.ended < counts.total:
            await asyncio.sleep(_POLL_SECONDS)
            counts = await _count(client, selection)
            progress.show(counts)
    return counts


async def _count(client: JobsClient, selection: Json) -> BatchCounts:
    progress = await client.progress(selection)
    completed = progress["counts"].get("COMPLETED", 0)
    return BatchCounts(progress["total"], completed, progress["finished"] - completed)
