"""Runs the commands in the guide to jobs."""

import asyncio
import os
import re
import subprocess
import sys
from pathlib import Path

DOCS = Path(__file__).parents[3] / "docs"


def recipes(page, heading):
    """The commands of a part of the guide, but for those that say where the platform is."""
    part = (DOCS / page).read_text().partition(f"\n## {heading}\n")[2].partition("\n## ")[0]
    blocks = re.findall(r"^```sh\n(.*?)^```", part, re.MULTILINE | re.DOTALL)
    commands = [block for block in blocks if not block.startswith("export URL=")]
    return "set -eu\n" + "echo ---\n".join(commands)


async def run_recipes(stack, key, heading, *, page="jobs.md", folder=None):
    """Run a part of the guide, and return each command's output."""
    environment = {
        "PATH": os.pathsep.join([str(Path(sys.executable).parent), os.environ["PATH"]]),
        "URL": stack.base_url,
        "KEY": key,
        "AI_PLATFORM_URL": stack.base_url,
        "AI_PLATFORM_API_KEY": key,
    }
    ran = await asyncio.to_thread(
        subprocess.run,
        ["bash", "-c", recipes(page, heading)],
        cwd=folder,
        env=environment,
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
    )
    assert ran.returncode == 0, ran.stdout + ran.stderr
    return ran.stdout.split("---\n")
