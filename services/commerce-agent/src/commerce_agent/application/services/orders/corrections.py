"""Correcting a placed order in place, with the effects on its stock and its money."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from commerce_agent.application.queries.product_queries import ProductRow
from commerce_agent.application.services.deadlines.timers import schedule_expiry
from commerce_agent.application.services.delivery.service import DeliveryService
from commerce_agent.application.services.delivery.terms import ShippingQuoteNeeded
from commerce_agent.application.services.orders.correction_pricing import (
    NO_CHOICE,
    ShippingChoice,
    corrected_order,
    keep_total,
    quote_from,
    unpriced_parcel,
)
from commerce_agent.application.services.orders.correction_requests import resolve_request_ticket
from commerce_agent.application.services.orders.shortages import (
    Shortage,
    find_shortages,
    require_not_sold_out,
)
from commerce_agent.application.services.orders.steps import note_correction
from commerce_agent.application.services.payments.applications import (
    carry_receipts,
    complete_sale,
    take_off,
)
from commerce_agent.application.services.payments.escalations import (
    leave_unapplied,
    resolve_overdue,
    resolve_unapplied,
)
from commerce_agent.application.services.payments.methods import is_amount_taken
from commerce_agent.application.services.payments.rest import process_rest
from commerce_agent.application.services.pricing.order_terms import terms_of
from commerce_agent.application.services.vouchers import retake_voucher_use
from commerce_agent.application.tasks import check_task, correction_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.decisions import BlockableStep
from commerce_agent.domain.entities.orders.errors import NoRequestWaiting, RecapOutdated
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.catalogue.line_prices import Quantities
from commerce_agent.domain.services.catalogue.price_sheets import offer_on
from commerce_agent.domain.services.catalogue.stock_use import content_of, stock_used
from commerce_agent.domain.services.delivery.couriers import ShippingOffer
from commerce_agent.domain.services.delivery.limits import Warnings
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.services.orders.changes import is_changeable
from commerce_agent.domain.services.orders.corrections import (
    NothingToCorrect,
    OrderNotCorrectable,
    changed_parts,
    changed_values,
    is_asked_anew,
    lapsed_discount,
    require_cod_allowed,
    require_correctable,
    require_repriceable,
)
from commerce_agent.domain.services.orders.weighing import KeepOffer, find_keep_offer
from commerce_agent.domain.services.payments.deadlines import reservation_time, time_until_pick_up
from commerce_agent.domain.services.refund_shares import refit_refunds
from commerce_agent.domain.value_objects.catalogue.prices import Offer, offer
from commerce_agent.domain.value_objects.delivery import ShippingQuote
from commerce_agent.domain.value_objects.ids import OrderId, VariantId
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest
from commerce_agent.domain.value_objects.payments import PaymentStatus
from commerce_agent.domain.value_objects.pricing import Refunds
from shared.kernel.errors import Detail, Invalid
from shared.kernel.ids import TenantId
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class Correction:
    """A correction as staff make it."""

    request: CorrectionRequest | None = None
    """``None`` takes the customer's waiting request as it is."""
    answers_request: bool = False
    """The customer's waiting request counts as approved, although staff made their own."""
    shipping: ShippingChoice = NO_CHOICE
    actor: str
    expected_total: int | None = None
    expected_version: int | None = None
    notify: bool | None = None
    allows_exceptions: bool = False
    """Lead times and the delivery area give warnings instead of errors."""
    corrects_stock: bool = False
    """Staff were warned of a `Shortage`, and have the goods. A count that is too low is raised."""
    keeps_total: bool | None = False
    """Take the `KeepOffer`, if there is one. ``None`` leaves that to the offer's default."""

    def takes(self, offer: KeepOffer) -> bool:
        return offer.is_default if self.keeps_total is None else self.keeps_total

    def start_warnings(self) -> Warnings | None:
        return [] if self.allows_exceptions else None


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectedOrder:
    order: Order
    before: Order
    changed: tuple[str, ...]
    """As `changed_parts` names them."""
    surplus: Money
    """The money that became unapplied."""
    offer: ShippingOffer | None = None
    """The couriers' rates, if they were asked."""
    warnings: Sequence[Invalid] = ()
    shortages: Sequence[Shortage] = ()
    keep_offer: KeepOffer | None = None

    @property
    def keepable_total(self) -> Money | None:
        return self.keep_offer.total if self.keep_offer else None

    @property
    def is_total_kept(self) -> bool:
        return self.order.total == self.keepable_total

    @property
    def previous_total(self) -> Money:
        return self.before.total

    @property
    def lapsed(self) -> Money:
        return lapsed_discount(self.before, self.order)


