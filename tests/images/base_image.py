"""A stand-in for a Dockerfile's base image, from Debian's and conda-forge's packages."""

import re
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Self


@dataclass(frozen=True, kw_only=True)
class BaseImage:
    """One of Docker's official Python images."""

    name: str
    python: str
    """The feature release, such as 3.15."""
    suite: str

    @classmethod
    def from_dockerfile(cls, text: str) -> Self:
        pattern = r"ARG BASE_IMAGE=(python:(\d+\.\d+)\.\d+-slim-(\w+))"
        [(name, python, suite)] = re.findall(pattern, text)
        return cls(name=name, python=python, suite=suite)

    def download(self, folder: Path) -> None:
        """Fill a folder with `debian.tar`, to unpack at /, and `python`, to copy to /usr/local."""
        bootstrap_debian(folder / "debian.tar", self.suite, "ca-certificates")
        install_conda(folder / "python", "/usr/local", f"python={self.python}")
        # the real image's Python trusts Debian's certificates
        trusted = folder / "python/ssl/cert.pem"
        trusted.unlink()
        trusted.symlink_to("/etc/ssl/certs/ca-certificates.crt")


def bootstrap_debian(target: Path, suite: str, packages: str, variant: str = "minbase") -> Path:
    """Install Debian into a folder or a tar file, unless that exists."""
    if not target.exists():
        part = target.with_name(f"part-{target.name}")
        shutil.rmtree(part, ignore_errors=True)
        part.parent.mkdir(parents=True, exist_ok=True)
        options = [f"--variant={variant}", f"--include={packages}", "--dpkgopt=force-unsafe-io"]
        subprocess.run(["mmdebstrap", "--quiet", *options, suite, part], check=True)
        part.rename(target)
    return target


def install_conda(target: Path, prefix: str, *packages: str) -> None:
    """Install conda-forge's packages into a folder, unless that exists, to run at ``prefix``."""
    if not target.exists():
        part = target.with_name(f"part-{target.name}")
        shutil.rmtree(part, ignore_errors=True)
        create = ["micromamba", "create", "--yes", "--quiet", "--override-channels"]
        create += ["--channel=conda-forge", f"--prefix={part}", f"--relocate-prefix={prefix}"]
        subprocess.run([*create, *packages], check=True)
        part.rename(target)
