"""Recording money for one order or several. Money that does not fit leads to a question."""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from functools import partial
from typing import Annotated, Final, Literal
from urllib.parse import urlencode
from uuid import UUID

from fastapi import Form
from pydantic import Field
from starlette.responses import Response

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.queries.order_queries import OrderFilter
from commerce_agent.application.services.orders.receipts import NewReceipt
from commerce_agent.application.services.payments.booking import AlreadyPaid, ReceiptOptions
from commerce_agent.application.services.payments.payment_service import NothingToPay
from commerce_agent.application.services.payments.receipts import BadReceipt
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import OrderNotFound
from commerce_agent.domain.entities.payments.courier_payout import FeeUnclear
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.entities.voucher import VoucherRefused
from commerce_agent.domain.services.optimistic_lock import VersionConflict
from commerce_agent.domain.services.payments.debts import by_age, outstanding_of
from commerce_agent.domain.services.payments.differences import (
    Answer,
    MoneyDifference,
)
from commerce_agent.domain.services.payments.receipt_plan import ReceiptPlan
from commerce_agent.domain.services.payments.receipt_shares import AmountTooHigh, AmountTooLow
from commerce_agent.domain.value_objects.bank_readings import UNKNOWN_TIME
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.infrastructure.persistence.orders.queries import SqlOrderOverviews
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.console.forms import FieldError, FormModel, done, parse_money
from gateway.interface.console.orders.pages import receipts_of
from gateway.interface.console.orders.payout_dialog import PayoutDialog, PayoutPrefill
from gateway.interface.console.pricing.fields import parse_positive
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.formatting.values import money
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.clock import utc_now
from shared.kernel.money import Money

router = console_router("/console/orders", Scope.ORDERS_READ)

_MAX_ORDERS: Final = 100

Obstacle = Literal["paid", "ended", "sold_out", "voucher"]
"""Why an order cannot take money as it is."""
FormAnswer = Answer | Literal["unapplied", "honour"]
Recorder = Callable[..., Awaitable[object]]
"""Takes the arguments of `ManualPaymentService.record_many` after the tenant."""


class DatedForm(FormModel):
    """A form with the day on which money moved."""

    paid_at: date | None = None

    def moment(self, view: View, *, unless: datetime) -> datetime | None:
        """Return a time on the chosen day; ``None`` if that is the day of ``unless``."""
        if self.paid_at is None or self.paid_at == unless.astimezone(view.zone).date():
            return None
        if self.paid_at == utc_now().astimezone(view.zone).date():
            return utc_now()
        return datetime.combine(self.paid_at, UNKNOWN_TIME, view.zone)


class ReceiptFields(DatedForm):
    method: ManualMethod
    paid_into: str = Field(default="", max_length=limits.NAME)

    @property
    def account(self) -> str | None:
        """The form also sends its hidden account field for cash and QRIS."""
        return self.paid_into or None if self.method is ManualMethod.BANK_TRANSFER else None


class Answers(FormModel):
    """The fields of ``_question.html``."""

    answer: list[FormAnswer] = []
    asked: str = ""
    """What the answers were given for. They do not count once the member changes that."""


class RecordForm(ReceiptFields, Answers):
    amount: str = Field(max_length=limits.AMOUNT)
    fee: str = Field(default="", max_length=limits.AMOUNT)
    note: str = Field(default="", max_length=limits.PAYMENT_NOTE)
    as_unapplied: bool = False
    line: UUID | None = None
    """The bank line that is being recorded, for the form of a courier's payout."""
    receipts: int | None = None
    """How many payments the first order had when the form was drawn: a double tap books once."""


class SharedForm(RecordForm):
    order: list[OrderId] = Field(default=[], max_length=_MAX_ORDERS)


@dataclass(frozen=True, slots=True, kw_only=True)
class _Entry:
    """The money that a member has entered, and their answers about it."""

    amount: Money
    fee: Money
    plan: ReceiptPlan
    subject: str
    """Identifies these figures, as `Answers.asked` does."""
    answers: set[FormAnswer]
    is_unapplied: bool

    @property
    def answer(self) -> Answer | None:
        """The answer that books the difference. An answer that is not on offer does not count."""
        offered = self.plan.difference.answers if self.plan.difference else []
        return next((answer for answer in offered if answer in self.answers), None)

    @property
    def claims(self) -> Mapping[OrderId, Money | None]:
        if self.is_unapplied:
            return dict.fromkeys(order.id for order in self.plan.orders)
        return self.plan.claims(self.answer)

    @property
    def rest(self) -> Money:
        """What the customer still owes afterwards."""
        plan = self.plan
        settled = plan.came if plan.is_part(self.answer) else outstanding_of(plan.orders)
        return Money(plan.owed.amount - settled.amount, settled.currency)


@dataclass(frozen=True, slots=True, kw_only=True)
class _Question:
    """What ``_question.html`` shows: an obstacle, or else a difference."""

    obstacle: Obstacle | None
    difference: MoneyDifference | None
    subject: str
    answers: set[FormAnswer]
    receipts: int | None
    payout_url: str | None