@dataclass(frozen=True, slots=True)
class CorrectionService:
    uow: UnitOfWorkFactory
    shipping: DeliveryService

    async def correct(
        self, tenant_id: TenantId, order_id: OrderId, wanted: Correction, *, is_trial: bool = False
    ) -> CorrectedOrder:
        """Correct the order and send the customer its summary. Changing nothing does nothing.

        A trial does every check, and stores nothing.

        Raises:
            OrderNotFound, OrderNotCorrectable, NoRequestWaiting, NothingToCorrect, OutOfStock.
            PaymentMethodUnavailable: the method does not fit the corrected order.
            VersionConflict, RecapOutdated: the order or its new total is not the expected one.
            And as `corrected_order` and `DeliveryService.offer` do.
        """
        try:
            return await self._correct(tenant_id, order_id, wanted, None, is_trial)
        except ShippingQuoteNeeded:  # couriers are asked outside the transaction
            async with self.uow(tenant_id) as uow:
                order = await uow.orders.get(order_id)
                request = _request_for(order, wanted)
                parcel = await unpriced_parcel(uow, order, request)
        order = replace(order, payment_method=request.payment_method or order.payment_method)
        rates = await self.shipping.offer_for(parcel, warnings=wanted.start_warnings())
        rates, quote = quote_from(rates, order, wanted.shipping)
        corrected = await self._correct(tenant_id, order_id, wanted, quote, is_trial)
        return replace(corrected, offer=rates)

    async def offers(self, order: Order, rows: Sequence[ProductRow]) -> dict[VariantId, Offer]:
        """Price one more unit of each variant: on the order's terms, or else on today's."""
        variants = [(row.id, variant) for row in rows for variant in row.variants]
        async with self.uow(order.tenant_id) as uow:
            terms = await terms_of(uow, order)
            variant_ids = [variant.id for _, variant in variants]
            customer = await uow.price_lists.prices_for(order.customer_id, variant_ids)

        ordered = Quantities.of(order.lines)
        offers = {}
        for product_id, variant in variants:
            units = ordered.steps(product_id, variant.unit) + variant.unit.steps
            kept = offer_on(terms.sheets, variant.id, units)
            offers[variant.id] = kept or offer(variant, customer, units)
        return offers

    async def _correct(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        wanted: Correction,
        quote: ShippingQuote | None,
        is_trial: bool,
    ) -> CorrectedOrder:
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            at = await uow.now()
            expect_version(order.version, wanted.expected_version)
            before = replace(order)
            request = _request_for(order, wanted)
            warnings = wanted.start_warnings()
            after = await corrected_order(
                uow, order, request, wanted.shipping, quote, at=at, warnings=warnings
            )
            usable = await _usable_receipts(uow, order)
            unapplied = sum(receipt.balance.unapplied for receipt in usable)
            keep_offer = find_keep_offer(order, after, unapplied=unapplied)
            if keep_offer and wanted.takes(keep_offer):
                keep_total(order, after, keep_offer.kept)
            changed = changed_parts(order, after)
            surplus = 0
            if wanted.expected_total not in (None, after.total.amount):
                raise RecapOutdated("A price or fee has changed. Check the new total.")

            shortages = await find_shortages(uow, after, had=order)
            if wanted.corrects_stock:
                _require_on_sale(shortages)
            elif shortages:
                await require_not_sold_out(uow, after, had=order)
            if changed:
                await _require_free(uow, order, after, changed)
                await note_correction(uow, order, total=after.total)
                surplus = await _apply(uow, order, after, changed, wanted, at=at)
            if "payment_method" in changed:
                await renew_deadline(uow, order, before, at=at)
            is_answer = wanted.request is None or wanted.answers_request
            if is_answer:
                order.approve_request()
                await resolve_request_ticket(uow, order, actor=wanted.actor, at=at)
            money = Money(surplus, order.currency)
            if order.notifies(wanted.notify) and (changed or is_answer):
                lapsed = lapsed_discount(before, order)
                await uow.tx.enqueue(correction_task(order.id, money, lapsed))
            if not is_trial:
                await uow.commit()
        return CorrectedOrder(
            order=order,
            before=before,
            changed=changed,
            surplus=money,
            warnings=warnings or (),
            shortages=shortages,
            keep_offer=keep_offer,
        )


