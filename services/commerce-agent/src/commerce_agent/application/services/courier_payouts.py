"""Books and reverses couriers' payouts.

`book_payout` and `reverse_payout` use the caller's transaction.
Both lock the orders first, as a recorded payment does, and then the courier's account.
"""

import random
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from typing import Final

from commerce_agent.application.services.money_accounts.entries import (
    check_fee,
    move_money,
    reverse_entries,
)
from commerce_agent.application.services.money_accounts.expenses import check_amount
from commerce_agent.application.services.orders.steps import noting
from commerce_agent.application.services.orders.transitions import deliver_order
from commerce_agent.application.services.payments.applications import lock_orders
from commerce_agent.application.services.payments.booking import ReceiptOptions, book_receipts
from commerce_agent.application.services.payments.cod.kept_shipping import kept_shipping
from commerce_agent.application.services.payments.corrections import reverse_receipt
from commerce_agent.application.services.payments.receipts import BadReceipt, find_account
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.activity.accounts import PayoutRecorded, PayoutReplaced
from commerce_agent.domain.entities.activity.orders import GoodsDelivered
from commerce_agent.domain.entities.money_account import AccountKind, BadMoneyAccount, MoneyAccount
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.payments.courier_payout import (
    BadPayout,
    CourierPayout,
    PayoutNotReversible,
    SettledParcel,
)
from commerce_agent.domain.services.payments.courier_payouts import (
    CodParcel,
    find_parcels,
    plan_payout,
    require_whole_parcels,
    total_of,
)
from commerce_agent.domain.value_objects.ids import CourierPayoutId, MoneyAccountId
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentStatus, check_paid_at
from commerce_agent.domain.value_objects.text import line, optional_line
from shared.kernel import limits
from shared.kernel.errors import Detail
from shared.kernel.ids import TenantId
from shared.kernel.money import Money

NO_REASON: Final = "-"
"""The reversal of a payout needs a reason, and Undo has none."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NewPayout:
    """The details of a payout, as staff enter them."""

    amount: Money
    """The amount that arrived, without the fee."""
    fee: int = 0
    """All that the courier kept, in minor units."""
    fee_includes_shipping: bool | None = None
    """Whether the fee has the charges of the parcels' bookings. It is needed if they have any."""
    courier_id: MoneyAccountId | None = None
    """By default the courier of the first named parcel, or else the only one that holds money."""
    parcels: Sequence[str] = ()
    """Order ids, order numbers or tracking numbers. One on the road is marked as delivered."""
    account_id: MoneyAccountId | None = None
    """The receiving account: a bank account or the drawer."""
    paid_into: str | None = None
    """Without `account_id`, a bank account by number or bank. ``None`` is a shop's only one."""
    paid_at: datetime | None = None
    note: str = ""
    allow_left_over: bool = True
    """False refuses money that pays only a part of a parcel, since a fee may be missing."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _FeeParts:
    """What a courier kept, in minor units, by where it is booked."""

    shipping: int
    """Already an expense through the parcels' bookings, so it moves to the prepaid account."""
    on_receipts: int
    """Written off on the orders."""
    expense: int
    """An expense of the payout itself."""


@dataclass(frozen=True, slots=True)
class CourierPayoutService:
    uow: UnitOfWorkFactory
    rng: random.Random

    async def record(self, tenant_id: TenantId, new: NewPayout, *, actor: str) -> CourierPayout:
        """Raises as `book_payout` does."""
        async with self.uow(tenant_id) as uow:
            payout = await book_payout(uow, new, actor=actor, rng=self.rng)
            await uow.commit()
        return payout

    async def reverse(
        self, tenant_id: TenantId, payout_id: CourierPayoutId, *, reason: str, actor: str
    ) -> CourierPayout:
        """Raises as `reverse_payout` does."""
        async with self.uow(tenant_id) as uow:
            payout = await reverse_payout(uow, payout_id, reason=reason, actor=actor)
            await uow.commit()
        return payout

    async def set_payout_days(
        self, tenant_id: TenantId, courier_id: MoneyAccountId, days: int
    ) -> MoneyAccount:
        """Set the days after which a courier is late.

        Raises `MoneyAccountNotFound`, `BadMoneyAccount`.
        """
        async with self.uow(tenant_id) as uow:
            courier = replace(await uow.money_accounts.lock(courier_id), payout_days=days)
            if courier.kind is not AccountKind.COURIER:
                raise BadMoneyAccount("Only a courier's account has payouts.", field="days")
            await uow.money_accounts.save(courier)
            await uow.commit()
        return courier


