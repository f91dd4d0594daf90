"""Read model for vouchers."""

from dataclasses import dataclass
from typing import Protocol

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.voucher import Voucher, VoucherStatus
from commerce_agent.domain.value_objects.ids import VoucherId
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class VoucherOverview:
    voucher: Voucher
    uses: int
    status: VoucherStatus


class VoucherQueries(Protocol):
    async def get(self, tenant_id: TenantId, voucher_id: VoucherId) -> VoucherOverview:
        """Raises `VoucherNotFound`."""
        ...

    async def list(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None, search: str = ""
    ) -> Page[VoucherOverview]:
        """List the vouchers whose code contains ``search``, newest first."""
        ...
