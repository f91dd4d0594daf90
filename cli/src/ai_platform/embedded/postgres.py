"""The embedded PostgreSQL server, reachable only through a Unix socket.

It runs as a direct child in its own session, and the kernel shuts it down if this process dies.
"""

import functools
import os
import shutil
import signal
import subprocess
import sys
import time
from pathlib import Path
from typing import IO
from urllib.parse import quote

from ai_platform.embedded import child
from ai_platform.embedded.binaries import major_version, postgres_bin_dir
from ai_platform.embedded.data_dir import runtime_dir
from ai_platform.embedded.unprivileged import Unprivileged
from ai_platform.errors import EmbeddedServerError

SUPERUSER = "postgres"
_START_TIMEOUT_SECONDS = 60.0
_STOP_TIMEOUT_SECONDS = 20.0


class EmbeddedPostgres:
    """A PostgreSQL server on ``data_dir``. `start` creates the cluster if necessary.

    Only this OS user can connect: the socket's directory has mode 0700, and all roles use trust
    authentication.
    """

    name = "PostgreSQL"

    def __init__(
        self, data_dir: Path, *, bin_dir: Path | None = None, durable: bool = True
    ) -> None:
        self._cluster = data_dir / "postgres"
        self.log = data_dir / "logs" / "postgres.log"
        self._data_dir = data_dir
        self._bin_dir = bin_dir
        self._durable = durable
        self._lock: IO[str] | None = None
        self.process: subprocess.Popen[bytes] | None = None
        self.socket_dir = runtime_dir(data_dir)

    def url(self, role: str, database: str) -> str:
        """Return the SQLAlchemy URL for a role and database."""
        return f"postgresql+asyncpg://{role}@/{database}?host={quote(str(self.socket_dir))}"

    def start(self) -> None:
        """Start the server and return when it answers.

        Raises:
            EmbeddedServerError: another process uses the data directory, its major version is
                another, or the server does not come up.
        """
        self.prepare()
        self.launch()
        self.wait_until_ready()

    def prepare(self) -> None:
        """Lock the data directory and create the cluster if necessary.

        Raises:
            EmbeddedServerError: as `start`.
        """
        self._data_dir.mkdir(parents=True, exist_ok=True, mode=0o700)
        if self._lock is None:
            self._take_lock()
        try:
            self._check_version()
            self._user.own(self._data_dir)
            self._user.own(self.socket_dir)
            self._user.check_reaches(self._binaries, self._data_dir)
            _stop_orphan(self._cluster)
            if not (self._cluster / "PG_VERSION").exists():
                self._initdb()
        except BaseException:
            self._release_lock()
            raise

    def launch(self) -> None:
        """Start the process.

        Call this from the main thread: the kernel stops the server when the starting thread exits.
        """
        self.process = child.spawn(
            [*self._user.prefix, str(self._binaries / "postgres"), *self._options()],
            log=self.log,
            death_signal=signal.SIGINT,  # fast shutdown
        )

    def stop(self, *, immediately: bool = False) -> None:
        """Shut down the server. ``immediately`` skips the clean shutdown, like a crash."""
        if self.process is not None:
            signum = signal.SIGQUIT if immediately else signal.SIGINT
            child.stop(self.process, signum, timeout=_STOP_TIMEOUT_SECONDS)
            self.process = None
        self._release_lock()

    @functools.cached_property
    def _binaries(self) -> Path:
        return self._bin_dir or postgres_bin_dir()

    @functools.cached_property
    def _user(self) -> Unprivileged:
        return Unprivileged()

    def _release_lock(self) -> None:
        if self._lock is not None:
            self._lock.close()
            self._lock = None

    def _options(self) -> list[str]:
        settings = {
            "listen_addresses": "",
            "unix_socket_directories": str(self.socket_dir),
            "unix_socket_permissions": "0700",
            "shared_buffers": "64MB",
            "max_connections": "100",
            "jit": "off",  # as in the wheel, which has none
            "timezone": "UTC",
            "log_timezone": "UTC",
            "log_error_verbosity": "terse",
            "log_min_messages": "warning",
            # statements and parameters may hold what customers wrote
            "log_min_error_statement": "panic",
            "log_parameter_max_length_on_error": "0",
            "log_statement": "none",
        }
        if self._durable:
            # Plans made for empty tables, including those of foreign key checks, stay cached until
            # the next ANALYZE, and get slower as a new shop's tables grow.
            settings["autovacuum_naptime"] = "15s"
            # otherwise commits stall while a new WAL file is filled with zeros
            settings["wal_init_zero"] = "off"
        else:
            settings |= {"fsync": "off", "full_page_writes": "off", "synchronous_commit": "off"}
        options = ["-D", str(self._cluster)]
        for name, value in settings.items():
            options += ["-c", f"{name}={value}"]
        return options

    def _take_lock(self) -> None:
        import fcntl  # Windows has none, and the doctor reads this module there

        lock = (self._data_dir / "postgres.lock").open("w")
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            lock.close()
            raise EmbeddedServerError(
                f"Another process already runs on {self._data_dir}; stop it, or choose another "
                "--data-dir"
            ) from None
        self._lock = lock

    def _check_version(self) -> None:
        stamp = self._cluster / "PG_VERSION"
        if not stamp.exists():
            return
        have = stamp.read_text().strip()
        need = str(major_version(self._binaries))
        if have != need:
            raise EmbeddedServerError(
                f"The data in {self._data_dir} was written by PostgreSQL {have}, this version "
                f"brings {need}: move it with pg_dump, or choose another --data-dir"
            )

    def _initdb(self) -> None:
        # a directory of a start that was killed halfway has no PG_VERSION; initdb wants it empty
        shutil.rmtree(self._cluster, ignore_errors=True)
        options = ["-U", SUPERUSER, "--auth=trust", "--encoding=UTF8", "--no-instructions"]
        if major_version(self._binaries) >= 17:
            options += ["--locale-provider=builtin", "--builtin-locale=C.UTF-8", "--locale=C"]
        else:
            options += ["--locale=C.UTF-8"]
        if not self._durable:
            options.append("--no-sync")
        initdb = str(self._binaries / "initdb")
        argv = [*self._user.prefix, initdb, "-D", str(self._cluster)]
        result = subprocess.run([*argv, *options], capture_output=True, text=True, check=False)
        if result.returncode != 0:
            raise EmbeddedServerError(
                f"PostgreSQL cannot create its data in {self._cluster}: "
                f"{(result.stderr or result.stdout).strip()}"
            )

    def wait_until_ready(self) -> None:
        """Wait until the server accepts connections.

        Raises:
            EmbeddedServerError: it exited, or was not ready within a minute and was stopped.
        """
        process = self.process
        status = self._cluster / "postmaster.pid"
        assert process is not None
        deadline = time.monotonic() + _START_TIMEOUT_SECONDS
        while time.monotonic() < deadline and process.poll() is None:
            if _reports_ready(status, process.pid):
                return
            time.sleep(0.01)
        tail = "\n".join(self.log.read_text(errors="replace").splitlines()[-5:])
        self.stop()
        raise EmbeddedServerError(f"PostgreSQL did not start; the end of {self.log}:\n{tail}")


