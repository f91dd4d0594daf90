"""The four child processes: PostgreSQL, Valkey, web, worker."""

import asyncio
import signal
import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path

from ai_platform.embedded import child
from ai_platform.embedded.postgres import EmbeddedPostgres
from ai_platform.embedded.valkey import EmbeddedValkey

DRAIN_SECONDS = 25.0
"""Time for a service to finish its running tasks (WORKER_DRAIN_SECONDS)."""

_MARGIN_SECONDS = 3.0


class PostgresProcess:
    """Supervised PostgreSQL. It is launched from the main thread; slow steps use other threads."""

    def __init__(self, server: EmbeddedPostgres) -> None:
        self._server = server
        self.name = server.name
        self.log = server.log

    def exit_code(self) -> int | None:
        return _exit_code(self._server.process)

    async def start(self) -> None:
        await asyncio.to_thread(self._server.prepare)
        self._server.launch()
        await asyncio.to_thread(self._server.wait_until_ready)

    async def stop(self) -> None:
        await asyncio.to_thread(self._server.stop)


class ValkeyProcess:
    """Supervised Valkey."""

    def __init__(self, server: EmbeddedValkey) -> None:
        self._server = server
        self.name = server.name
        self.log = server.log

    def exit_code(self) -> int | None:
        return _exit_code(self._server.process)

    async def start(self) -> None:
        self._server.launch()
        await asyncio.to_thread(self._server.wait_until_ready)

    async def stop(self) -> None:
        await asyncio.to_thread(self._server.stop)


class ServiceProcess:
    """A supervised web or worker process.

    It is killed if the supervisor dies: a crash is always safe, and draining would wait for a
    database that is stopping too.
    """

    def __init__(
        self, name: str, module: str, *, environment: Mapping[str, str], log: Path
    ) -> None:
        self.name = name
        self._module = module
        self._environment = environment
        self.log = log
        self._process: subprocess.Popen[bytes] | None = None
        self._is_held = False

    def exit_code(self) -> int | None:
        return _exit_code(self._process)

    def preload(self) -> None:
        """Let the process import its modules now, and serve only after `start`."""
        self._spawn(held=True)

    async def start(self) -> None:
        if self._process is not None and self._is_held:
            child.release(self._process)
            self._is_held = False
        else:
            self._spawn(held=False)

    def _spawn(self, *, held: bool) -> None:
        self._is_held = held
        self._process = child.spawn(
            # -P: a folder `shared` in the working directory must not hide our package
            [sys.executable, "-P", "-m", self._module],
            log=self.log,
            death_signal=signal.SIGKILL,
            env=self._environment,
            held=held,
        )

    async def stop(self) -> None:
        if self._process is not None:
            timeout = DRAIN_SECONDS + _MARGIN_SECONDS
            await asyncio.to_thread(child.stop, self._process, signal.SIGTERM, timeout=timeout)

    def kill(self) -> None:
        """Kill the process without draining."""
        if self._process is not None and self._process.poll() is None:
            self._process.kill()


def _exit_code(process: subprocess.Popen[bytes] | None) -> int | None:
    """A process that could not be started counts as one that failed."""
    return 1 if process is None else process.poll()
