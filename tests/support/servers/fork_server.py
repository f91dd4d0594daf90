"""Service processes that start in milliseconds: forked from a process that has imported everything.

    service = spawn("commerce-agent", environment, folder / "commerce-agent.log")
    service.pause(); service.resume(); service.kill(); code = service.stop()
    told = run_command(["jobs", "list"], environment)
    supervisor = start_up(["--port", "0"], environment, folder / "output")

A child runs the service's real ``serve``, or the command line's real entry, as a process of its
own: with nothing but the given environment, a session, a log, a fresh event loop and fresh random
numbers. The server starts with the first child of a test process and ends with it; the kernel ends
children with the server, however it dies.
"""

import atexit
import contextlib
import ctypes
import gc
import importlib
import json
import os
import random
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import traceback
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, NoReturn

from ai_platform.embedded.child import follow_parent
from shared.config.env_file import PATH_VARIABLE
from tests.support.template_cache import use_template_cache
from tests.support.waiting import until_sync

if TYPE_CHECKING:
    from tests.support.faults.boundaries import BoundaryPlan

SERVICES: Mapping[str, str] = {
    "gateway": "gateway.main",
    "commerce-agent": "commerce_agent.worker",
    "messenger": "messenger.worker",
    "llm-worker": "llm_worker.worker",
}
"""The module whose ``serve`` is the service."""
PRELOADED: Sequence[str] = (
    *SERVICES.values(),
    "ai_platform.audit.report",
    "ai_platform.backup.bucket.download",
    "ai_platform.backup.restore",
    "ai_platform.chat.client",
    "ai_platform.chat.terminal",
    "ai_platform.demo.history.write",
    "ai_platform.demo.load",
    "ai_platform.doctor.checks",
    "ai_platform.embedded.supervisor",
    "ai_platform.embedded.web",
    "ai_platform.embedded.worker",
    "ai_platform.jobs.batch",
    "ai_platform.jobs.display",
    "ai_platform.jobs.queue_tables",
    "ai_platform.main",
    "aio_pika",
    "anyio._backends._asyncio",
    "commerce_agent.application.services.chatbot_orchestrator",
    "commerce_agent.infrastructure.llm.crm_langgraph_runner",
    "commerce_agent.wiring.models",
    "fastapi.telemetry._runtime",
    "langchain_core.tracers.stdout",
    "llm_worker.infrastructure.persistence.llm_settings",
    "llm_worker.infrastructure.llm.offline_model",
    "llm_worker.infrastructure.llm.providers.openai_chat",
    "openai.lib.streaming.chat",
    "openai.resources.chat.chat",
    "phonenumbers.data.region_ID",
    "sqlalchemy.dialects.postgresql.asyncpg",
    "tests.support.faults.boundaries",
    "uvloop",
)
"""What the server imports: the services, and what they and commands import late."""
_START_SECONDS = 120.0
_PR_SET_NAME = 15


@dataclass(frozen=True)
class ForkedService:
    """One running process. ``poll`` and ``stop`` answer as `subprocess.Popen` does: a death by a
    signal is its negative number."""

    name: str
    pid: int
    _server: _Connection = field(repr=False)
    _exit: list[int] = field(default_factory=list, repr=False)

    def poll(self) -> int | None:
        """The exit code; ``None`` while it runs."""
        if not self._exit:
            code = self._server.ask({"poll": self.pid})
            if code is None:
                return None
            self._exit.append(code)
        return self._exit[0]

    def wait(self, seconds: float = 30) -> int:
        """Wait for its end. Raises `TimeoutError`."""
        until_sync(lambda: self.poll() is not None, seconds=seconds)
        return self._exit[0]

    def signal(self, signum: signal.Signals) -> None:
        if self.poll() is None:  # until it is reaped its pid is nobody else's
            os.kill(self.pid, signum)

    def kill(self) -> None:
        """End it as the kernel would when memory is short."""
        self.signal(signal.SIGKILL)
        self.wait()

    def terminate(self) -> None:
        """Ask it to end."""
        self.signal(signal.SIGTERM)
        self.signal(signal.SIGCONT)  # one that stands still would not hear it

    def stop(self, timeout: float = 30) -> int:
        """Ask it to end, and end it after ``timeout`` seconds; its exit code."""
        self.terminate()
        with contextlib.suppress(TimeoutError):
            return self.wait(timeout)
        self.kill()
        return self.wait()

    def pause(self) -> None:
        """Let it stand still, as a machine does that swaps or migrates."""
        self.signal(signal.SIGSTOP)

    def resume(self) -> None:
        self.signal(signal.SIGCONT)


