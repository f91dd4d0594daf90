"""The servers of docker-compose.yml as processes: its settings, ports, users and files."""

import os
import signal
import subprocess
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ai_platform.embedded.child import spawn, stop
from ai_platform.embedded.postgres import EmbeddedPostgres
from tests.support.servers.compose import ROOT
from tests.support.servers.postgres import installed_bin_dir
from tests.support.servers.rabbitmq import RabbitForTests

_INIT = ROOT / "infra/docker/postgres/init.sql"


class _OnTcp(EmbeddedPostgres):
    """Trusts its own socket and asks for passwords at its port, as PostgreSQL's image does."""

    def _options(self) -> list[str]:
        return [*super()._options(), "-c", "listen_addresses=127.0.0.1", "-c", "port=5432"]

    def prepare(self) -> None:
        super().prepare()
        rules = "local all all trust\nhost all all all scram-sha-256\n"
        (self._cluster / "pg_hba.conf").write_text(rules)


@dataclass(frozen=True)
class Postgres:
    """The container's side of the server."""

    environment: Mapping[str, str]

    def run(self, line: str, folder: Path) -> None:
        """What a shell does with a line that ``docker compose exec postgres`` begins."""
        subprocess.run(line, shell=True, cwd=folder, env={**self.environment}, check=True)

    def init(self) -> None:
        """What the image does when its volume is new."""
        options = "--no-psqlrc --quiet --set=ON_ERROR_STOP=1 --username=postgres"
        self.run(f"psql {options} --file={_INIT} postgres", ROOT)


@contextmanager
def postgres(service: Mapping[str, Any], folder: Path) -> Iterator[Postgres]:
    """On 5432, with what init.sql makes; the file is run twice, as it may be."""
    server = _OnTcp(folder, bin_dir=installed_bin_dir(), durable=False)
    server.start()
    try:
        made = Postgres({**os.environ, **service["environment"], "PGHOST": str(server.socket_dir)})
        made.init()
        made.init()
        yield made
    finally:
        server.stop(immediately=True)


@contextmanager
def redis(service: Mapping[str, Any], folder: Path) -> Iterator[None]:
    """On 6379."""
    server = spawn(service["command"], log=folder / "redis.log", death_signal=signal.SIGKILL)
    try:
        yield
    finally:
        stop(server, signal.SIGTERM, timeout=5)


@contextmanager
def rabbitmq(configs: Mapping[str, Any], folder: Path) -> Iterator[None]:
    """On 5672, with the definitions loaded as it starts."""
    definitions = folder / "definitions.json"
    definitions.write_text(configs["rabbitmq-definitions.json"]["content"])
    config = configs["rabbitmq.conf"]["content"]
    assert "/etc/rabbitmq/definitions.json" in config
    config = config.replace("/etc/rabbitmq/definitions.json", str(definitions))
    with RabbitForTests(private=True, port=5672, config=config):
        yield
