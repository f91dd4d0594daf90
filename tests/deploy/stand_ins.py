"""Stand-ins for third-party images, from Debian's and conda-forge's packages and PyPI's wheels."""

import platform
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from packaging.requirements import Requirement

from tests.images.base_image import BaseImage, bootstrap_debian, install_conda
from tests.support.servers.compose import OURS, ROOT, TEXT, load

PREVIOUS_RELEASE = "b623c849"
BUCKET_IMAGE = "chrislusf/seaweedfs:4.18"
_SERVICES = load(dict.fromkeys(re.findall(r"\$\{(\w+):\?", TEXT), "secret"))["services"]
PINNED = {name: _SERVICES[name]["image"] for name in ("postgres", "redis", "rabbitmq", "caddy")}
BASE_IMAGE = BaseImage.from_dockerfile((ROOT / "Dockerfile").read_text()).name
_RELEASES = (PREVIOUS_RELEASE, None)
"""None is the working tree."""
_FILE = Path(__file__).with_name("stand_ins.Dockerfile")
_SERVERS = "redis-server,rabbitmq-server,gosu,curl"
_CONDA = ("postgresql=18", "pgvector", "caddy", "seaweedfs")
_GLIBC_MINOR = {"bookworm": 36, "trixie": 41}


def download_packages(context: Path) -> str:
    """Download what the folder lacks. Return a text that changes when the stand-ins do."""
    bootstrap_debian(context / "servers.tar", "trixie", _SERVERS)
    install_conda(context / "conda", "/opt/conda", *_CONDA)
    contents = f"{_tags()}\n{_FILE.read_text()}"
    for commit in _RELEASES:
        base = _base_image(commit)
        folder = context / _folder_name(base)
        base.download(folder)
        pinned = _requirements(commit, base)
        _download_wheels(pinned, base, folder / "wheels")
        contents += f"{base.name} {pinned}\n"
    return contents


def build_stand_ins(engine, context: Path) -> None:
    """Build each stand-in under the real image's name."""
    build = ("docker", "build", f"--file={_FILE}", context)
    for target, tag in _tags():
        engine.run(*build, f"--target={target}", f"--tag={tag}")
    for base in map(_base_image, _RELEASES):
        folder = f"--build-arg=FOLDER={_folder_name(base)}"
        engine.run(*build, "--target=python", f"--tag={base.name}", folder)


def _tags() -> list[tuple[str, str]]:
    """Return each stand-in's build target with its name, also the previous release's."""
    earlier = _read(PREVIOUS_RELEASE, "docker-compose.yml")
    tags = {*PINNED.items(), ("node", "node:26-trixie"), ("bucket", BUCKET_IMAGE)}
    for target, name in PINNED.items():
        tags.add((target, re.findall(rf"{name.partition(':')[0]}:\d[\w.-]+(?=}}?\n)", earlier)[0]))
    return sorted(tags)


def _read(commit: str | None, name: str) -> str:
    show = ["git", "show", f"{commit}:{name}"] if commit else ["cat", name]
    return subprocess.check_output(show, cwd=ROOT, text=True)


def _base_image(commit: str | None) -> BaseImage:
    return BaseImage.from_dockerfile(_read(commit, "Dockerfile"))


def _folder_name(base: BaseImage) -> str:
    return f"python-{base.python}-{base.suite}"


def _requirements(commit: str | None, base: BaseImage) -> list[str]:
    """Return the pinned packages of a release's four images."""
    uv = shutil.which("uv") or ROOT / ".tools/bin/uv"
    export = [uv, "export", "--quiet", "--frozen", "--no-dev", "--no-hashes", "--no-annotate"]
    export += ["--no-header", "--no-emit-project", *(f"--extra={x}" for x in (*OURS, "otel"))]
    with tempfile.TemporaryDirectory() as folder:
        for name in ("pyproject.toml", "uv.lock"):
            Path(folder, name).write_text(_read(commit, name))
        lines = subprocess.check_output(export, cwd=folder, text=True).splitlines()
    lines += re.findall(r"uv==[\d.]+", _read(commit, "Dockerfile"))
    markers = {"python_version": base.python, "python_full_version": f"{base.python}.0"}
    return [
        f"{each.name}{each.specifier}"
        for each in map(Requirement, lines)
        if each.marker is None or each.marker.evaluate(markers)
    ]


def _download_wheels(pinned: list[str], base: BaseImage, folder: Path) -> None:
    """Download for the base image's Python and glibc, which may be newer than this machine's."""
    listed = folder.with_suffix(".txt")
    present = listed.read_text().split() if listed.exists() else []
    if missing := [each for each in pinned if each not in present]:
        python = Path(sys.base_prefix, "bin/python3")  # .venv has no pip
        download = [python, "-m", "pip", "download", "--quiet", f"--dest={folder}"]
        download += [f"--python-version={base.python}"]
        # pip adds the older platforms to manylinux2014, but not to the numbered ones
        numbered = (f"manylinux_2_{minor}" for minor in range(_GLIBC_MINOR[base.suite], 4, -1))
        download += [f"--platform={x}_{platform.machine()}" for x in (*numbered, "manylinux2014")]
        subprocess.run([*download, "--no-deps", *missing], check=True)
        build_tools = ("hatchling<2", "setuptools", "wheel")
        subprocess.run([*download, "--only-binary=:all:", *build_tools], check=True)
        listed.write_text("\n".join(present + missing))
