"""One QR code in every image mode and depth, and the rule by which Meta accepts an image."""

import struct
import zlib
from contextlib import suppress
from io import BytesIO

import segno
from PIL import Image

MODULES = [bool(dark) for row in segno.make_qr("TOKO-KAOS").matrix_iter(border=4) for dark in row]
_SIDE = round(len(MODULES) ** 0.5)
_SCALE = 6


def _drawn(mode, dark, light, kind, *, scale=_SCALE, **options):
    image, file = Image.new(mode, (_SIDE, _SIDE)), BytesIO()
    if mode == "P":
        image.putpalette([0, 0, 0, 0, 0, 0, 255, 255, 255])
    image.putdata([dark if each else light for each in MODULES])
    image.resize((_SIDE * scale,) * 2, Image.Resampling.NEAREST).save(file, kind, **options)
    return file.getvalue()


def _deep_colour():
    """Pillow cannot write 16-bit RGB."""
    rows = (MODULES[at : at + _SIDE] for at in range(0, len(MODULES), _SIDE))
    lines = (b"".join((b"\x20" if dark else b"\xf0") * 6 * _SCALE for dark in row) for row in rows)
    chunks = (
        b"IHDR" + struct.pack(">IIBBBBB", _SIDE * _SCALE, _SIDE * _SCALE, 16, 2, 0, 0, 0),
        b"IDAT" + zlib.compress(b"".join((b"\0" + line) * _SCALE for line in lines)),
        b"IEND",
    )
    return b"\x89PNG\r\n\x1a\n" + b"".join(
        struct.pack(">I", len(each) - 4) + each + struct.pack(">I", zlib.crc32(each))
        for each in chunks
    )


QR_FILES = {
    "RGB PNG": lambda: _drawn("RGB", (0, 0, 0), (255, 255, 255), "PNG"),
    "RGB JPEG": lambda: _drawn("RGB", (0, 0, 0), (255, 255, 255), "JPEG"),
    "1-bit PNG": lambda: _drawn("1", 0, 1, "PNG"),
    "print-size 1-bit PNG": lambda: _drawn("1", 0, 1, "PNG", scale=180),
    "palette PNG": lambda: _drawn("P", 0, 2, "PNG"),
    "transparent palette PNG": lambda: _drawn("P", 0, 1, "PNG", transparency=1),
    "grey PNG": lambda: _drawn("L", 30, 240, "PNG"),
    "transparent grey PNG": lambda: _drawn("LA", (0, 255), (0, 0), "PNG"),
    "16-bit grey PNG": lambda: _drawn("I;16", 0x2000, 0xF000, "PNG"),
    "transparent 16-bit PNG": lambda: _drawn("I;16", 0x2000, 0, "PNG", transparency=0),
    "16-bit colour PNG": _deep_colour,
    "grey JPEG": lambda: _drawn("L", 30, 240, "JPEG"),
    "CMYK JPEG": lambda: _drawn("CMYK", (0, 0, 0, 255), (0, 0, 0, 0), "JPEG"),
    "palette GIF": lambda: _drawn("P", 0, 2, "GIF"),
    "RGB WEBP": lambda: _drawn("RGB", (0, 0, 0), (255, 255, 255), "WEBP"),
}


def qr_file(name):
    return QR_FILES[name]()


def modules_of(data):
    """Read the code as a scanner does, at the centre of each module."""
    with Image.open(BytesIO(data)) as image:
        centres = image.convert("L").resize((_SIDE, _SIDE), Image.Resampling.NEAREST)
    return [level < 128 for level in centres.tobytes()]


def is_8_bit_rgb(data):
    if data.startswith(b"\x89PNG"):
        return tuple(data[24:26]) in ((8, 2), (8, 6))  # the header's depth and colour type
    with suppress(OSError), Image.open(BytesIO(data)) as image:
        return (image.format, image.mode) == ("JPEG", "RGB")
    return False
