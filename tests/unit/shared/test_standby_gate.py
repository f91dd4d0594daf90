"""Nothing leaves a server on standby, and no new way out goes unnoticed."""

import ast
import asyncio
import re
from datetime import timedelta
from pathlib import Path

import pytest

from shared.config.settings import BucketSettings
from shared.media.bucket import MediaBucket
from shared.security.outbound import open_client
from shared.standby.gate import Gate, InstallationState, OnStandby
from tests.support.fakes.fake_waha import FakeWaha

ROOT = Path(__file__).parents[3]
NETWORK = re.compile(
    r"(aiohttp|aiosmtplib|smtplib|obstore|boto3|requests|urllib\.request|urllib3|http\.client"
    r"|websockets|grpc|httpx|httpx2\.(Client|(Async)?HTTPTransport|get|post|request|stream)"
    r"|asyncio\.open_connection|socket\.(socket|create_connection))(\.|$)"
)
WAYS_OUT = {
    "services/gateway/src/gateway/interface/http/server.py": "only listens",
    "shared/security/transport.py": "calls require_live",
    "shared/media/bucket.py": "calls require_live",
    "services/commerce-agent/src/commerce_agent/infrastructure/smtp.py": "calls require_live",
}


def sources():
    for folder in ("shared", "services"):
        for path in (ROOT / folder).rglob("*.py"):
            yield path.relative_to(ROOT).as_posix(), path.read_text("utf-8")


def opens_connections(node):
    match node:
        case ast.Import(names):
            return any(NETWORK.match(each.name) for each in names)
        case ast.ImportFrom(module, names):
            return any(NETWORK.match(f"{module}.{each.name}") for each in names)
        case ast.Call(function, _, keywords):
            name = ast.unparse(function)
            if name in ("AsyncClient", "httpx2.AsyncClient"):
                return "transport" not in [each.arg for each in keywords]
            return name.startswith(("httpx2.", "asyncio.", "socket.")) and NETWORK.match(name)
    return False


@pytest.mark.slow
def test_each_module_that_opens_connections_is_behind_the_gate():
    """Use `open_client`. Another kind of client calls `require_live`, and is listed above."""
    words = re.compile("http|smtp|obstore|boto|requests|urllib|socket|grpc|open_connection")
    found = {
        name
        for name, text in sources()
        if words.search(text) and any(map(opens_connections, ast.walk(ast.parse(text))))
    }
    assert found == set(WAYS_OUT)


def test_each_worker_consumes_only_while_live():
    workers = {
        name: text
        for name, text in sources()
        if re.search(r"messaging.consume import .*\bconsume\b", text)
    }
    assert len(workers) >= 3
    assert [name for name, text in workers.items() if "run_while_live(" not in text] == []


async def test_requests_and_the_media_bucket_wait_for_the_state_and_obey_it():
    gate = Gate()
    async with (
        FakeWaha() as server,
        open_client(["127.0.0.1"], timeout=timedelta(seconds=30)) as client,
    ):
        settings = BucketSettings(
            media_s3_bucket="media",
            media_s3_endpoint=server.url,
            media_s3_access_key_id="id",
            media_s3_secret_access_key="secret",
        )
        bucket = MediaBucket(settings)
        with gate.installed():
            calls = (client.get(f"{server.url}/ping"), bucket.put("a", b"a"), bucket.remove("a"))
            waiting = [asyncio.create_task(call) for call in calls]
            await asyncio.sleep(0)
            gate.update(InstallationState.REPLACED)
            for task in waiting:
                with pytest.raises(OnStandby):
                    await task
            assert server.paths() == []

            gate.update(InstallationState.LIVE)
            assert (await client.get(f"{server.url}/ping")).is_success
