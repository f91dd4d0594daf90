"""The lines, charges and recap of an order, until it is confirmed."""

import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from commerce_agent.domain.entities.orders.decisions import BlockableStep
from commerce_agent.domain.entities.orders.errors import (
    BadOrder,
    BadQuantity,
    LineAmbiguous,
    LineNotFound,
    OrderIncomplete,
    OrderNotOpen,
    OrderTooLarge,
    RecapOutdated,
)
from commerce_agent.domain.entities.orders.line import (
    OrderLine,
    PriceChange,
    canonical_line,
    new_line,
    price_changes,
    with_price,
)
from commerce_agent.domain.entities.orders.state import OrderState
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.events.order_events import OrderConfirmed, OrderLineSet, OrderRepriced
from commerce_agent.domain.services.catalogue.line_prices import NO_LOWER_PRICES, LowerPrices
from commerce_agent.domain.services.catalogue.option_choice import OptionRequest
from commerce_agent.domain.services.catalogue.price_sheets import PriceSheet, price_lines
from commerce_agent.domain.services.pricing import (
    NO_TERMS,
    Bill,
    ChargeKind,
    PriceTerms,
    discounts,
    price,
)
from commerce_agent.domain.value_objects.catalogue.options import ChosenOption
from commerce_agent.domain.value_objects.catalogue.units import MAX_STEPS, Pack
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.ids import LineId, ProductId, ReplyId, VariantId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.orders.open_line import OpenLine, still_open
from commerce_agent.domain.value_objects.orders.selling import Recap
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import MAX_AMOUNT, Adjustments, AppliedVoucher
from commerce_agent.domain.value_objects.text import line, optional_line
from shared.kernel import limits
from shared.kernel.errors import Detail
from shared.kernel.exact import Exact, exact, json_number
from shared.kernel.money import CurrencyMismatch, Price

MAX_LINES = 50
MAX_QUANTITY = limits.QUANTITY
"""Upper bound for a tenant's own limit on the whole units per line."""
MAX_LINE_STEPS = MAX_QUANTITY * MAX_STEPS
RECAP_TTL = timedelta(minutes=30)
"""Time during which a recap can be confirmed without being priced again."""


