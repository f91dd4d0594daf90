"""The permission for an approval that lets a customer pay later."""

from collections.abc import Callable

from commerce_agent.domain.entities.order import Order
from gateway.domain.entities.api_key import Caller, Scope


def credit_check(caller: Caller) -> Callable[[Order], None]:
    """Return the check that only a caller who may collect later approves a day to pay."""

    def check(basket: Order) -> None:
        deal = basket.waiting_deal
        grants_credit = deal.terms.pay_on if deal else basket.adjustments.credit
        if grants_credit:
            caller.require(Scope.PAYMENTS_RECORD)

    return check
