"""Downloads web pages, and extracts text in a subprocess so that no file can harm the worker."""

import asyncio
import os
import sys
from base64 import b64decode
from collections.abc import Sequence
from contextlib import suppress
from datetime import timedelta
from typing import Any, Final

import httpx2
import structlog

from commerce_agent.application.ports.documents import Document
from commerce_agent.application.ports.imports.list_reader import PdfContent
from commerce_agent.domain.entities.knowledge import ReadWarning
from commerce_agent.domain.value_objects.knowledge import (
    MAX_FILE_BYTES,
    READ_TIMEOUT_SECONDS,
    ReadFailure,
    UnreadableDocument,
)
from shared.kernel.json_codec import decode_json, encode_json
from shared.security.addresses import AddressRefused
from shared.security.outbound import open_client

DOWNLOAD_TIMEOUT: Final = timedelta(seconds=30)
MAX_REDIRECTS: Final = 5
_MAX_PROCESSES: Final = 2
_PROGRAM: Final = "commerce_agent.infrastructure.documents.extract_process"
_HEADERS: Final = {
    "user-agent": "Mozilla/5.0 (compatible; ai-platform)",
    "accept": "text/html, application/pdf, text/plain, */*;q=0.1",
}
_STATUS_FAILURES: Final = {
    401: ReadFailure.PAGE_FORBIDDEN,
    403: ReadFailure.PAGE_FORBIDDEN,
    404: ReadFailure.PAGE_MISSING,
    410: ReadFailure.PAGE_MISSING,
}

log = structlog.get_logger()


class IsolatedDocumentReader:
    """Implements `DocumentReader` and `PdfReader`. ``allow_hosts`` is OUTBOUND_ALLOW_HOSTS."""

    def __init__(
        self, allow_hosts: Sequence[str] = (), *, timeout: float = READ_TIMEOUT_SECONDS
    ) -> None:
        self._allow_hosts = allow_hosts
        self._timeout = timeout
        self._slots = asyncio.Semaphore(_MAX_PROCESSES)

    async def read_file(self, content: bytes) -> Document:
        return await self._extract(content)

    async def read_workbook(self, content: bytes, *, locale: str) -> Document:
        return await self._extract(content, locale=locale)

    async def read_page(self, url: str) -> Document:
        try:
            async with asyncio.timeout(DOWNLOAD_TIMEOUT.total_seconds()):
                content, charset, url = await self._download(url)
        except (AddressRefused, httpx2.InvalidURL, httpx2.UnsupportedProtocol) as error:
            raise UnreadableDocument(ReadFailure.ADDRESS_REFUSED) from error
        except (TimeoutError, httpx2.HTTPError) as error:
            raise UnreadableDocument(ReadFailure.UNREACHABLE) from error
        try:
            return await self._extract(content, charset=charset, url=url)
        except UnreadableDocument as error:
            if error.reason is ReadFailure.EMPTY:
                raise UnreadableDocument(ReadFailure.PAGE_EMPTY) from error
            raise

    async def read_pdf(self, content: bytes) -> PdfContent:
        result = await self._result(content, {"split": "pages"})
        images = [b64decode(image) for image in result["pictures"]]
        return PdfContent(result["text"], images, result["pages_skipped"])

    async def _extract(self, content: bytes, **options: str) -> Document:
        result = await self._result(content, options)
        warnings = tuple(map(ReadWarning, result["warnings"]))
        return Document(result["text"], result["title"], warnings)

    async def _result(self, content: bytes, options: dict[str, str]) -> Any:
        async with self._slots:
            result = decode_json(await self._run(content, encode_json(options).decode()))
        if "error" in result:
            raise UnreadableDocument(ReadFailure(result["error"]))
        return result

    async def _download(self, url: str) -> tuple[bytes, str, str]:
        """Return the body, its charset and its URL. The client checks each redirect's address."""
        client = open_client(self._allow_hosts, timeout=DOWNLOAD_TIMEOUT, headers=_HEADERS)
        async with client:
            for _ in range(MAX_REDIRECTS + 1):
                async with client.stream("GET", url) as response:
                    if not response.has_redirect_location:
                        return await _body(response), response.charset_encoding or "", url
                    url = str(response.url.join(response.headers["location"]))
        raise UnreadableDocument(ReadFailure.UNREACHABLE)

    async def _run(self, content: bytes, options: str) -> bytes:
        process = await asyncio.create_subprocess_exec(
            *(sys.executable, "-P", "-m", _PROGRAM),
            stdin=asyncio.subprocess.PIPE,
            stdout=asyncio.subprocess.PIPE,
            stderr=asyncio.subprocess.DEVNULL,  # a traceback may quote the document
            # only what Python needs to start, none of the platform's secrets
            env={k: v for k, v in os.environ.items() if k.startswith(("PYTHON", "LD_", "DYLD_"))}
            | {"EXTRACT_OPTIONS": options},
        )
        try:
            output, _ = await asyncio.wait_for(process.communicate(content), self._timeout)
        except TimeoutError as error:
            raise UnreadableDocument(ReadFailure.TOO_COMPLEX) from error
        finally:
            if process.returncode is None:
                with suppress(ProcessLookupError):
                    process.kill()
                await process.communicate()
        if status := process.returncode:
            log.warning("document_extraction_failed", status=status)
            raise UnreadableDocument(ReadFailure.TOO_COMPLEX if status < 0 else ReadFailure.BROKEN)
        return output


async def _body(response: httpx2.Response) -> bytes:
    if not response.is_success:
        failure = _STATUS_FAILURES.get(response.status_code, ReadFailure.UNREACHABLE)
        raise UnreadableDocument(failure)
    body = bytearray()
    async for chunk in response.aiter_bytes():
        body += chunk
        if len(body) > MAX_FILE_BYTES:
            raise UnreadableDocument(ReadFailure.TOO_LARGE)
    return bytes(body)
