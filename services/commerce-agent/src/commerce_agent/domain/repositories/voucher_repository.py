"""Repository interface for vouchers."""

from collections.abc import Collection
from datetime import datetime
from typing import Protocol

from commerce_agent.domain.entities.voucher import Uses, Voucher
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, VoucherId


class VoucherRepository(Protocol):
    """One tenant's vouchers. A commit raises `VoucherCodeTaken` for a duplicate code."""

    async def find(self, voucher_id: VoucherId) -> Voucher | None: ...

    async def find_by_code(self, code: str) -> Voucher | None: ...

    async def lock(self, voucher_id: VoucherId) -> Voucher:
        """Return a voucher whose uses nobody else can add to until the commit.

        Lock it after the order's variants. Raises `VoucherNotFound`.
        """
        ...

    async def count_uses(
        self,
        voucher_id: VoucherId,
        customer_id: CustomerId | None = None,
        *,
        but: Collection[OrderId] = (),
    ) -> Uses:
        """Count the placed orders with this voucher, except expired, cancelled and test orders."""
        ...

    def add(self, new: Voucher) -> None: ...

    async def remove(self, gone: Voucher) -> None:
        """Raises `VoucherInUse` if an order was ever placed with it."""
        ...

    async def count_misses(self, customer_id: CustomerId, *, since: datetime) -> int:
        """Count the different unknown codes that a customer has tried. Older ones are forgotten."""
        ...

    async def record_miss(self, customer_id: CustomerId, code: str, *, at: datetime) -> None: ...

    async def follow_customer(self, *, source: CustomerId, target: CustomerId) -> None:
        """Count the wrong codes of a merged customer against the one who stays."""
        ...
