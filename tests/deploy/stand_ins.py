"""Stand-ins for third-party images, from Debian's and conda-forge's packages and PyPI's wheels."""

import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from packaging.requirements import Requirement

from tests.images.buildah import BASE_PACKAGES, SUITE, bootstrap_debian
from tests.support.servers.compose import OURS, ROOT, TEXT, load

PREVIOUS_RELEASE = "48c974a9"
BUCKET_IMAGE = "chrislusf/seaweedfs:4.18"
_SERVICES = load(dict.fromkeys(re.findall(r"\$\{(\w+):\?", TEXT), "secret"))["services"]
PINNED = {name: _SERVICES[name]["image"] for name in ("postgres", "redis", "rabbitmq", "caddy")}
[BASE_IMAGE] = re.findall("ARG BASE_IMAGE=(.+)", (ROOT / "Dockerfile").read_text())
_TAGS = (
    *PINNED.items(),
    ("python", BASE_IMAGE),
    ("node", "node:22-bookworm"),
    ("bucket", BUCKET_IMAGE),
)
_FILE = Path(__file__).with_name("stand_ins.Dockerfile")
_SERVERS = "redis-server,rabbitmq-server,gosu,nodejs,python3,curl"
_CONDA = ("postgresql=18", "pgvector", "caddy", "seaweedfs")
_BASE_PYTHON = {"python_version": "3.11", "python_full_version": "3.11.2"}


def download_packages(context: Path) -> str:
    """Download what the folder lacks. Return a text that changes when the stand-ins do."""
    bootstrap_debian(context / "python.tar", SUITE, BASE_PACKAGES)
    bootstrap_debian(context / "servers.tar", "trixie", _SERVERS)
    if not (context / "conda").exists():
        create = ["micromamba", "create", "--yes", "--quiet", "--override-channels"]
        create += ["--channel=conda-forge", f"--prefix={context}/conda.part"]
        subprocess.run([*create, "--relocate-prefix=/opt/conda", *_CONDA], check=True)
        (context / "conda.part").rename(context / "conda")
    for commit in (PREVIOUS_RELEASE, None):
        _download_wheels(_requirements(commit), context / "wheels")
    return f"{_TAGS}\n{_FILE.read_text()}{(context / 'wheels.txt').read_text()}"


def build_stand_ins(engine, context: Path) -> None:
    """Build each stand-in under the real image's name."""
    for target, tag in _TAGS:
        engine.run("docker", "build", f"--file={_FILE}", f"--target={target}", "-t", tag, context)


def _requirements(commit: str | None) -> list[str]:
    """Return the pinned packages of the four images, at a commit or in the working tree."""
    uv = shutil.which("uv") or ROOT / ".tools/bin/uv"
    export = [uv, "export", "--quiet", "--frozen", "--no-dev", "--no-hashes", "--no-annotate"]
    export += ["--no-header", "--no-emit-project", *(f"--extra={x}" for x in (*OURS, "otel"))]
    with tempfile.TemporaryDirectory() as folder:
        for name in ("pyproject.toml", "uv.lock", "Dockerfile"):
            show = ["git", "show", f"{commit}:{name}"] if commit else ["cat", name]
            Path(folder, name).write_bytes(subprocess.check_output(show, cwd=ROOT))
        lines = subprocess.check_output(export, cwd=folder, text=True).splitlines()
        lines += re.findall(r"uv==[\d.]+", Path(folder, "Dockerfile").read_text())
    return [
        f"{each.name}{each.specifier}"
        for each in map(Requirement, lines)
        if each.marker is None or each.marker.evaluate(_BASE_PYTHON)
    ]


def _download_wheels(pinned: list[str], folder: Path) -> None:
    listed = folder.with_suffix(".txt")
    present = listed.read_text().split() if listed.exists() else []
    if missing := [each for each in pinned if each not in present]:
        python = Path(sys.base_prefix, "bin/python3")  # .venv has no pip
        download = [python, "-m", "pip", "download", "--quiet", f"--dest={folder}"]
        download += ["--python-version=3.11"]
        subprocess.run([*download, "--no-deps", *missing], check=True)
        build_tools = ("hatchling<2", "setuptools", "wheel")
        subprocess.run([*download, "--only-binary=:all:", *build_tools], check=True)
        listed.write_text("\n".join(present + missing))