class ForkedPopen:
    """A forked process, for code that expects a `subprocess.Popen`."""

    stdin = None

    def __init__(self, process: ForkedService) -> None:
        self._process = process
        self.pid = process.pid
        self.poll = process.poll
        self.send_signal = process.signal
        self.kill = partial(process.signal, signal.SIGKILL)

    def wait(self, timeout: float = 30) -> int:
        try:
            return self._process.wait(timeout)
        except TimeoutError:
            raise subprocess.TimeoutExpired(self._process.name, timeout) from None


def spawn(
    service: str | Sequence[str],
    env: Mapping[str, str],
    log: Path,
    *,
    boundaries: BoundaryPlan | None = None,
    patch: str | None = None,
) -> ForkedService:
    """Start a service, or several in one process; its output is appended to ``log``.

    ``boundaries`` are named, and one of them hit, as `tests.support.faults.boundaries` says.
    ``patch`` is ``module:function``, called in the child before it serves: how a test plants a
    mistake.
    """
    names = [service] if isinstance(service, str) else list(service)
    assert set(names) <= set(SERVICES), names
    log.parent.mkdir(parents=True, exist_ok=True)
    answer = _server().ask(
        {
            "spawn": names,
            "env": dict(env),
            "files": [os.devnull, str(log)],
            "boundaries": asdict(boundaries) if boundaries else None,
            "patch": patch,
        }
    )
    return ForkedService("+".join(names), answer, _server())


def run_command(
    arguments: Sequence[str], env: Mapping[str, str], *, stdin: str = "", timeout: float = 60.0
) -> subprocess.CompletedProcess[str]:
    """Run ``ai-platform`` with these arguments to its end. Raises `TimeoutError`."""
    with tempfile.TemporaryDirectory(prefix="aip-command-") as folder:
        files = [Path(folder) / name for name in ("stdin", "stdout", "stderr")]
        files[0].write_text(stdin)
        question = {"command": list(arguments), "env": dict(env), "files": list(map(str, files))}
        running = ForkedService("ai-platform", _server().ask(question), _server())
        try:
            code = running.wait(timeout)
        finally:
            running.kill()
        return subprocess.CompletedProcess(
            ["ai-platform", *arguments], code, files[1].read_text(), files[2].read_text()
        )


def start_up(arguments: Sequence[str], env: Mapping[str, str], output: Path) -> ForkedPopen:
    """Start ``ai-platform up``. Its web and worker processes are forked too."""
    files = [os.devnull, str(output)]
    pid = _server().ask({"up": list(arguments), "env": dict(env), "files": files})
    return ForkedPopen(ForkedService("ai-platform up", pid, _server()))


# -- the test process's side ------------------------------------------------------------------


class _Connection:
    """A connection to a preloaded process; questions and answers are lines of JSON."""

    def __init__(self, ours: socket.socket) -> None:
        self._socket = ours
        self._lines = ours.makefile("rb")
        self._lock = threading.Lock()
        ours.settimeout(_START_SECONDS)
        self._answer()

    def ask(self, question: Any) -> Any:
        with self._lock:
            self._socket.sendall(json.dumps(question).encode() + b"\n")
            return self._answer()

    def _answer(self) -> Any:
        line = self._lines.readline()
        if not line:
            raise RuntimeError(f"the fork server ended:\n{self._said()}")
        return json.loads(line)

    def _said(self) -> str:
        return ""

    def close(self) -> None:
        self._lines.close()
        self._socket.close()


