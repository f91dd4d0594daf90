"""Conversion of images to the one form in which they are stored, served and sent."""

import asyncio
import re
from contextlib import nullcontext, suppress
from io import BytesIO
from threading import Lock
from typing import Final

from PIL import ExifTags, Image, ImageCms, ImageOps

from shared.kernel.errors import Invalid, Unavailable
from shared.media import dimensions
from shared.media.folder import MediaStore
from shared.media.kinds import image_type

MAX_BYTES: Final = 5_000_000
"""WhatsApp does not display larger images."""
MAX_SIDE: Final = 2560
_MIN_SHORTER_SIDE: Final = 1080
"""A long image, such as a menu, exceeds `MAX_SIDE` rather than become too narrow to read."""
MAX_PIXELS: Final = 25_000_000
"""A larger image is halved at once, since each copy of it takes more than 100 MB."""
_MAX_CONCURRENT_PIXELS: Final = 7_000_000
"""A process decodes one larger image at a time, which bounds its memory."""
_MAX_WEBP_PIXELS: Final = 32_000_000
"""The WebP decoder holds four copies of the pixels."""
_MAX_PNG_BYTES: Final = 1_000_000
"""A larger PNG is a photo. QR codes and charts are smaller, and stay lossless."""
_QUALITY: Final = 88
_FORMATS: Final = ("JPEG", "PNG", "WEBP", "GIF")
_UNREADABLE: Final = (OSError, ValueError, SyntaxError, Image.DecompressionBombError)
_JFIF: Final = b"\xff\xd8\xff\xe0\x00\x10JFIF\0"
_JPEG_METADATA_OR_END: Final = re.compile(rb"\xff[\xd9\xe0-\xfe]")
_METADATA_CHUNK: Final = re.compile(rb"eXIf|tEXt|[iz]TXt|EXIF|XMP")
"""The chunks of a PNG, WebP or GIF that can hold a position."""
_decoding_large: Final = Lock()


class BadImage(Invalid):
    code = "bad_picture"
    message = "An image must be JPEG, PNG, WebP or GIF."


def normalize_image(data: bytes) -> bytes:
    """Convert an upload to an upright sRGB JPEG or PNG without metadata, which WhatsApp accepts.

    Transparency becomes white and an animation its first frame. Raises `BadImage`.
    """
    mimetype = image_type(data)
    if mimetype is None:
        raise BadImage
    image = _decode(data, None)
    if is_normalized(data):
        return data
    if mimetype == "image/png" and len(png := _encode(image, "PNG")) <= _MAX_PNG_BYTES:
        return png
    while len(jpeg := _encode(image, "JPEG", quality=_QUALITY)) > MAX_BYTES:
        image = ImageOps.scale(image, 0.8)
    return jpeg


def normalize_stored(data: bytes) -> bytes | None:
    """Normalize an image that an earlier release may have stored. ``None`` if it is unreadable."""
    with suppress(BadImage):
        return data if is_normalized(data) else normalize_image(data)
    return None


async def normalized_copy(
    store: MediaStore, path: str, original: bytes, *, converting: asyncio.Lock | None = None
) -> bytes | None:
    """Run `normalize_stored` once for a public image, keeping the result beside it."""
    copy = f"{path}.normalized"
    if (data := await store.find(copy)) is None:
        async with converting or nullcontext():
            data = await asyncio.to_thread(normalize_stored, original) or b""
        with suppress(Unavailable):  # a read-only folder is still served
            await store.put(copy, data)  # empty for a damaged image, which is then not tried again
    return data or None


def may_have_metadata(data: bytes) -> bool:
    """Check, without decoding, whether an image can hold a position."""
    if image_type(data) == "image/jpeg":
        return not _has_only_pixels(data)
    return _METADATA_CHUNK.search(data) is not None


