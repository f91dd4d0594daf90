"""Use cases that add, change and delete knowledge entries."""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass

from commerce_agent.application.tasks import embed_task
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
from shared.kernel.ids import TenantId, new_id


@dataclass(frozen=True, slots=True)
class KnowledgeService:
    uow: UnitOfWorkFactory

    async def add(
        self, tenant_id: TenantId, *, title: str, text: str, kind: EntryKind | None = None
    ) -> KnowledgeEntry:
        """Add a text, searchable at once. Without ``kind``, a title ending in "?" is a question.

        Raises:
            BadText: the title or the text is empty or too long.
            KnowledgeFull: the shop has no room for it.
        """
        async with self.uow(tenant_id) as uow:
            if not await has_room(uow, title + text):
                raise KnowledgeFull
            entry = await add_entry(uow, title=title, text=text, kind=kind)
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
        expected_version: int | None = None,
    ) -> KnowledgeEntry:
        """Edit an entry.

        Raises:
            EntryNotFound, EntryBeingRead, BadText, VersionConflict, KnowledgeFull
        """
        async with self.uow(tenant_id) as uow:
            entry = await uow.knowledge.get(entry_id)
            expect_version(entry.version, expected_version)
            earlier_text = entry.text
            entry.edit(title=title, text=text, at=await uow.now())
            if not await has_room(uow, entry.text, instead_of=earlier_text):
                raise KnowledgeFull
            await index_entry(uow, entry)
            await uow.commit()
        return entry

    async def remove(self, tenant_id: TenantId, entry_id: KnowledgeId) -> None:
        """Delete an entry. Raises `EntryNotFound`."""
        async with self.uow(tenant_id) as uow:
            await uow.knowledge.remove(await uow.knowledge.get(entry_id))
            await uow.tx.enqueue(embed_task())
            await uow.commit()


async def add_entry(
    uow: UnitOfWork, *, title: str, text: str, kind: EntryKind | None = None
) -> KnowledgeEntry:
    """Add and index a text inside the caller's transaction. Raises `BadText`."""
    title = valid_title(title)
    entry = KnowledgeEntry(
        id=KnowledgeId(new_id()),
        tenant_id=uow.tx.tenant_id,
        kind=kind or (EntryKind.QA if title.endswith("?") else EntryKind.TEXT),
        title=title,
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
    passages = await asyncio.to_thread(passages_of, entry.title, entry.text) if entry.text else []
    await uow.knowledge.index(entry, passages)
    await uow.tx.enqueue(embed_task())