class _Server(_Connection):
    """A preloaded process that this one has started."""

    def __init__(self) -> None:
        ours, theirs = socket.socketpair()
        self._errors = tempfile.TemporaryFile()  # noqa: SIM115 - closed in close()
        with theirs:
            self._process = subprocess.Popen(
                [sys.executable, "-m", __spec__.name, str(os.getpid()), *PRELOADED],
                stdin=theirs,
                stdout=self._errors,
                stderr=self._errors,
                start_new_session=True,
                # what is tested here is what the children run
                env={
                    **os.environ,
                    "PYTHONPATH": os.pathsep.join(path for path in sys.path if path),
                },
            )
        super().__init__(ours)

    def _said(self) -> str:
        self._errors.seek(0)
        return self._errors.read().decode(errors="replace")[-3000:]

    def close(self) -> None:
        """End it and, with it, every child."""
        super().close()
        try:
            self._process.wait(5)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()
        self._errors.close()


_running: dict[int, _Server] = {}


def _server() -> _Server:
    server = _running.get(os.getpid())
    if server is None:
        # the kernel ends it with the thread that started it
        assert threading.current_thread() is threading.main_thread()
        server = _running[os.getpid()] = _Server()
        atexit.register(close)
    return server


def start() -> None:
    """Start this process's server, unless it has one; from the main thread."""
    _server()


def close() -> None:
    """End this process's server, if it has one; the next `spawn` starts another."""
    server = _running.pop(os.getpid(), None)
    if server is not None:
        server.close()


# -- the preloaded process ------------------------------------------------------------------------


def main() -> None:
    follow_parent(signal.SIGKILL)
    if os.getppid() != int(sys.argv[1]):
        return
    gc.disable()
    for module in sys.argv[2:]:
        importlib.import_module(module)
    use_template_cache()
    _build_routes()
    _load_regions()
    gc.collect()
    gc.freeze()  # children would copy every page that a collection touches
    gc.enable()
    assert threading.active_count() == 1, threading.enumerate()
    ours = socket.socket(fileno=os.dup(0))
    nothing = os.open(os.devnull, os.O_RDONLY)
    os.dup2(nothing, 0)
    os.close(nothing)
    _fork_on_request(ours)


def _load_regions() -> None:
    """Load the regions once for all children. Each gateway would do it in the middle of a test."""
    from commerce_agent.domain.services.delivery.regions import load_regions

    load_regions()


def _build_routes() -> None:
    """Build the gateway's routes once for all children. All state comes from the lifespan."""
    if gateway := sys.modules.get("gateway.main"):
        api = gateway.create_api()

        def with_lifespan(lifespan=None):
            api.router.lifespan_context = lifespan or api.router.lifespan_context
            return api

        gateway.create_api = with_lifespan


def _fork_on_request(ours: socket.socket) -> None:
    _children.clear()  # a server that was forked itself has inherited another's
    with ours, ours.makefile("rb") as questions:
        try:
            _say(ours, "ready")
            for line in questions:
                _say(ours, _answer(json.loads(line), ours))
        finally:
            for pid in _children:
                os.kill(pid, signal.SIGKILL)


_children: set[int] = set()


def _say(ours: socket.socket, answer: Any) -> None:
    ours.sendall(json.dumps(answer).encode() + b"\n")


def _answer(question: dict[str, Any], ours: socket.socket) -> Any:
    if "poll" in question:
        return _poll(question["poll"])
    server = os.getpid()
    pid = os.fork()
    if pid == 0:
        os.close(ours.fileno())  # the server must see the test process end, whoever lives on
        _end(lambda: _child(server, question))
    _children.add(pid)
    return pid


def _poll(pid: int) -> int | None:
    ended, status = os.waitpid(pid, os.WNOHANG)
    if not ended:
        return None
    _children.discard(pid)
    return os.waitstatus_to_exitcode(status)


# -- the child ------------------------------------------------------------------------------------