def is_normalized(data: bytes) -> bool:
    """Check, without decoding, that a file holds 8-bit RGB pixels in our size and nothing else."""
    if len(data) > MAX_BYTES or not _has_only_pixels(data) or dimensions.oversize_reason(data):
        return False
    with suppress(*_UNREADABLE), Image.open(BytesIO(data), formats=_FORMATS) as image:
        return image.mode == "RGB" and _fitted(image.size, None) == image.size
    return False


def to_jpeg(data: bytes, *, side: int | None = None, quality: int = _QUALITY) -> bytes | None:
    """Convert as `normalize_image` does, but always to JPEG. ``None`` if damaged or too large."""
    with suppress(BadImage):
        return _encode(_decode(data, side), "JPEG", quality=quality)
    return None


def _has_only_pixels(data: bytes) -> bool:
    if data.startswith(_JFIF):
        marker = _JPEG_METADATA_OR_END.search(data, len(_JFIF))
        return marker is not None and marker.end() == len(data)
    at = 8
    while data[at + 4 : at + 8] in (b"IHDR", b"IDAT"):
        at += 12 + int.from_bytes(data[at : at + 4])
    return data[24:25] == b"\x08" and data[at:-4] == b"\0\0\0\0IEND"  # byte 24 is a PNG's depth


def _fitted(size: tuple[int, int], side: int | None) -> tuple[int, int]:
    scale = side / max(size) if side else max(MAX_SIDE / max(size), _MIN_SHORTER_SIDE / min(size))
    width, height = (max(1, round(each * min(1, scale))) for each in size)
    return width, height


def _decode(data: bytes, side: int | None) -> Image.Image:
    max_pixels = _MAX_WEBP_PIXELS if image_type(data) == "image/webp" else None
    if reason := dimensions.oversize_reason(data, max_pixels):
        raise BadImage(reason)
    try:
        with Image.open(BytesIO(data), formats=_FORMATS) as source:
            size = _fitted(source.size, side)
            source.draft(None, size)  # a large JPEG is decoded at a smaller scale
            is_large = source.width * source.height > _MAX_CONCURRENT_PIXELS
            with _decoding_large if is_large else nullcontext():
                image = _as_srgb(source, size)
            # the new image has no other tags, which Pillow could fail to write back
            orientation = source.getexif().get(ExifTags.Base.Orientation)
    except _UNREADABLE as error:
        raise BadImage("The image is damaged. Save it again and retry.") from error
    image.getexif()[ExifTags.Base.Orientation] = orientation
    return ImageOps.exif_transpose(image)


def _as_srgb(image: Image.Image, size: tuple[int, int]) -> Image.Image:
    """Draw an image in the given size on a new, white one."""
    profile = image.info.get("icc_profile")
    if image.width * image.height > MAX_PIXELS:
        image = image.resize((image.width // 2, image.height // 2), Image.Resampling.NEAREST)
    if image.mode == "I;16":  # Pillow would clip at 255, which makes all but pure black white
        transparent = image.info.pop("transparency", None)
        levels = [255 if level == transparent else level >> 8 for level in range(1 << 16)]
        image = image.convert("I").point(levels, "L")
    if image.has_transparency_data or image.mode not in ("RGB", "CMYK", "L"):
        image = image.convert("RGBA")
    image = image.resize(size, reducing_gap=2)
    if profile:
        with suppress(ImageCms.PyCMSError):  # browsers also ignore a profile that does not fit
            profiles = BytesIO(profile), ImageCms.createProfile("sRGB")
            mode = "RGBA" if image.mode == "RGBA" else "RGB"
            image = ImageCms.profileToProfile(image, *profiles, outputMode=mode) or image
    flattened = Image.new("RGB", size, "white")
    flattened.paste(image, mask=image if image.mode == "RGBA" else None)
    return flattened


def _encode(image: Image.Image, target: str, **options: int) -> bytes:
    output = BytesIO()
    image.save(output, target, **options)
    return output.getvalue()
