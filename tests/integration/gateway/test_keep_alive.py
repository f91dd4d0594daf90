"""The gateway keeps an idle connection open for longer than a proxy does."""

import asyncio
import socket
from datetime import timedelta

import pytest

from gateway.interface.http.protocol import BoundedHttp
from gateway.main import serve
from shared.config.settings import HttpSettings
from tests.support.gateway.app import settings_for


def test_the_default_outlasts_caddys_two_minutes():
    assert HttpSettings().http_keep_alive_seconds > timedelta(minutes=2)


@pytest.mark.parametrize("fast_path", [True, False])
async def test_the_setting_decides_when_an_idle_connection_closes(
    gateway_db, monkeypatch, fast_path
):
    monkeypatch.setattr(BoundedHttp, "most", BoundedHttp.most)
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    settings = settings_for(
        gateway_db, http_port=port, http_keep_alive_seconds=77, http_fast_path=fast_path
    )
    stop = asyncio.Event()
    serving = asyncio.create_task(serve(settings, stop))
    try:
        reader, writer = await _connect(port, serving)
        writer.write(b"GET /health HTTP/1.1\r\nhost: localhost\r\n\r\n")
        assert (await reader.readuntil(b"}")).startswith(b"HTTP/1.1 200")
        [connection] = [each for each in BoundedHttp._idle if each.server[1] == port]
        closes_in = connection.timeout_keep_alive_task.when() - asyncio.get_running_loop().time()
        writer.close()
        assert 50 < closes_in <= 78
    finally:
        stop.set()
        await serving


async def _connect(port, serving):
    while not serving.done():
        try:
            return await asyncio.open_connection("127.0.0.1", port)
        except ConnectionRefusedError:
            await asyncio.sleep(0.05)
    raise AssertionError("the gateway stopped")
