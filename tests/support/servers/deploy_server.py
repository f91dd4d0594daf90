"""A copy of the deployment's files, on a server that has no Python, Docker or network."""

import hashlib
import os
import pty
import shutil
import subprocess
import termios
from contextlib import suppress

from tests.support.servers.compose import OURS, ROOT, read_env_file

REAL = "sh make dirname sed awk grep head tail tr sort paste cat od base64 cp mv rm ls mkdir chmod"
REAL += " xargs env sync flock sha256sum printenv date stty"
STAND_INS = ("docker", "df", "free", "lscpu", "ss", "ip", "getent", "curl", "sleep")
DOMAIN = "toko.example.com"
BACKUP = f"PK\nai-platform backup sha256 {hashlib.sha256(b'PK').hexdigest()}\n"
NEW = {
    "COMPOSE": "2.100.1",
    "BUILDX": "v0.30.1",
    "RELEASE": "one",
    "ENGINE": "28.0.1",
    "ARCH": "x86_64",
    "CPU_FLAGS": "sse2 sse4_1 sse4_2 popcnt",
    "MEMORY": "1900000000",
    "SWAP_KB": "2097148",
    "FREE_KB": "30000000",
    "OWN": "203.0.113.5 2001:db8::5 172.17.0.1",
    "A": "203.0.113.5",
    "VOLUMES": "other_postgres",
    "BACKUP_TEXT": BACKUP,
}
LIVE = {
    "VOLUMES": "ai-platform_media ai-platform_postgres",
    "RUNNING": "gateway caddy postgres rabbitmq",
    "SCHEMA": "0105",
    "BUSY_PORT": "80",
}
UPGRADE = LIVE | {"RELEASE": "two"}
READS = ("compose version", "buildx version", "info", "ps", "volume ls", "inspect", "image inspect")
READS += ("compose config",)
START = "compose up --detach --no-build"
TRIAL = f"trial {START}"


def bucket_answers(name, secret):
    """Return the answers to the questions about a bucket."""
    optional = [(words, "") for words in ("Endpoint", "Region", "Folder", "Access key ID")]
    return [("Name of the bucket", name), *optional, ("Secret access key", secret)]


class Server:
    def __init__(self, folder):
        self.path = folder / "my shop"
        self.bin = folder / "bin"
        self._log = folder / "calls"
        self.env_file = self.path / ".env"
        for name in ("infra/deploy", "infra/docker"):
            shutil.copytree(ROOT / name, self.path / name)
        for name in ("Makefile", ".env.example"):
            shutil.copy(ROOT / name, self.path)
        self._state = folder / "docker"
        for path in (
            self.bin,
            *(self._state / name for name in ("images", "running", "revisions")),
        ):
            path.mkdir(parents=True)
        for name in REAL.split():
            (self.bin / name).symlink_to(shutil.which(name))
        for name in STAND_INS:
            (self.bin / name).symlink_to(ROOT / "tests/support/servers/stand_in_programs.sh")

    def copy_from(self, other):
        """Take over another server's files, images and containers."""
        shutil.copytree(other.path, self.path, dirs_exist_ok=True)
        shutil.copytree(other._state, self._state, dirs_exist_ok=True)

    def deploy(self, domain=DOMAIN, **state):
        return self.make("deploy", *([f"DOMAIN={domain}"] if domain else []), **state)

    def make(self, *arguments, **state):
        """Return whether it succeeded. ``calls`` are Docker's commands that do more than read."""
        self._log.write_text("")
        pipes = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE}
        with self._start(arguments, state, **pipes) as process:
            self.said = process.stdout.read().decode()
        return self._finish(process)

    def answer(self, *arguments, answers, **state):
        """Run `make` in a terminal. ``answers`` are pairs of a prompt's words and what to type."""
        self._log.write_text("")
        ours, theirs = pty.openpty()
        waiting = list(answers)
        shown = b""
        seen = 0
        with self._start(arguments, state, stdin=theirs, stdout=theirs) as process:
            os.close(theirs)
            with open(ours, "r+b", buffering=0) as terminal, suppress(OSError):  # EIO at the end
                while chunk := terminal.read(4096):
                    shown += chunk
                    if shown.endswith(b": "):
                        words, typed = waiting.pop(0) if waiting else ("no question", "")
                        assert words in shown[seen:].decode(), shown.decode()
                        terminal.write(f"{typed}\n".encode())
                        seen = len(shown)
                    self.echoes = bool(termios.tcgetattr(terminal)[3] & termios.ECHO)
        self.said = shown.decode()
        assert not waiting, self.said
        return self._finish(process)

    def _start(self, arguments, state, **streams):
        own = {"PATH": str(self.bin), "CALLS": str(self._log), "STATE": str(self._state)}
        return subprocess.Popen(
            # a signal that the test run ignores could not be trapped
            ["env", "--default-signal", "make", *arguments],
            cwd=self.path,
            env=own | NEW | state,
            stderr=subprocess.STDOUT,
            start_new_session=True,  # a stand-in may signal its process group, as Ctrl-C does
            **streams,
        )

    def _finish(self, process):
        calls = self._log.read_text().splitlines()
        self.calls = [c for c in calls if not c.removeprefix("trial ").startswith(READS)]
        return process.returncode == 0

    def called(self, *parts):
        """Check that there is a call with each part, in this order."""
        calls = iter(self.calls)
        return all(any(part in call for call in calls) for part in parts)

    def is_untouched(self):
        return not self.calls and set(os.listdir(self.path)) == {
            "Makefile",
            ".env.example",
            "infra",
        }

    def backups(self):
        return sorted(path.name for path in (self.path / "backups").glob("*.zip*"))

    def settings(self):
        return read_env_file(self.env_file)

    def release(self):
        """Return the one release that the four services run."""
        [release] = {(self._state / "running" / name).read_text().split("-")[-1] for name in OURS}
        return release.strip()

    def schema(self):
        migrated = self._state / "schema"
        return migrated.read_text().strip() if migrated.exists() else LIVE["SCHEMA"]

    def is_open(self):
        """Return whether the services may connect to the database."""
        return not (self._state / "closed").exists()

    def running(self, service):
        return (self._state / "running" / service).read_text().strip()

    def sessions(self):
        """Return the versions of WAHA that have opened the sessions, in order."""
        return (self._state / "sessions").read_text().split()
