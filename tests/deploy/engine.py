"""The Docker engine of the check: the user's, or one of its own with no route out.

`python -m tests.deploy.engine` runs the latter until it is interrupted. It needs root on Debian,
micromamba, and `apt install iproute2 iptables mmdebstrap runc tini`.

- DEPLOY_CHECK_ENGINE=own starts it even if another engine answers.
- DEPLOY_CHECK_CACHE is the folder for the clone and for its programs and data.
- DEPLOY_CHECK_MEMORY_MB limits its memory, with cgroups of version 1.
"""

import os
import shlex
import shutil
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field, replace
from pathlib import Path

import pytest

from tests.deploy.stand_ins import build_stand_ins, download_packages
from tests.images.base_image import bootstrap_debian
from tests.support.servers.compose import ROOT
from tests.support.waiting import until_sync

CACHE = Path(os.environ.get("DEPLOY_CHECK_CACHE") or ROOT / "build/deploy-check").resolve()
_MEMORY_LIMIT = int(os.environ.get("DEPLOY_CHECK_MEMORY_MB") or 3000) * 10**6
_TOOLS = ("mmdebstrap", "micromamba", "iptables", "ip", "runc", "tini-static")
_PACKAGES = "docker.io,docker-cli,containerd,docker-compose,docker-buildx"
_PROGRAMS = ("docker", "dockerd", "docker-proxy", "containerd", "containerd-shim-runc-v2")
_PASSED_ON = ("PATH", "HOME", "DOCKER_", "XDG_", "SSH_")
"""The rest of the environment would override .env, and could name the user's own project."""


@dataclass(frozen=True)
class Engine:
    """Runs commands on the engine's host."""

    enter: tuple[str, ...] = ()
    cgroups: dict[str, Path] = field(default_factory=dict)
    """By controller, those that hold the whole engine."""
    restart: Callable[[], None] | None = None
    """Stops and starts the engine, unless it is the user's."""

    def attempt(self, *argv, cwd=None, env=None, stdin=b"") -> subprocess.CompletedProcess[bytes]:
        inherited = {name: v for name, v in os.environ.items() if name.startswith(_PASSED_ON)}
        return subprocess.run(
            [*self.enter, *map(str, argv)],
            cwd=cwd,
            env=inherited | (env or {}),
            input=stdin,
            capture_output=True,
            check=False,
        )

    def run(self, *argv, **options) -> str:
        """Return the output of a command that must succeed."""
        done = self.attempt(*argv, **options)
        assert done.returncode == 0, f"{argv}:\n{(done.stdout + done.stderr).decode()[-5000:]}"
        return done.stdout.decode().strip()

    def answers(self) -> bool:
        with suppress(FileNotFoundError):
            return self.attempt("docker", "version").returncode == 0
        return False


@contextmanager
def open_engine() -> Iterator[Engine]:
    if os.environ.get("DEPLOY_CHECK_ENGINE") != "own" and Engine().answers():
        yield Engine()
        return
    if os.geteuid() != 0 or not all(map(shutil.which, _TOOLS)):
        pytest.fail(f"Start Docker, or run this as root on Debian with {', '.join(_TOOLS)}.")
    context = CACHE / "stand-ins"
    built = CACHE / "data/stand-ins.txt"
    contents = download_packages(context)
    if not built.exists() or built.read_text() != contents:
        # dockerd keeps the memory that these builds take, so the steps get a new one
        with _own_engine() as engine:
            build_stand_ins(engine, context)
        built.write_text(contents)
    with ExitStack() as running:

        def restart() -> None:
            running.close()
            running.enter_context(_own_engine())

        yield replace(running.enter_context(_own_engine()), restart=restart)


@contextmanager
def _own_engine() -> Iterator[Engine]:
    """Start the engine of the cache folder, unless it is running."""
    engine = Engine((str(CACHE / "enter"),), _cgroups())
    if engine.answers():
        yield engine
        return
    _unpack_docker()
    prelude = _prelude(engine.cgroups)
    namespaces = "--net --mount --pid --fork --kill-child --mount-proc"
    namespaces += " --cgroup" if engine.cgroups else ""
    script = Path(__file__).with_name("engine.sh")
    with (CACHE / "engine.log").open("w") as log:
        process = subprocess.Popen(
            ["sh", "-c", f'{prelude}\nexec unshare {namespaces} sh "$0" "$1"', script, CACHE],
            env={},
            stdout=log,
            stderr=log,
            start_new_session=True,  # Ctrl-C must leave it running for the clean-up
        )
    init = int(until_sync(Path(f"/proc/{process.pid}/task/{process.pid}/children").read_text))
    enter = CACHE / "enter"
    try:
        nsenter = f'exec nsenter --target {init} --net --mount --pid --wd="$PWD" "$@"'
        enter.write_text(f"#!/bin/sh\nset -e\n{prelude}\n{nsenter}\n")
        enter.chmod(0o700)
        until_sync(lambda: process.poll() is not None or engine.answers(), seconds=180)
        assert process.poll() is None, (CACHE / "engine.log").read_text()[-3000:]
        yield engine
    finally:
        enter.unlink()
        if process.poll() is None:
            os.kill(init, signal.SIGTERM)
        process.wait()
        others = Path("/sys/fs/cgroup").glob("*/deploy-check-containers")
        for cgroup in (*engine.cgroups.values(), *others):
            for folder, _, _ in os.walk(cgroup, topdown=False):
                with suppress(OSError):  # another check's engine is using it
                    os.rmdir(folder)


def _unpack_docker() -> None:
    """Debian 13's Docker, whose programs run on Debian 12 too."""
    debian = bootstrap_debian(CACHE / "debian13", "trixie", _PACKAGES, variant="extract")
    links = {f"bin/{name}": next(debian.glob(f"usr/*bin/{name}")) for name in _PROGRAMS}
    links["bin/docker-init"] = shutil.which("tini-static")
    links["config/cli-plugins"] = debian / "usr/libexec/docker/cli-plugins"
    for name, target in links.items():
        (CACHE / name).parent.mkdir(exist_ok=True)
        (CACHE / name).unlink(missing_ok=True)
        (CACHE / name).symlink_to(target)


def _cgroups() -> dict[str, Path]:
    """Return new cgroups inside this process's own. Only version 1 allows that."""
    own = dict(line.split(":")[1:] for line in Path("/proc/self/cgroup").read_text().split())
    return {
        name: Path(f"/sys/fs/cgroup/{name}{own[name]}/deploy-check")
        for name in ("memory", "cpuacct")
        if name in own
    }


def _prelude(cgroups: dict[str, Path]) -> str:
    """Create the cgroups, and return shell code that joins them and selects this engine."""
    for cgroup in cgroups.values():
        cgroup.mkdir(exist_ok=True)
    if memory := cgroups.get("memory"):
        (memory / "memory.limit_in_bytes").write_text(str(_MEMORY_LIMIT))
        (memory / "memory.swappiness").write_text("0")
    variables = {
        "PATH": f"{CACHE}/bin:/usr/sbin:/usr/bin:/sbin:/bin",
        "DOCKER_HOST": "unix:///run/deploy-check.sock",
        "DOCKER_CONFIG": f"{CACHE}/config",
        "DOCKER_CONTEXT": "",
    }
    lines = [f"export {name}={shlex.quote(value)}" for name, value in variables.items()]
    return "\n".join([*lines, *(f"echo $$ >'{each}/cgroup.procs'" for each in cgroups.values())])


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    with suppress(KeyboardInterrupt), _own_engine() as running:
        print(f"Run a command with: {running.enter[0]} docker ps", flush=True)
        signal.pause()
