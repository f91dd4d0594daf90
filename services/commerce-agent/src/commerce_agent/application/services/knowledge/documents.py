"""Knowledge from files and web pages: accepted at once, read by a worker."""

import asyncio
from collections import defaultdict
from dataclasses import dataclass, field
from urllib.parse import urlsplit
from uuid import UUID

from commerce_agent.application.ports.documents import Document, DocumentReader
from commerce_agent.application.services.knowledge.knowledge_service import has_room, index_entry
from commerce_agent.application.tasks import read_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.knowledge import (
    MAX_UNREAD_ENTRIES,
    EntryKind,
    EntryStatus,
    KnowledgeEntry,
    KnowledgeFull,
    TooManyUnread,
    valid_title,
)
from commerce_agent.domain.services.knowledge.formats import DocumentFormat, format_of
from commerce_agent.domain.value_objects.ids import KnowledgeId
from commerce_agent.domain.value_objects.knowledge import (
    MAX_FILE_BYTES,
    ReadFailure,
    UnreadableDocument,
)
from commerce_agent.domain.value_objects.text import line, tidy_line
from shared.kernel import limits
from shared.kernel.ids import TenantId, new_id
from shared.kernel.tasks import Claim


@dataclass(frozen=True, slots=True)
class DocumentService:
    """Adds entries in status ``reading``. Adding raises `KnowledgeFull`, `TooManyUnread`."""

    uow: UnitOfWorkFactory

    async def add_file(
        self, tenant_id: TenantId, content: bytes, *, name: str = "", title: str = ""
    ) -> KnowledgeEntry:
        """Store a file for reading. Raises `UnreadableDocument` for a wrong format or size."""
        if len(content) > MAX_FILE_BYTES:
            raise UnreadableDocument(ReadFailure.TOO_LARGE)
        extension = await asyncio.to_thread(format_of, content)
        name = tidy_line(name) or f"document.{extension}"
        async with self.uow(tenant_id) as uow:
            entry = await _add(uow, EntryKind.FILE, source=name, title=title)
            await uow.knowledge.put_upload(entry, content)
            await uow.commit()
        return entry

    async def add_page(self, tenant_id: TenantId, url: str, *, title: str = "") -> KnowledgeEntry:
        """Add a web page, or read it again if the shop has it already.

        Raises:
            BadText, UnreadableDocument: it is not a web address.
        """
        url = _web_address(url)
        async with self.uow(tenant_id) as uow:
            if (entry := await uow.knowledge.find_page(url)) is None:
                entry = await _add(uow, EntryKind.PAGE, source=url, title=title)
            else:
                await _read_again(uow, entry)
            await uow.commit()
        return entry

    async def refresh(self, tenant_id: TenantId, entry_id: KnowledgeId) -> KnowledgeEntry:
        """Read a web page again. Raises `EntryNotFound`, `NotAWebPage`."""
        async with self.uow(tenant_id) as uow:
            entry = await uow.knowledge.get(entry_id)
            await _read_again(uow, entry)
            await uow.commit()
        return entry


@dataclass(frozen=True, slots=True)
class DocumentImport:
    """Handles ``knowledge.read``: extracts an entry's text and indexes it."""

    uow: UnitOfWorkFactory
    reader: DocumentReader
    _turns: defaultdict[TenantId, asyncio.Lock] = field(
        init=False, default_factory=lambda: defaultdict(asyncio.Lock)
    )
    """A shop's files are read one at a time, which leaves the reader's other process to others."""

    async def handle(self, claim: Claim) -> None:
        async with self.uow(claim.tenant_id) as uow:
            entry = await _find_unread(uow, claim)
            upload = await uow.knowledge.find_upload(entry) if entry else None
            currency = (await uow.tenants.get(claim.tenant_id)).currency
        outcome = await self._read(entry, upload or b"", currency) if entry else None
        async with self.uow(claim.tenant_id) as uow:
            if outcome is not None:
                await _finish(uow, claim, outcome)
            await uow.commit_task(claim)

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Mark the entry as failed, so that it does not wait for ever."""
        await _finish(uow, claim, ReadFailure.TOO_COMPLEX)

    async def _read(
        self, entry: KnowledgeEntry, upload: bytes, currency: str
    ) -> Document | ReadFailure:
        try:
            if entry.kind is EntryKind.PAGE:
                return await self.reader.read_page(entry.source)
            async with self._turns[entry.tenant_id]:
                if await asyncio.to_thread(format_of, upload) is not DocumentFormat.WORKBOOK:
                    return await self.reader.read_file(upload)
                locale = "id" if currency == "IDR" else "en"
                return await self.reader.read_workbook(upload, locale=locale)
        except UnreadableDocument as error:
            return error.reason


async def _add(uow: UnitOfWork, kind: EntryKind, *, source: str, title: str) -> KnowledgeEntry:
    if not await has_room(uow, source):
        raise KnowledgeFull
    if await uow.knowledge.count_unread() >= MAX_UNREAD_ENTRIES:
        raise TooManyUnread
    entry = KnowledgeEntry(
        id=KnowledgeId(new_id()),
        tenant_id=uow.tx.tenant_id,
        kind=kind,
        title=valid_title(title.strip() or source[: limits.KNOWLEDGE_TITLE]),
        source=source,
        status=EntryStatus.READING,
        updated_at=await uow.now(),
    )
    uow.knowledge.add(entry)
    await uow.tx.enqueue(read_task(entry.id))
    return entry


async def _read_again(uow: UnitOfWork, entry: KnowledgeEntry) -> None:
    entry.read_again()
    await uow.tx.enqueue(read_task(entry.id))


async def _find_unread(uow: UnitOfWork, claim: Claim) -> KnowledgeEntry | None:
    entry = await uow.knowledge.find(KnowledgeId(UUID(claim.key)))
    return entry if entry and entry.status is EntryStatus.READING else None


async def _finish(uow: UnitOfWork, claim: Claim, outcome: Document | ReadFailure) -> None:
    if (entry := await _find_unread(uow, claim)) is None:
        return
    await uow.knowledge.remove_upload(entry)
    if isinstance(outcome, Document) and not await has_room(
        uow, outcome.text, instead_of=entry.text
    ):
        outcome = ReadFailure.KNOWLEDGE_FULL
    if isinstance(outcome, ReadFailure):
        entry.fail_reading(outcome, at=await uow.now())
        return
    title = tidy_line(outcome.title, max_length=limits.KNOWLEDGE_TITLE)
    entry.finish_reading(
        text=outcome.text, title=title, warnings=outcome.warnings, at=await uow.now()
    )
    await index_entry(uow, entry)


def _web_address(text: str) -> str:
    """Validate a URL as people type it. Whether it is public is checked on each download."""
    url = line(text, field="url", max_length=limits.URL)
    url = url if "://" in url else f"https://{url}"
    try:
        parts = urlsplit(url)
        is_valid = parts.scheme in ("http", "https") and parts.hostname and parts.port != 0
    except ValueError:
        is_valid = False
    if not is_valid or " " in parts.netloc or "@" in parts.netloc:
        raise UnreadableDocument(ReadFailure.ADDRESS_REFUSED)
    return parts._replace(fragment="").geturl()
