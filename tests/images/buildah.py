"""Images without an engine: buildah builds them, and as root gives their file systems."""

import json
import os
import shutil
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tests.images.base_image import BaseImage
from tests.support.servers.compose import ROOT

_PATH = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
_TRUSTED = "/etc/ssl/certs/ca-certificates.crt"


@dataclass(frozen=True, kw_only=True)
class Image:
    """A built image with its file system at ``root``."""

    service: str
    root: Path
    config: Mapping[str, Any]
    """User, environment, command and health check, as Docker names them."""

    @property
    def environment(self) -> dict[str, str]:
        return dict(line.split("=", 1) for line in self.config["Env"])


class Buildah:
    """Builds in a folder that is deleted with everything in it."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._environment = {**os.environ, "BUILDAH_ISOLATION": "chroot"}
        self._mounted: list[str] = []
        self.base = os.environ.get("BASE_IMAGE") or self._make_base()

    def run(self, *argv: str) -> str:
        """One command of buildah; what it printed."""
        storage = ["--root", str(self._folder / "storage"), "--runroot", str(self._folder / "run")]
        done = subprocess.run(
            ["buildah", *storage, *argv],
            env=self._environment,
            capture_output=True,
            text=True,
            check=False,
        )
        assert done.returncode == 0, f"buildah {argv[0]}:\n{(done.stdout + done.stderr)[-5000:]}"
        return done.stdout.strip()

    def build(self, service: str) -> Image:
        """Build the image of a service, by the repository's Dockerfile."""
        name = f"localhost/ai-platform-{service}"
        arguments = [f"SERVICE={service}", f"BASE_IMAGE={self.base}"]
        self.run(
            "build",
            "--layers=false",
            "--format=docker",  # the other one has no health checks
            *(f"--build-arg={argument}" for argument in arguments),
            *self._package_index(),
            f"--tag={name}",
            str(ROOT),
        )
        container = self.run("from", name)
        self._mounted.append(container)
        told = json.loads(self.run("inspect", "--type=image", name))
        return Image(
            service=service,
            root=Path(self.run("mount", container)),
            config=told["Docker"]["config"],
        )

    def close(self) -> None:
        for container in self._mounted:
            self.run("umount", container)
            self.run("rm", container)
        self.run("rmi", "--all", "--force")
        overlay = self._folder / "storage/overlay"  # buildah leaves it mounted on itself
        subprocess.run(["umount", str(overlay)], capture_output=True, check=False)
        shutil.rmtree(self._folder)

    def _make_base(self) -> str:
        """A Debian with Python, for machines that reach no registry."""
        parts = self._folder / "base"
        BaseImage.from_dockerfile((ROOT / "Dockerfile").read_text()).download(parts)
        container = self.run("from", "scratch")
        self.run("add", container, str(parts / "debian.tar"), "/")
        self.run("copy", container, str(parts / "python"), "/usr/local")
        self.run("config", "--env", _PATH, container)
        self.run("commit", "--rm", container, "localhost/base")
        shutil.rmtree(parts)
        return "localhost/base"

    def _package_index(self) -> Sequence[str]:
        """Where this machine gets packages from, if that is not the public index, and whom it
        trusts. All of it is there while the image is built, and not in it."""
        uv = ["system-certs = true"]
        pip = ["[global]"]
        if address := os.environ.get("UV_DEFAULT_INDEX"):
            uv += ["[[index]]", f'url = "{address}"', "default = true"]
        if address := os.environ.get("PIP_INDEX_URL"):
            pip.append(f"index-url = {address}")
        arguments = []
        for name, lines in (("uv.toml", uv), ("pip.conf", pip)):
            path = self._folder / name
            path.write_text("\n".join(lines) + "\n")
            arguments.append(f"--secret=id={name},src={path}")
        return [*arguments, f"--volume={_TRUSTED}:{_TRUSTED}:ro"]


@contextmanager
def open_buildah(folder: Path) -> Iterator[Buildah]:
    buildah = Buildah(folder)
    try:
        yield buildah
    finally:
        buildah.close()
