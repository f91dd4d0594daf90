"""Child processes that end when their parent dies."""

import ctypes
import os
import signal
import subprocess
import sys
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path

_HOLD_FLAG = "--held"
_PR_SET_PDEATHSIG = 1

# loaded before any fork: a child between fork and exec may not take the loader's locks
_libc = ctypes.CDLL(None) if sys.platform == "linux" else None


def spawn(
    argv: Sequence[str],
    *,
    log: Path,
    death_signal: signal.Signals,
    env: Mapping[str, str] | None = None,
    held: bool = False,
) -> subprocess.Popen[bytes]:
    """Start ``argv`` in a session of its own, its output appended to ``log``.

    On Linux the kernel sends it ``death_signal`` when we die, however we die. The kernel watches
    the *thread* that spawned, so call this from one that lives as long as the process.
    A ``held`` child stops at `wait_if_held` until `release`.
    """
    parent = os.getpid()
    log.parent.mkdir(parents=True, exist_ok=True)
    with log.open("ab") as output:
        return subprocess.Popen(
            [*argv, _HOLD_FLAG] if held else argv,
            stdin=subprocess.PIPE if held else subprocess.DEVNULL,
            stdout=output,
            stderr=subprocess.STDOUT,
            env=env,
            preexec_fn=lambda: _before_exec(death_signal, parent),
        )


def _before_exec(death_signal: signal.Signals, parent: int) -> None:
    os.setsid()  # so that Ctrl-C reaches only the supervisor, which stops children in order
    follow_parent(death_signal)
    if os.getppid() != parent:
        os._exit(1)  # the parent died before the death signal was set


def follow_parent(death_signal: signal.Signals) -> None:
    """Request ``death_signal`` when the parent dies. Works only on Linux."""
    if _libc is not None:
        _libc.prctl(_PR_SET_PDEATHSIG, death_signal.value)


def wait_if_held() -> None:
    """In a held child, wait for `release`. Exit if the parent dies first."""
    if _HOLD_FLAG in sys.argv and not sys.stdin.buffer.read(1):
        sys.exit(1)


def release(child: subprocess.Popen[bytes]) -> None:
    """Let a held child go on. One that has already ended is left to the caller's `poll`."""
    assert child.stdin is not None
    with suppress(BrokenPipeError), child.stdin as pipe:
        pipe.write(b"\n")


def stop(child: subprocess.Popen[bytes], signum: signal.Signals, *, timeout: float) -> None:
    """Signal the child, and kill it if it still runs after ``timeout`` seconds."""
    if child.stdin is not None:
        child.stdin.close()
    if child.poll() is not None:
        return
    child.send_signal(signum)
    try:
        child.wait(timeout)
    except subprocess.TimeoutExpired:
        child.kill()
        child.wait()
