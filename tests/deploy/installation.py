"""A temporary clone with its Compose project, and the bucket that outlives both."""

import json
import re
import shutil
import subprocess
import time
from hashlib import sha256
from importlib.metadata import version as package_version
from pathlib import Path
from typing import Any
from uuid import uuid4

import yaml

from tests.deploy.engine import Engine
from tests.deploy.stand_ins import BASE_IMAGE, BUCKET_IMAGE
from tests.support.servers.compose import OURS, ROOT, read_env_file
from tests.support.servers.ports import free_port
from tests.support.waiting import until_sync

DOMAIN = "toko.internal"
"""Caddy signs this name itself."""
SHOP = "rina"
_AUTHORITY = "/data/caddy/pki/authorities/local"
_MAKE_VARIABLES = {"DOMAIN": DOMAIN, "SKIP": "dns"}
_BUCKET = "backups"
_KEY = "check-key"
_SECRET = "check-secret"


class Installation:
    """Everything that it makes on the engine has the project's name or label."""

    def __init__(self, engine: Engine, folder: Path) -> None:
        self.engine = engine
        self.folder = folder
        self.clone = folder / "clone"
        self.project = f"deploy-check-{sha256(bytes(folder)).hexdigest()[:8]}"
        self._label = f"--filter=label=com.docker.compose.project={self.project}"
        self._bucket = f"{self.project}-bucket"
        self._facts = folder / "facts.json"
        self.facts = json.loads(self._facts.read_text()) if self._facts.exists() else {}

    def remember(self, **facts: Any) -> None:
        """Store values for later steps, which may run in another process."""
        self.facts |= facts
        self._facts.write_text(json.dumps(self.facts))

    def prepare(self) -> None:
        """Make the root certificate."""
        self.folder.mkdir(parents=True)
        request = "req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -subj /CN=check"
        request += " -addext keyUsage=keyCertSign,cRLSign -keyout root.key -out root.crt"
        self.engine.run("openssl", *request.split(), cwd=self.folder)
        (self.folder / "root.crt").chmod(0o644)

    def build_waha(self, version: int) -> str:
        """Build a version of the fake WAHA, and return the image's name."""
        name = f"{self.project}-waha:{version}"
        build = ["build", "--file=deploy/waha.Dockerfile", f"--tag={name}"]
        build += [f"--build-arg=BASE_IMAGE={BASE_IMAGE}"]
        build += [f"--build-arg=HTTPX=httpx2=={package_version('httpx2')}"]
        self.docker(*build, f"--build-arg=STORE_VERSION={version}", ".", cwd=ROOT / "tests")
        return name

    def lose_server(self) -> None:
        """Remove the project's containers, volumes and networks, and the clone."""
        mounts = self.docker("ps", "--all", "--no-trunc", "--format={{.Mounts}}", self._label)
        for kind, every, force in (
            ("container", ["--all"], ["--force", "--volumes"]),
            ("volume", [], []),
            ("network", [], []),
        ):
            if found := self.docker(kind, "ls", "--quiet", *every, self._label).split():
                self.docker(kind, "rm", *force, *found)
        # a replaced container's anonymous volume has no label, and outlives its new container
        if anonymous := re.findall(r"\b[0-9a-f]{64}\b", mounts):
            self.docker("volume", "rm", "--force", *anonymous)
        shutil.rmtree(self.clone, ignore_errors=True)

    def remove(self) -> None:
        self.lose_server()
        self.engine.attempt("docker", "rm", "--force", "--volumes", self._bucket)
        tags = self.docker("images", "--format={{.Repository}}:{{.Tag}}").split()
        for tag in (each for each in tags if self.project in each):
            self.docker("rmi", tag)
        self.docker("image", "prune", "--force", self._label)
        shutil.rmtree(self.folder, ignore_errors=True)
        self.facts = {}

    # The clone

    def git(self, *argv: Any) -> str:
        author = ("-c", "user.name=check", "-c", "user.email=check@example.com")
        plain = ("-c", "commit.gpgsign=false", "-c", "core.hooksPath=/dev/null")
        return subprocess.check_output(["git", *author, *plain, *argv], cwd=self.clone, text=True)

    def new_clone(self) -> None:
        """Clone the repository. An override makes the containers trust Caddy's certificate."""
        self.clone.mkdir()
        self.git("-c", "advice.detachedHead=false", "clone", "--quiet", "--shared", ROOT, ".")
        root = self.folder / "root"
        trusting = {"volumes": [f"{root}.crt:/root.crt:ro"]}
        trusting |= {"environment": {"SSL_CERT_FILE": "/root.crt"}}
        signing = {"volumes": [f"{root}.{x}:{_AUTHORITY}/root.{x}:ro" for x in ("crt", "key")]}
        services = {"gateway": trusting, "waha": trusting, "caddy": signing}
        (self.clone / "docker-compose.override.yml").write_text(yaml.dump({"services": services}))
        (self.clone / ".git/info/exclude").write_text("docker-compose.override.yml\n")

    def check_out_working_tree(self) -> None:
        """Do what `git pull` would if the repository's files were committed as they are."""
        self.git(f"--work-tree={ROOT}", "add", "--all")
        self.git("commit", "--quiet", "--allow-empty", "--message=The working tree")
        self.git("reset", "--quiet", "--hard")
        self.git("clean", "--quiet", "--force", "-d")

    @property
    def settings(self) -> dict[str, str]:
        return read_env_file(self.clone / ".env")

    @property
    def own_names(self) -> dict[str, str]:
        """The settings that keep it apart from other installations."""
        names = {"COMPOSE_PROJECT_NAME": self.project, "IMAGE_TAG": self.project}
        return names | {"WAHA_IMAGE": self.build_waha(1), "HTTP_PORT": str(free_port())}

    def add_settings(self, **settings: str) -> None:
        self.engine.run("make", ".env", cwd=self.clone)
        with (self.clone / ".env").open("a") as file:
            file.writelines(f"{name}={value}\n" for name, value in settings.items())

    # Commands

    def make(self, target: str, *, fails: bool = False, **variables: str) -> str:
        """Run a target, print its time, and return its output."""
        variables = _MAKE_VARIABLES | variables
        start = time.monotonic()
        log = self.folder / f"{time.strftime('%H%M%S')}-{target}.log"
        command = ("sh", "-c", f'make {target} >"$0" 2>&1', log)
        done = self.engine.attempt(*command, cwd=self.clone, env=variables)
        print(f"\n  make {target}: {time.monotonic() - start:.0f} s", end="", flush=True)
        output = log.read_text()
        assert bool(done.returncode) == fails, output[-6000:]
        return output

    def interrupt(self, target: str, *, at: str, signal: str) -> str:
        """Signal a target's processes once it has printed a text, and return its whole output."""
        log = self.folder / f"{time.strftime('%H%M%S')}-{target}.log"
        script = f"""
            setsid env --default-signal make {target} >"$0" 2>&1 &
            until grep -q "$1" "$0"; do kill -0 $! || exit; sleep 1; done
            kill -{signal} -$!
            while kill -0 -$! 2>/dev/null; do sleep 1; wait $!; done
            true
            """
        self.engine.run("sh", "-c", script, log, at, cwd=self.clone, env=_MAKE_VARIABLES)
        return log.read_text()

    def docker(self, *argv: Any, **options: Any) -> str:
        return self.engine.run("docker", *argv, **options)

    def compose(self, line: str) -> str:
        return self.docker("compose", *line.split(), cwd=self.clone)

    def containers(self) -> dict[str, Any]:
        """Inspect the running containers, by a name such as `gateway-1`."""
        found = json.loads(self.docker("inspect", *self.docker("ps", "-q", self._label).split()))
        return {each["Name"].removeprefix(f"/{self.project}-"): each for each in found}

    def starts(self) -> dict[str, str]:
        return {name: each["State"]["StartedAt"] for name, each in self.containers().items()}

    def running_images(self) -> list[str]:
        return sorted({x["Image"] for name, x in self.containers().items() if name[:-2] in OURS})

    def waha_version(self) -> int:
        return int(self.compose("exec -T waha printenv STORE_VERSION"))

    def image_name(self, service: str) -> str:
        return self.containers()[f"{service}-1"]["Config"]["Image"]

    def query(self, sql: str) -> str:
        psql = ["exec", "-T", "postgres", "psql", "--username=postgres", "ai_platform", "-Atc", sql]
        return self.docker("compose", *psql, cwd=self.clone)

    def stored_images(self) -> set[str]:
        return set(self.docker("images", "--quiet", "--no-trunc", self._label).split())

    # The shop

    def fetch(self, path: str, *options: str, body: bytes = b"") -> bytes:
        """Make a request through Caddy."""
        curl = ["curl", "-sS", "--fail-with-body", "--max-time", "60", *options]
        curl += ["--cacert", self.folder / "root.crt", "--resolve", f"{DOMAIN}:443:127.0.0.1"]
        done = self.engine.attempt(*curl, f"https://{DOMAIN}{path}", stdin=body)
        assert done.returncode == 0, f"{path}: {done.stderr} {done.stdout[:2000]}"
        return done.stdout

    def api(self, method: str, path: str, body: Any = None) -> Any:
        options = ["-X", method, "-H", f"Authorization: Bearer {self.facts['key']}"]
        options += ["-H", f"Idempotency-Key: {uuid4().hex}"]
        if body is not None:
            is_file = isinstance(body, bytes)
            kind, body = ("image/png", body) if is_file else ("application/json", _encode(body))
            options += ["-H", f"Content-Type: {kind}", "--data-binary", "@-"]
        path = path if path.startswith("/v1") else f"/v1/crm/tenants/{SHOP}{path}"
        return json.loads(self.fetch(path, *options, body=body or b""))

    def chat(self, text: str) -> str:
        """Write as a new customer, and return the shop's reply."""
        return self._ask_waha("chat", text)

    def times_sent(self, text: str) -> int:
        """Count how often the running WAHA has sent a text."""
        return self._ask_waha("count", text)

    def _ask_waha(self, path: str, text: str) -> Any:
        curl = ["curl", "-sS", "--json", "@-", f"http://127.0.0.1:3000/{path}"]
        waha = f"{self.project}-waha-1"
        done = self.engine.attempt(
            "docker", "exec", "-i", waha, *curl, stdin=_encode({"text": text})
        )
        assert done.returncode == 0, self.compose("logs --tail=30 waha commerce-agent messenger")
        return json.loads(done.stdout)

    # The bucket

    def start_bucket(self) -> dict[str, str]:
        """Start an S3 server at the host's address on Docker's bridge, and return its settings."""
        self.engine.attempt("docker", "rm", "--force", "--volumes", self._bucket)
        gateway = "--format={{(index .IPAM.Config 0).Gateway}}"
        address = f"{self.docker('network', 'inspect', 'bridge', gateway)}:{free_port()}"
        run = f"run --detach --name={self._bucket} --publish={address}:8333"
        run += f" --env=AWS_ACCESS_KEY_ID={_KEY} --env=AWS_SECRET_ACCESS_KEY={_SECRET}"
        server = "server -s3 -ip=127.0.0.1 -ip.bind=0.0.0.0 -master.telemetry=false"
        self.docker(*run.split(), BUCKET_IMAGE, *server.split(), "-master.volumeSizeLimitMB=32")
        self.remember(endpoint=f"http://{address}")
        until_sync(lambda: self._ask_bucket("-X", "PUT").returncode == 0, seconds=120)
        names = ("BUCKET", "ENDPOINT", "ACCESS_KEY_ID", "SECRET_ACCESS_KEY")
        values = (_BUCKET, self.facts["endpoint"], _KEY, _SECRET)
        return {f"BACKUP_S3_{name}": value for name, value in zip(names, values, strict=True)}

    def bucket_keys(self) -> list[str]:
        return re.findall("<Key>(.+?)</Key>", self._ask_bucket().stdout.decode())

    def _ask_bucket(self, *options: str) -> subprocess.CompletedProcess[bytes]:
        curl = f"curl -sSf --aws-sigv4 aws:amz:us-east-1:s3 --user {_KEY}:{_SECRET}".split()
        curl += ["-H", f"x-amz-content-sha256: {sha256().hexdigest()}", *options]
        return self.engine.attempt(*curl, f"{self.facts['endpoint']}/{_BUCKET}")


def _encode(body: Any) -> bytes:
    return json.dumps(body).encode()
