"""Responses for user-supplied files, with headers that stop browsers from executing them."""

import re
from typing import Final
from urllib.parse import quote

from starlette.responses import Response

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
