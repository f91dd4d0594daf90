"""Check an image's dimensions against the limits by reading only its headers.

A few bytes can declare gigabytes of pixels, which we, browsers, phones and models would decode.
Pillow would not do: it misses a GIF's oversized second frame, gives no size for a truncated file
that other decoders would allocate, and takes seconds over a JPEG of millions of empty blocks.
"""

import re
import struct
from collections.abc import Callable, Iterator
from contextlib import suppress
from itertools import islice
from typing import Final, TypeAlias

from shared.kernel.errors import Detail
from shared.media.kinds import image_type

MAX_SIDE: Final = 16_384
MAX_PIXELS: Final = 64_000_000
MAX_JPEG_PIXELS: Final = 65_000_000
"""The photo of a "64-megapixel" phone has a little more, such as 9248 x 6936."""
_MAX_BLOCKS: Final = 200_000
"""Bounds the time of a check. A real 16 MB image has at most a third as many blocks."""

_Size: TypeAlias = tuple[int, int]
_NO_SIZE: Final = (0, 0)
_JPEG_MARKER: Final = re.compile(rb"\xff[\xc0-\xcf\xd9-\xfe]")
_JPEG_FRAMES: Final = frozenset(range(0xC0, 0xD0)) - {0xC4, 0xC8, 0xCC}
_JPEG_SCAN: Final = 0xDA


def oversize_reason(data: bytes, max_pixels: int | None = None) -> str | None:
    """Explain why an image exceeds the limits. Return ``None`` for any other file."""
    mimetype = image_type(data) or ""
    read = _READERS.get(mimetype)
    if read is None:
        return None
    blocks = read(data)
    max_pixels = max_pixels or (MAX_JPEG_PIXELS if mimetype == "image/jpeg" else MAX_PIXELS)
    with suppress(struct.error, IndexError):  # the file ends inside a header
        for width, height in islice(blocks, _MAX_BLOCKS):
            if max(width, height) > MAX_SIDE or width * height > max_pixels:
                return Detail(
                    "The picture is %(size)s pixels. The limit is %(side)s on a side "
                    "and %(megapixels)s megapixels.",
                    size=f"{width} x {height}",
                    side=MAX_SIDE,
                    megapixels=max_pixels // 10**6,
                )
        if next(blocks, None) is not None:
            return Detail("The picture has too many blocks. Save it again and retry.")
    return None


# Each reader yields once per block: the size that the block declares, or `_NO_SIZE`.


def _png(data: bytes) -> Iterator[_Size]:
    at = 8
    while at < len(data):
        length, kind = struct.unpack_from(">I4s", data, at)
        if kind in (b"IDAT", b"IEND"):
            return
        yield struct.unpack_from(">II", data, at + 8) if kind == b"IHDR" else _NO_SIZE
        at += 12 + length


def _jpeg(data: bytes) -> Iterator[_Size]:
    at = 2
    while (marker := _JPEG_MARKER.search(data, at)) and marker[0][1] != _JPEG_SCAN:
        at = marker.end()
        if marker[0][1] in _JPEG_FRAMES:
            height, width = struct.unpack_from(">HH", data, at + 3)
            yield width, height
        else:
            yield _NO_SIZE
        at += struct.unpack_from(">H", data, at)[0]


def _webp(data: bytes) -> Iterator[_Size]:
    at = 12
    while at < len(data):
        kind, length = struct.unpack_from("<4sI", data, at)
        at += 8
        if kind == b"VP8X":
            bits = int.from_bytes(data[at + 4 : at + 10], "little")
            yield (bits & 0xFFFFFF) + 1, (bits >> 24) + 1
        elif kind == b"VP8L":
            (bits,) = struct.unpack_from("<I", data, at + 1)
            yield (bits & 0x3FFF) + 1, (bits >> 14 & 0x3FFF) + 1
        elif kind == b"VP8 ":
            width, height = struct.unpack_from("<HH", data, at + 6)
            yield width & 0x3FFF, height & 0x3FFF
        else:
            yield _NO_SIZE
        at += length + length % 2


def _gif(data: bytes) -> Iterator[_Size]:
    yield struct.unpack_from("<HH", data, 6)
    at = 13 + _gif_palette_bytes(data[10])
    while (kind := data[at : at + 1]) not in (b";", b""):
        if kind == b",":  # decoders grow the canvas for a frame that does not fit it
            left, top, width, height = struct.unpack_from("<4H", data, at + 1)
            yield left + width, top + height
            at += 11 + _gif_palette_bytes(data[at + 9])
        elif kind == b"!":
            at += 2
        # some decoders skip any other byte
        while kind in b",!" and (length := data[at]):
            yield _NO_SIZE
            at += 1 + length
        yield _NO_SIZE
        at += 1


def _gif_palette_bytes(flags: int) -> int:
    return 3 << (flags & 7) + 1 if flags & 0x80 else 0


_READERS: Final[dict[str, Callable[[bytes], Iterator[_Size]]]] = {
    "image/png": _png,
    "image/jpeg": _jpeg,
    "image/webp": _webp,
    "image/gif": _gif,
}
