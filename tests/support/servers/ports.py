"""Ports for servers of the tests.

The kernel gives a port away again as soon as it is closed: a service that still calls one test's
fake would reach the next test's. These come round only after thousands of others, and each test
process has a share of its own.
"""

import itertools
import os
import random
import socket

_WORKER = int(os.environ.get("PYTEST_XDIST_WORKER", "gw0").removeprefix("gw"))
_WORKERS = int(os.environ.get("PYTEST_XDIST_WORKER_COUNT", "1"))
_OURS = range(10_000 + _WORKER, 32_000, _WORKERS)
"""Below those that the kernel gives away by itself."""
_ports = itertools.cycle(random.SystemRandom().sample(_OURS, len(_OURS)))


def free_port() -> int:
    """One that is still free when the service that was killed on it starts again."""
    return next(filter(_is_free, _ports))


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def _is_free(port: int) -> bool:
    with socket.socket() as probe:
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
        return True
