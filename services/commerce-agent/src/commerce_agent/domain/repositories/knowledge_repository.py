"""Repository interface for knowledge entries."""

from collections.abc import Sequence
from typing import Protocol

from commerce_agent.domain.entities.knowledge import KnowledgeEntry, ReplyCorrection
from commerce_agent.domain.services.knowledge.passages import Passage
from commerce_agent.domain.value_objects.ids import KnowledgeId
from shared.kernel.ids import ConversationId


class KnowledgeRepository(Protocol):
    """A tenant's knowledge entries and their search index."""

    async def get(self, entry_id: KnowledgeId, /) -> KnowledgeEntry:
        """Raises `EntryNotFound`."""
        ...

    async def find(self, entry_id: KnowledgeId) -> KnowledgeEntry | None: ...

    async def find_page(self, url: str) -> KnowledgeEntry | None: ...

    async def is_empty(self) -> bool: ...

    async def size(self) -> int:
        """Return the bytes in the saved titles and texts of all entries."""
        ...

    async def count_unread(self) -> int: ...

    def add(self, entry: KnowledgeEntry, /) -> None: ...

    async def remove(self, entry: KnowledgeEntry, /) -> None: ...

    async def index(self, entry: KnowledgeEntry, passages: Sequence[Passage]) -> None:
        """Save the entry and replace its passages."""
        ...

    async def put_upload(self, entry: KnowledgeEntry, content: bytes) -> None:
        """Save the entry and hold its file until it is read."""
        ...

    async def find_upload(self, entry: KnowledgeEntry) -> bytes | None: ...

    async def remove_upload(self, entry: KnowledgeEntry) -> None: ...

    async def corrections(self, chat: ConversationId) -> list[ReplyCorrection]: ...

    async def save_correction(self, chat: ConversationId, correction: ReplyCorrection) -> None: ...
