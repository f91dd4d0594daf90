"""``ai-platform self-test`` and ``check-heartbeat``."""

from datetime import timedelta
from pathlib import Path
from typing import Annotated

import typer
lazy import httpx2

from ai_platform.commands.arguments import DataDirOption, interruptible, run
from ai_platform.errors import CommandFailed
lazy from ai_platform.self_test import play_chat
lazy from ai_platform.targets import base_url, find_target
lazy from gateway.infrastructure.heartbeat_url import call_once
lazy from shared.config.settings import ObservabilitySettings
lazy from shared.security.addresses import AddressRefused


def self_test(
    url: Annotated[
        str | None, typer.Option(help="The gateway's URL; by default the installation's.")
    ] = None,
    timeout: Annotated[int, typer.Option(min=1, help="Seconds to wait for the reply.")] = 120,
    data_dir: DataDirOption = None,
) -> None:
    """Check that the running services answer a simulated customer.

    The chat is in a temporary shop with the offline model, so it costs nothing and reaches nobody.
    """
    playing = _self_test(data_dir, url, timedelta(seconds=timeout))
    run(interruptible(playing, "The self-test was interrupted"))
    typer.echo("The simulated chat was answered.")


def check_heartbeat() -> None:
    """Call HEARTBEAT_URL once, and say whether the monitor accepted the call."""
    if problem := run(_call_monitor()):
        raise CommandFailed(f"HEARTBEAT_URL does not work: {problem}")
    typer.echo("The monitor accepted the call.")


async def _self_test(data_dir: Path | None, url: str | None, timeout: timedelta) -> None:
    target = find_target(data_dir)
    await play_chat(target, url or base_url(target.data_dir), timeout)


async def _call_monitor() -> str | None:
    settings = ObservabilitySettings()
    if settings.heartbeat_url is None:
        return "it is not set"
    try:
        return await call_once(settings.heartbeat_url.get_secret_value(), settings.heartbeat_hosts)
    except (httpx2.HTTPError, AddressRefused) as error:  # its text may hold the secret URL
        return f"the monitor cannot be reached ({type(error).__name__})"
