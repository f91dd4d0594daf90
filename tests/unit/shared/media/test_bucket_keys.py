"""A key that the bucket refuses is a missing file; other refusals are outages."""

import asyncio
from contextlib import asynccontextmanager

import pytest

from shared.config.settings import BucketSettings
from shared.media.bucket import BucketUnavailable, MediaBucket


@asynccontextmanager
async def refusing(code):
    async def respond(reader, writer):
        await reader.readuntil(b"\r\n\r\n")
        body = f"<Error><Code>{code}</Code></Error>"
        head = f"HTTP/1.1 400 Bad Request\r\nconnection: close\r\ncontent-length: {len(body)}"
        writer.write(f"{head}\r\n\r\n{body}".encode())
        writer.close()
        await writer.wait_closed()

    async with await asyncio.start_server(respond, "127.0.0.1") as server:
        settings = BucketSettings(
            media_s3_bucket="media",
            media_s3_endpoint=f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}",
            media_s3_access_key_id="test",
            media_s3_secret_access_key="test",
        )
        yield MediaBucket(settings)


@pytest.mark.parametrize("code", ["KeyTooLongError", "XMinioInvalidObjectName"])
async def test_a_refused_key_is_missing(code):
    async with refusing(code) as bucket:
        assert await bucket.find("shop/a.jpg") is None


async def test_another_refusal_is_an_outage_but_a_long_name_is_never_sent():
    async with refusing("AuthorizationHeaderMalformed") as bucket:
        with pytest.raises(BucketUnavailable):
            await bucket.find("shop/a.jpg")
        for name in ("a" * 300, "é" * 200, "a/" * 600 + "b"):
            assert await bucket.find(f"shop/{name}") is None
