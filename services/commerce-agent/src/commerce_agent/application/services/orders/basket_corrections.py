"""The correction that a basket makes, in the caller's transaction.

The customer prepares it in the chat, or staff do, so that it has a basket's recap, yes, deal and
approval. The order stays as it is until the basket corrects it.
"""

from dataclasses import replace
from datetime import datetime
from typing import Any

from commerce_agent.application.services.delivery.terms import ShippingQuoteNeeded
from commerce_agent.application.services.orders.changes import (
    CUSTOMER,
    PLATFORM,
    require_open_to_change,
)
from commerce_agent.application.services.orders.correction_pricing import (
    corrected_by_basket,
    shipping_basis,
    unpriced_order,
)
from commerce_agent.application.services.orders.correction_requests import resolve_request_ticket
from commerce_agent.application.services.orders.corrections import (
    CorrectedOrder,
    correct_to,
    renew_deadline,
)
from commerce_agent.application.services.orders.items import changes_between
from commerce_agent.application.services.orders.steps import noting
from commerce_agent.application.services.orders.transitions import grant_credit
from commerce_agent.application.services.payments.proof_placement import take_waiting_proofs
from commerce_agent.application.services.payments.rest import process_rest
from commerce_agent.application.services.vouchers import refresh_voucher, take_voucher_use
from commerce_agent.application.tasks import correction_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.orders import PaydaySet
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.decisions import BlockableStep
from commerce_agent.domain.entities.orders.errors import NotForSale, OrderIncomplete, RecapOutdated
from commerce_agent.domain.services.delivery.limits import Warnings
from commerce_agent.domain.services.orders.approvals import needs_approval
from commerce_agent.domain.services.orders.changes import (
    adjustments_after,
    has_own_adjustments,
    is_abandoned,
    is_changeable,
    is_outdated,
    needs_yes,
    require_not_void,
    require_unpaid,
)
from commerce_agent.domain.services.orders.corrections import (
    changed_parts,
    is_correctable,
)
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.errors import Detail, Invalid
from shared.kernel.money import Money


async def find_corrected(uow: UnitOfWork, basket: Order) -> Order | None:
    """Lock and return the order that a basket corrects. If that has expired, it is a new order.

    Raises `OrderNotChangeable` if the order has been paid, packed, corrected or cancelled since.
    """
    if not (basket.is_open and basket.replaces):
        return None
    order = await uow.orders.get(basket.replaces)
    if is_abandoned(order):
        basket.become_new_order(at=await uow.now())
        return None
    basket.become_correction()  # an expired order may stand again
    await require_open_to_change(uow, order)
    require_not_void(basket, order)
    return order


async def price(
    uow: UnitOfWork, basket: Order, order: Order, *, warnings: Warnings | None = None
) -> None:
    """Give the basket the bill that the corrected order would have.

    Raises `OrderIncomplete`, `DealWaiting`, `NotForSale`, and as `corrected_by_basket` does.
    """
    if not basket.lines:
        raise OrderIncomplete("the order is empty", missing="lines")
    basket.require_not_blocked(BlockableStep.RECAP)
    for line in basket.catalogue_lines:
        if basket.units_of(line.variant_id) > order.units_of(line.variant_id):
            product = await uow.products.get(line.product_id)
            if not (product.active and product.variant(line.variant_id).active):
                detail = Detail("%(name)s is not on sale any more", name=line.name)
                raise NotForSale(detail, sku=line.sku)

    at = await uow.now()
    await refresh_voucher(uow, basket, at=at)
    basket.take_content(await corrected_by_basket(uow, order, basket, at=at, warnings=warnings))


async def require_current(uow: UnitOfWork, basket: Order, order: Order) -> None:
    """Price the basket again before a yes is taken. Raises `RecapOutdated`, `NotForSale`."""
    try:
        await price(uow, basket, order)
    except (ShippingQuoteNeeded, Invalid) as error:  # the next recap explains it
        raise RecapOutdated from error


async def correct_unasked(
    uow: UnitOfWork, basket: Order, *, notify: bool = False, chosen: PaymentMethod | None = None
) -> CorrectedOrder | None:
    """Do as `correct_or_wait` if a shown basket is a correction that needs no yes."""
    order = await find_corrected(uow, basket)
    if order is None:
        return None
    require_unpaid(order)  # staff may have begun the change
    if needs_yes(basket, order, chosen):
        return None
    return await correct_or_wait(uow, basket, order, notify=notify)


async def correct_or_wait(
    uow: UnitOfWork, basket: Order, order: Order, *, notify: bool = False
) -> CorrectedOrder | None:
    """Do as `correct`, or leave the basket to wait for staff if it `needs_approval`.

    If she has asked to cancel, only her yes leads here, and a change that is made withdraws that.
    """
    require_unpaid(order)
    tenant = await uow.tenants.get(order.tenant_id)
    if not needs_approval(basket, tenant.payment_settings.deposits, order):
        if order.waiting_request and order.waiting_request.cancels:
            await resolve_request_ticket(uow, order, actor=CUSTOMER, at=await uow.now())
            order.drop_request()
        return await correct(uow, basket, order, notify=notify, actor=CUSTOMER)
    if not basket.awaits_approval:
        basket.await_approval(at=await uow.now())
    return None


