"""``/console/suppliers``: paying what the shop owes a supplier."""

from typing import Annotated
from uuid import UUID

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.domain.value_objects.ids import MoneyAccountId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.expenses import expense_errors
from gateway.interface.console.forms import done, parse_money
from gateway.interface.console.orders.recording import DatedForm
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.clock import utc_now

router = console_router("/console/suppliers/{supplier_id:uuid}/payment", Scope.PAYMENTS_RECORD)


class SupplierPaymentForm(DatedForm):
    amount: str = Field(max_length=limits.AMOUNT)
    money_account_id: MoneyAccountId


@router.get("")
async def payment_dialog(view: CurrentView, supplier_id: UUID) -> Response:
    return view.fragment(
        "console/payments/pay_supplier.html",
        debt=await view.services.expenses.debt_to(view.tenant_id, supplier_id),
        accounts=await view.services.money_accounts.in_use(view.tenant_id),
    )


@router.post("")
async def pay_supplier(
    view: CurrentView, supplier_id: UUID, form: Annotated[SupplierPaymentForm, Form()]
) -> Response:
    with expense_errors():
        await view.services.expenses.pay_supplier(
            view.tenant_id,
            supplier_id,
            parse_money("amount", form.amount, view.shop.currency),
            money_account_id=form.money_account_id,
            paid_at=form.moment(view, unless=utc_now()),
            actor=view.caller.name,
        )
    return done(_("The payment is recorded."))
