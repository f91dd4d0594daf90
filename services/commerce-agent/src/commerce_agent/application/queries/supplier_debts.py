"""The read model of what the shop owes its suppliers."""

from collections import Counter
from collections.abc import Sequence
from datetime import datetime
from typing import Protocol

from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.entities.supplier_debt import SupplierDebt
from shared.kernel.ids import TenantId


class SupplierDebtQueries(Protocol):
    async def owed(
        self, tenant_id: TenantId, *, at: datetime | None = None
    ) -> Sequence[SupplierDebt]:
        """List what is owed now, or was owed ``at`` a time. The oldest debt comes first."""
        ...

    async def category_shifts(
        self, tenant_id: TenantId, *, at: datetime
    ) -> Counter[ExpenseCategory]:
        """Sum the `category_shifts` of all suppliers until a time."""
        ...
