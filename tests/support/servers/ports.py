"""Ports for servers of the tests.

The kernel gives a port away again as soon as it is closed: a service that still calls one test's
fake would reach the next test's. These come round only after thousands of others, and each test
process has a share of its own.
"""

import itertools
import random
import socket
from dataclasses import dataclass

_ALL = range(10_000, 32_000)
"""Below those that the kernel gives away by itself."""
_ports = itertools.cycle(random.SystemRandom().sample(_ALL, len(_ALL)))


@dataclass
class Worker:
    """This process's place among those that run tests."""

    number: int = 0
    count: int = 1


WORKER = Worker()
"""Set by the plugin in workers.py. It is here because the fakes also run without pytest."""


def free_port() -> int:
    """One that is still free when the service that was killed on it starts again."""
    return next(port for port in _ports if port % WORKER.count == WORKER.number and _is_free(port))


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
