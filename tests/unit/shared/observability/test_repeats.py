"""Lines that repeat while a server is down are logged once a minute, and say where they arose."""

import asyncio
import json
import subprocess
import sys
from types import SimpleNamespace

from structlog.testing import capture_logs

from shared.messaging.broker import maintain_session
from shared.messaging.cancellation import cancel_and_wait
from shared.observability.repeats import RepeatLimit

A_LIBRARY_THAT_RECONNECTS = """
import logging
from shared.config.settings import ObservabilitySettings
from shared.observability.logging import configure

configure("worker", ObservabilitySettings(log_format="json"))
log = logging.getLogger("aiormq.connection")
for _ in range(50):
    log.error("error when creating transport: %r", "Jalan Melati 5")
log.error("Sari lives at Jalan Melati 5")
for fault in (lambda: 1 / 0, lambda: {}["a"]):
    try:
        fault()
    except Exception:
        log.exception("Exception in a callback")
"""


def test_a_kind_of_line_is_allowed_again_after_a_minute():
    limit = RepeatLimit(iter([0, 1, 59, 60]).__next__)
    assert [limit.allows(kind) for kind in "abaa"] == [True, True, False, True]


def test_a_library_line_is_logged_once_with_its_format_and_without_its_values():
    ran = subprocess.run(
        [sys.executable, "-c", A_LIBRARY_THAT_RECONNECTS], capture_output=True, text=True
    )
    repeated, formatted, *faults = map(json.loads, ran.stderr.splitlines())
    assert repeated["format"] == "error when creating transport: %r"
    assert formatted["source"] == "<string>:10 <module>"
    assert [line["exc_type"] for line in faults] == ["ZeroDivisionError", "KeyError"]
    assert "Melati" not in ran.stderr


async def test_a_broker_outage_logs_each_error_once():
    errors = [ConnectionResetError(), *[ConnectionRefusedError()] * 20]
    back = asyncio.Event()

    async def session():
        if errors:
            raise errors.pop(0)
        back.set()
        await asyncio.Event().wait()

    no_delay = SimpleNamespace(uniform=lambda *_: 0)
    with capture_logs() as logs:
        task = asyncio.create_task(maintain_session(session, name="relay", rng=no_delay))
        await back.wait()
        await cancel_and_wait([task])
    assert [line["error"] for line in logs] == ["ConnectionResetError", "ConnectionRefusedError"]