def _child(server: int, question: dict[str, Any]) -> None:
    os.setsid()
    follow_parent(signal.SIGKILL)
    if os.getppid() != server:
        return
    for number, path in enumerate(question["files"]):
        flags = os.O_WRONLY | os.O_CREAT | os.O_APPEND if number else os.O_RDONLY
        file = os.open(path, flags, 0o644)
        os.dup2(file, number)
        os.close(file)
    if len(question["files"]) == 2:  # errors go with the output
        os.dup2(1, 2)
    sys.stdout.reconfigure(line_buffering=True)
    os.environ.clear()
    os.environ.update({PATH_VARIABLE: ""} | question["env"])  # never the developer's own .env
    random.seed()
    if "command" in question:
        _run_command(question["command"])
    elif "up" in question:
        _run_up(question["up"])
    elif "module" in question:
        _show_command_line(question["module"], os.environ["RUN_DIR"])
        importlib.import_module(question["module"]).main()
    else:
        _run_service(question)


def _run_command(arguments: Sequence[str]) -> None:
    from ai_platform.main import app

    _call_yourself("ai-platform")
    sys.argv = ["ai-platform", *arguments]
    sys.modules["__main__"].__package__ = None  # or the usage would speak of a Python module
    app()


def _run_up(arguments: Sequence[str]) -> None:
    from ai_platform.embedded.processes import ServiceProcess

    # as on a terminal: tests in the background ignore these
    signal.signal(signal.SIGINT, signal.default_int_handler)
    signal.signal(signal.SIGHUP, signal.SIG_DFL)
    with _own_server() as server:

        def fork(service: ServiceProcess, *, held: bool) -> None:
            if held:  # there is nothing to import ahead
                return
            service.log.parent.mkdir(parents=True, exist_ok=True)
            files = [os.devnull, str(service.log)]
            question = {"module": service._module, "env": service._environment, "files": files}
            forked = ForkedService(service.name, server.ask(question), server)
            service._process = ForkedPopen(forked)

        ServiceProcess._spawn = fork
        _show_command_line("ai-platform", "up", *arguments)
        _run_command(["up", *arguments])


@contextlib.contextmanager
def _own_server() -> Iterator[_Connection]:
    """Fork a server that ends with this process, before this has threads, locks or a loop."""
    ours, theirs = socket.socketpair()
    pid = os.fork()
    if pid == 0:
        ours.close()
        follow_parent(signal.SIGKILL)
        _end(lambda: _fork_on_request(theirs))
    theirs.close()
    try:
        with contextlib.closing(_Connection(ours)) as server:
            yield server
    finally:
        os.waitpid(pid, 0)


def _run_service(question: dict[str, Any]) -> None:
    names = question["spawn"]
    _call_yourself(f"aip {'+'.join(names)}")
    from tests.support.faults import (
        boundaries,  # imported by the server; not there for the test process
    )

    if question["boundaries"] is not None:
        boundaries.install(boundaries.BoundaryPlan(**question["boundaries"]))
    if question["patch"] is not None:
        module, _, function = question["patch"].partition(":")
        getattr(importlib.import_module(module), function)()
    _serve(names)


def _serve(names: Sequence[str]) -> None:
    from shared.observability.process import run_services

    services = {name: importlib.import_module(SERVICES[name]).serve for name in names}
    run_services("+".join(names), services)


def _end(work: Callable[[], None]) -> NoReturn:
    """Leave as a process does that was never forked: nothing of the server runs behind it."""
    code = 1
    try:
        work()
        code = 0
    except SystemExit as ended:
        code = ended.code if isinstance(ended.code, int) else 1
        if isinstance(ended.code, str):
            sys.stderr.write(f"{ended.code}\n")
    except BaseException:  # noqa: BLE001 - what would end the interpreter ends this process
        traceback.print_exc()
    finally:
        with contextlib.suppress(OSError):
            sys.stdout.flush()
            sys.stderr.flush()
        os._exit(code)


def _call_yourself(name: str) -> None:
    """What `top` and `ps` show; fifteen letters fit."""
    if sys.platform == "linux":
        ctypes.CDLL(None).prctl(_PR_SET_NAME, name.encode()[:15])


def _show_command_line(*words: str) -> None:
    """Overwrite the server's long command line, so that `processes.commands` finds this child."""
    if sys.platform == "linux":
        start, end = map(int, Path("/proc/self/stat").read_text().rpartition(")")[2].split()[45:47])
        shown = " ".join(words).encode()[: end - start - 1]
        ctypes.memmove(start, shown.ljust(end - start, b"\0"), end - start)


if __name__ == "__main__":
    main()
