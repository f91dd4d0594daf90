"""Port for the record of what the last catalogue import changed."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol
from uuid import UUID

from commerce_agent.domain.services.imports.changes import ProductChange
from commerce_agent.domain.services.imports.exported_stock import StockMove
from commerce_agent.domain.services.imports.updates import Answer
from commerce_agent.domain.value_objects.ids import ProductId, VariantId


@dataclass(frozen=True, slots=True)
class LastImport:
    id: UUID
    imported_at: datetime
    products: int
    """The number of products that it created or changed."""


class ImportChanges(Protocol):
    async def add(self, import_id: UUID, changes: Sequence[ProductChange]) -> None: ...

    async def answers(self) -> dict[str, Answer]:
        """Return the owner's answers to the questions of earlier imports, by their keys."""
        ...

    async def add_answers(self, import_id: UUID, answers: Mapping[str, Answer]) -> None: ...

    async def forget_answers(self, import_id: UUID) -> None: ...

    async def last(self) -> LastImport | None:
        """Return the import that last changed something, unless it was undone."""
        ...

    async def forget_others(self, import_id: UUID, *, only_earlier: bool) -> None:
        """Delete other imports' changes, or only of those that ended before this one began."""
        ...

    async def products(self, import_id: UUID, limit: int) -> Sequence[ProductId]:
        """List some of the products that an import changed."""
        ...

    async def counted_since(self, import_id: UUID, ids: Sequence[ProductId]) -> set[VariantId]:
        """Return these products' variants whose stock somebody has set since the import."""
        ...

    async def stock_moves(self, ids: Sequence[VariantId]) -> dict[VariantId, list[StockMove]]:
        """Return the changes to these variants' counts."""
        ...

    async def take(self, import_id: UUID, ids: Sequence[ProductId]) -> Sequence[ProductChange]:
        """Delete and return the changes to these products, one for each."""
        ...
