"""Conversion of pictures to JPEG, the format WhatsApp expects. WAHA converts no pictures."""

from io import BytesIO
from typing import Final

from PIL import Image, ImageOps

MAX_PIXELS: Final = 25_000_000
"""A larger picture would take more than 100 MB to decode."""
MAX_SIDE: Final = 2560
_QUALITY: Final = 88


def to_jpeg(data: bytes) -> bytes | None:
    """Convert a PNG, WebP or GIF, on a white background. ``None`` if it is damaged or too large."""
    try:
        with Image.open(BytesIO(data), formats=("PNG", "WEBP", "GIF")) as source:
            if source.width * source.height > MAX_PIXELS:
                return None
            picture = ImageOps.exif_transpose(source).convert("RGBA")
    except (OSError, ValueError, SyntaxError, Image.DecompressionBombError):
        return None
    picture.thumbnail((MAX_SIDE, MAX_SIDE))
    flattened = Image.new("RGB", picture.size, "white")
    flattened.paste(picture, mask=picture)
    output = BytesIO()
    flattened.save(output, "JPEG", quality=_QUALITY)
    return output.getvalue()
