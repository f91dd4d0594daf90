"""X-Forwarded-For counts only as far as trusted proxies wrote it."""

import pytest
from starlette.requests import Request

from gateway.interface.http.origin import client_address
from shared.config.settings import HttpSettings


@pytest.mark.parametrize(
    ("peer", "forwarded", "client"),
    [
        ("203.0.113.1", ["198.51.100.1"], "203.0.113.1"),
        ("127.0.0.1", [], "127.0.0.1"),
        ("127.0.0.1", ["192.0.2.1, 198.51.100.1"], "198.51.100.1"),
        ("127.0.0.1", ["192.0.2.1", "198.51.100.1:4711, 10.1.2.3"], "198.51.100.1"),
        ("127.0.0.1", ["192.0.2.1, unknown"], "127.0.0.1"),
        ("::ffff:127.0.0.1", ["2001:db8:1:2:3::4"], "2001:db8:1:2::/64"),
        ("127.0.0.1", ["[2001:db8::1]:443"], "2001:db8::/64"),
    ],
)
def test_the_client_is_the_last_hop_that_is_not_trusted(peer, forwarded, client):
    headers = [(b"x-forwarded-for", each.encode()) for each in forwarded]
    request = Request({"type": "http", "client": (peer, 1), "headers": headers})
    trusted = HttpSettings(trusted_proxies="127.0.0.1, 10.0.0.0/8").trusted_proxies
    assert client_address(request, trusted) == client
