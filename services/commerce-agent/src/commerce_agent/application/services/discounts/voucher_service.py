"""Creating, changing and deleting a shop's vouchers."""

from collections.abc import Callable
from dataclasses import dataclass

from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.voucher import Voucher, VoucherTerms, parse_code
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.ids import VoucherId
from shared.kernel.ids import TenantId, new_id


@dataclass(frozen=True, slots=True)
class VoucherService:
    """Voucher operations for staff. Amounts are in the shop's currency."""

    uow: UnitOfWorkFactory

    async def create(self, tenant_id: TenantId, code: str, terms: VoucherTerms) -> Voucher:
        """Raises `BadVoucherCode`, `VoucherCodeTaken`, `ProductNotFound`."""
        voucher = Voucher(
            id=VoucherId(new_id()), tenant_id=tenant_id, code=parse_code(code), terms=terms
        )
        async with self.uow(tenant_id) as uow:
            await _require_products(uow, terms)
            uow.vouchers.add(voucher)
            await uow.commit()
        return voucher

    async def change(
        self,
        tenant_id: TenantId,
        voucher_id: VoucherId,
        edit: Callable[[VoucherTerms], VoucherTerms],
        *,
        expected_version: int | None = None,
    ) -> Voucher:
        """Replace a voucher's terms with what ``edit`` makes of the current ones.

        Raises `VoucherNotFound`, `VersionConflict`, `BadVoucherLimit`, `ProductNotFound`.
        """
        async with self.uow(tenant_id) as uow:
            if current := await uow.vouchers.find(voucher_id):  # products are locked first
                await _require_products(uow, edit(current.terms))
            voucher = await uow.vouchers.lock(voucher_id)
            expect_version(voucher.version, expected_version)
            uses = await uow.vouchers.count_uses(voucher_id)
            voucher.change(edit(voucher.terms), uses=uses.total)
            await uow.commit()
        return voucher

    async def remove(self, tenant_id: TenantId, voucher_id: VoucherId) -> None:
        """Delete a voucher that no order has used. Raises `VoucherNotFound`, `VoucherInUse`."""
        async with self.uow(tenant_id) as uow:
            await uow.vouchers.remove(await uow.vouchers.lock(voucher_id))
            await uow.commit()


async def _require_products(uow: UnitOfWork, terms: VoucherTerms) -> None:
    for product_id in sorted(terms.discount.product_ids):
        await uow.products.get(product_id)
