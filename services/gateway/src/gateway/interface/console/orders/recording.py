"""Recording money for one order or several. Money that does not fit leads to a question."""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from functools import partial
from typing import Annotated, Final, Literal
from urllib.parse import urlencode
from uuid import UUID

from fastapi import Form
from pydantic import Field
from starlette.responses import Response

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.queries.order_queries import OrderFilter, OrderOverviews
from commerce_agent.application.services.payments.booking import AlreadyPaid, ReceiptOptions
from commerce_agent.application.services.payments.payment_service import NothingToPay
from commerce_agent.application.services.payments.receipts import BadReceipt
from commerce_agent.domain.entities.order import Order, OrderNotFound
from commerce_agent.domain.entities.payments.proof import ProofStatus
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.entities.voucher import VoucherRefused
from commerce_agent.domain.services.optimistic_lock import VersionConflict
from commerce_agent.domain.services.payments.courier_payouts import is_likely_fee
from commerce_agent.domain.services.payments.debts import by_age, outstanding_of, reached_by
from commerce_agent.domain.services.payments.deposits import deposit_shares
from commerce_agent.domain.services.payments.near_amounts import settles_as_earlier, settles_in_full
from commerce_agent.domain.services.payments.receipt_shares import AmountTooHigh, AmountTooLow
from commerce_agent.domain.value_objects.bank_readings import UNKNOWN_TIME
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payments import ManualMethod
from gateway.crm.dependencies import Service
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.console.forms import FieldError, FormModel, Undo, done, parse_money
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

Mismatch = Literal["less", "more", "paid", "ended", "sold_out", "voucher"]
Answer = Literal["part", "fee", "waive", "change", "debts", "surplus", "unapplied", "honour"]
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

    answer: list[Answer] = []
    asked: str = ""
    """What the answers were given for. They do not count once the member changes that."""
    reason: str = Field(default="", max_length=limits.REASON)


class RecordForm(ReceiptFields, Answers):
    amount: str = Field(max_length=limits.AMOUNT)
    fee: str = Field(default="", max_length=limits.AMOUNT)
    note: str = Field(default="", max_length=limits.PAYMENT_NOTE)
    allow_overpayment: bool = False
    as_unapplied: bool = False
    line: UUID | None = None
    """The bank line that is being recorded, for the form of a courier's payout."""
    receipts: int | None = None
    """How many payments the first order had when the form was drawn: a double tap books once."""


class SharedForm(RecordForm):
    order: list[OrderId] = Field(default=[], max_length=_MAX_ORDERS)


@dataclass(frozen=True, slots=True, kw_only=True)
class _Entry:
    """The money that a member has entered, in minor units, and their answers about it."""

    currency: str
    amount: int
    fee: int
    due: int
    subject: str
    """Identifies these figures, as `Answers.asked` does."""
    answers: set[Answer]
    is_unapplied: bool
    is_near: bool
    """True if it pays the orders in full, although it may differ from what is due."""
    pays_in_turn: bool = False
    """The money pays one order after another, and what it does not reach stays due."""

    @property
    def missing(self) -> int:
        """Negative if more came than is due."""
        return self.due - self.amount - self.fee

    @property
    def settles_shortfall(self) -> bool:
        return bool(self.answers & {"fee", "waive"})

    @property
    def kept(self) -> Money:
        """The amount without the change that the customer got back."""
        if "change" not in self.answers:
            return Money(self.amount, self.currency)
        payable = max(self.due - self.fee, 0)
        return Money(min(self.amount, payable), self.currency)

    @property
    def total_fee(self) -> Money:
        """The entered fee, plus a shortfall that the member has called a fee."""
        shortfall = max(self.missing, 0) if "fee" in self.answers else 0
        return Money(self.fee + shortfall, self.currency)


@router.get("/{order_id:uuid}/record-payment")
async def record_dialog(
    view: CurrentView, order_id: OrderId, from_customer: bool = False
) -> Response:
    view.caller.require_may_collect(Right.TAKE_CASH)
    order = await view.order_queries.get(view.tenant_id, order_id)
    if order.awaits_payout and view.caller.may(Scope.PAYMENTS_RECORD) and not from_customer:
        return await PayoutPrefill(view).render_for(order)
    return await render_record_dialog(view, order)


async def render_record_dialog(
    view: View, order: Order, proposal: Proposal | None = None
) -> Response:
    """Render the form for an order's payment, filled in from a proposed one if that is given."""
    replacement = await view.order_overviews.find_replacement(order)
    return view.fragment(
        "console/orders/dialogs/record_payment.html",
        order=order,
        is_stray=not order.is_payable or replacement is not None,
        replacement=replacement,
        receipts=len(await receipts_of(view, order.id)),
        proposal=proposal,
        accounts=await account_names(view),
    )


