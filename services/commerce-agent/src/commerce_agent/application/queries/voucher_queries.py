"""Read model for vouchers."""

from dataclasses import dataclass

from commerce_agent.domain.entities.voucher import Voucher, VoucherStatus


@dataclass(frozen=True, slots=True, kw_only=True)
class VoucherOverview:
    voucher: Voucher
    uses: int
    status: VoucherStatus
