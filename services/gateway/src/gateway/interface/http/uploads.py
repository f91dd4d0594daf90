"""Files that come as the body of a request, kept on disk while they are read."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from tempfile import SpooledTemporaryFile
from typing import Any, BinaryIO, Final, cast

from fastapi import Request

_IN_MEMORY: Final = 1 << 20


@asynccontextmanager
async def spooled_body(request: Request) -> AsyncIterator[BinaryIO]:
    """The whole body as a file that can be sought in. `RequestLimits` bounds it."""
    with SpooledTemporaryFile(_IN_MEMORY) as file:
        async for part in request.stream():
            file.write(part)
        file.seek(0)
        yield cast(BinaryIO, file)


def file_body(*media_types: str) -> dict[str, Any]:
    """What the API's document says of a route that takes a file."""
    content = {kind: {"schema": {"type": "string", "format": "binary"}} for kind in media_types}
    return {"requestBody": {"required": True, "content": content}}