@router.post("/{order_id:uuid}/record-payment")
async def record_payment(
    view: CurrentView, order_id: OrderId, form: Annotated[RecordForm, Form()]
) -> Response:
    view.caller.require_may_collect(Right.TAKE_CASH)
    order = await view.order_queries.get(view.tenant_id, order_id)
    return await record_receipt(view, form, [order])


@router.get("/shared-payment")
async def shared_dialog(
    view: CurrentView,
    order_overviews: Service[OrderOverviews],
    payout_dialog: PayoutDialog,
    customer: CustomerId | None = None,
) -> Response:
    """Offer a customer's unpaid orders, or else the form for a courier's payout."""
    view.require(Scope.PAYMENTS_RECORD)
    if customer is None:
        return await payout_dialog.render()
    unpaid = OrderFilter(statuses=[OrderStatus.CONFIRMED], customer_id=customer)
    page = await order_overviews.list(view.tenant_id, unpaid, limit=_MAX_ORDERS)
    return view.fragment(
        "console/orders/dialogs/shared_payment.html",
        rows=[row for row in reversed(page.data) if row.order.is_payable],
        has_more=page.next_cursor is not None,
        accounts=await account_names(view),
    )


@router.post("/shared-payment")
async def record_shared(
    view: CurrentView, form: Annotated[SharedForm, Form()], order_overviews: Service[OrderOverviews]
) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    return await record_receipt(view, form, await ticked_orders(view, order_overviews, form.order))


async def ticked_orders(
    view: View, overviews: OrderOverviews, order_ids: Sequence[OrderId]
) -> list[Order]:
    """Load the field ``order``'s orders, oldest first. Raises `FieldError`, `OrderNotFound`."""
    if not order_ids:
        raise FieldError("order", _("Choose at least one order."))
    found = await overviews.get_many(view.tenant_id, order_ids)
    if found.keys() != set(order_ids):
        raise OrderNotFound
    return by_age(overview.order for overview in found.values())


async def account_names(view: View) -> list[str]:
    settings = await view.payment_settings.get(view.tenant_id)
    return [each.name for each in settings.bank_accounts]


async def record_receipt(
    view: View,
    form: RecordForm,
    orders: Sequence[Order],
    *,
    record: Recorder | None = None,
    undo: Undo | None = None,
    paid_at: datetime | None = None,
    pays_in_turn: bool = False,
) -> Response:
    """Book a receipt, or ask what to do with its money. A given ``record`` knows the account.

    ``paid_at`` is the time of the money unless the member has chosen another day.
    """
    entry = _read_entry(form, orders)
    if "debts" in entry.answers:
        orders = [*orders, *await other_debts(view, orders)]
    if pays_in_turn or "debts" in entry.answers:
        entry, orders = _in_turn(entry, orders, form.method)
    if _needs_payments_scope(form.method, entry):
        view.require(Scope.PAYMENTS_RECORD)
    if record is None:
        await require_account(view, form)
        record = partial(view.manual_payments.record_many, view.tenant_id)
    if "waive" in entry.answers and not form.reason:
        raise FieldError("reason", _("Give a reason."))

    options = _receipt_options(view, form, entry, paid_at)
    claims = _claims(orders, entry)
    question = await _book(view, record, claims, form.method, entry.kept, options)
    if question is None:
        return done(_recorded_message(entry), undo=undo)

    if form.asked == entry.subject and not entry.answers:
        raise FieldError("answer", _("Choose one."))
    return await _ask(view, question, form, orders, entry)


async def other_debts(view: View, orders: Sequence[Order]) -> list[Order]:
    """Return the debts that a surplus on these orders can pay, if the member may see them.

    A debt with a waiting proof of another transfer is left out: any transfer would approve that.
    """
    if not view.caller.has_right(Right.MANAGE_ORDERS):
        return []
    debts = await view.debts.beside(orders)
    proofs = await view.payment_checks.of_order(view.tenant_id, orders[0].id)
    waiting = [row for row in proofs if row.proof.status is ProofStatus.WAITING]
    same_transfer = {order_id for row in waiting for order_id in row.also_sent_for}
    return [debt for debt in debts if debt.proof_at is None or debt.id in same_transfer]


def _read_entry(form: RecordForm, orders: Sequence[Order]) -> _Entry:
    first = orders[0]
    amount = parse_positive("amount", form.amount, first.currency)
    fee = parse_money("fee", form.fee or "0", first.currency).amount
    due = sum(order.outstanding.amount for order in orders)

    subject = f"{form.method} {amount} {fee} {due} {first.id} {len(orders)}"
    answers = set(form.answer if form.asked == subject else ())
    is_earlier = len(orders) == 1 and settles_as_earlier(first, amount + fee, form.method)
    return _Entry(
        currency=first.currency,
        amount=amount,
        fee=fee,
        due=due,
        subject=subject,
        answers=answers,
        is_unapplied=form.as_unapplied or "unapplied" in answers,
        is_near=is_earlier or settles_in_full(orders, amount + fee, form.method),
    )


