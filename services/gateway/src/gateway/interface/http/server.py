"""The HTTP server: Granian, as a task of the service's event loop.

Stock uvicorn never cuts off a client that does not finish its headers, and its fast parser drops
the body of a request with ``Upgrade: h2c``, which Java sends.
"""

import asyncio
import resource
import socket
from contextlib import suppress

from granian.constants import HTTPModes, Interfaces
from granian.http import HTTP1Settings
from granian.log import LogLevels
from granian.server.embed.asyncio import Server
from starlette.datastructures import Headers
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from shared.config.settings import HttpSettings
from shared.messaging.cancellation import cancel_and_wait

_MAX_HEADER_BYTES = 65_536
_BACKLOG = 2048
_MAX_QUEUED_REQUESTS = 65_536
"""High, because the application refuses an overload itself, and says when to retry."""
_GRACE_SECONDS = 10
_DISCARD_SECONDS = 5.0
"""Time for a client to finish sending a body that is refused."""
_DISCARD_PAUSE_SECONDS = 0.5
"""A client that sends nothing for this long gets its response without further delay."""


class CannotListen(Exception):
    """The address is in use or not available on this host."""


async def serve_http(app: ASGIApp, settings: HttpSettings, stop: asyncio.Event) -> None:
    """Serve until ``stop``, then give open requests ten seconds. Raises `CannotListen`."""
    _raise_open_file_limit()
    requests = _Requests(app)
    server = Server(
        requests,
        address=_free_address(settings.http_host, settings.http_port),
        port=settings.http_port,
        interface=Interfaces.ASGI,
        http=HTTPModes.http1,
        websockets=False,
        backlog=_BACKLOG,
        backpressure=_MAX_QUEUED_REQUESTS,
        http1_settings=HTTP1Settings(
            # It runs from the last response, so it also closes idle connections.
            header_read_timeout=round(settings.http_keep_alive_seconds.total_seconds() * 1000),
            max_buffer_size=_MAX_HEADER_BYTES,
        ),
        log_level=LogLevels.error,
        log_dictconfig={"incremental": True, "handlers": {}, "loggers": {}},  # keeps our handlers
    )
    serving = asyncio.create_task(server.serve(), name="gateway-server")
    stopping = asyncio.create_task(stop.wait(), name="gateway-stop")
    try:
        await asyncio.wait([serving, stopping], return_when=asyncio.FIRST_COMPLETED)
    finally:
        server.stop()  # type: ignore[no-untyped-call]
        await asyncio.wait([serving, *requests.running], timeout=_GRACE_SECONDS)
        await cancel_and_wait([serving, stopping, *requests.running])
    if not serving.cancelled():
        serving.result()


def _raise_open_file_limit() -> None:
    """If idle connections used up the file descriptors, not even health checks could connect."""
    _, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    with suppress(ValueError, OSError):  # macOS reports a hard limit that it then rejects
        resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))


def _free_address(host: str, port: int) -> str:
    """Resolve ``host``, and check the port. Granian would share it with another installation."""
    try:
        with socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET) as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            probe.bind((host, port))
            return str(probe.getsockname()[0])
    except OSError as error:
        raise CannotListen(f"cannot listen on {host}:{port}") from error


class _Requests:
    """ASGI middleware that knows the running requests, and discards a body that is left unread.

    Closing a socket that has unread data resets it, and the client then loses the response that
    says why its upload was refused (RFC 9112, section 9.6).
    """

    def __init__(self, app: ASGIApp) -> None:
        self._app = app
        self.running: set[asyncio.Task[object]] = set()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            return await self._app(scope, receive, send)
        headers = Headers(scope=scope)
        is_read = scope["method"] == "GET"
        is_invited = False

        async def receive_body() -> Message:
            nonlocal is_read, is_invited
            is_invited = True
            message = await receive()
            if str(len(message.get("body", b""))) == headers.get("content-length"):
                message["more_body"] = False  # Granian says so only after another thread switch
            is_read = not message.get("more_body")
            return message

        async def send_after_body(message: Message) -> None:
            nonlocal is_read
            if not is_read and (is_invited or "expect" not in headers):
                is_read = True
                await _discard(receive)
            await send(message)

        task = asyncio.current_task()
        assert task is not None
        self.running.add(task)
        try:
            await self._app(scope, receive_body, send_after_body)
        finally:
            self.running.discard(task)


async def _discard(receive: Receive) -> None:
    with suppress(TimeoutError):
        async with asyncio.timeout(_DISCARD_SECONDS):
            while (await asyncio.wait_for(receive(), _DISCARD_PAUSE_SECONDS)).get("more_body"):
                pass
