"""HTTP to addresses that tenants choose, without becoming their way into our network.

The name is resolved once, every address it has is judged, and the connection goes to the address
that was judged: a name that changes its mind in between (DNS rebinding) gains nothing. There are no
redirects, and plain http only to hosts the operator listed. HTTPS_PROXY is honoured, after the same
check.
"""

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import TYPE_CHECKING

import httpx2

from shared.security.addresses import AddressRefused, AllowedHosts

if TYPE_CHECKING:
    from shared.security.transport import CheckedTransport

_MOST_CONNECTIONS = 200


def safe_transport(
    allow_hosts: Sequence[str], *, max_connections: int | None = _MOST_CONNECTIONS
) -> "CheckedTransport":
    """A transport that reaches public https addresses, and what ``allow_hosts`` lists.

    Requests raise `AddressRefused` for everything else, and wait for one another when there are
    more than ``max_connections`` at once; ``None`` lets them all pass.
    """
    # a tenth of a second that the gateway seldom needs
    from shared.security.proxy import Proxy
    from shared.security.transport import CheckedTransport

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
    """A client on a safe transport: no redirects, and only HTTPS_PROXY from the environment.

    Raises:
        AddressRefused: ``base_url`` is none.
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
        raise AddressRefused("this is no address") from error
