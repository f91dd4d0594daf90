"""The options of ``ai-platform up``."""

import socket
from dataclasses import dataclass
from ipaddress import ip_address

from ai_platform.embedded.data_dir import DataDir
from ai_platform.errors import CommandFailed
from shared.config.settings import is_public_url

_WILDCARDS = {"0.0.0.0": "127.0.0.1", "::": "::1", "": "127.0.0.1"}  # noqa: S104


@dataclass(frozen=True, kw_only=True)
class UpOptions:
    """The options of one run. ``port`` 0 selects a free port."""

    data_dir: DataDir
    host: str = "127.0.0.1"
    port: int = 8000
    demo: bool = True
    verbose: bool = False
    public_base_url: str | None = None
    keep_backups: int | None = None
    """Daily backups to keep; 0 writes none, and ``None`` lets the bucket's state decide."""
    demo_history: bool = True
    """Whether a new demo shop starts with generated customers, chats and orders."""
    real_model: bool = False
    """Whether the demo shops use a provider's key from the environment during this run."""

    @property
    def is_private(self) -> bool:
        """True if only this machine can reach the server, which the demo login requires."""
        if is_public_url(self.public_base_url):
            return False
        if self.host == "localhost":
            return True
        try:
            return ip_address(self.host).is_loopback
        except ValueError:
            return False

    @property
    def base_url(self) -> str:
        """The server's URL from this machine."""
        return local_url(self.host, self.port)


def local_url(host: str, port: int) -> str:
    """Return the URL at which this machine reaches a server that listens on that address."""
    host = _WILDCARDS.get(host, host)
    return f"http://[{host}]:{port}" if ":" in host else f"http://{host}:{port}"


def free_port(host: str, port: int) -> int:
    """Return ``port`` if it is available, or any free port for 0.

    Raises:
        CommandFailed: the port is unavailable.
    """
    try:
        family, kind, protocol, _, address = socket.getaddrinfo(
            host or None, port, type=socket.SOCK_STREAM, flags=socket.AI_PASSIVE
        )[0]
    except socket.gaierror as error:
        raise CommandFailed(f"--host {host} is not an address of this machine") from error
    with socket.socket(family, kind, protocol) as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(address)
            probe.listen(1)  # two sockets may be bound where only one may listen
        except PermissionError as error:
            raise CommandFailed(
                f"Port {port} is for the administrator alone; choose another with --port"
            ) from error
        except OSError as error:
            raise CommandFailed(
                f"Cannot listen on {host} port {port} ({error.strerror}); "
                "choose another with --port"
            ) from error
        return int(probe.getsockname()[1])
