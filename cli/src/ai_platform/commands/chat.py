"""``ai-platform chat``."""

import sys
from pathlib import Path
from typing import Annotated
lazy import time

import typer

from ai_platform.commands.arguments import DataDirOption, run
lazy from ai_platform.chat.client import SimulatorClient
lazy from ai_platform.chat.conversation import ReplyPoller, answer_lines
lazy from ai_platform.chat.terminal import Terminal
lazy from ai_platform.targets import data_dir_at
lazy from ai_platform.terminal import new_console

_DEFAULT_URL = "http://127.0.0.1:8000"


def chat(
    url: Annotated[
        str | None, typer.Option(help="Server URL; by default the local server.")
    ] = None,
    tenant: Annotated[str | None, typer.Option(help="Slug or id of the shop.")] = None,
    key: Annotated[str | None, typer.Option(help="API key, if the server requires one.")] = None,
    data_dir: DataDirOption = None,
) -> None:
    """Chat with a shop as a customer. Piped input is sent line by line."""
    run(_chat(url or _running_url(data_dir), tenant, key))


def _running_url(path: Path | None) -> str:
    if sys.platform == "win32":
        return _DEFAULT_URL
    server = data_dir_at(path).running()
    return server.base_url if server else _DEFAULT_URL


async def _chat(url: str, tenant: str | None, key: str | None) -> None:
    waiting = ReplyPoller(monotonic=time.monotonic)
    async with SimulatorClient(url, key) as client:
        shop = await client.shop(tenant)
        phone = await client.join(shop)
        if sys.stdin.isatty():
            await Terminal(new_console(), shop, phone, waiting).run()
            return
        if shop.is_offline:
            typer.echo(f"{shop.name}: the {shop.model_label} answers.", err=True)
        await answer_lines(phone, sys.stdin, waiting=waiting, write=_write)


def _write(text: str) -> None:
    print(text, flush=True)
