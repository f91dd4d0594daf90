"""``ai-platform demo``."""

import json
from pathlib import Path
from typing import Annotated

import typer

from ai_platform.commands.arguments import DataDirOption, blocking, run
from ai_platform.errors import CommandFailed
lazy from ai_platform.demo.opening import ensure_demo_shop
lazy from ai_platform.embedded import credentials
lazy from ai_platform.targets import base_url, data_dir_at, find_target
lazy from ai_platform.terminal import new_console

commands = typer.Typer(no_args_is_help=True, help="Load, inspect and simulate the demo shops.")


@commands.command("load")
@blocking
async def load(data_dir: DataDirOption = None) -> None:
    """Create the demo shops, or add their missing data. `up` does this automatically."""
    target = find_target(data_dir)
    target.data_dir.make()
    async with target.open() as database:
        await ensure_demo_shop(
            target.data_dir,
            database,
            target.key_ring(),
            target.api_key_pepper(),
            login=target.demo_login,
        )
    typer.echo("The demo shops are loaded; see: ai-platform demo info")


@commands.command("info")
def info(
    as_json: Annotated[bool, typer.Option("--json", help="Print JSON for programs.")] = False,
    data_dir: DataDirOption = None,
) -> None:
    """Print the running demo shops' addresses and credentials, the coffee shop's first."""
    facts, *others = _facts(data_dir)
    if as_json:
        typer.echo(json.dumps({**facts, "other_shops": others}))
        return
    for name, value in facts.items():
        typer.echo(f"{name:15} {value}")
    for other in others:
        typer.echo()
        # prefixed, so that a script which looks for a name still finds only the coffee shop's
        for name, value in other.items():
            typer.echo(f"{other['tenant_slug']}.{name:15} {value}")


@commands.command("simulate")
def simulate(
    customers: Annotated[int, typer.Option(min=1, max=500, help="Number of customers.")] = 50,
    speed: Annotated[
        float, typer.Option(min=0.1, max=100, help="Speed relative to real customers.")
    ] = 10,
    data_dir: DataDirOption = None,
) -> None:
    """Simulate customers in the running demo coffee shop, with a live view."""
    from ai_platform.demo.simulation import simulate

    directory = data_dir_at(data_dir)
    known = credentials.load_demo(directory)
    key = known.api_key if known else None
    run(simulate(base_url(directory), key, customers=customers, speed=speed, console=new_console()))


def _facts(path: Path | None) -> list[dict[str, str | None]]:
    data_dir = data_dir_at(path)
    server = base_url(data_dir)
    demo = credentials.load_demo(data_dir)
    if demo is None:
        raise CommandFailed("This server has no demo shop; create it with: ai-platform demo load")
    if demo.api_key is None or demo.password is None:
        raise CommandFailed(
            "Others can reach this server, so it has no demo login; make a key with: "
            f"ai-platform keys create --tenant {demo.tenant_slug} --name NAME --scope '*'"
        )
    return [
        {
            "base_url": server,
            "tenant_id": demo.tenant_id,
            "tenant_slug": demo.tenant_slug,
            "api_key": demo.api_key,
            "email": demo.email,
            "password": demo.password,
            "webhook_url": f"{server}/v1/crm/webhook/whatsapp/{demo.tenant_id}/{demo.channel_id}",
            "webhook_secret": demo.webhook_secret,
            "channel_id": demo.channel_id,
        }
        for demo in credentials.load_demos(data_dir)
    ]
