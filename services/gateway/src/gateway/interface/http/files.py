"""Answers that are files which somebody else made: shown as what they are, and never run."""

import re
from typing import Final
from urllib.parse import quote

from starlette.responses import Response

from shared.media.kinds import extension_of, kind_of

_SHOWN: Final = frozenset({"image", "voice", "video"})
_RANGE: Final = re.compile(r"bytes=(\d*)-(\d*)")


def file_response(data: bytes, mimetype: str, name: str | None, *, wanted: str | None) -> Response:
    """Pictures, sound and films to look at, everything else to keep. ``wanted`` is the request's
    ``Range``: players ask for a part to jump there."""
    kind = kind_of(mimetype)
    called = quote(name or f"{kind}.{extension_of(mimetype)}", safe="")
    headers = {
        "accept-ranges": "bytes",
        "cache-control": "private, max-age=86400, immutable",
        "content-disposition": (
            f"{'inline' if kind in _SHOWN else 'attachment'}; filename*=UTF-8''{called}"
        ),
        "content-security-policy": "default-src 'none'; sandbox",
        "cross-origin-resource-policy": "same-origin",
    }
    part = _part(wanted, len(data))
    if part is None:
        return Response(data, media_type=mimetype, headers=headers)
    if not part:
        return Response(status_code=416, headers={"content-range": f"bytes */{len(data)}"})
    headers["content-range"] = f"bytes {part.start}-{part.stop - 1}/{len(data)}"
    return Response(data[part.start : part.stop], 206, headers, mimetype)


def _part(wanted: str | None, size: int) -> range | None:
    """``None``: all of it, also for what we do not understand; an empty range: beyond the end."""
    asked = _RANGE.fullmatch(wanted or "")
    if asked is None or asked[0] == "bytes=-":
        return None
    if not asked[1]:
        return range(max(0, size - int(asked[2])), size)
    first = int(asked[1])
    return range(first, min(int(asked[2]) + 1, size) if asked[2] else size)
