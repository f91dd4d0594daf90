"""Run a service process: settings, logging, signals, metrics and exit code."""

import asyncio
import gc
import signal
import sys
from collections.abc import Awaitable, Callable, Coroutine, Mapping
from typing import Any

import structlog
from pydantic import ValidationError

from shared.config.env_file import load_env_file
from shared.config.settings import PlatformSettings
from shared.observability import logging
from shared.observability.metrics import serve_metrics
from shared.observability.tracing import export_traces

Serve = Callable[[PlatformSettings, asyncio.Event], Awaitable[None]]
"""Runs a service until the event is set, then finishes its in-flight work and returns."""

_GC_THRESHOLD = 50_000
"""Net allocations that trigger a young-generation collection.

It is above what a hundred in-flight jobs hold, so the collector does not keep scanning live
objects.
"""

log = structlog.get_logger()


def run_service(name: str, serve: Serve) -> None:
    """Run one service as this process until SIGTERM or SIGINT."""
    run_services(name, {name: serve})


def run_services(process: str, services: Mapping[str, Serve]) -> None:
    """Run several services in one event loop; when one ends, all end.

    Exits 0 after a signal, 1 when a service failed, 2 when a setting is wrong.
    """
    settings = settings_or_exit()
    logging.configure(process, settings.observability)
    with export_traces(process, settings.observability):
        if not run_tuned(_run(process, settings, services)):
            sys.exit(1)


def settings_or_exit() -> PlatformSettings:
    """Read the settings, or end the process with a message that names the wrong ones."""
    load_env_file()
    try:
        return PlatformSettings.from_environment()
    except ValidationError as error:
        sys.exit(settings_problem(error))


def run_tuned[T](work: Coroutine[Any, Any, T]) -> T:
    """Run a coroutine like `asyncio.run`, with the services' event loop and GC settings."""
    tune_garbage_collector()
    with asyncio.Runner(loop_factory=loop_factory()) as runner:
        return runner.run(work)


def tune_garbage_collector() -> None:
    """Freeze the objects created at import time and make garbage collection less frequent.

    Requests create few reference cycles, so the default threshold of 700 wastes CPU.
    """
    gc.collect()
    gc.freeze()
    gc.set_threshold(_GC_THRESHOLD, 10, 10)
    gc.enable()  # the entry point may have disabled it during imports


def loop_factory() -> Callable[[], asyncio.AbstractEventLoop] | None:
    """Return uvloop's loop factory if it is installed, because it is faster than asyncio's."""
    try:
        import uvloop
    except ImportError:
        return None
    return uvloop.new_event_loop


async def _run(process: str, settings: PlatformSettings, services: Mapping[str, Serve]) -> bool:
    stop = asyncio.Event()
    loop = asyncio.get_running_loop()
    for signum in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(signum, stop.set)
    async with serve_metrics(process, settings.observability):
        outcomes = await asyncio.gather(
            *(_guard(name, serve, settings, stop) for name, serve in services.items())
        )
    return all(outcomes)


async def _guard(name: str, serve: Serve, settings: PlatformSettings, stop: asyncio.Event) -> bool:
    """Run one service and log how it ended. Its end stops the whole process."""
    log.info("service_starting", service=name)
    try:
        await serve(settings, stop)
    except Exception as error:
        log.error("service_failed", service=name, reason=str(error), exc_info=error)
        return False
    finally:
        stop.set()
    log.info("service_stopped", service=name)
    return True


def settings_problem(error: ValidationError) -> str:
    """Describe the invalid settings, without their values."""
    problems = (
        f"{'_'.join(str(part) for part in problem['loc']).upper()}: {problem['msg']}"
        for problem in error.errors(include_input=False, include_url=False)
    )
    return "Settings are wrong: " + "; ".join(problems)
