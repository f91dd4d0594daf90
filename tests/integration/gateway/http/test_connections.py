"""What the HTTP server does with a connection, whatever the application."""

import asyncio
import time
from contextlib import asynccontextmanager

import pytest
from starlette.applications import Starlette
from starlette.responses import Response
from starlette.routing import Route

from gateway.interface.http.server import CannotListen, serve_http
from shared.config.settings import HttpSettings
from tests.support.servers.ports import free_port, is_listening
from tests.support.waiting import until

POST = b"POST %s HTTP/1.1\r\nhost: x\r\ncontent-length: %d\r\n"


async def echo(request):
    return Response(await request.body())


async def first(request):
    return Response(f"more: {(await request.receive())['more_body']}!")


async def refuse(request):
    return Response("too large", 413)


async def work(request):
    request.app.state.began.set()
    await asyncio.sleep(0.3)
    request.app.state.finished = True
    return Response("done")


@asynccontextmanager
async def connected(**given):
    """Yield an application, its settings, and both ends of a connection to it."""
    endpoints = (echo, first, refuse, work)
    routes = [Route(f"/{each.__name__}", each, methods=["POST"]) for each in endpoints]
    app = Starlette(routes=routes)
    app.state.began = asyncio.Event()
    settings = HttpSettings(http_port=free_port(), **given)
    stop = asyncio.Event()
    serving = asyncio.create_task(serve_http(app, settings, stop))
    await until(lambda: serving.done() or is_listening(settings.http_port))
    reader, writer = await asyncio.open_connection("127.0.0.1", settings.http_port)
    try:
        yield app, settings, reader, writer
    finally:
        writer.close()
        stop.set()
        await serving


def test_the_default_outlasts_caddys_two_minutes():
    assert HttpSettings().http_keep_alive_seconds.total_seconds() > 120


async def test_a_request_that_offers_h2c_keeps_its_body():
    async with connected(http_host="localhost") as (_, _, reader, writer):
        upgrade = b"connection: Upgrade, HTTP2-Settings\r\nupgrade: h2c\r\nhttp2-settings: AA\r\n"
        for body in (b"kopi", b"susu"):
            writer.write(POST % (b"/echo", 4) + upgrade + b"\r\n" + body)
            assert (await reader.readuntil(body)).startswith(b"HTTP/1.1 200")


async def test_a_body_ends_with_the_message_that_holds_all_of_it():
    async with connected() as (_, _, reader, writer):
        writer.write(POST % (b"/first", 4) + b"\r\nkopi")
        assert (await reader.readuntil(b"!")).endswith(b"more: False!")


async def test_a_chunk_of_the_declared_length_does_not_end_a_chunked_body():
    chunked = b"transfer-encoding: chunked\r\n"
    request = POST % (b"/echo", 4)
    for head in (request + chunked, request.replace(b"host", chunked + b"host")):
        async with connected() as (_, _, reader, writer):
            writer.write(head + b"\r\n4\r\nkopi\r\n5\r\n susu\r\n0\r\n\r\n")
            assert b"content-length: 9" in await reader.readuntil(b"kopi")


@pytest.mark.parametrize(
    "sent",
    [b"", b"GET / HTTP/1.1\r\nhost: x\r\n", POST % (b"/echo", 0) + b"\r\n"],
    ids=["nothing", "half of the headers", "idle after a response"],
)
async def test_a_connection_without_a_next_request_is_cut_off(sent):
    async with connected(http_keep_alive_seconds=0.4) as (_, _, reader, writer):
        began = time.monotonic()
        writer.write(sent)
        await asyncio.wait_for(reader.read(), 10)
        assert time.monotonic() - began > 0.2


async def test_a_client_that_is_still_uploading_receives_the_refusal():
    size = 20_000_000  # more than the sockets' buffers hold
    async with connected() as (_, _, reader, writer):
        writer.write(POST % (b"/refuse", size) + b"\r\n" + b"x" * size)
        await writer.drain()
        assert (await reader.readuntil(b"too large")).startswith(b"HTTP/1.1 413")


async def test_a_client_that_asks_first_is_refused_without_sending_its_body():
    async with connected() as (_, _, reader, writer):
        writer.write(POST % (b"/refuse", 10**9) + b"expect: 100-continue\r\n\r\n")
        assert (await reader.readline()).startswith(b"HTTP/1.1 413")


async def test_a_stop_waits_for_the_work_of_a_client_that_has_left():
    async with connected() as (app, _, _, writer):
        writer.write(POST % (b"/work", 0) + b"\r\n")
        await app.state.began.wait()
    assert app.state.finished


async def test_a_second_server_does_not_share_the_port():
    async with connected() as (app, settings, _, _):
        with pytest.raises(CannotListen, match=str(settings.http_port)):
            await serve_http(app, settings, asyncio.Event())