class Basket(OrderState):
    """The part of `Order` that fills, prices and confirms a draft."""

    open_lines: tuple[OpenLine, ...] = ()
    """What the customer has asked for and the basket lacks. The chat shows no recap meanwhile."""
    shown: Recap | None = None
    shown_at: datetime | None = None
    recap_due_since: datetime | None = None
    """When staff set a price or decided a deal, until a recap has told the customer."""

    @property
    def has_unique_amount(self) -> bool:
        return any(each.kind is ChargeKind.UNIQUE_AMOUNT for each in self.charges)

    @property
    def used_voucher(self) -> AppliedVoucher | None:
        """The order's voucher, if it takes anything off."""
        voucher = self.adjustments.voucher
        labels = (each.label for each in self.charges if each.amount.amount < 0)
        return voucher if voucher and voucher.code in labels else None

    @property
    def recap(self) -> Recap:
        """The hash of everything the customer would agree to by confirming now."""
        return Recap.of(self._canonical())

    @property
    def pack_contents(self) -> list[tuple[str, str, int | float]]:
        """The SKU of each ordered pack, with the SKU and the count that it holds."""
        packs = {(line.sku, line.pack) for line in self.lines if line.pack}
        return sorted((sku, pack.sku, json_number(pack.count)) for sku, pack in packs)

    @property
    def priced_packs(self) -> dict[VariantId, Pack]:
        """The content of each pack that the order has, or keeps a price for."""
        packs: dict[VariantId, Pack] = {}
        for sheet in reversed(self.terms.sheets):
            packs.update(sheet.packs)
        return packs | {line.variant_id: line.pack for line in self.lines if line.pack}

    def line(self, variant_id: VariantId | LineId) -> OrderLine:
        """Return the line with this id, or else the only line of this variant.

        Raises `LineNotFound`, `LineAmbiguous`.
        """
        found = [each for each in self.lines if each.id == variant_id] or [
            each for each in self.lines if each.variant_id == variant_id
        ]
        if not found:
            raise LineNotFound
        if len(found) > 1:
            raise LineAmbiguous(lines=[str(each.id) for each in found])
        return found[0]

    def units_of(self, variant_id: VariantId) -> Exact:
        """Return a variant's quantity over all its lines."""
        return sum(each.quantity for each in self.lines if each.variant_id == variant_id)

    def require_currency(self, *amounts: Price | None) -> None:
        """Raise `CurrencyMismatch` if an amount is not in the order's currency."""
        if any(each is not None and each.currency != self.currency for each in amounts):
            raise CurrencyMismatch(
                Detail("this order's currency is %(currency)s", currency=self.currency)
            )

    def add(
        self,
        product: Product,
        variant_id: VariantId,
        quantity: Exact,
        *,
        max_quantity: int,
        at: datetime,
        options: Sequence[OptionRequest] = (),
        note: str = "",
    ) -> OrderLine:
        """Add a quantity of a variant, increasing the line with the same options and note, if any.

        A line keeps its original price until `reprice`, so it never has two prices.

        Raises:
            OrderNotOpen: the order is not a draft.
            BadQuantity: the quantity is not positive, or the variant's lines would exceed
                ``max_quantity``.
            BadOrder, OrderTooLarge: it would exceed `MAX_LINES` or `MAX_AMOUNT`.
            CurrencyMismatch: the product is priced in another currency.
            And as `new_line` does.
        """
        self._require_open()
        added = new_line(product, variant_id, quantity, options=options, note=note)
        return self.add_line(added, max_quantity=max_quantity, at=at)

    def add_line(self, added: OrderLine, *, max_quantity: int, at: datetime) -> OrderLine:
        """Add a line, or its quantity to the line with the same id. Raises as `add` does."""
        self._require_open()
        _validate_quantity(added, max_quantity, others=self.units_of(added.variant_id))
        self.require_currency(added.unit_price)
        existing = next((each for each in self.lines if each.id == added.id), None)
        if existing is not None:
            units = existing.quantity + added.quantity
            return self.set_quantity(existing.id, units, max_quantity=max_quantity, at=at)
        if len(self.lines) >= MAX_LINES:
            raise BadOrder(Detail("an order has at most %(limit)s lines", limit=MAX_LINES))
        self._set_lines((*self.lines, added))
        self.open_lines = still_open(self.open_lines, added.product_id)
        self._record_units(added.variant_id, at)
        return added

    def set_quantity(
        self, variant_id: VariantId | LineId, quantity: Exact, *, max_quantity: int, at: datetime
    ) -> OrderLine:
        """Set the quantity of a line. Raises `OrderNotOpen`, `BadQuantity`, and as `line`."""
        self._require_open()
        existing = self.line(variant_id)
        others = self.units_of(existing.variant_id) - existing.quantity
        changed = replace(existing, quantity=exact(quantity))
        _validate_quantity(changed, max_quantity, others=others)
        if changed != existing:
            self._set_lines(changed if each is existing else each for each in self.lines)
            self._record_units(existing.variant_id, at)
        return changed

    def remove(self, variant_id: VariantId | LineId, *, at: datetime) -> None:
        """Remove a line. Raises `OrderNotOpen`, and as `line`."""
        self._require_open()
        existing = self.line(variant_id)
        self._set_lines(each for each in self.lines if each is not existing)
        self._record_units(existing.variant_id, at)

    def set_delivery(self, delivery: Delivery) -> None:
        """Set the delivery method and address. Raises `OrderNotOpen`."""
        self._require_open()
        before = self.delivery
        has_region = delivery != delivery.without_region()
        if before and delivery.address == before.address and not has_region:
            delivery = delivery.with_region_of(before)
        if delivery != before:
            if before is not None and _has_moved(before, delivery):
                self.adjustments = replace(self.adjustments, shipping_fee=None)
            self.delivery = delivery
            self._clear_recap()

    def set_note(self, note: str) -> None:
        """Set the customer's note to the shop. Raises `OrderNotOpen`, `BadText`."""
        self._require_open()
        cleaned = optional_line(note, field="note", max_length=limits.ORDER_NOTE)
        if cleaned != self.note:
            self.note = cleaned
            self._clear_recap()

    def set_open_lines(self, lines: Sequence[OpenLine]) -> None:
        """Replace the open lines. A new line of its goods closes one too. Raises `OrderNotOpen`."""
        self._require_open()
        self.open_lines = tuple(lines)
        if lines:
            self._clear_recap()

    def set_payment_method(self, method: PaymentMethod | None) -> None:
        """Set how the customer pays. Raises `OrderNotOpen`."""
        self._require_open()
        if method is not self.payment_method:
            self.payment_method = method
            self._clear_recap()

    def reprice(
        self,
        asked: Mapping[VariantId, Price],
        *,
        at: datetime,
        options: Mapping[LineId, tuple[ChosenOption, ...]] | None = None,
        lower: LowerPrices = NO_LOWER_PRICES,
        surcharges: Mapping[ProductId, tuple[ChosenOption, ...]] | None = None,
        packs: Mapping[VariantId, Pack] | None = None,
    ) -> tuple[PriceChange, ...]:
        """Update all lines to the variants' current prices and the surcharges in ``options``.

        The prices, the ``surcharges`` of all choices and the ``packs`` join the order's terms.

        Returns:
            The changes, with the old lines, so that the customer can be asked to confirm again.

        Raises:
            OrderNotOpen: the order is not a draft; confirmed prices are final.
            CurrencyMismatch: a price is in another currency.
        """
        self._require_open()
        self.require_currency(*asked.values())
        sheets = (
            PriceSheet(regular=asked, surcharges=surcharges or {}, lower=lower, packs=packs or {}),
        )
        chosen = (
            with_price(each, each.list_price, (options or {}).get(each.id, each.options))
            for each in self.lines
        )
        current = price_lines(tuple(chosen), sheets)
        changes = price_changes(self.lines, current)
        self._set_lines(current)
        self.terms = replace(self.terms, sheets=sheets)
        if changes:
            variant_ids = tuple(dict.fromkeys(each.line.variant_id for each in changes))
            self._record(OrderRepriced(**self._event_fields(at), variant_ids=variant_ids))
        return changes

    def follow_packaging(self, products: Mapping[ProductId, Product]) -> None:
        """Give each line its variant's present unit and pack. Raises `OrderNotOpen`."""
        self._require_open()

        def current(line: OrderLine) -> OrderLine:
            variant = products[line.product_id].variant(line.variant_id)
            return replace(line, unit=variant.unit, pack=variant.pack)

        self._set_lines(line if line.is_custom else current(line) for line in self.lines)

    def apply_prices(self, lower: LowerPrices) -> None:
        """Give each line the lowest price that it reaches now. Raises `OrderNotOpen`."""
        self._require_open()
        self._set_lines(lower.apply(self.lines))

    def price_from(self, sheets: tuple[PriceSheet, ...]) -> None:
        """Price the lines by these sheets, and keep them. Raises `OrderNotOpen`."""
        self._require_open()
        self._set_lines(price_lines(self.lines, sheets))
        self.terms = replace(self.terms, sheets=sheets)

    def adjust(self, adjustments: Adjustments) -> None:
        """Replace the voucher and what staff have set. Raises `OrderNotOpen`."""
        self._require_open()
        if adjustments != self.adjustments:
            self.adjustments = adjustments
            self._clear_recap()

    def bill(self, rule: ShippingRule, terms: PriceTerms = NO_TERMS) -> Bill:
        """Calculate the charges without changing the order.

        Raises:
            OrderIncomplete: it has no lines or no delivery method.
            BadShippingRule, LocationNeeded, TooFar: it cannot be delivered to that address.
        """
        if not self.lines:
            raise OrderIncomplete("the order is empty", missing="lines")
        if self.delivery is None:
            raise OrderIncomplete("the order has no delivery method", missing="delivery")
        return price(self.lines, self.delivery, rule, self.adjustments, terms)

    def show(self, rule: ShippingRule, *, at: datetime, terms: PriceTerms = NO_TERMS) -> Recap:
        """Calculate the charges and record the recap that the customer will be shown.

        The order keeps the terms. Raises `OrderNotOpen`, `OrderTooLarge`, `DealWaiting`, and as
        `bill` does.
        """
        self._require_open()
        bill = self.bill(rule, terms)
        self.require_not_blocked(BlockableStep.RECAP)
        assert self.delivery is not None
        self.take_bill(
            bill, replace(terms.under(rule, self.delivery, self.adjustments), ready=None)
        )
        self.ready = terms.ready
        return self.mark_shown(at=at)

    def mark_shown(self, *, at: datetime) -> Recap:
        """Record the present bill as the recap that the customer will be shown."""
        if self.shown != self.recap:
            self.approval_requested_at = None
        self.shown = self.recap
        self.shown_at = at
        self.asked_in = None
        return self.shown

    def take_bill(self, bill: Bill, terms: PriceTerms, *, limit: int = MAX_AMOUNT) -> None:
        """Take a bill's lines and charges, and the terms that gave it. Raises `OrderTooLarge`."""
        if max(bill.subtotal.amount, bill.total.amount) > limit:
            raise OrderTooLarge
        self.lines = bill.lines
        self.charges = bill.charges
        self.included_charges = bill.included
        self.deposit = bill.deposit
        self.terms = terms

    def record_recap_reply(self, reply_id: ReplyId, recap: Recap) -> None:
        """Record the reply that delivers the recap. An outdated recap is ignored."""
        if self.is_open and self.shown == recap:
            self.asked_in = reply_id
            self.recap_due_since = None

    def confirm(
        self,
        agreed: Recap,
        *,
        number: str,
        hold: timedelta,
        at: datetime,
        in_chat: bool = False,
        note: str = "",
        scheduled_for: datetime | None = None,
        placed_at: datetime | None = None,
    ) -> None:
        """Confirm the order against the recap that the customer agreed to.

        With ``in_chat``, the recap must have been sent in a reply: a regenerated recap that was
        never sent cannot be confirmed. ``note`` is text that came with the confirmation, such as a
        pick-up time, and is appended to the order's note. ``scheduled_for`` is the time that it
        names; the stored hash then covers it. ``placed_at`` is the time of an earlier sale.

        Raises:
            IllegalOrderTransition: the order is not a draft.
            RecapOutdated: the recap differs from the order or is older than `RECAP_TTL`.
        """
        self.take_yes(agreed, at=at, in_chat=in_chat, note=note, scheduled_for=scheduled_for)
        self._move_to(OrderStatus.CONFIRMED)
        self.open_lines = ()
        self.number = line(number, field="number", max_length=limits.ORDER_NUMBER)
        deadline = self.reservation_start(at) + hold
        self.expires_at = deadline if self.kind.rules.expires else None
        self.confirmed_at = placed_at or at
        self.is_silent |= not self.kind.rules.notifies
        self._record(
            OrderConfirmed(
                **self._event_fields(at),
                number=self.number,
                amount=self.total.amount,
                currency=self.currency,
                expires_at=deadline,
                payment_method=self.payment_method,
                at_counter=self.at_counter,
            )
        )

    def take_yes(
        self,
        agreed: Recap,
        *,
        at: datetime,
        in_chat: bool,
        note: str,
        scheduled_for: datetime | None,
    ) -> None:
        """Check that a yes is to the present recap, and add the note and time that came with it."""
        self._require_transition(OrderStatus.CONFIRMED)
        if self.shown is None or self.shown_at is None or agreed != self.shown:
            raise RecapOutdated
        if in_chat and (self.asked_in is None or self.open_lines):
            raise RecapOutdated
        if self.recap != agreed or at - self.shown_at > RECAP_TTL:
            raise RecapOutdated
        if scheduled_for is not None:
            self._add_agreed_time(scheduled_for)
        if note.lower() not in self.note.lower():
            notes = "; ".join(filter(None, (self.note, note)))
            self.note = optional_line(
                notes[: limits.ORDER_NOTE], field="note", max_length=limits.ORDER_NOTE
            )

    def _add_agreed_time(self, time: datetime) -> None:
        """Add the time that came with the yes. Raises `RecapOutdated` if the recap has another."""
        if self.delivery is None or self.delivery.scheduled_for not in (None, time):
            raise RecapOutdated
        self.delivery = replace(self.delivery, scheduled_for=time)
        self.shown = self.recap

    def _require_open(self) -> None:
        if not self.is_open:
            raise OrderNotOpen(status=self.status.value)

    def _record_units(self, variant_id: VariantId, at: datetime) -> None:
        units = self.units_of(variant_id)
        self._record(OrderLineSet(**self._event_fields(at), variant_id=variant_id, quantity=units))

    def _set_lines(self, lines: Iterable[OrderLine]) -> None:
        if (changed := tuple(lines)) != self.lines:
            if sum(each.amount.amount for each in changed) > max(MAX_AMOUNT, self.subtotal.amount):
                raise OrderTooLarge
            self.lines = changed
            self.terms = NO_TERMS
            self._clear_recap()

    def _clear_recap(self) -> None:
        """Clear the recap, and all charges but the discounts, which depend only on the lines."""
        self.charges = discounts(self.lines, self.adjustments)
        self.included_charges = ()
        self.deposit = 0
        self.ready = None
        self.shown = self.shown_at = self.asked_in = None
        self.approval_requested_at = None

    def _canonical(self) -> str:
        delivery = self.delivery
        credit = self.adjustments.credit
        return json.dumps(
            {
                "order": str(self.id),
                "currency": self.currency,
                "lines": sorted(map(canonical_line, self.lines)),
                **({"packs": self.pack_contents} if self.pack_contents else {}),
                **({"replaces": str(self.replaces)} if self.replaces else {}),
                "charges": [
                    [each.kind, each.label, each.amount.amount]
                    for each in (*self.charges, *self.included_charges)
                ],
                "total": self.total.amount,
                "delivery": delivery
                and [
                    delivery.method,
                    delivery.address,
                    delivery.location and [delivery.location.latitude, delivery.location.longitude],
                    *delivery.agreed_details(),
                ],
                "note": self.note,
                **({"payment": self.payment_method} if self.payment_method else {}),
                **({"deposit": self.deposit} if self.deposit else {}),
                **({"rest_on_delivery": True} if self.has_rest_deal else {}),
                **({"pay_on": credit.pay_on.isoformat()} if credit else {}),
                **({"ready": self.ready.day.isoformat()} if self.ready else {}),
            },
            ensure_ascii=False,
            separators=(",", ":"),
        )


def _has_moved(before: Delivery, after: Delivery) -> bool:
    """Check for a change in what a shipping fee from staff was set for."""
    old, new = ((each.method, each.address, each.location) for each in (before, after))
    return old != new or not after.region_code.startswith(before.region_code)


def _validate_quantity(line: OrderLine, max_quantity: int, *, others: Exact) -> None:
    """Check a quantity, with the ``others`` steps of the same variant, against the limit."""
    line.require_recordable(line.quantity)
    if not 0 < line.quantity <= min(max_quantity, MAX_QUANTITY) * line.unit.steps - others:
        raise BadQuantity(most=max_quantity)
