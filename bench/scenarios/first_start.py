"""Beside the last release: the install of ``make run``, and the first start after it.

Each round unpacks the release and the last commit again, because a start leaves bytecode behind.
"""

import asyncio
import os
import shutil
import subprocess
import sys
import time
from collections import defaultdict
from pathlib import Path

from ai_platform.chat.client import SimulatorClient
from ai_platform.chat.conversation import ReplyPoller, delivered_messages
from bench.machine import cpu_seconds
from bench.platform import ROOT
from bench.report import Row
from bench.runner import Options, in_turn
from bench.scenarios.release import RELEASE, compared, unpack
from tests.support.servers.up import NO_DELAYS, READY, Up

COMMITS = {"ours": "HEAD", "theirs": RELEASE}
_START_TIMEOUT_SECONDS = 300.0
_ENVIRONMENT = {
    **NO_DELAYS,
    "AI_PLATFORM_DEMO_HISTORY": "true",
    "PYTHONDONTWRITEBYTECODE": "",
    "PYTHONPATH": "",
}


class FirstStart:
    name = "first-start"
    title = f"The first start beside release {RELEASE}"

    async def run(self, options: Options) -> list[Row]:
        seen: dict[str, dict[str, list[float]]] = defaultdict(lambda: defaultdict(list))
        for number in range(1 if options.quick else options.rounds):
            for side in in_turn(COMMITS, number):
                options.say(f"round {number + 1}: {COMMITS[side]}")
                checkout = await asyncio.to_thread(unpack, COMMITS[side], options.folder / side)
                for name, seconds in (await _measure(checkout)).items():
                    seen[name][side].append(seconds)
                await asyncio.to_thread(shutil.rmtree, checkout)
        return [
            each
            for name, sides in seen.items()
            for each in compared(f"{self.name}.{name}", sides["ours"], sides["theirs"], "s")
        ]


async def _measure(checkout: Path) -> dict[str, float]:
    install = await asyncio.to_thread(_install, checkout)
    first = await _start(checkout, checkout / "first")
    compiled = await _start(checkout, checkout / "second")
    return {
        **first,
        "install": install,
        "total": install + first["answered"],
        "compiled.answered": compiled["answered"],
        "compiled.cpu": compiled["cpu"],
    }


def _install(checkout: Path) -> float:
    """Install as ``make run`` does, with our uv and Python. Return the seconds it took."""
    path = os.pathsep.join([*os.get_exec_path(), str(ROOT / ".tools/bin")])
    environment = {**os.environ, **_ENVIRONMENT, "PATH": path, "UV_PYTHON": sys.executable}
    began = time.monotonic()
    done = subprocess.run(
        ["make", ".venv/.synced-run"], cwd=checkout, env=environment, capture_output=True, text=True
    )
    if done.returncode:
        raise SystemExit(f"The install failed:\n{done.stderr[-2000:]}")
    return time.monotonic() - began


async def _start(checkout: Path, data_dir: Path) -> dict[str, float]:
    """Return the seconds until ``up`` is ready, until it has answered, and of CPU until then."""
    command = checkout / ".venv/bin/ai-platform"
    with Up(data_dir, env=_ENVIRONMENT, command=command, cwd=checkout) as up:
        up.until(READY, timeout=_START_TIMEOUT_SECONDS)
        ready = time.monotonic() - up.began
        up.until("/simulator")
        async with SimulatorClient(up.base_url, None) as simulator:
            phone = await simulator.join(await simulator.shop(None))
            message_id = await phone.say("halo, ada kopi apa?")
            reply = await ReplyPoller(time.monotonic).for_reply(phone, message_id)
        if not delivered_messages(reply):
            raise SystemExit(f"The first message got no reply: {reply.state}")
        answered = time.monotonic() - up.began
        return {"ready": ready, "answered": answered, "cpu": cpu_seconds([up.process.pid])}
