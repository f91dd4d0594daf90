"""When the gateway closes a connection: later than a proxy, and not before its answer is read."""

import asyncio
import socket
from datetime import timedelta

import pytest

from gateway.interface.http.protocol import BoundedHttp
from gateway.main import serve
from shared.config.settings import HttpSettings
from tests.support.gateway.app import settings_for
from tests.support.servers.ports import is_listening
from tests.support.waiting import until


def test_the_default_outlasts_caddys_two_minutes():
    assert HttpSettings().http_keep_alive_seconds > timedelta(minutes=2)


@pytest.fixture(params=[True, False], ids=["fast path", "plain"])
async def port(request, gateway_db, monkeypatch):
    monkeypatch.setattr(BoundedHttp, "max_connections", BoundedHttp.max_connections)
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    settings = settings_for(
        gateway_db, http_port=port, http_keep_alive_seconds=77, http_fast_path=request.param
    )
    stop = asyncio.Event()
    serving = asyncio.create_task(serve(settings, stop))
    try:
        await _wait_until_listening(port, serving)
        yield port
    finally:
        stop.set()
        await serving


async def test_the_setting_decides_when_an_idle_connection_closes(port):
    reader, writer = await asyncio.open_connection("127.0.0.1", port)
    writer.write(b"GET /health HTTP/1.1\r\nhost: localhost\r\n\r\n")
    assert (await reader.readuntil(b"}")).startswith(b"HTTP/1.1 200")
    [connection] = [
        each for each in BoundedHttp._idle if each.client == writer.get_extra_info("sockname")
    ]
    closes_in = connection.timeout_keep_alive_task.when() - asyncio.get_running_loop().time()
    writer.close()
    assert 50 < closes_in <= 78


async def test_a_client_that_is_still_uploading_receives_the_whole_refusal(port):
    size = 20_000_000  # more than the sockets' buffers hold
    reader, writer = await asyncio.open_connection("127.0.0.1", port)
    writer.write(b"POST /health HTTP/1.1\r\nhost: localhost\r\ncontent-length: %d\r\n\r\n" % size)
    writer.write(b"x" * size)
    await writer.drain()
    answer = await reader.read()
    writer.close()
    assert answer.startswith(b"HTTP/1.1 413")
    assert b'"content_too_large"' in answer


async def _wait_until_listening(port, serving):
    await until(lambda: serving.done() or is_listening(port))
    assert not serving.done(), "the gateway stopped"