async def book_payout(
    uow: UnitOfWork, new: NewPayout, *, actor: str, rng: random.Random
) -> CourierPayout:
    """Move a payout's money to the shop, and pay the orders of the parcels that it settles.

    Raises:
        BadPayout, BadText, MoneyAccountNotFound: bad input.
        PayoutTooHigh, PayoutTooLow: it does not fit the courier's balance, or the named parcels.
        FeeUnclear: the fee may include shipping that is already an expense.
    """
    new = await _checked(uow, new)
    currency = new.amount.currency
    account = await _receiving_account(uow, new)
    named = await _lock_named(uow, new.parcels)
    courier = await _lock_courier(uow, new.courier_id, named)

    position = await uow.courier_payouts.position(courier.id)
    paid = Money(new.amount.amount + new.fee, currency)
    plan = plan_payout(position, named, paid)
    if plan.left_over and not new.allow_left_over:
        require_whole_parcels(position, named, paid)
    prepaid = next((each for each in await uow.money_accounts.all() if each.is_prepaid), None)
    fee = await _divide_fee(uow, new, plan.parcels, has_prepaid_account=prepaid is not None)

    move_to = partial(move_money, uow, courier.id, paid_at=new.paid_at, note=new.note, actor=actor)
    move = await move_to(account.id, new.amount, fee=fee.expense)
    shipping = Money(fee.shipping, currency)
    shipping_move = await move_to(prepaid.id, shipping) if prepaid and fee.shipping else None
    receipts = await _pay_orders(
        uow, new, plan.parcels, courier, account, fee=fee.on_receipts, actor=actor, rng=rng
    )

    payout = CourierPayout(
        id=CourierPayoutId(move.id),
        courier_account_id=courier.id,
        account_id=account.id,
        entry_id=move.arrived.id,
        amount=new.amount,
        fee=Money(new.fee, currency),
        kept_shipping=shipping,
        shipping_move_id=shipping_move.id if shipping_move else None,
        left_over=Money(plan.left_over, currency),
        parcels=tuple(
            SettledParcel(order_id=parcel.order_id, number=parcel.number, amount=parcel.amount)
            for parcel in plan.parcels
        ),
        payment_ids=tuple(receipt.id for receipt in receipts),
        note=new.note,
        actor=actor,
        paid_at=move.arrived.paid_at,
        created_at=move.arrived.created_at,
    )
    await uow.courier_payouts.add(payout)
    await uow.activity.note(PayoutRecorded.of(payout))
    return payout


async def reverse_payout(
    uow: UnitOfWork,
    payout_id: CourierPayoutId,
    *,
    reason: str,
    actor: str,
    is_replaced: bool = False,
) -> CourierPayout:
    """Take back a payout that was recorded by mistake. The courier holds its money again.

    The step of one that ``is_replaced`` stands, because undoing the replacement books it again.

    Raises `CourierPayoutNotFound`, `PayoutNotReversible`, `BadText`.
    """
    reason = line(reason, field="reason", max_length=limits.REASON)
    payout = await uow.courier_payouts.get(payout_id)
    await uow.courier_payouts.lock_parcels([parcel.order_id for parcel in payout.parcels])
    await uow.money_accounts.lock(payout.courier_account_id)
    if (await uow.courier_payouts.get(payout_id)).reversed_at is not None:
        raise PayoutNotReversible

    for payment_id in payout.payment_ids:
        await _reverse_part(uow, await uow.payments.get(payment_id), reason=reason, actor=actor)
    for move_id in filter(None, (payout.id, payout.shipping_move_id)):
        await reverse_entries(uow, move_id, actor=actor, reason=reason)
    if is_replaced:
        await uow.activity.note(PayoutReplaced(payout_id=payout.id))
    else:
        await uow.activity.note_undone(PayoutRecorded.of(payout))
    await uow.courier_payouts.mark_reversed(payout_id, actor=actor, at=await uow.now())
    return await uow.courier_payouts.get(payout_id)


async def _checked(uow: UnitOfWork, new: NewPayout) -> NewPayout:
    await check_amount(uow, new.amount, BadPayout)
    check_fee(new.fee, BadPayout)
    if len(new.parcels) > limits.PAYOUT_PARCELS:
        message = Detail("A payout names at most %(limit)s parcels.", limit=limits.PAYOUT_PARCELS)
        raise BadPayout(message, field="parcels")
    check_paid_at(new.paid_at, await uow.now(), BadPayout)
    return replace(new, note=optional_line(new.note, field="note", max_length=limits.PAYMENT_NOTE))


async def _receiving_account(uow: UnitOfWork, new: NewPayout) -> MoneyAccount:
    account: MoneyAccount | None
    if new.account_id is not None:
        account = await uow.money_accounts.get(new.account_id)
    else:
        transfer = ManualMethod.BANK_TRANSFER
        try:
            name = await find_account(uow, transfer, new.paid_into, field="paid_into")
        except BadReceipt as error:
            raise BadPayout(error.detail, **error.data) from error
        accounts = await uow.money_accounts.all()
        account = next((each for each in accounts if name and each.name == name), None)
    if account is None or not account.takes_payouts:
        raise BadPayout("Choose the account that the money came into.", field="account_id")
    return account


