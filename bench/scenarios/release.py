"""Beside the last release: a turn, the drain of a backlog, the gateway's start, and jobs.

The release is unpacked from git and runs on the libraries that are installed now.
"""

import asyncio
import json
import os
import subprocess
import sys
from collections import defaultdict
from pathlib import Path
from typing import Any

from bench.platform import ROOT
from bench.report import Row, invariant, ratios, row
from bench.runner import Options, in_turn

RELEASE = "b623c849"
SCALE = 0.25
"""Of the backlog of the ``end-to-end`` scenario."""
PARTS = ("turn", "backlog", "start", "jobs")
FIGURES = {
    "turn.cpu": "ms",
    "turn.cpu_with_database": "ms",
    "turn.round_trips": "",
    "backlog.rate": "/s",
    "backlog.cpu": "ms",
    "start.cpu": "s",
    "jobs.rate": "/s",
    "jobs.cpu": "ms",
    "completions.rate": "/s",
    "completions.cpu": "ms",
}
"""The unit of each figure."""


class Release:
    name = "release"
    title = f"A turn, a backlog, the start and jobs beside release {RELEASE}"

    async def run(self, options: Options) -> list[Row]:
        scale = SCALE * options.scale * (0.1 if options.quick else 1)
        release = await asyncio.to_thread(unpack, RELEASE, options.folder / "release")
        sources = {"ours": ROOT, "theirs": release}
        seen: dict[tuple[str, str], list[float]] = defaultdict(list)
        for number in range(1 if options.quick else options.rounds):
            for part in PARTS:
                options.say(f"round {number + 1}: {part}")
                for side in in_turn(sources, number):
                    figures = await run_peer("release_part", sources[side], part, str(scale))
                    for name, value in figures.items():
                        seen[side, name].append(value)
        violations = sum(sum(each) for key, each in seen.items() if key[1].endswith("violations"))
        rows = [invariant("release.violations", violations)]
        for name, unit in FIGURES.items():
            rows += compared(f"release.{name}", seen["ours", name], seen["theirs", name], unit)
        return rows


def compared(name: str, ours: list[float], theirs: list[float], unit: str) -> list[Row]:
    """Return the rows of a figure of both sides, and of their ratio."""
    return [
        row(f"{name}.ratio", ratios(ours, theirs)),
        row(f"{name}.ours", ours, unit=unit),
        row(f"{name}.theirs", theirs, unit=unit),
    ]


def unpack(commit: str, folder: Path) -> Path:
    archive = subprocess.run(["git", "archive", commit], cwd=ROOT, capture_output=True)
    if archive.returncode:
        raise SystemExit(f"Commit {commit} is not in this clone. Run: git fetch --unshallow")
    folder.mkdir()
    subprocess.run(["tar", "-x", "-C", folder], input=archive.stdout, check=True)
    # Releases up to 0.8.0 import orjson, which can need a compiler. LangSmith installs its fork.
    (folder / "orjson.py").write_text("from meteorjson import *\n")
    return folder


def environment_of(source: Path) -> dict[str, str]:
    """Return the environment in which Python imports the platform from ``source``."""
    packages = [source, source / "cli/src", *source.glob("services/*/src")]
    return {**os.environ, "PYTHONPATH": os.pathsep.join(map(str, packages))}


async def run_peer(script: str, source: Path, *arguments: str) -> dict[str, Any]:
    """Run a script of ``bench/peers`` on the code in ``source``, and return its figures."""
    argv = [sys.executable, "-P", str(ROOT / f"bench/peers/{script}.py"), *arguments]
    # its children are started with -m, which imports from the working directory first
    output = await asyncio.to_thread(
        subprocess.check_output, argv, cwd=source, env=environment_of(source)
    )
    figures: dict[str, Any] = json.loads(output.splitlines()[-1])
    return figures
