"""Detect file types from their content, and build media paths and URLs."""

from pathlib import PurePosixPath
from typing import Final
from urllib.parse import quote
from uuid import UUID

MEDIA_PREFIX = "/media/"

_CHATS: Final = "chats"
_EXTENSIONS: Final = {
    "image/jpeg": "jpg",
    "image/png": "png",
    "image/webp": "webp",
    "image/gif": "gif",
    "image/heic": "heic",
    "image/avif": "avif",
    "audio/ogg": "ogg",
    "audio/mpeg": "mp3",
    "audio/mp4": "m4a",
    "audio/aac": "aac",
    "audio/amr": "amr",
    "audio/wav": "wav",
    "video/mp4": "mp4",
    "video/3gpp": "3gp",
    "video/quicktime": "mov",
    "application/pdf": "pdf",
    "application/vnd.openxmlformats-officedocument.wordprocessingml.document": "docx",
    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": "xlsx",
    "application/vnd.openxmlformats-officedocument.presentationml.presentation": "pptx",
    "text/plain": "txt",
}
_MAGIC_BYTES: Final = (
    (b"OggS", "audio/ogg"),
    (b"ID3", "audio/mpeg"),
    (b"\xff\xfb", "audio/mpeg"),
    (b"\xff\xf3", "audio/mpeg"),
    (b"\xff\xf2", "audio/mpeg"),
    (b"\xff\xf1", "audio/aac"),
    (b"\xff\xf9", "audio/aac"),
    (b"#!AMR", "audio/amr"),
    (b"%PDF-", "application/pdf"),
)
_BRANDS: Final = {
    "image/heic": (b"hei", b"hev", b"mif1", b"msf1"),
    "image/avif": (b"avi",),
    "audio/mp4": (b"M4A", b"M4B"),
    "video/3gpp": (b"3gp",),
    "video/quicktime": (b"qt  ",),
    "video/mp4": (b"iso", b"mp4", b"mmp4", b"avc1", b"M4V", b"dash", b"MSNV", b"XAVC", b"FACE"),
}
"""Formats that share MP4's container, by the start of the major brand in their ``ftyp`` box."""
UNDISPLAYABLE_IMAGES: Final = ("image/heic", "image/avif")
"""WhatsApp does not show these, and the platform does not convert them."""
_OFFICE: Final = ((b"word/", "docx"), (b"xl/", "xlsx"), (b"ppt/", "pptx"))
_CONTROLS: Final = bytes(sorted(set(range(32)) - set(b"\t\n\r\f\x1b")))


def image_type(data: bytes) -> str | None:
    """Detect an image's MIME type from its first bytes. Return ``None`` for other files."""
    if data.startswith(b"\xff\xd8\xff"):
        return "image/jpeg"
    if data.startswith(b"\x89PNG\r\n\x1a\n"):
        return "image/png"
    if data[:4] == b"RIFF" and data[8:12] == b"WEBP":
        return "image/webp"
    if data[:6] in (b"GIF87a", b"GIF89a"):
        return "image/gif"
    return None


def file_type(data: bytes) -> str | None:
    """Detect the MIME type of a chat attachment: image, audio, video or document.

    All text counts as ``text/plain``. Returns ``None`` for programs, archives and unknown types.
    """
    found = image_type(data) or next(
        (t for start, t in _MAGIC_BYTES if data.startswith(start)), None
    )
    if found is not None:
        return found
    if data[:4] == b"RIFF" and data[8:12] == b"WAVE":
        return "audio/wav"
    if data[4:8] == b"ftyp":
        return next((t for t, brands in _BRANDS.items() if data.startswith(brands, 8)), None)
    if data.startswith(b"PK\x03\x04"):
        return _office_type(data)
    return "text/plain" if _is_text(data) else None


def is_opus(data: bytes) -> bool:
    """Return whether the data is Ogg Opus, the format of voice notes."""
    return data.startswith(b"OggS") and b"OpusHead" in data[:100]


def kind_of(mimetype: str) -> str:
    """Map a MIME type to ``image``, ``voice``, ``video`` or ``document``."""
    if mimetype in UNDISPLAYABLE_IMAGES:
        return "document"
    return {"image": "image", "audio": "voice", "video": "video"}.get(
        mimetype.partition("/")[0], "document"
    )


def private_path(tenant_id: UUID, file_id: UUID, mimetype: str) -> str:
    """Return the storage path of a chat attachment, which only the chat's readers may see."""
    return f"{tenant_id}/{_CHATS}/{file_id}.{extension_of(mimetype)}"


def file_id_of(path: str) -> UUID | None:
    """Return the id that `private_path` put into a path."""
    try:
        return UUID(PurePosixPath(path).stem)
    except ValueError:
        return None


def is_private(path: str) -> bool:
    """Check whether a path is a chat attachment rather than a public image."""
    return _CHATS in path.casefold().split("/")  # some file systems ignore case


def extension_of(mimetype: str) -> str:
    """Return the file extension for a MIME type, such as ``jpg``."""
    return _EXTENSIONS[mimetype]


def image_extension(data: bytes) -> str:
    """Return the file extension for an image's content."""
    return _EXTENSIONS[image_type(data) or ""]


def product_image_url(base_url: str, path: str) -> str:
    """Return the gateway's public URL of a stored product image."""
    return f"{base_url}{MEDIA_PREFIX}{quote(path)}"


def _office_type(data: bytes) -> str | None:
    """Detect an Office document: a ZIP archive with a folder named after its application."""
    if b"[Content_Types].xml" not in data:
        return None
    extension = next((extension for folder, extension in _OFFICE if folder in data), None)
    return next((kind for kind, known in _EXTENSIONS.items() if known == extension), None)


def _is_text(data: bytes) -> bool:
    try:
        data.decode()
    except UnicodeDecodeError:
        return False
    return bool(data.strip()) and data.translate(None, _CONTROLS) == data
