"""Moves the images and PDFs in a job's messages into the media store."""

import asyncio
from base64 import b64decode
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Final

from commerce_agent.application.ports.imports.list_reader import PdfReader
from commerce_agent.domain.value_objects.knowledge import UnreadableDocument
from gateway.domain.entities.job import InvalidJob
from llm_worker.domain.value_objects.job_options import STORED_FILE, JobOptions, Json
from shared.kernel import limits
from shared.kernel.errors import Unavailable
from shared.kernel.ids import TenantId, new_id
from shared.media.conversion import to_jpeg
from shared.media.folder import MediaStore
from shared.media.kinds import file_type, image_type, private_path
from shared.media.shop import ShopMedia

_SIDES: Final = {"low": 512}
_SIDE: Final = 2048
"""In pixels. Providers reduce a larger image themselves."""


@dataclass(frozen=True, slots=True)
class JobFiles:
    """Stores an image as a JPEG, and a PDF as its text and the images of its scanned pages."""

    store: MediaStore
    pdfs: PdfReader

    async def keep(self, tenant_id: TenantId, options: JobOptions) -> JobOptions:
        """Return the options with a path in place of each file. Nothing is stored if one is bad.

        Raises:
            InvalidJob: a file cannot be read; ``data["field"]`` is its part's ``field``.
            Unavailable: the media store cannot be written.
        """
        parts = list(options.parts())
        contents = [await self._read(part) if "data" in part else () for part in parts]

        media = ShopMedia(self.store, tenant_id)
        replacements: list[list[Json]] = []
        for part, files in zip(parts, contents, strict=True):
            paths = [await _put(media, content) for content in files]
            replacements.append([{"type": STORED_FILE, "path": path} for path in paths] or [part])
        return options.with_parts(replacements)

    async def discard(self, tenant_id: TenantId, paths: Iterable[str]) -> None:
        """Delete the files of a job that was refused."""
        with suppress(Unavailable):  # the caller is told why the job was refused
            for path in paths:
                await ShopMedia(self.store, tenant_id).remove(path)

    async def _read(self, part: Json) -> Sequence[bytes]:
        try:
            content = b64decode(part["data"])
        except ValueError as error:
            raise _unusable(part, "This is not base64.") from error
        if len(content) > limits.JOB_FILE_BYTES:
            raise _unusable(part, f"A file may have at most {limits.JOB_FILE_BYTES} bytes.")
        if image_type(content):
            side = _SIDES.get(part.get("detail", ""), _SIDE)
            jpeg = await asyncio.to_thread(to_jpeg, content, side=side)
            if jpeg is None:
                raise _unusable(part, "The image is damaged, or has too many pixels.")
            return [jpeg]
        if file_type(content) != "application/pdf":
            raise _unusable(part, "A file must be JPEG, PNG, WebP, GIF or PDF.")
        return await self._read_pdf(part, content)

    async def _read_pdf(self, part: Json, content: bytes) -> Sequence[bytes]:
        try:
            pdf = await self.pdfs.read_pdf(content)
        except UnreadableDocument as error:
            raise _unusable(part, error.detail) from error
        if pdf.pages_skipped:
            raise _unusable(part, f"A PDF may have at most {limits.LIST_PICTURES} scanned pages.")
        text = pdf.text or "Its pages follow as images."
        return [f"<file name={part.get('name', '')!r}>\n{text}\n</file>".encode(), *pdf.pictures]


async def _put(media: ShopMedia, content: bytes) -> str:
    path = private_path(media.tenant_id, new_id(), image_type(content) or "text/plain")
    await media.put(path, content)
    return path


def _unusable(part: Json, reason: str) -> InvalidJob:
    return InvalidJob(f"{part['field']}: {reason}", field=part["field"])
