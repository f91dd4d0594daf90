"""Helpers for a request's host, origin and client address."""

import re
from collections.abc import Sequence
from functools import lru_cache
from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network, ip_address
from urllib.parse import urlsplit

from starlette.requests import Request

_FORWARDED = ("forwarded", "x-forwarded-for", "x-forwarded-host", "x-real-ip")
_DEFAULT_PORTS = {"http": ":80", "https": ":443"}
_HOST = re.compile(r"(\[[0-9a-f:.]+\]|[0-9a-z.-]+)(?::[0-9]{1,5})?", re.IGNORECASE)
"""Matches a whole Host header. ``urlsplit`` would find ``::1`` in ``[::1].evil.example``."""


def host_of(header: str) -> str:
    """Return the host name in a Host header, or an empty string if it is malformed."""
    match = _HOST.fullmatch(header)
    return match[1].lower() if match else ""


def is_loopback(host: str) -> bool:
    """Check whether a host is ``localhost`` or a loopback address."""
    if host == "localhost":
        return True
    try:
        return ip_address(host.strip("[]")).is_loopback
    except ValueError:
        return False


def is_local(request: Request) -> bool:
    """Check that the request came from this machine and has no proxy headers."""
    peer = request.client.host if request.client else ""
    return is_loopback(peer) and not any(name in request.headers for name in _FORWARDED)


def origin_of(url: str) -> str:
    """Return a URL's origin as browsers write it in the ``Origin`` header."""
    parts = urlsplit(url.strip())
    host = parts.netloc.lower().removesuffix(_DEFAULT_PORTS.get(parts.scheme, ""))
    return f"{parts.scheme}://{host.encode('idna').decode()}"


def client_address(
    request: Request, trusted_proxies: Sequence[IPv4Network | IPv6Network]
) -> str | None:
    """Return the client's IPv4 address, or its IPv6 /64, since it can use any address in that.

    ``X-Forwarded-For`` is read from the right, and only as far as trusted proxies wrote it.
    """
    address = _parse_address(request.client.host) if request.client else None
    if address is None:
        return None
    for hop in reversed(",".join(request.headers.getlist("x-forwarded-for")).split(",")):
        forwarded = _parse_address(hop)
        if forwarded is None or not any(address in network for network in trusted_proxies):
            break
        address = forwarded
    if isinstance(address, IPv6Address):
        return str(IPv6Network((int(address), 64), strict=False))
    return str(address)


@lru_cache(maxsize=64)  # called on every request that changes something
def _parse_address(text: str) -> IPv4Address | IPv6Address | None:
    """Parse an IP address, to which some proxies append a port."""
    try:
        address = ip_address(host_of(text.strip()).strip("[]") or text.strip())
    except ValueError:
        return None
    return (address.ipv4_mapped or address) if isinstance(address, IPv6Address) else address
