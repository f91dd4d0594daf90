"""An httpx2 transport that uses aiohttp's connections and checks every address.

httpx2's own transport parses HTTP in Python and polls every idle connection on each request, which
dominates the cost at high concurrency. aiohttp has a compiled parser and is notified when the peer
closes a connection.

httpx-aiohttp reports a connection that broke after the request as `httpx2.ConnectError`, which our
callers take for "nothing was sent". They would send a message or a payment twice.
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
from shared.standby.gate import require_live

_KEEPALIVE_SECONDS = 30
_MAX_HEADER_BYTES = 65_536
"""Limit for a response header line. Some real servers exceed aiohttp's default of 8 KiB."""
_SKIP_AUTO_HEADERS = ("Accept", "Content-Type", "User-Agent")
_DROPPED_HEADERS = (b"transfer-encoding", b"accept-encoding")
"""Dropped because the request body is sent in one piece and the response must be uncompressed."""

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
"""The first match wins. Callers rely on the first three meaning that nothing was sent."""


class CheckedTransport(httpx2.AsyncBaseTransport):
    """A transport that connects only to addresses that ``allowed`` has checked.

    TLS still verifies the host name. Requests beyond ``max_connections`` wait; ``None`` means no
    limit. The "connect" timeout includes the wait for a free connection, and the "read" timeout
    applies to each read.

    Compression is declined, and a body that is compressed anyway is not decompressed: 400
    triple-compressed bytes can block the event loop for seconds without reaching a size limit.

    A ``proxy`` is asked for a tunnel to the checked IP address, so it cannot resolve the name
    differently. Only allowlisted hosts are passed to it by name.
    """

    def __init__(
        self, allowed: AllowedHosts, *, max_connections: int | None, proxy: Proxy | None = None
    ) -> None:
        self._allowed = allowed
        self._proxy = proxy
        self._max_connections = max_connections or 0
        self._sessions: dict[bool, aiohttp.ClientSession] = {}
        """Keyed by whether the session uses the proxy."""
        self._checked = lru_cache(maxsize=16)(self._check)

    async def handle_async_request(self, request: httpx2.Request) -> httpx2.Response:
        if self._sessions:
            await _poll_sockets()
        limits = request.extensions.get("timeout", {})
        response = await self.send(
            request.method,
            str(request.url),
            [
                (name.decode(), value.decode())
                for name, value in request.headers.raw
                if name.lower() not in _DROPPED_HEADERS
            ],
            await request.aread(),
            connect=limits.get("connect"),
            read=limits.get("read"),
        )
        return httpx2.Response(
            response.status, headers=response.headers, stream=response, request=request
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
    ) -> StreamedResponse:
        """Send a request without building httpx2 objects, to save CPU. Timeouts are in seconds.

        Callers must retry, because a keep-alive connection that has just closed may still be used.

        Raises:
            AddressRefused: the address is not allowed.
            OnStandby: the server is not live.
            httpx2.TransportError: no response arrived.
        """
        await require_live()
        url = self._checked(address)
        proxy = self._proxy.url if self._proxy and self._proxy.serves(url) else None
        target = await self._tunnel_target(url, connect) if proxy else url
        if target != url and not any(name.lower() == "host" for name, _ in headers):
            headers = [*headers, ("host", url.host_port_subcomponent or "")]
        try:
            response = await self._open_session(is_proxied=proxy is not None).request(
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
        return StreamedResponse(response)

    async def aclose(self) -> None:
        for session in self._sessions.values():
            await session.close()

    async def _tunnel_target(self, url: URL, timeout_seconds: float | None) -> URL:
        """Return ``url`` with a checked address in place of a name that is not listed."""
        host = url.raw_host or ""
        port = url.port or 443
        if _is_address(host) or self._allowed.covers(host, port):
            return url
        try:
            async with asyncio.timeout(timeout_seconds):
                found = await _Resolver(self._allowed).resolve(host, port)
        except OSError as error:  # includes timeouts
            raise httpx2.ConnectError(
                f"{host} cannot be resolved here; list it in OUTBOUND_ALLOW_HOSTS to leave that to "
                "HTTPS_PROXY"
            ) from error
        # many proxies have no IPv6
        return url.with_host(min(found, key=lambda each: each["family"] != socket.AF_INET)["host"])

    def _check(self, address: str) -> URL:
        """Check the scheme and a literal IP address. The resolver checks host names."""
        url = httpx2.URL(address)
        port = url.port or (443 if url.scheme == "https" else 80)
        self._allowed.check_scheme(url.scheme, url.host, port)
        if _is_address(url.host):  # aiohttp does not call the resolver for IP addresses
            self._allowed.check(url.host, port, [url.host])
        # the client has already turned the URL's credentials into a header
        return URL(address, encoded=True).with_user(None)

    def _open_session(self, *, is_proxied: bool) -> aiohttp.ClientSession:
        """Return the session, created on first use because it binds to the running loop."""
        if is_proxied not in self._sessions:
            session = self._sessions[is_proxied] = aiohttp.ClientSession(
                connector=aiohttp.TCPConnector(
                    # the only name that a proxied session resolves is the proxy's own
                    resolver=None if is_proxied else _Resolver(self._allowed),
                    use_dns_cache=False,
                    limit=self._max_connections,
                    keepalive_timeout=_KEEPALIVE_SECONDS,
                ),
                cookie_jar=aiohttp.DummyCookieJar(),
                headers={"Accept-Encoding": "identity"},
                skip_auto_headers=_SKIP_AUTO_HEADERS,
                auto_decompress=False,
                max_line_size=_MAX_HEADER_BYTES,
                max_field_size=_MAX_HEADER_BYTES,
            )
            # disable aiohttp's automatic retry: the caller decides whether to resend
            session._retry_connection = False
        return self._sessions[is_proxied]


class StreamedResponse(httpx2.AsyncByteStream):
    """An HTTP response with an unread body. Reading may raise `httpx2.TransportError`."""

    def __init__(self, response: aiohttp.ClientResponse) -> None:
        self.status = response.status
        self._response = response

    @property
    def headers(self) -> list[tuple[bytes, bytes]]:
        return [
            each for each in self._response.raw_headers if each[0].lower() != b"content-encoding"
        ]

    async def read(self, max_bytes: int) -> bytes:
        """Read up to ``max_bytes`` bytes of the body, then close the response."""
        body = bytearray()
        content = self._response.content
        try:
            while len(body) < max_bytes and not content.at_eof():
                body += await content.readany()
        except aiohttp.ClientError as error:
            raise _as_httpx2(error) from error
        finally:
            if not self._response.closed:
                self._response.close()
        return bytes(body[:max_bytes])

    async def __aiter__(self) -> AsyncIterator[bytes]:
        try:
            async for chunk in self._response.content.iter_any():
                yield chunk
        except aiohttp.ClientError as error:
            raise _as_httpx2(error) from error

    async def aclose(self) -> None:
        self._response.close()  # a fully read connection still returns to the pool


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
            raise OSError(f"{host} is not a valid host name") from error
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


async def _poll_sockets() -> None:
    """Run one loop iteration, so that keep-alive connections closed by the peer are noticed."""
    polled = asyncio.Event()
    asyncio.get_running_loop().call_soon(polled.set)
    await polled.wait()


@lru_cache(maxsize=64)
def _timeout(connect: float | None, read: float | None) -> aiohttp.ClientTimeout:
    return aiohttp.ClientTimeout(total=None, connect=connect, sock_read=read)


def _is_address(host: str) -> bool:
    return ":" in host or host.replace(".", "").isdigit()


def _as_httpx2(error: aiohttp.ClientError) -> httpx2.TransportError:
    kind = next(
        httpx2_error for httpx_error, httpx2_error in _ERRORS if isinstance(error, httpx_error)
    )
    return kind(str(error) or type(error).__name__)