async def correct(
    uow: UnitOfWork,
    basket: Order,
    order: Order,
    *,
    notify: bool,
    actor: str,
    corrects_stock: bool = False,
) -> CorrectedOrder:
    """Give the order the content of its shown basket, which ends.

    With ``notify``, the customer is sent the new summary.
    Raises `CancellationWaiting`, and as `take_voucher_use` and `correct_to` do.
    """
    order.require_not_blocked(BlockableStep.CHANGE)
    at = await uow.now()
    after = replace(order)
    after.take_content(replace(basket, adjustments=adjustments_after(basket, order)))
    await uow.stock.lock(order, after)  # before the voucher, as for a new order
    if basket.used_voucher != order.used_voucher:
        await take_voucher_use(uow, basket, at=at)
    corrected = await correct_to(uow, order, after, actor=actor, corrects_stock=corrects_stock)
    order.keep_deal_of(basket)
    basket.cancel(actor=PLATFORM, reason="", at=at)

    async with noting(uow, order, PaydaySet):
        await _await_payment(uow, order, corrected.before, at=at)
    await take_waiting_proofs(uow, order, basket_id=basket.id, at=at)
    if notify and (corrected.changed or actor == CUSTOMER):  # she waits for an answer
        await uow.tx.enqueue(correction_task(order.id, corrected.surplus, corrected.lapsed))
    return corrected


async def tell_of_new_order(uow: UnitOfWork, order: Order) -> None:
    """Send the summary of a change that was placed as a new order, because its own had expired."""
    nothing = Money(0, order.currency)
    await uow.tx.enqueue(correction_task(order.id, nothing, nothing))


async def correct_details(
    uow: UnitOfWork, order: Order, request: CorrectionRequest
) -> CorrectedOrder | None:
    """Make a request that changes only the note or who collects, until the order is packed.

    The recipient of a parcel counts too while nothing is paid. Raises as `unpriced_order` does.
    """
    is_begun = order.fulfilment_status is not FulfilmentStatus.UNFULFILLED
    if is_begun or order.waiting_request or not is_correctable(order):
        return None
    wanted = await unpriced_order(uow, order, request)
    changed = set(changed_parts(order, wanted))
    is_hers_to_name = order.is_pick_up or (is_changeable(order) and not order.paid)
    if not changed or changed - ({"note", "recipient"} if is_hers_to_name else {"note"}):
        return None
    after = replace(order, delivery=wanted.delivery, note=wanted.note)
    return await correct_to(uow, order, after, actor=CUSTOMER)


def request_from(basket: Order, order: Order, *, words: str) -> CorrectionRequest | None:
    """Return a basket's changes as a request to staff; ``None`` if a request cannot hold them."""
    old = order.delivery
    new = basket.delivery
    assert old is not None
    assert new is not None
    changed = changed_parts(order, basket)
    is_other_kind = shipping_basis(basket) != shipping_basis(order)
    is_other_kind |= has_own_adjustments(basket, order)
    deal = order.adjustments.deposit_deal  # its deposit may have made the order cash or COD
    methods = (order.payment_method, (deal and deal.deposit_method) or order.payment_method)
    is_other_kind |= "sender" in changed or basket.payment_method not in methods
    if is_other_kind or is_outdated(basket, order):
        return None
    values: dict[str, dict[str, Any]] = {
        "recipient": {"recipient_name": new.recipient_name, "recipient_phone": new.recipient_phone},
        "address": {
            "address": new.address,
            "location": new.location,
            "region_code": new.region_code,
            "postal_code": new.postal_code,
        },
        "time": {"scheduled_for": new.scheduled_for},
        "items": {"items": changes_between(order, basket)},
        "note": {"note": basket.note},
    }
    given = {name: value for part in changed for name, value in values.get(part, {}).items()}
    return CorrectionRequest(words=words, **given)


def _has_new_credit(order: Order, before: Order) -> bool:
    """Check for credit to grant. A higher limit alone keeps the day, which staff may have moved."""
    credit = order.adjustments.credit
    earlier = before.adjustments.credit
    deal = order.adjustments.deposit_deal
    is_same_day = credit and earlier and credit.pay_on == earlier.pay_on
    if deal and deal.rest_due_at is None:  # a new deposit was agreed
        return True
    return credit != earlier and not (is_same_day and before.due_at)


async def _await_payment(uow: UnitOfWork, order: Order, before: Order, *, at: datetime) -> None:
    """Give a new amount or way to pay the time that a new order would have."""
    if order.status.is_paid or not order.total.amount:
        return
    tenant = await uow.tenants.get(order.tenant_id)
    if (credit := order.adjustments.credit) and _has_new_credit(order, before):
        grant_credit(tenant, order, credit, at=at)
    if order.is_on_credit:
        await process_rest(uow, order, at=at)
    else:
        await renew_deadline(uow, order, before, at=at)
