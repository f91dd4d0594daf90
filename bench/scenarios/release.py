"""Beside the first release: the CPU time of a conversation, and the drain rate of a backlog.

The release is unpacked from git and runs its own ``end-to-end`` scenario, on the libraries that are
installed now. Today's code gets the same load, with that scenario's fixed rate.
"""

import asyncio
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

from bench.platform import ROOT
from bench.report import Row, ratios, row
from bench.runner import Options
from bench.scenarios import end_to_end

RELEASE = "e01e2490"
RELEASE_RATE = 10.0
SCALE = 0.25
"""Of the ``end-to-end`` scenario's size."""

Figures = dict[str, float]


class Release:
    name = "release"
    title = f"Messages beside release {RELEASE}"

    async def run(self, options: Options) -> list[Row]:
        scale = SCALE * options.scale * (0.1 if options.quick else 1)
        source = await asyncio.to_thread(unpack, RELEASE, options.folder / "release")
        theirs: list[Figures] = []
        ours: list[Figures] = []
        for number in range(1 if options.quick else options.rounds):
            options.say(f"round {number + 1}")
            theirs.append(await asyncio.to_thread(_run_release, source, scale))
            ours.append(await _run_ours(options, scale))

        def pair(figure: str) -> tuple[list[float], list[float]]:
            return [each[figure] for each in ours], [each[figure] for each in theirs]

        cpu, rate = pair("end_to_end.cpu"), pair("backlog.rate")
        violations = sum(
            each["end_to_end.violations"] + each["backlog.violations"] for each in ours + theirs
        )
        return [
            row("release.backlog.ratio", ratios(*rate), goal=3, note="messages a second"),
            row("release.backlog.ours", rate[0], unit="/s"),
            row("release.backlog.theirs", rate[1], unit="/s"),
            row("release.backlog.cpu.ratio", ratios(*pair("backlog.cpu")), better="lower"),
            row("release.cpu.ratio", ratios(*cpu), goal=0.5, better="lower", note="conversation"),
            row("release.cpu.ours", cpu[0], unit="ms", better="lower"),
            row("release.cpu.theirs", cpu[1], unit="ms", better="lower"),
            row("release.violations", [violations], goal=0, better="lower"),
        ]


def unpack(commit: str, folder: Path) -> Path:
    archive = subprocess.run(["git", "archive", commit], cwd=ROOT, capture_output=True)
    if archive.returncode:
        raise SystemExit(f"Commit {commit} is not in this clone. Run: git fetch --unshallow")
    folder.mkdir()
    subprocess.run(["tar", "-x", "-C", folder], input=archive.stdout, check=True)
    return folder


def environment_of(source: Path) -> dict[str, str]:
    """Return the environment in which Python imports the platform from ``source``."""
    packages = [source, source / "cli/src", *source.glob("services/*/src")]
    return {**os.environ, "PYTHONPATH": os.pathsep.join(map(str, packages))}


def _run_release(source: Path, scale: float) -> Figures:
    with tempfile.TemporaryDirectory() as results:
        arguments = ["end-to-end", f"--scale={scale}", f"--results={results}", "--date=release"]
        subprocess.run(
            [sys.executable, "-m", "bench", *arguments],
            cwd=source,
            env=environment_of(source),
            stdout=subprocess.DEVNULL,
            check=True,
        )
        rows = json.loads(Path(results, "release.json").read_text())["rows"]
    return {each["id"]: each["value"] for each in rows}


async def _run_ours(options: Options, scale: float) -> Figures:
    async with end_to_end.platforms(options) as new_platform:
        async with new_platform() as bench:
            count = end_to_end.size(end_to_end.CONVERSATIONS, scale)
            rows = await end_to_end.conversations(bench, "end_to_end", count, RELEASE_RATE)
        async with new_platform() as bench:
            rows += await end_to_end.backlog(bench, end_to_end.size(end_to_end.BACKLOG, scale))
    return {each.id: each.value for each in rows}
