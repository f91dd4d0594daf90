"""An HTTP client for tenant-supplied URLs, protected against SSRF.

The host name is resolved once, all its addresses are checked, and the connection uses a checked
address, which defeats DNS rebinding. Redirects are not followed, and plain HTTP is allowed only for
hosts on the operator's allowlist. HTTPS_PROXY is used after the same check.
"""

from collections.abc import Mapping, Sequence
from datetime import timedelta

import httpx2

from shared.security.addresses import AddressRefused, AllowedHosts
lazy from shared.security.proxy import Proxy
lazy from shared.security.transport import CheckedTransport  # slow, and the gateway seldom needs it

_MAX_CONNECTIONS = 200


def safe_transport(
    allow_hosts: Sequence[str], *, max_connections: int | None = _MAX_CONNECTIONS
) -> CheckedTransport:
    """Create a transport that reaches only public HTTPS addresses and ``allow_hosts``.

    Other requests raise `AddressRefused`. Requests beyond ``max_connections`` wait; ``None`` means
    no limit.
    """
    return CheckedTransport(
        AllowedHosts(allow_hosts), max_connections=max_connections, proxy=Proxy.from_environment()
    )


def open_client(
    allow_hosts: Sequence[str],
    *,
    timeout: timedelta,
    base_url: str = "",
    headers: Mapping[str, str] | None = None,
) -> httpx2.AsyncClient:
    """Create a client on `safe_transport`. It follows no redirects.

    Raises:
        AddressRefused: ``base_url`` is not a valid URL.
    """
    try:
        return httpx2.AsyncClient(
            transport=safe_transport(allow_hosts),
            base_url=base_url,
            headers=dict(headers or {}),
            timeout=timeout.total_seconds(),
            follow_redirects=False,
            trust_env=False,
        )
    except httpx2.InvalidURL as error:
        raise AddressRefused("The URL is not valid") from error
