"""Looking at the machine's processes, as Linux shows them."""

import os
from pathlib import Path

from tests.support.waiting import TIMEOUT_SECONDS, until_sync


def commands(marker: str) -> dict[int, str]:
    """The running processes whose command line or environment names ``marker``."""
    found = {}
    for folder in Path("/proc").iterdir():
        if not folder.name.isdigit() or int(folder.name) == os.getpid():
            continue
        try:
            command = (folder / "cmdline").read_bytes()
            told = command + (folder / "environ").read_bytes()
        except FileNotFoundError, ProcessLookupError, PermissionError:
            continue
        if command and marker.encode() in told:  # a zombie has no command line any more
            found[int(folder.name)] = command.replace(b"\0", b" ").decode(errors="replace")
    return found


def wait_until_gone(*markers: str, timeout: float = TIMEOUT_SECONDS) -> dict[int, str]:
    """What is still there after ``timeout`` seconds; nothing as soon as all are gone."""

    def left() -> dict[int, str]:
        return {pid: told for marker in markers for pid, told in commands(marker).items()}

    try:
        until_sync(lambda: not left(), seconds=timeout)
    except TimeoutError:
        return left()
    return {}
