"""Uploads and downloads of files, with headers that stop browsers from executing them."""

import re
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from tempfile import SpooledTemporaryFile
from typing import Any, BinaryIO, Final, cast
from urllib.parse import quote

from fastapi import Request
from fastapi.responses import StreamingResponse
from starlette.responses import Response

from commerce_agent.application.ports.imports.sheets import SheetFormat
from shared.media.kinds import extension_of, kind_of

_INLINE_KINDS: Final = frozenset({"image", "voice", "video"})
_RANGE: Final = re.compile(r"bytes=(\d*)-(\d*)")


def file_response(data: bytes, mimetype: str, name: str | None, *, wanted: str | None) -> Response:
    """Serve images, audio and video inline, and other files as downloads.

    ``wanted`` is the request's ``Range`` header, which media players use to seek.
    """
    kind = kind_of(mimetype)
    filename = quote(name or f"{kind}.{extension_of(mimetype)}", safe="")
    headers = {
        "accept-ranges": "bytes",
        "cache-control": "private, max-age=86400, immutable",
        "content-disposition": (
            f"{'inline' if kind in _INLINE_KINDS else 'attachment'}; filename*=UTF-8''{filename}"
        ),
        "content-security-policy": "default-src 'none'; sandbox",
        "cross-origin-resource-policy": "same-origin",
    }
    part = _parse_range(wanted, len(data))
    if part is None:
        return Response(data, media_type=mimetype, headers=headers)
    if not part:
        return Response(status_code=416, headers={"content-range": f"bytes */{len(data)}"})
    headers["content-range"] = f"bytes {part.start}-{part.stop - 1}/{len(data)}"
    return Response(data[part.start : part.stop], 206, headers, mimetype)


def _parse_range(header: str | None, size: int) -> range | None:
    """Parse a ``Range`` header. ``None`` means the whole file; an empty range is unsatisfiable."""
    match = _RANGE.fullmatch(header or "")
    if match is None or match[0] == "bytes=-":
        return None
    if not match[1]:
        return range(max(0, size - int(match[2])), size)
    first = int(match[1])
    return range(first, min(int(match[2]) + 1, size) if match[2] else size)


def sheet_responses(description: str = "The file") -> dict[int | str, dict[str, Any]]:
    """Return the OpenAPI ``responses`` of a route that can answer with `sheet_download`."""
    content: dict[str, Any] = {form.media_type: {} for form in SheetFormat}
    return {200: {"content": content, "description": description}}


def sheet_download(
    content: AsyncIterator[bytes], name: str, form: SheetFormat
) -> StreamingResponse:
    """Stream a file. ``name`` has no extension and must not come from a user."""
    return StreamingResponse(
        content,
        media_type=form.media_type,
        headers={"content-disposition": f'attachment; filename="{name}.{form}"'},
    )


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
