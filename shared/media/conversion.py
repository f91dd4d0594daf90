"""Conversion of images to 8-bit RGB, which WhatsApp expects, and to a smaller size."""

from io import BytesIO
from typing import Final

from PIL import Image, ImageOps

MAX_PIXELS: Final = 25_000_000
"""A larger colour image would take more than 100 MB to decode."""
MAX_SIDE: Final = 2560
_QUALITY: Final = 88
_FORMATS: Final = ("JPEG", "PNG", "WEBP", "GIF")
_PIXELS_PER_WORD: Final = {"1": 4, "L": 4, "P": 4, "I;16": 2}
"""How many pixels of a mode fit in the memory of one colour pixel."""
_PNG_DEPTH_OFFSET: Final = 24
_UNREADABLE: Final = (OSError, ValueError, SyntaxError, Image.DecompressionBombError)


def needs_rgb(data: bytes) -> bool:
    """Check whether an image's header declares anything but 8-bit RGB or RGBA."""
    try:
        with Image.open(BytesIO(data), formats=_FORMATS) as image:
            # Pillow reports 16-bit colour as RGB or RGBA too
            is_deep = image.format == "PNG" and data[_PNG_DEPTH_OFFSET] != 8
            return is_deep or image.mode not in ("RGB", "RGBA")
    except _UNREADABLE:
        return False


def to_jpeg(data: bytes, *, side: int = MAX_SIDE, quality: int = _QUALITY) -> bytes | None:
    """Convert an image, on a white background. ``None`` if it is damaged or too large."""
    return _convert(data, "JPEG", side, quality=quality)


def to_png(data: bytes) -> bytes | None:
    """Convert an image as `to_jpeg` does, but without compression artefacts."""
    return _convert(data, "PNG", MAX_SIDE)


def _convert(data: bytes, target: str, side: int, **options: int) -> bytes | None:
    try:
        with Image.open(BytesIO(data), formats=_FORMATS) as source:
            source.draft(None, (side, side))  # a large JPEG is decoded at a smaller scale
            if source.width * source.height > MAX_PIXELS * _PIXELS_PER_WORD.get(source.mode, 1):
                return None
            image = _as_rgba(source)
    except _UNREADABLE:
        return None
    image.thumbnail((side, side))
    flattened = Image.new("RGB", image.size, "white")
    flattened.paste(image, mask=image)
    output = BytesIO()
    flattened.save(output, target, **options)
    return output.getvalue()


def _as_rgba(image: Image.Image) -> Image.Image:
    if image.width * image.height > MAX_PIXELS:
        image = image.resize((image.width // 2, image.height // 2), Image.Resampling.NEAREST)
    ImageOps.exif_transpose(image, in_place=True)
    if image.mode == "I;16":  # Pillow would clip at 255, which makes all but pure black white
        transparent = image.info.pop("transparency", None)
        levels = [255 if level == transparent else level >> 8 for level in range(1 << 16)]
        image = image.convert("I").point(levels, "L")
    return image.convert("RGBA")
