"""The embedded Valkey cache server, on a Unix socket and without persistence."""

import signal
import socket
import subprocess
import sys
import time
from pathlib import Path
from urllib.parse import quote

from ai_platform.embedded import child
from ai_platform.embedded.binaries import valkey_binary
from ai_platform.errors import EmbeddedServerError

_START_TIMEOUT_SECONDS = 20.0
_PING = b"*1\r\n$4\r\nPING\r\n"
_SHUTDOWN = b"*2\r\n$8\r\nSHUTDOWN\r\n$6\r\nNOSAVE\r\n"


class EmbeddedValkey:
    """A Valkey server that ends with this process. ``socket_dir`` must be private.

    ``binary`` is any Redis-compatible server; by default `valkey_binary`, and fakeredis where
    there is none.
    """

    name = "Valkey"

    def __init__(self, data_dir: Path, socket_dir: Path, *, binary: Path | None = None) -> None:
        self._binary = binary or valkey_binary()
        self.log = data_dir / "logs" / "valkey.log"
        self._socket = socket_dir / "valkey.sock"
        self.process: subprocess.Popen[bytes] | None = None

    @property
    def url(self) -> str:
        return f"unix://{quote(str(self._socket))}?db=0"

    def start(self) -> None:
        """Start the server and return when it answers.

        Raises:
            EmbeddedServerError: it does not come up.
        """
        self.launch()
        self.wait_until_ready()

    def launch(self) -> None:
        """Start the process.

        Call this from the main thread: the kernel stops the server when the starting thread exits.
        """
        _stop_orphan(self._socket)
        self._socket.unlink(missing_ok=True)
        self.process = child.spawn(self._argv(), log=self.log, death_signal=signal.SIGTERM)

    def wait_until_ready(self) -> None:
        """Return when the server answers.

        Raises:
            EmbeddedServerError: it does not come up.
        """
        process = self.process
        assert process is not None
        deadline = time.monotonic() + _START_TIMEOUT_SECONDS
        while time.monotonic() < deadline and process.poll() is None:
            if _send_command(self._socket, _PING).startswith(b"+PONG"):
                return
            time.sleep(0.01)
        self.stop()
        raise EmbeddedServerError(f"Valkey did not start; see {self.log}")

    def stop(self) -> None:
        if self.process is not None:
            child.stop(self.process, signal.SIGTERM, timeout=5.0)
            self.process = None
        self._socket.unlink(missing_ok=True)

    def _argv(self) -> list[str]:
        if self._binary is None:
            return [
                sys.executable,
                "-P",
                "-m",
                "ai_platform.embedded.fake_valkey",
                str(self._socket),
            ]
        return [
            str(self._binary), "--port", "0", "--unixsocket", str(self._socket),
            "--unixsocketperm", "700", "--save", "", "--appendonly", "no",
            "--maxmemory", "64mb", "--maxmemory-policy", "allkeys-lru", "--daemonize", "no",
            "--loglevel", "warning",
        ]  # fmt: skip


def _send_command(path: Path, request: bytes) -> bytes:
    """Send a request to the socket and return the response; empty if no server listens."""
    with socket.socket(socket.AF_UNIX) as probe:
        probe.settimeout(1)
        try:
            probe.connect(str(path))
            probe.sendall(request)
            return probe.recv(64)
        except OSError:
            return b""


def _stop_orphan(path: Path) -> None:
    """Stop a server that a dead supervisor left running. On Linux the kernel already has."""
    if _send_command(path, _PING):
        _send_command(path, _SHUTDOWN)