def _in_turn(
    entry: _Entry, debts: Sequence[Order], method: ManualMethod
) -> tuple[_Entry, list[Order]]:
    """Measure an entry against all the debts, and return those that its money reaches."""
    paid = entry.amount + entry.fee
    reached = reached_by(paid, debts)
    due = outstanding_of(debts).amount
    if settles_in_full(reached, paid, method):
        due += paid - outstanding_of(reached).amount
    return replace(entry, due=due, is_near=False, pays_in_turn=True), reached


def _needs_payments_scope(method: ManualMethod, entry: _Entry) -> bool:
    """Check for more than a cashier may do: money not taken at the counter, or a lower bill."""
    lowers_bill = bool(entry.fee) or entry.settles_shortfall or "honour" in entry.answers
    return lowers_bill or not method.is_taken_at_counter


async def require_account(view: View, form: RecordForm) -> None:
    """Raise `FieldError` for a transfer that does not say which of several accounts got it."""
    is_transfer = form.method is ManualMethod.BANK_TRANSFER
    if is_transfer and not form.account and len(await account_names(view)) > 1:
        raise FieldError("paid_into", _("Choose the account that the money came into."))


def _receipt_options(
    view: View, form: RecordForm, entry: _Entry, paid_at: datetime | None
) -> ReceiptOptions:
    answers = entry.answers
    return ReceiptOptions(
        note=form.note,
        paid_at=form.moment(view, unless=paid_at or utc_now()) or paid_at,
        paid_into=form.account,
        fee=None if entry.is_unapplied else entry.total_fee,
        accept_near=not form.allow_overpayment,
        accept_earlier=not form.allow_overpayment,
        allow_partial=entry.pays_in_turn or bool(answers & {"part", "waive"}),
        waive_rest=form.reason if "waive" in answers else "",
        allow_overpayment=form.allow_overpayment or "surplus" in answers,
        as_unapplied=entry.is_unapplied,
        honour_voucher="honour" in answers,
        expected_receipts=form.receipts,
    )


def _claims(orders: Sequence[Order], entry: _Entry) -> Mapping[OrderId, Money | None]:
    """Return each order's share if the money pays deposits. Otherwise booking divides it."""
    may_be_deposits = not (entry.is_unapplied or entry.settles_shortfall or entry.is_near)
    shares = deposit_shares(orders, entry.amount + entry.fee) if may_be_deposits else None
    if shares and not entry.pays_in_turn:
        return shares
    return dict.fromkeys(order.id for order in orders)


def _recorded_message(entry: _Entry) -> str:
    if entry.is_unapplied:
        return _("Recorded. Refund it, or use it for another order.")
    if entry.missing > 0 and not (entry.is_near or entry.settles_shortfall):
        rest = money(Money(entry.missing, entry.currency))
        return _("Recorded. %(amount)s is still due.", amount=rest)
    return _("The payment is recorded.")


async def _ask(
    view: View, question: Mismatch, form: RecordForm, orders: Sequence[Order], entry: _Entry
) -> Response:
    receipts = None
    if form.receipts is None:
        receipts = len(await receipts_of(view, orders[0].id))

    debts = await other_debts(view, orders) if question == "more" else []
    return view.fragment(
        "console/orders/dialogs/_question.html",
        question=question,
        other_debts=outstanding_of(debts) if debts else None,
        orders=orders,
        is_cash=form.method is ManualMethod.CASH,
        due=Money(entry.due, entry.currency),
        difference=Money(abs(entry.missing), entry.currency),
        may_be_fee=is_likely_fee(entry.fee + entry.missing, entry.due),
        payout_url=_payout_url(form, orders, entry),
        subject=entry.subject,
        answers=entry.answers,
        reason=form.reason,
        receipts=receipts,
    )


def _payout_url(form: RecordForm, orders: Sequence[Order], entry: _Entry) -> str | None:
    """Return the address of the payout's form with these figures, if couriers have the money."""
    if not all(order.awaits_payout for order in orders):
        return None
    values = {
        "order": [order.id for order in orders],
        "amount": entry.amount,
        "day": form.paid_at,
        "line": form.line,
    }
    given = {name: value for name, value in values.items() if value}
    return f"/console/courier-payouts/new?{urlencode(given, doseq=True)}"


async def _book(
    view: View,
    record: Recorder,
    claims: Mapping[OrderId, Money | None],
    method: ManualMethod,
    amount: Money,
    options: ReceiptOptions,
) -> Mismatch | None:
    """Book the money, or return what the member must decide first."""
    try:
        await record(claims, method=method, amount=amount, actor=view.caller.name, **options)
    except (AmountTooLow, AmountTooHigh) as error:
        is_less = isinstance(error, AmountTooLow)
        if options["allow_partial" if is_less else "allow_overpayment"]:
            raise FieldError("amount", error_message(error)) from error
        return "less" if is_less else "more"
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
    except VersionConflict as error:
        message = _("This order has a new payment. Close this and look at it before you go on.")
        raise FieldError("", message) from error
    return None
