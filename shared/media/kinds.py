"""Detect file types from their content, and build media paths and URLs."""

from pathlib import PurePosixPath
from typing import Final
from urllib.parse import quote
from uuid import UUID

lazy import chardet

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
_ALIASES: Final = {
    "audio/amr-wb": "audio/amr",
    **dict.fromkeys(("image/heic-sequence", "image/heif", "image/heif-sequence"), "image/heic"),
}
_TEXT_ENCODINGS: Final = ("ascii", "utf-8", "utf-8-sig")
"""Text is served and sent as UTF-8."""
UNDISPLAYABLE_IMAGES: Final = ("image/heic", "image/avif")
"""WhatsApp does not show these, and the platform does not convert them."""
_OFFICE: Final = ((b"word/", "docx"), (b"xl/", "xlsx"), (b"ppt/", "pptx"))


def image_type(data: bytes) -> str | None:
    """Detect the MIME type of a JPEG, PNG, WebP or GIF. Return ``None`` for other files."""
    found = file_type(data)
    return found if found and kind_of(found) == "image" else None


def file_type(data: bytes) -> str | None:
    """Detect the MIME type of a chat attachment: image, audio, video or document.

    All text counts as ``text/plain``. Returns ``None`` for programs, archives and unknown types.
    """
    if data.startswith(b"PK\x03\x04"):
        return _office_type(data)
    found = chardet.detect(
        data, max_bytes=len(data) + 1, include_encodings=_TEXT_ENCODINGS, no_match_encoding=None
    )
    if found["encoding"]:
        return "text/plain" if data.strip() else None
    mimetype = found["mime_type"] or ""
    return mimetype if mimetype in _EXTENSIONS else _ALIASES.get(mimetype)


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
    """Detect an Office document: a ZIP archive with a folder named after its application.

    chardet reads only the first 4 KB of an archive, which a thumbnail can fill.
    """
    if b"[Content_Types].xml" not in data:
        return None
    extension = next((extension for folder, extension in _OFFICE if folder in data), None)
    return next((kind for kind, known in _EXTENSIONS.items() if known == extension), None)
