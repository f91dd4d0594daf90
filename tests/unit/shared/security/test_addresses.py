"""Checks on a URL's text before it may be called. Nothing is resolved or called."""

import pytest

from shared.security.addresses import AllowedHosts

HOSTS = AllowedHosts(["127.0.0.2:8080", "erp.example"])


@pytest.mark.parametrize(
    "url",
    [
        "http://shop.example/hook",
        "https://127.0.0.1/hook",
        "https://127.1/",
        "https://2130706433/",
        "https://0x7f.0.0.1/",
        "https://LOCALHOST./",
        "https://app.localhost/",
        "https://[::1]/",
        "https://[::ffff:127.0.0.1]/",
        "http://127.0.0.2:8081/",
    ],
)
def test_a_forbidden_url_is_recognised(url):
    assert "OUTBOUND_ALLOW_HOSTS" in HOSTS.rejection_reason(url)


@pytest.mark.parametrize(
    "url",
    [
        "https://shop.example/",
        "https://1.example/",
        "http://erp.example/",
        "http://127.0.0.2:8080/",
    ],
)
def test_a_name_or_a_listed_host_passes(url):
    assert HOSTS.rejection_reason(url) is None
