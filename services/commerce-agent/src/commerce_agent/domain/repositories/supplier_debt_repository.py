"""Repository interface for the shop's debts to suppliers."""

from collections.abc import Sequence
from datetime import datetime
from typing import Protocol
from uuid import UUID

from commerce_agent.domain.entities.supplier_debt import SupplierDebt, SupplierEntry


class SupplierDebtRepository(Protocol):
    """One tenant's entries. Those that were undone are never returned."""

    async def lock(self, supplier_id: UUID) -> None:
        """Wait for the others who change this supplier's entries. Lock a bank line after this."""
        ...

    async def entries_of(self, supplier_id: UUID) -> Sequence[SupplierEntry]:
        """Return a supplier's entries, oldest first."""
        ...

    async def owed(self, *, at: datetime | None = None) -> Sequence[SupplierDebt]:
        """List what is owed now, or was owed ``at`` a time. The oldest debt comes first."""
        ...

    async def add(self, entry: SupplierEntry) -> None: ...

    async def void(self, record_id: UUID) -> None:
        """Take back the entry with this id, or the payment whose expense has it."""
        ...

    async def follow_customer(self, *, source: UUID, target: UUID) -> None: ...