async def _lock_named(uow: UnitOfWork, names: Sequence[str]) -> list[CodParcel]:
    """Lock the named parcels with all that couriers hold, and deliver those on the road."""
    store = uow.courier_payouts
    unlocked = find_parcels(await store.parcels(), names) if names else []
    await store.lock_parcels([parcel.order_id for parcel in unlocked])
    if not names:
        return []

    at = await uow.now()
    for parcel in find_parcels(await store.parcels(), names):
        if parcel.collected_at is None:
            order = await uow.orders.get(parcel.order_id)
            async with noting(uow, order, GoodsDelivered):
                await deliver_order(uow, order, at=at)
    await uow.flush()
    return find_parcels(await store.parcels(), names)


async def _lock_courier(
    uow: UnitOfWork, courier_id: MoneyAccountId | None, named: Sequence[CodParcel]
) -> MoneyAccount:
    if courier_id is None:
        parcels = named[:1] or await uow.courier_payouts.parcels()
        holders = {parcel.courier_account_id for parcel in parcels if parcel.courier_account_id}
        if not holders:
            message = "No courier holds a delivered parcel's money. Name the parcels."
            raise BadPayout(message, field="parcels")
        if len(holders) > 1:
            raise BadPayout("Choose the courier that paid.", field="courier_account_id")
        courier_id = holders.pop()
    courier = await uow.money_accounts.lock(courier_id)
    if courier.kind is not AccountKind.COURIER:
        raise BadPayout("Choose the courier that paid.", field="courier_account_id")
    return courier


async def _kept_shipping(uow: UnitOfWork, new: NewPayout, parcels: Sequence[CodParcel]) -> int:
    """Return the part of the fee that the parcels' bookings have already made an expense."""
    if not new.fee:
        return 0
    shipments = await uow.shipments.latest_of([parcel.order_id for parcel in parcels])
    charged = sum(each.price or 0 for each in shipments.values() if each.status.is_live)
    fee = Money(new.fee, new.amount.currency)
    return kept_shipping(charged, fee, is_included=new.fee_includes_shipping)


async def _divide_fee(
    uow: UnitOfWork, new: NewPayout, parcels: Sequence[CodParcel], *, has_prepaid_account: bool
) -> _FeeParts:
    """Split what the courier kept into its parts. Raises `FeeUnclear`, `BadPayout`."""
    shipping = await _kept_shipping(uow, new, parcels) if has_prepaid_account else 0
    fee = new.fee - shipping
    if fee > new.amount.amount:
        raise BadPayout("The fee is more than the amount. Are the two swapped?", field="fee")

    # Receipts can bear a fee of up to half their money. Any other is an expense by itself.
    on_receipts = fee if 2 * fee <= total_of(parcels) else 0
    return _FeeParts(shipping=shipping, on_receipts=on_receipts, expense=fee - on_receipts)


async def _pay_orders(
    uow: UnitOfWork,
    new: NewPayout,
    parcels: Sequence[CodParcel],
    courier: MoneyAccount,
    account: MoneyAccount,
    *,
    fee: int,
    actor: str,
    rng: random.Random,
) -> list[Payment]:
    """Book the receipts of the settled parcels' orders, of whose money the courier kept ``fee``."""
    if not parcels:
        return []
    currency = new.amount.currency
    amount = Money(total_of(parcels) - fee, currency)
    method = ManualMethod(account.method)
    options = ReceiptOptions(
        fee=Money(fee, currency),
        courier_account_id=courier.id,
        paid_into=account.name,
        paid_at=new.paid_at,
        note=new.note,
    )

    orders = await lock_orders(uow, (parcel.order_id for parcel in parcels))
    claims = [(orders[parcel.order_id], parcel.amount) for parcel in parcels]
    receipts = await book_receipts(uow, claims, method, amount, actor, options, rng)
    await uow.flush()  # another payout in this transaction reads the courier's balance
    return receipts


async def _reverse_part(uow: UnitOfWork, receipt: Payment, *, reason: str, actor: str) -> None:
    if receipt.status is PaymentStatus.REVERSED:  # an old one may have been reversed by itself
        return
    if receipt.status is not PaymentStatus.PAID:
        order = await uow.orders.get(receipt.order_id)
        message = Detail(
            "Money of order %(number)s has been refunded since. Reverse that refund first.",
            number=order.number,
        )
        raise PayoutNotReversible(message)
    await reverse_receipt(uow, receipt, reason=reason, actor=actor, notify=False)
