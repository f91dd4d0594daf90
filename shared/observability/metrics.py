"""Serve and read the Prometheus metrics of one process.

Metrics are module-level `prometheus_client` objects beside the code they measure. The gateway
serves its own at ``/metrics``; a worker opens METRICS_PORT, or a unix socket in RUN_DIR that the
gateway merges.
"""

import asyncio
import fcntl
from collections.abc import AsyncIterator, Iterator
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager, suppress
from itertools import count
from pathlib import Path

from prometheus_client import CONTENT_TYPE_LATEST, REGISTRY, generate_latest

from shared.config.settings import ObservabilitySettings

_HEAD = (
    f"HTTP/1.1 200 OK\r\ncontent-type: {CONTENT_TYPE_LATEST}\r\nconnection: close\r\n"
    "content-length: {length}\r\n\r\n"
)
_REQUEST_SECONDS = 5.0
SOCKET_SUFFIX = ".metrics.sock"
REPLICA_MARK = "@"
"""Precedes the number in the name of a service's second or later process."""
_own_sockets: set[Path] = set()  # process-wide, like the registry


@asynccontextmanager
async def serve_metrics(service: str, settings: ObservabilitySettings) -> AsyncIterator[None]:
    """Serve ``GET /metrics`` on the configured port and socket while the block runs."""
    async with AsyncExitStack() as stack:
        if settings.metrics_port is not None:
            server = await asyncio.start_server(
                _handle_scrape, settings.metrics_host, settings.metrics_port
            )
            await stack.enter_async_context(server)
        if settings.run_dir is not None:
            path = stack.enter_context(_own_socket(settings.run_dir, service))
            server = await asyncio.start_unix_server(_handle_scrape, path)
            await stack.enter_async_context(server)
        yield


@contextmanager
def _own_socket(run_dir: Path, service: str) -> Iterator[Path]:
    """Reserve the path of this process's socket."""
    run_dir.mkdir(parents=True, exist_ok=True)
    with _free_name(run_dir, service) as name:
        path = run_dir / f"{name}{SOCKET_SUFFIX}"
        path.unlink(missing_ok=True)
        _own_sockets.add(path)
        try:
            yield path
        finally:
            _own_sockets.discard(path)
            path.unlink(missing_ok=True)


@contextmanager
def _free_name(run_dir: Path, service: str) -> Iterator[str]:
    """Lock the lowest free replica's name. A process id would add time series at each restart."""
    for replica in count(1):
        name = service if replica == 1 else f"{service}{REPLICA_MARK}{replica}"
        with (run_dir / f"{name}.metrics.lock").open("a") as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                continue
            yield name
            return


async def _handle_scrape(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    try:
        async with asyncio.timeout(_REQUEST_SECONDS):
            await reader.readuntil(b"\r\n\r\n")
            body = generate_latest(REGISTRY)
            writer.write(_HEAD.format(length=len(body)).encode() + body)
            await writer.drain()
    except OSError, TimeoutError, asyncio.IncompleteReadError, asyncio.LimitOverrunError:
        pass  # the scraper disconnected
    finally:
        writer.close()
        with suppress(OSError):
            await writer.wait_closed()


def own_sockets() -> frozenset[Path]:
    """Return the metrics sockets that this process serves."""
    return frozenset(_own_sockets)


async def read_metrics(socket_path: Path) -> bytes:
    """Fetch another process's metrics. Return empty bytes on a failed or partial response."""
    try:
        async with asyncio.timeout(_REQUEST_SECONDS):
            reader, writer = await asyncio.open_unix_connection(socket_path)
            writer.write(b"GET /metrics HTTP/1.1\r\nhost: localhost\r\n\r\n")
            response = await reader.read()
            writer.close()
    except OSError, TimeoutError:
        return b""
    head, _, body = response.partition(b"\r\n\r\n")
    is_whole = head.endswith(b"content-length: %d" % len(body))
    return body if is_whole else b""
