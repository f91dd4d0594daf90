"""``ai-platform up``: run the whole platform with one command."""

import os
import signal
import sys
from importlib.util import find_spec
from typing import Annotated

import typer

from ai_platform.commands.arguments import DataDirOption, run
from ai_platform.errors import CommandFailed
from shared.config.env_file import load_env_file
lazy from ai_platform.embedded import child
lazy from ai_platform.embedded.options import UpOptions, free_port
lazy from ai_platform.embedded.screen import Screen
lazy from ai_platform.embedded.supervisor import Supervisor
lazy from ai_platform.targets import data_dir_at
lazy from shared.observability.process import tune_garbage_collector


def up(
    host: Annotated[str, typer.Option(help="Address to listen on.")] = "127.0.0.1",
    port: Annotated[
        int, typer.Option(help="Port to listen on; 0 takes a free one.", min=0, max=65535)
    ] = 8000,
    data_dir: DataDirOption = None,
    no_demo: Annotated[bool, typer.Option("--no-demo", help="Leave the demo shops out.")] = False,
    verbose: Annotated[
        bool, typer.Option("--verbose", help="Show everything that is logged.")
    ] = False,
    follow_parent: Annotated[bool, typer.Option("--follow-parent", hidden=True)] = False,
    keep_backups: Annotated[
        int | None,
        typer.Option(
            envvar="AI_PLATFORM_KEEP_BACKUPS",
            min=0,
            help="Daily backups to keep in the data directory; 0 writes none there.",
            show_default="7; 1 with a bucket",
        ),
    ] = None,
    demo_history: Annotated[
        bool,
        typer.Option(
            envvar="AI_PLATFORM_DEMO_HISTORY",
            help="Give a new demo coffee shop four weeks of generated chats and orders.",
        ),
    ] = True,
    real_model: Annotated[
        bool,
        typer.Option(
            "--real-model",
            help="For this run, let the demo shops spend OPENAI_API_KEY or ANTHROPIC_API_KEY.",
        ),
    ] = False,
) -> None:
    """Start PostgreSQL, Valkey and every service here, with demo shops and a simulator."""
    if sys.platform == "win32":
        raise CommandFailed(
            "The embedded servers do not run on Windows yet: use WSL, or set DATABASE_URL and "
            "REDIS_URL and start the services one by one"
        )
    if real_model and no_demo:
        raise CommandFailed("--real-model is for the demo shops, which --no-demo leaves out")
    for package in ("fastapi", "langgraph"):  # without them, web and worker would restart forever
        if find_spec(package) is None:
            raise ModuleNotFoundError(name=package)

    tune_garbage_collector()  # before the imports, which the default threshold slows

    if follow_parent:  # for `make run`: stop when make is killed
        child.follow_parent(signal.SIGTERM)
    options = UpOptions(
        data_dir=data_dir_at(data_dir),
        host=host,
        port=free_port(host, port),
        demo=not no_demo,
        verbose=verbose,
        public_base_url=os.environ.get("PUBLIC_BASE_URL"),
        keep_backups=keep_backups,
        demo_history=demo_history,
        real_model=real_model,
    )
    screen = Screen()
    if env_file := load_env_file():
        screen.note(f"Settings were read from {env_file.path}")
        for name, flag in (("HTTP_HOST", "--host"), ("HTTP_PORT", "--port")):
            if name in env_file.names:
                screen.note(f"{name} is for a gateway started by itself; `up` takes {flag}")
    run(Supervisor(options, screen).run())