async def restore_order(uow: UnitOfWork, order: Order, earlier: Order, *, actor: str) -> None:
    """Correct a locked order to an earlier copy of itself. Raises as a correction does."""
    if changed := _changed_with_terms(order, earlier):
        # A waiting proof stops no undo, or a wrong total could not be taken back.
        await _require_free(uow, replace(order, proof_at=None), earlier, changed)
        before = replace(order)
        at = await uow.now()
        await _apply(uow, order, earlier, changed, Correction(actor=actor), at=at)
        if "payment_method" in changed:
            await renew_deadline(uow, order, before, at=at)


async def correct_to(
    uow: UnitOfWork, order: Order, after: Order, *, actor: str, corrects_stock: bool = False
) -> CorrectedOrder:
    """Correct a locked order to a priced copy that its customer has agreed to. She is sent nothing.

    Raises `OrderNotCorrectable`, `OutOfStock`, `PaymentMethodUnavailable`.
    """
    before = replace(order)
    changed = _changed_with_terms(order, after)
    surplus = 0
    if changed:
        if not corrects_stock:
            await require_not_sold_out(uow, after, had=order)
        # She knows what her proof was for, and staff still book the amount that came.
        await _require_free(uow, replace(order, proof_at=None), after, changed)
        if uow.activity.is_noting:  # staff or a program make or approve it, and can undo that
            await note_correction(uow, order, total=after.total)
        else:  # undoing an earlier correction of staff's would undo hers too
            await uow.orders.drop_versions(order.id)
        wanted = Correction(actor=actor, corrects_stock=corrects_stock)
        surplus = await _apply(uow, order, after, changed, wanted, at=await uow.now())
    money = Money(surplus, order.currency)
    return CorrectedOrder(order=order, before=before, changed=changed, surplus=money)


async def renew_deadline(uow: UnitOfWork, order: Order, before: Order, *, at: datetime) -> None:
    """Give a corrected order's new amount or way to pay the time that a new order would have."""
    if order.is_on_credit or order.expires_at is None:
        return
    tenant = await uow.tenants.get(order.tenant_id)
    deadline = at + time_until_pick_up(tenant, order, at, None)
    if is_asked_anew(order, before):
        deadline = max(deadline, order.reservation_start(at) + reservation_time(tenant, order, at))
    if order.payment_method is not before.payment_method or deadline > order.expires_at:
        order.hold_until(deadline, at=at)
        await schedule_expiry(uow, tenant, order, deadline=deadline)


def _changed_with_terms(order: Order, after: Order) -> tuple[str, ...]:
    """Do as `changed_parts`, and add ``terms`` for a new agreement, or a new total alone."""
    changed = changed_parts(order, after)
    is_repriced = not changed and after.total != order.total
    if is_repriced or _agreements(after) != _agreements(order):
        return (*changed, "terms")
    return changed


def _agreements(order: Order) -> tuple[object, ...]:
    """Return the voucher and what a deal sets. A discount's limits follow the basket."""
    given = order.adjustments
    discount = given.discount and replace(given.discount.discount, min_spend=0, max_discount=None)
    return order.used_voucher, discount, given.credit, given.deposit, given.deposit_deal


def _request_for(order: Order, wanted: Correction) -> CorrectionRequest:
    require_correctable(order)
    if wanted.request is not None:
        return wanted.request
    if order.waiting_request is None:
        raise NoRequestWaiting
    order.require_not_blocked(BlockableStep.CHANGE)
    if not order.waiting_request.names_a_change:
        raise NothingToCorrect("The request has only the customer's words. Enter the change.")
    return order.waiting_request


async def _require_free(
    uow: UnitOfWork, order: Order, after: Order, changed: Sequence[str]
) -> None:
    """Raise `OrderNotCorrectable` if a booking or money under way relies on what would change."""
    has_new_total = after.total != order.total
    has_other_goods = Quantities.of(after.lines) != Quantities.of(order.lines)
    on_label = {"recipient", "address", "shipping", "payment_method"}
    is_other_parcel = has_other_goods or on_label & set(changed)
    if (has_new_total or is_other_parcel) and await uow.shipments.find_live(order.id):
        raise OrderNotCorrectable(
            "A courier is booked for this order. Cancel the booking first.", reason="booked"
        )
    if (after.lines, after.charges) == (order.lines, order.charges):
        return
    for receipt in await uow.payments.receipts_of(order.id):
        is_unsettled = receipt.refund_due or receipt.status is PaymentStatus.DISPUTED
        if is_unsettled and order.id in receipt.applied:
            raise OrderNotCorrectable(
                "A refund or a dispute is under way. Wait until it ends.", reason="money_moving"
            )
    if not has_new_total:
        return
    require_repriceable(order, after)
    if is_changeable(order) and await is_amount_taken(uow, after):  # as an undo's earlier total
        raise OrderNotCorrectable(
            "Another order waits for a transfer of the new total.", reason="amount_taken"
        )


