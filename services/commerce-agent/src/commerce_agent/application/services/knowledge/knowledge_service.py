"""Use cases that add, change and delete knowledge entries."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from uuid import uuid4

from commerce_agent.application.tasks import embed_task, removal_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.knowledge import (
    MAX_SHOP_BYTES,
    EntryKind,
    KnowledgeEntry,
    KnowledgeFull,
    valid_title,
)
from commerce_agent.domain.services.knowledge.passages import passages_of
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.ids import KnowledgeId
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.ids import TenantId, new_id
from shared.media.conversion import normalize_image
from shared.media.folder import MediaFolder, MediaStore
from shared.media.kinds import image_extension
from shared.media.shop import ShopMedia


@dataclass(frozen=True, slots=True)
class KnowledgeService:
    uow: UnitOfWorkFactory
    media: MediaStore = field(default_factory=lambda: MediaFolder(None))

    async def add(
        self,
        tenant_id: TenantId,
        *,
        title: str,
        text: str,
        kind: EntryKind | None = None,
        image: bytes | None = None,
    ) -> KnowledgeEntry:
        """Add a text, searchable at once. Without ``kind``, a title ending in "?" is a question.

        Raises:
            BadText: the title or the text is empty or too long.
            KnowledgeFull: the shop has no room for it.
            BadImage, Unavailable: the image is unreadable or could not be stored.
        """
        async with self._stored(tenant_id, image) as path, self.uow(tenant_id) as uow:
            if not await has_room(uow, title + text):
                raise KnowledgeFull
            entry = await add_entry(uow, title=title, text=text, kind=kind, image=path)
            await uow.commit()
        return entry

    async def seed(self, tenant_id: TenantId, answers: Sequence[tuple[str, str]]) -> None:
        """Add questions with their answers, unless the shop has any entry already."""
        async with self.uow(tenant_id) as uow:
            if await uow.knowledge.is_empty():
                for question, answer in reversed(answers):  # lists show the newest first
                    await add_entry(uow, title=question, text=answer, kind=EntryKind.QA)
                await uow.commit()

    async def change(
        self,
        tenant_id: TenantId,
        entry_id: KnowledgeId,
        *,
        title: str | None = None,
        text: str | None = None,
        image: bytes | None = None,
        remove_image: bool = False,
        expected_version: int | None = None,
    ) -> KnowledgeEntry:
        """Edit an entry.

        Raises:
            EntryNotFound, EntryBeingRead, BadText, BadImage, VersionConflict, KnowledgeFull
        """
        async with self._stored(tenant_id, image) as path, self.uow(tenant_id) as uow:
            entry = await uow.knowledge.get(entry_id)
            expect_version(entry.version, expected_version)
            earlier_text = entry.text
            entry.edit(title=title, text=text, at=await uow.now())
            if not await has_room(uow, entry.text, instead_of=earlier_text):
                raise KnowledgeFull
            if path or remove_image:
                await _remove_image_file(uow, entry)
                entry.replace_image(path)
            await index_entry(uow, entry)
            await uow.commit()
        return entry

    async def remove(self, tenant_id: TenantId, entry_id: KnowledgeId) -> None:
        """Delete an entry and its image. Raises `EntryNotFound`."""
        async with self.uow(tenant_id) as uow:
            await remove_entry(uow, await uow.knowledge.get(entry_id))
            await uow.commit()

    @asynccontextmanager
    async def _stored(self, tenant_id: TenantId, image: bytes | None) -> AsyncIterator[str | None]:
        """Store an image and yield its path. The file is removed if the change is refused."""
        if image is None:
            yield None
            return
        image = await asyncio.to_thread(normalize_image, image)
        path = f"{tenant_id}/knowledge/{uuid4()}.{image_extension(image)}"  # public, so random
        files = ShopMedia(self.media, tenant_id)
        await files.put(path, image)
        try:
            yield path
        except Invalid, NotFound, Conflict:
            await files.remove(path)
            raise


async def remove_entry(uow: UnitOfWork, entry: KnowledgeEntry) -> None:
    await _remove_image_file(uow, entry)
    await uow.knowledge.remove(entry)
    await uow.tx.enqueue(embed_task())


async def _remove_image_file(uow: UnitOfWork, entry: KnowledgeEntry) -> None:
    if entry.image:
        await uow.tx.enqueue(removal_task(entry.image))


async def add_entry(
    uow: UnitOfWork,
    *,
    title: str,
    text: str,
    kind: EntryKind | None = None,
    image: str | None = None,
) -> KnowledgeEntry:
    """Add and index a text inside the caller's transaction. Raises `BadText`."""
    title = valid_title(title)
    entry = KnowledgeEntry(
        id=KnowledgeId(new_id()),
        tenant_id=uow.tx.tenant_id,
        kind=kind or (EntryKind.QA if title.endswith("?") else EntryKind.TEXT),
        title=title,
        image=image,
        updated_at=await uow.now(),
    )
    entry.edit(title=None, text=text, at=entry.updated_at)
    uow.knowledge.add(entry)
    await index_entry(uow, entry)
    return entry


async def has_room(uow: UnitOfWork, text: str, *, instead_of: str = "") -> bool:
    """Tell whether a text fits into the shop's knowledge. A shop over the limit may shorten."""
    growth = len(text.encode(errors="replace")) - len(instead_of.encode())
    return growth <= 0 or await uow.knowledge.size() + growth <= MAX_SHOP_BYTES


async def index_entry(uow: UnitOfWork, entry: KnowledgeEntry) -> None:
    """Replace the entry's passages in the search index, and have them embedded."""
    titles = f"{entry.title} {entry.wordings}"
    passages = await asyncio.to_thread(passages_of, titles, entry.text) if entry.text else []
    await uow.knowledge.index(entry, passages)
    await uow.tx.enqueue(embed_task())
