"""Commands that run one service in this process, configured by the environment."""

import importlib
from collections.abc import Callable

import typer

_SERVICES = {
    "gateway": ("gateway.main", "Run the HTTP gateway: webhooks, REST API and simulator."),
    "llm-worker": ("llm_worker.worker", "Run the worker for LLM jobs."),
    "commerce-agent": ("commerce_agent.worker", "Run the agent that replies to customers."),
    "messenger": ("messenger.worker", "Run the worker that sends WhatsApp messages."),
}


def register(cli: typer.Typer) -> None:
    for name, (module, help_text) in _SERVICES.items():
        cli.command(name, help=f"{help_text} Configured by the environment.")(_runner(module))


def _runner(module: str) -> Callable[[], None]:
    def run() -> None:
        importlib.import_module(module).main()

    return run