def _reports_ready(status: Path, pid: int) -> bool:
    """The postmaster writes its pid into the first line of this file, its state into the last."""
    try:
        lines = status.read_text().split()
    except FileNotFoundError:
        return False
    return bool(lines) and lines[0] == str(pid) and lines[-1] == "ready"


def _stop_orphan(cluster: Path) -> None:
    """Stop a server that a dead supervisor left running.

    On Linux it is already shutting down; elsewhere it has had no signal. The caller holds the lock,
    so any server still on the cluster is an orphan.
    """
    status = cluster / "postmaster.pid"
    try:
        pid = int(status.read_text().split()[0])
    except FileNotFoundError, IndexError, ValueError:
        return
    deadline = time.monotonic() + _STOP_TIMEOUT_SECONDS
    while _runs_on(cluster, pid):
        if time.monotonic() > deadline:
            raise EmbeddedServerError(f"An old PostgreSQL (process {pid}) does not stop; end it")
        os.kill(pid, signal.SIGINT)
        time.sleep(0.1)


def _runs_on(cluster: Path, pid: int) -> bool:
    """Return whether ``pid`` is a server on this cluster. Pids are reused after a reboot."""
    if sys.platform == "linux":
        try:
            command = Path(f"/proc/{pid}/cmdline").read_text(errors="replace")
        except FileNotFoundError, ProcessLookupError:
            return False
    else:
        argv = ["ps", "-o", "args=", "-p", str(pid)]
        command = subprocess.run(argv, capture_output=True, text=True, check=False).stdout
    return str(cluster) in command
