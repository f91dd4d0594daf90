"""httpx2's interface over aiohttp's connections.

httpx2's own transport reads HTTP in Python and looks at every idle connection around each request:
with a hundred calls at once that was the larger part of what a call costs. aiohttp's parser is
compiled, and a connection that the other side has ended tells so by itself.
"""

import asyncio
import socket
from collections.abc import AsyncIterator, Sequence
from functools import lru_cache

import aiohttp
import httpx2
from aiohttp.abc import AbstractResolver, ResolveResult
from yarl import URL

from shared.security.addresses import AllowedHosts
from shared.security.proxy import Proxy

_KEPT_SECONDS = 30
_LONGEST_LINE = 65_536
"""Of an answer's headers; some of those that real servers send exceed aiohttp's 8 KiB."""
_NEVER_BY_ITSELF = ("Accept", "Content-Type", "User-Agent")
_NOT_PASSED_ON = (b"transfer-encoding", b"accept-encoding")
"""The body goes out whole, and the answer shall come as it is."""

_ERRORS: Sequence[tuple[type[Exception], type[httpx2.TransportError]]] = (
    (aiohttp.ConnectionTimeoutError, httpx2.ConnectTimeout),
    (aiohttp.ClientConnectorError, httpx2.ConnectError),
    (aiohttp.InvalidURL, httpx2.UnsupportedProtocol),
    (aiohttp.ServerTimeoutError, httpx2.ReadTimeout),
    (aiohttp.ServerDisconnectedError, httpx2.RemoteProtocolError),
    (aiohttp.ClientPayloadError, httpx2.RemoteProtocolError),
    (aiohttp.ClientResponseError, httpx2.RemoteProtocolError),
    (aiohttp.ClientError, httpx2.NetworkError),
)
"""The first that fits. Callers rely on the first three: with them no byte of a request has left."""


class CheckedTransport(httpx2.AsyncBaseTransport):
    """Connects to the very addresses that ``allowed`` has checked; TLS still verifies the name.

    Requests wait for one another when there are more than ``max_connections`` at once; ``None``
    lets them all pass. Of the time limits, "connect" holds from the wait for a connection until
    there is one, and "read" for each silence after it.

    Compression is declined, and a body that has it all the same stays packed: 400 bytes, packed
    three times, hold the event loop for seconds without a byte that a limit could count.

    A ``proxy`` is asked for a tunnel to the checked address, so that it cannot resolve the name to
    another one. Only hosts that ``allowed`` lists are handed to it by name.
    """

    def __init__(
        self, allowed: AllowedHosts, *, max_connections: int | None, proxy: Proxy | None = None
    ) -> None:
        self._allowed = allowed
        self._proxy = proxy
        self._max_connections = max_connections or 0
        self._sessions: dict[bool, aiohttp.ClientSession] = {}
        """By whether the session goes through the proxy."""
        self._checked = lru_cache(maxsize=16)(self._check)

    async def handle_async_request(self, request: httpx2.Request) -> httpx2.Response:
        if self._sessions:
            await _listened()
        limits = request.extensions.get("timeout", {})
        answer = await self.send(
            request.method,
            str(request.url),
            [
                (name.decode(), value.decode())
                for name, value in request.headers.raw
                if name.lower() not in _NOT_PASSED_ON
            ],
            await request.aread(),
            connect=limits.get("connect"),
            read=limits.get("read"),
        )
        return httpx2.Response(
            answer.status, headers=answer.headers, stream=answer, request=request
        )

    async def send(
        self,
        method: str,
        address: str,
        headers: Sequence[tuple[str, str]],
        body: bytes,
        *,
        connect: float | None = None,
        read: float | None = None,
    ) -> "StreamedResponse":
        """The same without httpx2's objects, for less CPU; limits in seconds.

        For callers that try again: a kept connection that has just ended may be taken for open.

        Raises:
            AddressRefused: the address is not allowed.
            httpx2.TransportError: no answer came.
        """
        url = self._checked(address)
        proxy = self._proxy.url if self._proxy and self._proxy.serves(url) else None
        target = await self._tunnel_target(url, connect) if proxy else url
        if target != url and not any(name.lower() == "host" for name, _ in headers):
            headers = [*headers, ("host", url.host_port_subcomponent or "")]
        try:
            answer = await self._open_session(is_proxied=proxy is not None).request(
                method,
                target,
                proxy=proxy,
                server_hostname=url.raw_host if target != url else None,
                headers=headers,
                data=body or None,
                allow_redirects=False,
                timeout=_timeout(connect, read),
            )
        except aiohttp.ClientHttpProxyError as error:  # its text may hold the proxy's password
            raise httpx2.ConnectError(f"HTTPS_PROXY answered {error.status}") from None
        except aiohttp.ClientError as error:
            raise _as_httpx2(error) from error
        return StreamedResponse(answer)

    async def aclose(self) -> None:
        for session in self._sessions.values():
            await session.close()

    async def _tunnel_target(self, url: URL, timeout_seconds: float | None) -> URL:
        """Return ``url`` with a checked address in place of a name that is not listed."""
        host, port = url.raw_host or "", url.port or 443
        if _is_address(host) or self._allowed.covers(host, port):
            return url
        try:
            async with asyncio.timeout(timeout_seconds):
                found = await _Resolver(self._allowed).resolve(host, port)
        except OSError as error:  # a timeout is one
            raise httpx2.ConnectError(
                f"{host} cannot be resolved here; list it in OUTBOUND_ALLOW_HOSTS to leave that to "
                "HTTPS_PROXY"
            ) from error
        # many proxies have no IPv6
        return url.with_host(min(found, key=lambda each: each["family"] != socket.AF_INET)["host"])

    def _check(self, address: str) -> URL:
        """Judge what the address itself says; where a name leads is the resolver's to judge."""
        url = httpx2.URL(address)
        port = url.port or (443 if url.scheme == "https" else 80)
        self._allowed.check_scheme(url.scheme, url.host, port)
        if _is_address(url.host):  # aiohttp asks its resolver for names alone
            self._allowed.check(url.host, port, [url.host])
        # the client has made a header of what stood before the host's name
        return URL(address, encoded=True).with_user(None)

    def _open_session(self, *, is_proxied: bool) -> aiohttp.ClientSession:
        """Made by the first request: it belongs to the event loop that runs then."""
        if is_proxied not in self._sessions:
            session = self._sessions[is_proxied] = aiohttp.ClientSession(
                connector=aiohttp.TCPConnector(
                    # the only name that a proxied session resolves is the proxy's own
                    resolver=None if is_proxied else _Resolver(self._allowed),
                    use_dns_cache=False,
                    limit=self._max_connections,
                    keepalive_timeout=_KEPT_SECONDS,
                ),
                cookie_jar=aiohttp.DummyCookieJar(),
                headers={"Accept-Encoding": "identity"},
                skip_auto_headers=_NEVER_BY_ITSELF,
                auto_decompress=False,
                max_line_size=_LONGEST_LINE,
                max_field_size=_LONGEST_LINE,
            )
            # it would ask again by itself where an answer breaks off; who calls decides that
            session._retry_connection = False
        return self._sessions[is_proxied]