def _require_on_sale(shortages: Sequence[Shortage]) -> None:
    """Refuse to raise a count that is off sale: its goods may have moved to a replacement."""
    for shortage in shortages:
        if not shortage.is_on_sale:
            text = Detail(
                "%(name)s is no longer on sale. For more of it, add a variant that is on sale.",
                name=shortage.name,
            )
            raise OrderNotCorrectable(text, reason="off_sale")


async def _apply(
    uow: UnitOfWork,
    order: Order,
    after: Order,
    changed: Sequence[str],
    wanted: Correction,
    *,
    at: datetime,
) -> int:
    """Make the order like ``after``, and return the money that it no longer needs."""
    actor = wanted.actor
    before = replace(order)
    tenant = await uow.tenants.get(order.tenant_id)
    await uow.stock.lock(order, after)
    require_cod_allowed(order, after, tenant.payment_settings)
    term = tenant.payment_settings.deposits.term
    surplus = order.correct(
        after,
        changed=tuple(changed),
        actor=actor,
        at=at,
        term=term,
        changes=changed_values(order, after),
    )
    if (order.lines, order.charges) != (before.lines, before.charges):
        refit_refunds(order)
    await _move_stock(uow, before, order, corrects_stock=wanted.corrects_stock)
    if order.used_voucher and not before.used_voucher:
        await retake_voucher_use(uow, order, honour=True)
    for receipt, _ in await take_off(uow, order, surplus, actor=actor, at=at):
        await leave_unapplied(uow, order, receipt)
    if is_asked_anew(order, before):
        for link in await uow.payments.of_order(order.id):
            if link.status.is_open:  # it asks for the old amount, or in the old way
                link.close(at=at)
                await uow.tx.enqueue(check_task(link.id))
    if order.due_at != before.due_at:
        await resolve_overdue(uow, before, at=at)
    if order.is_part_paid and not order.outstanding.amount:
        await complete_sale(uow, order, at=at)
    elif order.expires_at and order.reservation_start(at) > before.reservation_start(at):
        order.hold_until(order.reservation_start(at) + reservation_time(tenant, order, at), at=at)
    if order.is_part_paid and order.total.amount > before.total.amount:
        await _use_surplus(uow, order, actor=actor, at=at)
    await process_rest(uow, order, at=at)
    return surplus


async def _usable_receipts(uow: UnitOfWork, order: Order) -> list[Payment]:
    """Return the order's receipts whose unapplied money can pay it."""
    return [
        receipt
        for receipt in await uow.payments.receipts_of(order.id)
        if receipt.balance.currency == order.currency
        and not (receipt.refund_due or receipt.status is PaymentStatus.DISPUTED)
    ]


async def _use_surplus(uow: UnitOfWork, order: Order, *, actor: str, at: datetime) -> None:
    """Pay a dearer order with the unapplied money of its own receipts."""
    held = []
    due = order.outstanding.amount
    for receipt in await _usable_receipts(uow, order):
        amount = receipt.balance.unapplied
        if receipt.is_kept:
            amount = min(amount, due)  # or else its rest would get a ticket
        held.append((receipt, amount))
        due = max(due - amount, 0)

    await carry_receipts(uow, held, order, actor=actor, at=at)
    for receipt in (each for each, amount in held if amount):
        await resolve_unapplied(uow, receipt, at=at)


async def _move_stock(
    uow: UnitOfWork, before: Order, after: Order, *, corrects_stock: bool
) -> None:
    """Give back and take again the stock whose use changed, or all if the order is unsold now."""
    old = stock_used(before.lines)
    new = stock_used(after.lines)
    moves_all = before.holds_stock != after.holds_stock
    moved = {sku for sku in old | new if moves_all or old[sku] != new[sku]}

    def part(order: Order) -> Order:
        remaining = order.refunds.remaining(order.lines)
        lines = (line for line in remaining if content_of(line).sku in moved)
        return replace(order, lines=tuple(lines), refunds=Refunds())

    await (uow.stock.release if before.holds_stock else uow.stock.put_back)(part(before))
    await uow.stock.reserve(part(after), had=before, corrects_stock=corrects_stock)
    if not after.holds_stock:
        await uow.stock.consume(part(after))
