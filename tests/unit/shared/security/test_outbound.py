"""Addresses that tenants choose never lead into our own network."""

import asyncio
import gzip
import re
import socket
from base64 import b64encode
from collections.abc import AsyncIterator
from datetime import timedelta
from typing import Any

import httpx2
import pytest
import pytest_asyncio

from shared.security.addresses import AddressRefused, is_public
from shared.security.outbound import open_client

TIMEOUT = timedelta(seconds=5)


class Listener:
    """A loopback server that notes who comes."""

    def __init__(self) -> None:
        self.visits: list[bytes] = []

    async def serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self.visits.append(await reader.readuntil(b"\r\n\r\n"))
        writer.write(
            b"HTTP/1.1 302 Found\r\nlocation: http://127.0.0.1:1/\r\ncontent-length: 2\r\n\r\nok"
        )
        await writer.drain()
        writer.close()


@pytest_asyncio.fixture(loop_scope="session")
async def listener() -> AsyncIterator[Listener]:
    made = Listener()
    server = await asyncio.start_server(made.serve, "127.0.0.1", 0)
    made.port = server.sockets[0].getsockname()[1]  # type: ignore[attr-defined]
    yield made
    server.close()
    await server.wait_closed()


@pytest.mark.parametrize(
    "address",
    [
        "127.0.0.1", "127.8.8.8", "0.0.0.0", "10.0.0.1", "172.16.0.1", "192.168.1.1",
        "169.254.169.254", "100.64.0.1", "192.0.0.1", "198.18.0.1", "224.0.0.1", "240.0.0.1",
        "255.255.255.255", "::1", "::", "fe80::1", "fe80::1%eth0", "fc00::1", "ff02::1",
        "::ffff:127.0.0.1", "::ffff:10.0.0.1", "2002:7f00:1::", "64:ff9b::7f00:1", "2001:db8::1",
    ],
)  # fmt: skip
def test_private_and_reserved_addresses_are_not_public(address: str) -> None:
    assert not is_public(address)


@pytest.mark.parametrize("address", ["1.1.1.1", "8.8.8.8", "2606:4700::1111", "::ffff:8.8.8.8"])
def test_addresses_of_the_internet_are_public(address: str) -> None:
    assert is_public(address)


@pytest.mark.parametrize(
    "host",
    ["127.0.0.1", "localhost", "0x7f.1", "2130706433", "[::1]", "[::ffff:7f00:1]"],
)
async def test_every_spelling_of_loopback_is_refused(host: str, listener: Any) -> None:
    async with open_client((), timeout=TIMEOUT) as client:
        with pytest.raises(AddressRefused):
            await client.get(f"https://{host}:{listener.port}/")
    assert listener.visits == []


async def test_plain_http_is_for_listed_hosts_only(listener: Any) -> None:
    async with open_client((), timeout=TIMEOUT) as client:
        with pytest.raises(AddressRefused):
            await client.get("http://example.com/")


async def test_a_listed_host_is_reached_and_its_redirect_is_not_followed(listener: Any) -> None:
    allow = [f"127.0.0.1:{listener.port}"]
    async with open_client(allow, timeout=TIMEOUT, headers={"X-Api-Key": "k"}) as client:
        answer = await client.get(f"http://127.0.0.1:{listener.port}/x")
    assert answer.status_code == 302
    assert len(listener.visits) == 1
    assert b"X-Api-Key: k" in listener.visits[0]


async def test_a_kept_connection_that_was_hung_up_is_not_used_again() -> None:
    """The server says goodbye after its first answer; the next request meets a new connection."""
    lines: list[asyncio.StreamWriter] = []

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        lines.append(writer)
        while await reader.readline():
            await reader.readuntil(b"\r\n\r\n")
            writer.write(b"HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\nok")

    async with await asyncio.start_server(serve, "127.0.0.1", 0) as server:
        port = server.sockets[0].getsockname()[1]
        async with open_client(["127.0.0.1"], timeout=TIMEOUT) as client:
            for _ in range(2):
                assert (await client.get(f"http://127.0.0.1:{port}/")).text == "ok"
            assert len(lines) == 1
            lines[0].close()
            await lines[0].wait_closed()
            assert (await client.post(f"http://127.0.0.1:{port}/")).text == "ok"
        assert len(lines) == 2
        lines[1].close()


@pytest.mark.parametrize(
    ("answer", "error"),
    [
        (b"", httpx2.RemoteProtocolError),
        (b"no HTTP\r\n\r\n", httpx2.RemoteProtocolError),
        (b"HTTP/1.1 200 OK\r\ncontent-length: 9\r\n\r\nhalf", httpx2.RemoteProtocolError),
        (None, httpx2.ReadTimeout),
    ],
    ids=["hangs up", "is no HTTP", "breaks off", "stays silent"],
)
async def test_a_request_that_left_is_never_told_as_one_that_did_not(
    answer: bytes | None, error: type[Exception]
) -> None:
    """Whoever sends messages tries again after a failure to connect, and after nothing else. The
    client itself never does, whatever the method."""
    asked = []

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        asked.append(await reader.readuntil(b"\r\n\r\n"))
        if answer is None:
            await reader.read()
        else:
            writer.write(answer)
        writer.close()

    async with await asyncio.start_server(serve, "127.0.0.1", 0) as server:
        port = server.sockets[0].getsockname()[1]
        async with open_client(["127.0.0.1"], timeout=timedelta(seconds=0.2)) as client:
            with pytest.raises(error):
                await client.get(f"http://127.0.0.1:{port}/")
    assert len(asked) == 1