class StreamedResponse(httpx2.AsyncByteStream):
    """One whose body is still to be read, which may raise `httpx2.TransportError`."""

    def __init__(self, answer: aiohttp.ClientResponse) -> None:
        self.status = answer.status
        self._answer = answer

    @property
    def headers(self) -> list[tuple[bytes, bytes]]:
        return [each for each in self._answer.raw_headers if each[0].lower() != b"content-encoding"]

    async def read(self, most: int) -> bytes:
        """The body, or its first ``most`` bytes; the answer is closed."""
        body, content = bytearray(), self._answer.content
        try:
            while len(body) < most and not content.at_eof():
                body += await content.readany()
        except aiohttp.ClientError as error:
            raise _as_httpx2(error) from error
        finally:
            if not self._answer.closed:
                self._answer.close()
        return bytes(body[:most])

    async def __aiter__(self) -> AsyncIterator[bytes]:
        try:
            async for chunk in self._answer.content.iter_any():
                yield chunk
        except aiohttp.ClientError as error:
            raise _as_httpx2(error) from error

    async def aclose(self) -> None:
        self._answer.close()  # a connection whose answer was read to its end is kept all the same


class _Resolver(AbstractResolver):
    def __init__(self, allowed: AllowedHosts) -> None:
        self._allowed = allowed

    async def resolve(
        self, host: str, port: int = 0, family: socket.AddressFamily = socket.AF_UNSPEC
    ) -> list[ResolveResult]:
        loop = asyncio.get_running_loop()
        try:
            found = await loop.getaddrinfo(host, port, family=family, type=socket.SOCK_STREAM)
        except UnicodeError as error:
            raise OSError(f"{host} is no name") from error
        self._allowed.check(host, port, [str(entry[4][0]) for entry in found])
        return [
            ResolveResult(
                hostname=host,
                host=str(address[0]),
                port=port,
                family=family,
                proto=proto,
                flags=socket.AI_NUMERICHOST | socket.AI_NUMERICSERV,
            )
            for family, _, proto, _, address in found
        ]

    async def close(self) -> None:
        """There is nothing to close."""


async def _listened() -> None:
    """Let the loop hear of kept connections that the other side has ended since it listened."""
    gone_round = asyncio.Event()
    asyncio.get_running_loop().call_soon(gone_round.set)
    await gone_round.wait()


@lru_cache(maxsize=64)
def _timeout(connect: float | None, read: float | None) -> aiohttp.ClientTimeout:
    return aiohttp.ClientTimeout(total=None, connect=connect, sock_read=read)


def _is_address(host: str) -> bool:
    return ":" in host or host.replace(".", "").isdigit()


def _as_httpx2(error: aiohttp.ClientError) -> httpx2.TransportError:
    kind = next(theirs for ours, theirs in _ERRORS if isinstance(error, ours))
    return kind(str(error) or type(error).__name__)
