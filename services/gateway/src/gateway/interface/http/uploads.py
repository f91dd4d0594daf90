"""Helpers for routes whose request body is a file."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from tempfile import SpooledTemporaryFile
from typing import Any, BinaryIO, Final, cast

from fastapi import Request

_MAX_BYTES_IN_MEMORY: Final = 1 << 20


@asynccontextmanager
async def spooled_body(request: Request) -> AsyncIterator[BinaryIO]:
    """Spool the body to a seekable temporary file. `RequestLimits` limits its size."""
    with SpooledTemporaryFile(_MAX_BYTES_IN_MEMORY) as file:
        async for part in request.stream():
            file.write(part)
        file.seek(0)
        yield cast(BinaryIO, file)


def file_body(*media_types: str) -> dict[str, Any]:
    """Return the ``openapi_extra`` of a route whose body is a file."""
    content = {kind: {"schema": {"type": "string", "format": "binary"}} for kind in media_types}
    return {"requestBody": {"required": True, "content": content}}
