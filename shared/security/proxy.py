"""The operator's proxy for outgoing HTTPS: HTTPS_PROXY and NO_PROXY, in upper or lower case."""

import os
from collections.abc import Mapping
from dataclasses import dataclass, field
from ipaddress import ip_address, ip_network

from yarl import URL

from shared.kernel.errors import Invalid


class InvalidProxy(Invalid):
    code = "invalid_proxy"
    message = (
        "HTTPS_PROXY must be an http:// or https:// address, such as http://proxy.example:3128."
    )


@dataclass(frozen=True, slots=True)
class Proxy:
    """A proxy that tunnels HTTPS, and the hosts that are reached without it."""

    url: URL = field(repr=False)
    """May hold a password."""
    exceptions: tuple[str, ...] = ()

    @classmethod
    def from_environment(cls, environment: Mapping[str, str] = os.environ) -> Proxy | None:
        """Return the configured proxy, if any.

        Raises:
            InvalidProxy: the variable holds no usable address.
        """
        address = (environment.get("https_proxy") or environment.get("HTTPS_PROXY", "")).strip()
        if not address:
            return None
        try:
            url = URL(address if "://" in address else f"http://{address}")
        except ValueError:
            raise InvalidProxy from None  # the cause would show the password
        if url.scheme not in ("http", "https") or not url.host:
            raise InvalidProxy
        listed = environment.get("no_proxy") or environment.get("NO_PROXY", "")
        return cls(url, tuple(listed.lower().replace(",", " ").split()))

    def serves(self, url: URL) -> bool:
        """Return whether a request to ``url`` goes through the proxy. Plain HTTP never does: it is
        allowed only to the operator's own hosts."""
        host = (url.raw_host or "").rstrip(".")
        return url.scheme == "https" and not any(
            _matches(entry, host, url.port) for entry in self.exceptions
        )


def _matches(entry: str, host: str, port: int | None) -> bool:
    """An entry is ``*``, a network, an address or a domain; the last two may have a port."""
    name = entry.removesuffix(f":{port}").strip("[]")
    try:
        return ip_address(host) in ip_network(name, strict=False)
    except ValueError:
        return name == "*" or f".{host}".endswith(f".{name.lstrip('*.')}")
