"""Validates where a channel's session is: the server's URL and the session's name."""

import re
from ipaddress import ip_address
from urllib.parse import urlsplit

from commerce_agent.domain.entities.channels.errors import BadChannel
from shared.kernel import limits
from shared.kernel.errors import Detail
from shared.kernel.ids import TenantId

_SESSION = re.compile(rf"[A-Za-z0-9_-]{{1,{limits.SESSION_NAME}}}")
_PLAIN_ADDRESS = re.compile(rf"[!-~]{{1,{limits.BASE_URL}}}")
_HOST_NAME = re.compile(r"[a-z0-9_](?:[a-z0-9_-]{0,61}[a-z0-9_])?(?:\.[a-z0-9_-]{1,63})*\.?")
_NUMBER = re.compile(r"[0-9]+|0x[0-9a-f]*")


def hosted_session_prefix(tenant_id: TenantId) -> str:
    """Return how the names of a shop's sessions on the platform's WAHA server begin."""
    return f"shop-{tenant_id.hex}-"


def parse_session_name(name: str) -> str:
    if not _SESSION.fullmatch(name):
        raise BadChannel(
            Detail(
                "a session name must be 1 to %(limit)s letters, digits, hyphens or underscores",
                limit=limits.SESSION_NAME,
            )
        )
    return name


def parse_base_url(address: str) -> str:
    """Validate a base URL, accepting only forms that all URL parsers read the same way."""
    if not _PLAIN_ADDRESS.fullmatch(address):
        raise BadChannel(
            Detail(
                "base_url must be 1 to %(limit)s printable ASCII characters without spaces",
                limit=limits.BASE_URL,
            )
        )
    try:
        parts = urlsplit(address)
        host = parts.hostname
        _ = parts.port
    except ValueError as error:
        raise BadChannel("base_url is not a valid URL") from error
    if parts.scheme not in ("http", "https") or not host:
        raise BadChannel("base_url must start with http:// or https:// and name a host")
    if parts.username is not None or parts.query or parts.fragment:
        raise BadChannel("base_url must not contain a user, query or fragment")
    if not (_is_host_name(host) or _is_ip_address(host)):
        raise BadChannel("base_url has an invalid host")
    return address.rstrip("/")


def _is_host_name(host: str) -> bool:
    last = host.rstrip(".").rpartition(".")[2]
    return _HOST_NAME.fullmatch(host) is not None and not _NUMBER.fullmatch(last)


def _is_ip_address(host: str) -> bool:
    """Accept standard notation only: some resolvers read 2130706433 as 127.0.0.1."""
    try:
        ip_address(host)
    except ValueError:
        return False
    return "%" not in host
