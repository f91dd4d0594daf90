"""``ai-platform retention``."""

from datetime import UTC, datetime
from typing import Annotated

import typer

from ai_platform.commands.arguments import DataDirOption, blocking
lazy from ai_platform.embedded.logs import expired_logs
lazy from ai_platform.targets import find_target
lazy from commerce_agent.infrastructure.persistence.retention import (
    KINDS,
    SqlRetention,
    retention_days,
)
lazy from shared.config.settings import RetentionSettings

DaysOption = Annotated[
    int | None,
    typer.Option(min=1, max=36500, help="Count as if every kind were kept for this many days."),
]


@blocking
async def retention(days: DaysOption = None, data_dir: DataDirOption = None) -> None:
    """Show each retention period and what is older than it. Nothing is removed.

    The platform removes expired data by itself, every hour, once a RETENTION_*_DAYS variable is
    set. This command reads the variables of its own environment and of .env.
    """
    settings = RetentionSettings()
    target = find_target(data_dir)
    periods = dict.fromkeys(KINDS, days) if days else retention_days(settings)
    async with target.open() as database:
        counts = await SqlRetention(database, periods).count_expired()
    log_days = days or settings.retention_logs_days
    logs = expired_logs(target.data_dir.logs, log_days, now=datetime.now(UTC)) if log_days else []
    rows = [(kind, periods.get(kind), counts.get(kind, 0)) for kind in KINDS]
    typer.echo(f"{'SETTING':27} {'PERIOD':11} WOULD BE REMOVED")
    for kind, period, count in (*rows, ("logs", log_days, len(logs))):
        duration = "forever" if period is None else f"{period} day{'' if period == 1 else 's'}"
        typer.echo(f"{f'RETENTION_{kind.upper()}_DAYS':27} {duration:11} {count:,}")