@router.get("/{order_id:uuid}/record-payment")
async def record_dialog(
    view: CurrentView, order_id: OrderId, from_customer: bool = False
) -> Response:
    view.caller.require_may_collect(Right.TAKE_CASH)
    order = await view.services.order_queries.get(view.tenant_id, order_id)
    if order.awaits_payout and view.caller.may(Scope.PAYMENTS_RECORD) and not from_customer:
        return await PayoutPrefill(view).render_for(order)
    return await render_record_dialog(view, order)


async def render_record_dialog(
    view: View, order: Order, proposal: Proposal | None = None
) -> Response:
    """Render the form for an order's payment, filled in from a proposed one if that is given."""
    replacement = await view.services.order_overviews.find_replacement(order)
    overview = await view.services.order_overviews.get(view.tenant_id, order.id)
    return view.fragment(
        "console/orders/dialogs/record_payment.html",
        order=overview.to_pay,
        is_stray=not order.is_payable or replacement is not None,
        replacement=replacement,
        overview=overview,
        receipts=len(await receipts_of(view, order.id)),
        proposal=proposal,
        accounts=await account_names(view),
    )


@router.post("/{order_id:uuid}/record-payment")
async def record_payment(
    view: CurrentView, order_id: OrderId, form: Annotated[RecordForm, Form()]
) -> Response:
    view.caller.require_may_collect(Right.TAKE_CASH)
    order = await view.services.order_queries.get(view.tenant_id, order_id)
    return await record_receipt(view, form, [order])


@router.get("/shared-payment")
async def shared_dialog(
    view: CurrentView, payout_dialog: PayoutDialog, customer: CustomerId | None = None
) -> Response:
    """Offer a customer's unpaid orders, or else the form for a courier's payout."""
    view.require(Scope.PAYMENTS_RECORD)
    if customer is None:
        return await payout_dialog.render()
    unpaid = OrderFilter(statuses=[OrderStatus.CONFIRMED], customer_id=customer)
    page = await view.services.order_overviews.list(view.tenant_id, unpaid, limit=_MAX_ORDERS)
    return view.fragment(
        "console/orders/dialogs/shared_payment.html",
        rows=[row for row in reversed(page.data) if row.order.is_payable],
        has_more=page.next_cursor is not None,
        accounts=await account_names(view),
    )


@router.post("/shared-payment")
async def record_shared(view: CurrentView, form: Annotated[SharedForm, Form()]) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    return await record_receipt(
        view, form, await ticked_orders(view, view.services.order_overviews, form.order)
    )


async def ticked_orders(
    view: View, overviews: SqlOrderOverviews, order_ids: Sequence[OrderId]
) -> list[Order]:
    """Load the field ``order``'s orders, oldest first. Raises `FieldError`, `OrderNotFound`."""
    if not order_ids:
        raise FieldError("order", _("Choose at least one order."))
    found = await overviews.get_many(view.tenant_id, order_ids)
    if found.keys() != set(order_ids):
        raise OrderNotFound
    return by_age(overview.order for overview in found.values())


async def account_names(view: View) -> list[str]:
    settings = await view.services.payment_settings.get(view.tenant_id)
    return [each.name for each in settings.bank_accounts]


async def record_receipt(
    view: View,
    form: RecordForm,
    orders: Sequence[Order],
    *,
    record: Recorder | None = None,
    paid_at: datetime | None = None,
    pays_in_turn: bool = False,
    go_to: str | None = None,
) -> Response:
    """Book a receipt, or ask what to do with its money.

    The caller of a given ``record`` has checked the member's rights. ``paid_at`` is the time of the
    money unless the member has chosen another day.
    """
    entry = await _read_entry(view, form, orders, pays_in_turn=pays_in_turn)
    if entry.fee.amount or "honour" in entry.answers:
        view.require(Scope.PAYMENTS_RECORD)
    if record is None:
        require_may_record(view, form.method)
        record = partial(view.services.manual_payments.record_many, view.tenant_id)

    options = _receipt_options(view, form, entry, paid_at)
    options["is_for_debts"] = pays_in_turn
    try:
        obstacle = await _book(view, record, entry, options)
    except (AmountTooLow, AmountTooHigh) as error:
        if entry.plan.difference is None or entry.answer:
            raise FieldError("amount", error_message(error)) from error
        obstacle = None
    else:
        if obstacle is None:
            return done(_recorded_message(entry), go_to=go_to)

    if form.asked == entry.subject and not entry.answers:
        raise FieldError("answer", _("Choose one."))
    question = await _question(view, form, entry, obstacle)
    return view.fragment("console/orders/dialogs/_question.html", question=question)


async def first_question(
    view: View, form: RecordForm, orders: Sequence[Order], *, pays_in_turn: bool
) -> _Question | None:
    """Return the question about a difference that is known before the form is sent."""
    if not (orders and all(order.is_payable for order in orders)):
        return None
    entry = await _read_entry(view, form, orders, pays_in_turn=pays_in_turn)
    return await _question(view, form, entry, None) if entry.plan.difference else None


