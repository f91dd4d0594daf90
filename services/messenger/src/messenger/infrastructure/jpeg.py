"""Conversion of images to JPEG, which WhatsApp expects. WAHA does not convert images."""

from io import BytesIO
from typing import Final

from PIL import Image, ImageOps

MAX_PIXELS: Final = 25_000_000
"""A larger image would take more than 100 MB to decode."""
MAX_SIDE: Final = 2560
_QUALITY: Final = 88


def to_jpeg(data: bytes) -> bytes | None:
    """Convert an image, on a white background. ``None`` if it is damaged or too large."""
    try:
        with Image.open(BytesIO(data), formats=("JPEG", "PNG", "WEBP", "GIF")) as source:
            if source.width * source.height > MAX_PIXELS:
                return None
            image = ImageOps.exif_transpose(source).convert("RGBA")
    except (OSError, ValueError, SyntaxError, Image.DecompressionBombError):
        return None
    image.thumbnail((MAX_SIDE, MAX_SIDE))
    flattened = Image.new("RGB", image.size, "white")
    flattened.paste(image, mask=image)
    output = BytesIO()
    flattened.save(output, "JPEG", quality=_QUALITY)
    return output.getvalue()
