"""The postage in a request that ships orders, and who may enter it."""

from commerce_agent.application.services.orders.postage import Postage
from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from commerce_agent.domain.value_objects.payments import ManualMethod
from gateway.domain.entities.api_key import Caller
from gateway.interface.controllers.crm.reports.expense_controller import require_may_spend
from gateway.interface.schemas.orders import PostageBody, PostagePayment
from shared.kernel.money import Money


def postage_by(caller: Caller, amount: Money | None, account_id: MoneyAccountId | None) -> Postage:
    """Return postage that the caller may enter as an expense. Raises `ScopeMissing`."""
    require_may_spend(caller, ExpenseCategory.SHIPPING, ManualMethod.CASH, account_id)
    return Postage(amount=amount, money_account_id=account_id, actor=caller.name)


def requested_postage(caller: Caller, body: PostagePayment | None) -> Postage | None:
    """Do as `postage_by`, if the request has any."""
    if body is None:
        return None
    amount = body.amount.money() if isinstance(body, PostageBody) and body.amount else None
    return postage_by(caller, amount, body.money_account_id)
