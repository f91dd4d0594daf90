"""Programs that a few tests need. `.ci/run` installs them, some into .tools/programs."""

import os
import shutil
from pathlib import Path

import pytest

_INSTALLED = Path(__file__).parents[3] / ".tools/programs/bin"


def program(name):
    """Return the program's path, or skip the test."""
    found = shutil.which(name, path=f"{_INSTALLED}{os.pathsep}{os.environ['PATH']}")
    return found or pytest.skip(f"{name} is not installed")
