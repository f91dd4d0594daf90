"""Fixtures of the command tests."""

import pytest

from tests.support.servers import fork_server


@pytest.fixture(scope="session")
def command_server() -> None:
    """For tests that run their commands in threads, with which the kernel would end the server."""
    fork_server.start()
