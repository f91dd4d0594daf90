"""A real S3 server for tests: SeaweedFS, with one access key."""

import json
import signal
import subprocess
import tempfile
from contextlib import contextmanager
from pathlib import Path

from obstore.exceptions import BaseError
from obstore.store import S3Store

from ai_platform.embedded.child import spawn, stop
from tests.support.servers.ports import free_port
from tests.support.servers.programs import program
from tests.support.waiting import until_sync

BUCKET = "media"
KEY = "test-key"
SECRET = "test-secret"
_IDENTITY = {
    "name": "tests",
    "credentials": [{"accessKey": KEY, "secretKey": SECRET}],
    "actions": ["Read", "Write", "List"],
}


@contextmanager
def s3_server():
    """Run the server, and yield the MEDIA_S3 variables that name its bucket."""
    weed = program("weed")
    ports = {
        f"{part}.port{kind}": free_port()
        for part in ("master", "volume", "filer", "s3")
        for kind in ("", ".grpc")
    }
    with tempfile.TemporaryDirectory(prefix="aip-s3-") as folder:
        config = Path(folder, "s3.json")
        config.write_text(json.dumps({"identities": [_IDENTITY]}))
        argv = [weed, "server", "-s3", f"-dir={folder}", "-ip=127.0.0.1", "-ip.bind=127.0.0.1"]
        argv += [f"-s3.config={config}", "-s3.port.iceberg=0", "-master.volumeSizeLimitMB=32"]
        argv += ["-master.telemetry=false", "-master.raftHashicorp"]
        argv += [f"-{name}={port}" for name, port in ports.items()]
        server = spawn(argv, log=Path(folder, "weed.log"), death_signal=signal.SIGKILL)
        try:
            endpoint = f"http://127.0.0.1:{ports['s3.port']}"
            _create_bucket(weed, ports, endpoint)
            yield {
                "MEDIA_S3_BUCKET": BUCKET,
                "MEDIA_S3_ENDPOINT": endpoint,
                "MEDIA_S3_ACCESS_KEY_ID": KEY,
                "MEDIA_S3_SECRET_ACCESS_KEY": SECRET,
            }
        finally:
            stop(server, signal.SIGKILL, timeout=5)


def _create_bucket(weed, ports, endpoint):
    master = f"127.0.0.1:{ports['master.port']}.{ports['master.port.grpc']}"
    filer = f"127.0.0.1:{ports['filer.port']}.{ports['filer.port.grpc']}"
    store = S3Store(
        BUCKET,
        endpoint=endpoint,
        access_key_id=KEY,
        secret_access_key=SECRET,
        client_options={"allow_http": True},
        retry_config={"max_retries": 0},
    )

    def is_writable() -> bool:
        try:
            store.put("ready", b"x")
        except BaseError, OSError:
            subprocess.run(
                [weed, "shell", f"-master={master}", f"-filer={filer}"],
                input=f"s3.bucket.create -name {BUCKET}\n",
                capture_output=True,
                text=True,
            )
            return False
        return True

    until_sync(is_writable, seconds=90)
    store.delete("ready")
