"""The payments page, refunds, and the actions that a money ticket offers."""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from typing import Annotated, Any, Final, Literal

from fastapi import Form
from pydantic import Field
from starlette.responses import HTMLResponse, Response

from commerce_agent.application.ports.payments.gateway import AccountRefused, ProviderRefused
from commerce_agent.application.queries.order_queries import OrderFilter
from commerce_agent.application.queries.page import Page
from commerce_agent.application.queries.ticket_queries import TicketFilter
from commerce_agent.application.services.payments.escalations import OPENED_BY
from commerce_agent.domain.entities.payment import BadRefund, Payment
from commerce_agent.domain.value_objects.ids import OrderId, PaymentId, TicketId
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentMethod
from commerce_agent.domain.value_objects.tenants.role import Right
from commerce_agent.infrastructure.persistence.work.kinds.money import (
    PAYMENT_QUESTIONS,
    PROOFS,
    REFUNDS,
    TRANSFERS,
)
from gateway.domain.entities.api_key import Scope
from gateway.domain.value_objects.features import Feature
from gateway.interface.console.cash_book import account_values, cash_book_values
from gateway.interface.console.forms import FieldError, FormModel, done, parse_money
from gateway.interface.console.orders.pages import owed_in_total, without_hidden_chat
from gateway.interface.console.orders.recording import account_names
from gateway.interface.console.routing import console_router
from gateway.interface.console.shop_status import work_of
from gateway.interface.console.view import CurrentView, View
from gateway.interface.formatting.values import money
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.money import Money

router = console_router("/console/payments", Scope.ORDERS_READ)

_PAGE_SIZE: Final = 25


class RefundWayForm(FormModel):
    """The fields of ``_refund_method.html``."""

    by_hand: bool = False
    way: str = Field(default="", max_length=limits.NAME)
    """A method, or the bank account of a transfer. Empty for the way that the payment came.

    Without ``by_hand`` the field is hidden, but the browser still sends its last value.
    """

    @property
    def method(self) -> ManualMethod | None:
        return next((each for each in ManualMethod if self.by_hand and each == self.way), None)

    @property
    def paid_from(self) -> str | None:
        return self.way if self.by_hand and self.way and not self.method else None


class PaymentRefundForm(RefundWayForm):
    reason: str = Field(default="", max_length=limits.REASON)
    restock: bool | None = None
    order: OrderId | None = None
    refunded: int | None = None
    """The refunded total when the form was drawn, so that a double tap refunds once."""

    async def refund(self, view: View, payment_id: PaymentId, **what: Any) -> Payment:
        """Refund the ``amount`` or the ``items``. Raises `FieldError` if the provider refuses."""
        try:
            return await view.services.payments.refund(
                view.tenant_id,
                payment_id,
                reason=self.reason,
                actor=view.caller.name,
                by_hand=self.by_hand,
                expected_refunded=self.refunded,
                restock=self.restock,
                order_id=self.order,
                method=self.method,
                paid_from=self.paid_from,
                **what,
            )
        except (ProviderRefused, AccountRefused) as error:
            message = _("The payment provider cannot refund this. Send the money yourself instead.")
            raise FieldError("by_hand", message) from error


class RefundForm(PaymentRefundForm):
    amount: str = Field(max_length=limits.AMOUNT)


@router.get("")
async def payments_page(
    view: CurrentView,
    tab: Literal["open", "check", "owed", "received", "accounts", "reconciliation"] | None = None,
    cursor: str | None = None,
    overdue: bool = False,
) -> Response:
    tenant_id = view.tenant_id
    linked = [kind for kind in work_of(view.caller) if kind in (TRANSFERS, PAYMENT_QUESTIONS)]
    work = await view.helpdesk.open_work.count(tenant_id, PROOFS, REFUNDS, *linked)
    compared = partial(view.services.payment_queries.reconciliations, tenant_id)
    values: dict[str, Any]
    if tab == "reconciliation":
        values = {"days": await compared(limit=_PAGE_SIZE, cursor=cursor)}
    elif tab == "owed":
        view.caller.require_right(Right.MANAGE_ORDERS)
        values = await _who_owes(view, cursor, overdue_only=overdue)
        may_pay = view.caller.may(Scope.PAYMENTS_RECORD)
        values["supplier_debts"] = (
            await view.services.supplier_debts.owed(tenant_id) if may_pay else ()
        )
    elif tab == "received":
        values = await cash_book_values(view, cursor)
        values["has_compared"] = bool((await compared(limit=1)).data)
    elif tab == "accounts":
        values = await account_values(view)
    else:
        # Both lists are on one tab. The address says which of them the cursor belongs to.
        values = await _proofs(view, cursor if tab == "check" else None)
        values |= await _unsettled_money(view, None if tab == "check" else cursor)
        values["linked_work"] = {kind: work[kind] for kind in linked if work[kind]}
        tab = "open"
    values |= {"open_count": sum(work.values()), "url_with": partial(view.url_with, tab=tab)}
    may_refund = view.caller.has_right(Right.REFUND)
    return await view.page(f"console/payments/{tab}.html", tab=tab, may_refund=may_refund, **values)