async def _read_entry(
    view: View,
    form: RecordForm,
    orders: Sequence[Order],
    *,
    pays_in_turn: bool,
) -> _Entry:
    first = orders[0]
    amount = parse_positive("amount", form.amount, first.currency)
    fee = parse_money("fee", form.fee or "0", first.currency)
    new = NewReceipt(
        orders=orders,
        method=form.method,
        amount=Money(amount, first.currency),
        in_turn=pays_in_turn,
        may_lower_bill=view.caller.may(Scope.PAYMENTS_RECORD),
        may_pay_other_debts=view.caller.has_right(Right.MANAGE_ORDERS),
    )
    plan = await view.services.receipts.plan(new, fee=fee)
    due = plan.owed.amount
    subject = f"{form.method} {amount} {fee.amount} {due} {first.id} {len(plan.open_orders)}"
    answers = set(form.answer if form.asked == subject else ())

    if Answer.DEBTS in answers:
        plan = await view.services.receipts.plan(new, fee=fee, pays_other_debts=True)
    return _Entry(
        amount=new.amount,
        fee=fee,
        plan=plan,
        subject=subject,
        answers=answers,
        is_unapplied=form.as_unapplied or "unapplied" in answers,
    )


def require_may_record(view: View, method: ManualMethod) -> None:
    """Check that the member may book money that came this way. Raises `ScopeMissing`."""
    if not method.is_taken_at_counter:
        view.require(Scope.PAYMENTS_RECORD)


def _receipt_options(
    view: View, form: RecordForm, entry: _Entry, paid_at: datetime | None
) -> ReceiptOptions:
    return ReceiptOptions(
        note=form.note,
        paid_at=form.moment(view, unless=paid_at or utc_now()) or paid_at,
        paid_into=form.account,
        fee=None if entry.is_unapplied else entry.fee,
        answer=entry.answer,
        held={} if entry.is_unapplied else entry.plan.held,
        accept_near=True,
        allow_partial=entry.plan.is_part(entry.answer),
        as_unapplied=entry.is_unapplied,
        honour_voucher="honour" in entry.answers,
        expected_receipts=form.receipts,
    )


def _recorded_message(entry: _Entry) -> str:
    if entry.is_unapplied:
        return _("Recorded. Refund it, or use it for another order.")
    if entry.rest.amount:
        return _("Recorded. %(amount)s is still due.", amount=money(entry.rest))
    return _("The payment is recorded.")


async def _question(
    view: View, form: RecordForm, entry: _Entry, obstacle: Obstacle | None
) -> _Question:
    receipts = None
    if form.receipts is None:
        receipts = len(await receipts_of(view, entry.plan.orders[0].id))

    is_short = entry.plan.came.amount < entry.plan.owed.amount
    may_be_payout = is_short and view.caller.may(Scope.PAYMENTS_RECORD)
    return _Question(
        obstacle=obstacle,
        difference=None if obstacle else entry.plan.difference,
        subject=entry.subject,
        answers=entry.answers,
        receipts=receipts,
        payout_url=_payout_url(form, entry) if may_be_payout else None,
    )


def _payout_url(form: RecordForm, entry: _Entry) -> str | None:
    """Return the address of the payout's form with these figures, if couriers have the money."""
    if not all(order.awaits_payout for order in entry.plan.orders):
        return None
    values = {
        "order": [order.id for order in entry.plan.orders],
        "amount": entry.amount.amount,
        "day": form.paid_at,
        "line": form.line,
    }
    given = {name: value for name, value in values.items() if value}
    return f"/console/courier-payouts/new?{urlencode(given, doseq=True)}"


async def _book(
    view: View, record: Recorder, entry: _Entry, options: ReceiptOptions
) -> Obstacle | None:
    """Book the money, or return why its order cannot take it.

    Raises `AmountTooLow` or `AmountTooHigh` for a difference that has no answer yet.
    """
    claims = entry.claims
    try:
        await record(
            claims, method=entry.plan.method, amount=entry.amount, actor=view.caller.name, **options
        )
    except (AlreadyPaid, NothingToPay, OutOfStock, VoucherRefused) as error:
        if len(claims) > 1:
            message = _(
                "Order %(number)s no longer waits for payment. Nothing was recorded.",
                number=error.data.get("number", ""),
            )
            raise FieldError("order", message) from error
        if options["as_unapplied"]:
            raise
        if isinstance(error, VoucherRefused):
            return "voucher"
        if isinstance(error, OutOfStock):
            return "sold_out"
        return "paid" if isinstance(error, AlreadyPaid) else "ended"
    except BadReceipt as error:
        raise FieldError(str(error.data["field"]), error_message(error)) from error
    except FeeUnclear as error:
        message = _("This fee may include the shipping. Record the money as a courier's payout.")
        raise FieldError("fee", message) from error
    except VersionConflict as error:
        message = _("This order has a new payment. Close this and look at it before you go on.")
        raise FieldError("", message) from error
    return None