@pytest.mark.parametrize("host", ["127.0.0.1:1", "name.invalid", "a" * 64 + ".example"])
async def test_nothing_left_where_no_connection_was_made(host: str) -> None:
    async with open_client([host], timeout=TIMEOUT) as client:
        with pytest.raises(httpx2.ConnectError):
            await client.post(f"http://{host}/")


async def test_headers_arrive_as_they_were_sent() -> None:
    """Longer ones, too, than most servers take."""
    long = "x" * 20_000

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await reader.readuntil(b"\r\n\r\n")
        writer.write(
            b"HTTP/1.1 204 No Content\r\nX-Long: " + long.encode() + b"\r\n"
            b"Set-Cookie: a=1\r\nSet-Cookie: b=2\r\n\r\n"
        )
        writer.close()

    async with await asyncio.start_server(serve, "127.0.0.1", 0) as server:
        port = server.sockets[0].getsockname()[1]
        async with open_client(["127.0.0.1"], timeout=TIMEOUT) as client:
            answer = await client.get(f"http://127.0.0.1:{port}/")
    assert answer.headers["x-long"] == long
    assert answer.headers.get_list("set-cookie") == ["a=1", "b=2"]


async def test_a_listed_port_opens_no_other_port(listener: Any) -> None:
    async with open_client(["127.0.0.1:1"], timeout=TIMEOUT) as client:
        with pytest.raises(AddressRefused):
            await client.get(f"http://127.0.0.1:{listener.port}/")
    assert listener.visits == []


async def test_a_name_that_rebinds_is_connected_where_it_was_checked(
    listener: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The name is public when it is first asked and ours from then on."""
    loop = asyncio.get_running_loop()
    answers = iter(["192.0.2.1", "127.0.0.1", "127.0.0.1"])

    async def resolve(host: str, port: int, **_: Any) -> list[Any]:
        return [(socket.AF_INET, socket.SOCK_STREAM, 6, "", (next(answers), port))]

    monkeypatch.setattr(loop, "getaddrinfo", resolve)
    monkeypatch.setattr("shared.security.addresses.is_public", lambda ip: ip == "192.0.2.1")
    async with open_client((), timeout=timedelta(seconds=0.2)) as client:
        with pytest.raises(httpx2.TransportError):  # 192.0.2.1 leads nowhere
            await client.get(f"https://rebinding.example:{listener.port}/")
    assert listener.visits == []


async def test_plain_http_never_goes_through_a_proxy(
    listener: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("HTTP_PROXY", "http://127.0.0.1:1")
    monkeypatch.setenv("ALL_PROXY", "http://127.0.0.1:1")
    async with open_client(["127.0.0.1"], timeout=TIMEOUT) as client:
        answer = await client.get(f"http://127.0.0.1:{listener.port}/")
    assert answer.status_code == 302


async def test_a_request_goes_out_as_it_was_written(listener: Any) -> None:
    """Names and passwords in addresses become a header, and a body of unknown length is whole."""

    async def parts() -> AsyncIterator[bytes]:
        yield b"kopi"
        yield b"susu"

    async with open_client(["127.0.0.1"], timeout=TIMEOUT) as client:
        address = f"http://toko:r%40hasia@127.0.0.1:{listener.port}/a%2Fb?q=%20x#y"
        await client.post(address, content=parts())
    [visit] = listener.visits
    line, *headers = visit.lower().split(b"\r\n")
    assert line == b"post /a%2fb?q=%20x http/1.1"
    assert b"authorization: basic " + b64encode(b"toko:r@hasia").lower() in headers
    assert b"content-length: 8" in headers
    assert not any(header.startswith(b"transfer-encoding") for header in headers)


async def test_compressed_responses_are_not_unpacked() -> None:
    """Zeros behind an inner archive's end yield nothing that a limit on the body could count."""
    bomb = gzip.compress(gzip.compress(b"{}") + bytes(1000))
    asked: list[bytes] = []

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        asked.append(await reader.readuntil(b"\r\n\r\n"))
        writer.write(b"HTTP/1.0 200 OK\r\nContent-Encoding: gzip, gzip\r\n\r\n" + bomb)
        writer.close()

    async with await asyncio.start_server(serve, "127.0.0.1", 0) as server:
        port = server.sockets[0].getsockname()[1]
        async with open_client(["127.0.0.1"], timeout=TIMEOUT) as client:
            assert (await client.get(f"http://127.0.0.1:{port}/")).content == bomb
    assert re.findall(rb"accept-encoding: (.*)\r", asked[0].lower()) == [b"identity"]
