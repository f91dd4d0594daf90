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

    async def keep(self, tenant_id: TenantId, options: JobOptions, paths: list[str]) -> JobOptions:
        """Return the options with a path in place of each file. Nothing is stored if one is bad.

        Each path is added to ``paths`` before it is written, for `discard`.

        Raises:
            InvalidJob: a file cannot be read; ``data["field"]`` is its part's ``field``.
            Unavailable: the media store cannot be written.
        """
        parts = list(options.parts())
        contents = [await self._read(part) if "data" in part else () for part in parts]
        texts = (each for files in contents for each in files if not image_type(each))
        if sum(map(len, texts)) > limits.JOB_TEXT:
            raise InvalidJob(
                f"the PDFs may have at most {limits.JOB_TEXT} bytes of text", field="messages"
            )

        replacements: list[list[Json]] = []
        for part, files in zip(parts, contents, strict=True):
            stored: list[Json] = []
            for content in files:
                paths.append(private_path(tenant_id, new_id(), image_type(content) or "text/plain"))
                await ShopMedia(self.store, tenant_id).put(paths[-1], content)
                stored.append({"type": STORED_FILE, "path": paths[-1], "name": part.get("name")})
            replacements.append(stored or [part])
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
            raise _unusable(part, f"A PDF may have at most {limits.LIST_IMAGES} scanned pages.")
        text = pdf.text + ("\nIts scanned pages follow as images." if pdf.pictures else "")
        return [f"<file name={part.get('name', '')!r}>\n{text}\n</file>".encode(), *pdf.pictures]


def _unusable(part: Json, reason: str) -> InvalidJob:
    return InvalidJob(f"{part['field']}: {reason}", field=part["field"])
