"""The benchmark reads processes that may end at any moment."""

import os
import subprocess
import sys

import pytest

from bench.machine import cpu_seconds, resident_kib, resident_mib

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="reads /proc")


def test_a_process_that_has_ended_holds_no_memory():
    with subprocess.Popen(["/bin/true"]) as child:
        os.waitid(os.P_PID, child.pid, os.WEXITED | os.WNOWAIT)
        # still listed in /proc, where reading its memory fails as if it had ended meanwhile
        assert resident_mib([child.pid]) == 0

    assert (resident_mib([child.pid]), resident_kib(child.pid), cpu_seconds([child.pid])) == (
        0,
        0,
        0,
    )
    assert resident_mib([child.pid, os.getpid()]) > 0
