"""A PostgreSQL as a hosting provider runs it: TCP, passwords, TLS, and no superuser for us."""

import ipaddress
import os
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from ai_platform.embedded import child
from ai_platform.embedded.binaries import postgres_bin_dir
from ai_platform.embedded.postgres import EmbeddedPostgres
from ai_platform.embedded.unprivileged import Unprivileged
from tests.support.servers.ports import free_port, is_listening
from tests.support.waiting import until_sync

PGBOUNCER = shutil.which("pgbouncer", path=f"{os.environ['PATH']}:/usr/sbin")


def write_certificate(certificate: Path, key_file: Path) -> None:
    """Write a self-signed certificate for 127.0.0.1 and its key."""
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "test database")])
    now = datetime.now(UTC)
    address = x509.IPAddress(ipaddress.ip_address("127.0.0.1"))
    signed = (
        x509.CertificateBuilder(name, name, key.public_key(), x509.random_serial_number())
        .not_valid_before(now - timedelta(days=1))
        .not_valid_after(now + timedelta(days=1))
        .add_extension(x509.SubjectAlternativeName([address]), critical=False)
        .add_extension(x509.BasicConstraints(ca=True, path_length=None), critical=True)
        .sign(key, hashes.SHA256())
    )
    pem = serialization.Encoding.PEM
    certificate.write_bytes(signed.public_bytes(pem))
    key_file.write_bytes(
        key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    )
    key_file.chmod(0o600)


class HostedPostgres(EmbeddedPostgres):
    """With ``tls`` it refuses connections without. The wheel's PostgreSQL has no TLS."""

    def __init__(self, *, bin_dir: Path | None, tls: bool) -> None:
        self.folder = Path(tempfile.mkdtemp(prefix="aip-pg-"))
        super().__init__(self.folder, bin_dir=bin_dir, durable=False)
        self.bin_dir = bin_dir or postgres_bin_dir()
        self.port = free_port()
        self.certificate = self.folder / "postgres/server.crt"
        self.admin_url = f"postgres://hosting_admin:p%40ss%2Fword@127.0.0.1:{self.port}/postgres"
        self._tls = tls

    def start(self) -> None:
        self.prepare()
        cluster = self.certificate.parent
        write_certificate(self.certificate, cluster / "server.key")
        self._user.own(cluster / "server.key")
        kind = "hostssl" if self._tls else "host"
        (cluster / "pg_hba.conf").write_text(
            f"local all postgres trust\n{kind} all all 127.0.0.1/32 scram-sha-256\n"
        )
        self.launch()
        self.wait_until_ready()
        self.as_provider("CREATE ROLE hosting_admin LOGIN CREATEROLE CREATEDB PASSWORD 'p@ss/word'")

    def as_provider(self, sql: str) -> str:
        """Run SQL as the superuser, which only the provider has."""
        server = ["-h", str(self.socket_dir), "-p", str(self.port), "-U", "postgres"]
        argv = [str(self.bin_dir / "psql"), *server, "-XAtc", sql]
        return subprocess.run(argv, capture_output=True, text=True, check=True).stdout.strip()

    def close(self) -> None:
        self.stop(immediately=True)
        shutil.rmtree(self.socket_dir, ignore_errors=True)
        shutil.rmtree(self.folder, ignore_errors=True)

    def _options(self) -> list[str]:
        options = ["-c", "listen_addresses=127.0.0.1", "-c", f"port={self.port}"]
        return [*super()._options(), *options, "-c", f"ssl={'on' if self._tls else 'off'}"]


@contextmanager
def hosted_postgres(*, bin_dir: Path | None = None, tls: bool = False) -> Iterator[HostedPostgres]:
    with closing(HostedPostgres(bin_dir=bin_dir, tls=tls)) as server:
        server.start()
        yield server


@contextmanager
def pgbouncer(server: HostedPostgres, *, mode: str, passwords: dict[str, str]) -> Iterator[int]:
    """Run PgBouncer with its default settings in front of the server; yield its port."""
    assert PGBOUNCER is not None
    port = free_port()
    users = server.folder / f"users-{port}.txt"
    config = server.folder / f"pgbouncer-{port}.ini"
    users.write_text("".join(f'"{role}" "{word}"\n' for role, word in passwords.items()))
    config.write_text(
        f"[databases]\n* = host=127.0.0.1 port={server.port}\n"
        f"[pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = {port}\nunix_socket_dir =\n"
        f"auth_type = scram-sha-256\nauth_file = {users}\npool_mode = {mode}\n"
        "server_tls_sslmode = prefer\n"
    )
    log = server.folder / "pgbouncer.log"
    argv = [*Unprivileged().prefix, PGBOUNCER, str(config)]
    process = child.spawn(argv, log=log, death_signal=signal.SIGKILL)
    try:
        until_sync(lambda: process.poll() is not None or is_listening(port))
        assert process.poll() is None, log.read_text()
        yield port
    finally:
        child.stop(process, signal.SIGKILL, timeout=10)