@router.get("/tickets/{ticket_id:uuid}/actions")
async def ticket_actions(view: CurrentView, ticket_id: TicketId) -> Response:
    """Show a money ticket's order and what to do about it. Other tickets get an empty response."""
    ticket = await view.helpdesk.ticket_queries.get(view.tenant_id, ticket_id)
    if ticket.opened_by != OPENED_BY:
        return HTMLResponse("")
    overview = payment = None
    if ticket.links.order_id is not None:
        overview = await view.services.order_overviews.get(view.tenant_id, ticket.links.order_id)
        overview = await without_hidden_chat(view, overview)
        payment = next((p for p in overview.payments if p.id == ticket.links.payment_id), None)
    return view.fragment(
        "console/payments/ticket_actions.html",
        ticket=ticket,
        issue=ticket.issue if ticket.links.payment_id else None,
        overview=overview,
        payment=payment,
        may_refund=view.caller.has_right(Right.REFUND),
    )


@router.get("/{payment_id:uuid}")
async def payment_page(view: CurrentView, payment_id: PaymentId) -> Response:
    """Lead to the payment's order, whose page shows it."""
    payment = await view.services.payment_queries.get(view.tenant_id, payment_id)
    return Response(status_code=303, headers={"location": f"/console/orders/{payment.order_id}"})


@router.get("/{payment_id:uuid}/refund")
async def refund_dialog(
    view: CurrentView, payment_id: PaymentId, by_hand: bool = False, order: OrderId | None = None
) -> Response:
    _require_refund(view)
    payment = await view.services.payment_queries.get(view.tenant_id, payment_id)
    balance = payment.balance
    order_id = order or next(iter(payment.applied), payment.order_id)
    left = balance.unapplied + payment.gross_applied.get(order_id, 0)
    return view.fragment(
        "console/payments/refund.html",
        payment=payment,
        order=await view.services.order_queries.get(view.tenant_id, order_id),
        amount=payment.refund_due or Money(balance.unapplied or left, balance.currency),
        left=left,
        by_hand=by_hand,
        accounts=await account_names(view),
    )


@router.post("/{payment_id:uuid}/refund")
async def refund(
    view: CurrentView, payment_id: PaymentId, form: Annotated[RefundForm, Form()]
) -> Response:
    _require_refund(view)
    balance = (await view.services.payment_queries.get(view.tenant_id, payment_id)).balance
    amount = parse_money("amount", form.amount, balance.currency)
    with refundable_amount(balance.currency):
        payment = await form.refund(view, payment_id, amount=amount.amount)
    if payment.refund_due is not None:
        return done(_("The payment provider is processing the refund."))
    return done(_("%(amount)s is refunded.", amount=money(amount)))


@router.post("/{payment_id:uuid}/check")
async def check(view: CurrentView, payment_id: PaymentId) -> Response:
    view.require(Scope.ORDERS_WRITE)
    await view.services.payments.check(view.tenant_id, payment_id)
    return done(_("Checked with the payment provider."))


@contextmanager
def refundable_amount(currency: str) -> Iterator[None]:
    """Show a `BadRefund` beside the amount, with the most that can be refunded."""
    try:
        yield
    except BadRefund as error:
        left = money(Money(int(str(error.data["left"])), currency))
        message = _("Enter more than zero and at most %(amount)s.", amount=left)
        raise FieldError("amount", message) from error


def _require_refund(view: View) -> None:
    view.require(Scope.ORDERS_WRITE)
    view.caller.require_right(Right.REFUND)


async def _proofs(view: View, cursor: str | None) -> dict[str, Any]:
    tenant_id = view.tenant_id
    proofs = await view.services.payment_checks.queue(
        tenant_id, limit=_PAGE_SIZE, cursor=cursor, include_tests=False
    )
    order_ids = [each.proof.order_id for each in proofs.data]
    # The oldest come first, and the next ones appear as these are dealt with.
    unmatched = await view.services.payment_checks.unmatched(tenant_id, limit=_PAGE_SIZE)
    return {
        "proofs": proofs,
        "proof_orders": await view.services.order_overviews.get_many(tenant_id, order_ids),
        "proofs_url": partial(view.url_with, tab="check"),
        "unmatched": () if cursor else unmatched.data,
    }


async def _unsettled_money(view: View, cursor: str | None) -> dict[str, Any]:
    tenant_id = view.tenant_id
    unsettled = view.services.order_overviews.unsettled_payments
    page = await unsettled(tenant_id, limit=_PAGE_SIZE, cursor=cursor)
    tickets = await view.helpdesk.ticket_queries.list(
        tenant_id,
        TicketFilter(
            unsolved=True,
            opened_by=OPENED_BY,
            include_tests=False,
            include_duplicates=Feature.TEAM not in await view.hidden(),
        ),
        limit=_PAGE_SIZE,
    )
    values = await _with_orders(view, page) | {"tickets": tickets}
    values["owed"] = await owed_in_total(view)
    cod = OrderFilter(awaits_cash=True, payment_method=PaymentMethod.COD, include_tests=False)
    values["has_cod"] = bool(
        (await view.services.order_overviews.list(tenant_id, cod, limit=1)).data
    )
    return values


async def _who_owes(view: View, cursor: str | None, *, overdue_only: bool) -> dict[str, Any]:
    debtors = await view.services.debt_queries.list(
        view.tenant_id, overdue_only=overdue_only, net=True, limit=_PAGE_SIZE, cursor=cursor
    )
    return {
        "owed": await owed_in_total(view),
        "debtors": debtors,
        "receivables": await view.services.receivables.list(
            view.tenant_id, lists_held=True, limit=_PAGE_SIZE
        ),
        "overdue_only": overdue_only,
    }


async def _with_orders(view: View, payments: Page[Payment]) -> dict[str, Any]:
    order_ids = [each.order_id for each in payments.data]
    orders = await view.services.order_overviews.get_many(view.tenant_id, order_ids)
    shown = {key: await without_hidden_chat(view, each) for key, each in orders.items()}
    return {"payments": payments, "orders": shown}
