"""Vouchers: managing them, and their use on an order.

The functions run inside the caller's transaction. A use is not stored separately: it is a placed
order with the voucher. It is therefore released by whatever expires or cancels the order, and
follows its customer in a merge.
"""

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime

from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import RecapOutdated
from commerce_agent.domain.entities.voucher import (
    Uses,
    Voucher,
    VoucherEnded,
    VoucherNotFound,
    VoucherRefused,
    VoucherTerms,
    normalize_code,
    parse_code,
)
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.services.orders.changes import has_lapsed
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


async def apply_voucher(uow: UnitOfWork, order: Order, code: str, *, at: datetime) -> None:
    """Put a voucher on a basket, in place of any other. No use is taken yet.

    Raises `VoucherNotFound`, `VoucherRefused`, `OrderNotOpen`.
    """
    voucher = await uow.vouchers.find_by_code(normalize_code(code))
    if voucher is None:
        raise VoucherNotFound
    order.adjust(replace(order.adjustments, voucher=voucher.applied, lapsed_code=""))
    voucher.require_valid(await _other_uses(uow, voucher, order), at)
    voucher.require_earned_by(order.lines)


async def refresh_voucher(uow: UnitOfWork, order: Order, *, at: datetime) -> None:
    """Give a basket its voucher's current terms, or drop the voucher if it is no longer valid.

    A change keeps the voucher of the order that it corrects, as it was when that was placed.
    """
    applied = order.adjustments.voucher
    if applied is None or not order.is_open:
        return
    original = await uow.orders.get(order.replaces) if order.replaces else None
    if original and not has_lapsed(original) and original.used_voucher == applied:
        return
    try:
        voucher = await uow.vouchers.find(applied.id)
        if voucher is None:
            raise VoucherEnded
        voucher.require_valid(await _other_uses(uow, voucher, order), at)
    except VoucherRefused:
        order.adjust(replace(order.adjustments, voucher=None, lapsed_code=applied.code))
    else:
        order.adjust(replace(order.adjustments, voucher=voucher.applied))


async def take_voucher_use(uow: UnitOfWork, order: Order, *, at: datetime) -> None:
    """Check, under the voucher's lock, that an order may be confirmed with its voucher.

    Raises:
        VoucherRefused: it has ended or been used up since the recap.
        RecapOutdated: its terms have changed since the recap.
    """
    if (applied := order.used_voucher) is None:
        return
    try:
        voucher = await uow.vouchers.lock(applied.id)
    except VoucherNotFound as error:
        raise VoucherEnded from error
    voucher.require_valid(await _other_uses(uow, voucher, order), at)
    if voucher.applied != applied:
        raise RecapOutdated


async def retake_voucher_use(uow: UnitOfWork, order: Order, *, honour: bool = False) -> None:
    """Check that the use which an expired order released is still free, for its late payment.

    The dates do not matter: the order was placed in time. With ``honour`` the limits do not matter
    either, and a used-up voucher's limit rises to include this use. Raises `VoucherRefused`.
    """
    if (applied := order.used_voucher) is not None:
        voucher = await uow.vouchers.lock(applied.id)
        uses = await _other_uses(uow, voucher, order)
        limit = voucher.terms.max_uses
        if not honour:
            voucher.require_use_left(uses)
        elif limit is not None and uses.total >= limit:
            voucher.change(replace(voucher.terms, max_uses=uses.total + 1), uses=uses.total)


async def _other_uses(uow: UnitOfWork, voucher: Voucher, order: Order) -> Uses:
    if voucher.terms.max_uses is None and voucher.terms.max_uses_per_customer is None:
        return Uses()
    # A change does not compete with the order that it corrects.
    own = [order.id, order.replaces] if order.replaces and order.is_open else [order.id]
    customer_id = None if order.is_walk_in else order.customer_id
    return await uow.vouchers.count_uses(voucher.id, customer_id, but=own)
