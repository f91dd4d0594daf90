"""Response schemas for the list of who owes."""

from datetime import datetime

from pydantic import Field

from commerce_agent.application.queries.debts import Debtor, DebtSums
from commerce_agent.application.queries.page import Page
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from gateway.interface.schemas.common import MoneyAmount, PageOf, ResponseBody

_WITH_GOODS = "The part of `total` for orders that were delivered or handed over."


class DebtResponse(ResponseBody):
    order_id: OrderId
    number: str
    amount: MoneyAmount = Field(description="What is still owed on it.")
    covered: MoneyAmount = Field(description="The part that the customer's unapplied money covers.")
    placed_at: datetime
    due_at: datetime | None = Field(description="Null if no day to pay was agreed.")
    is_overdue: bool = Field(description="The day of `due_at` is over, in the shop's time zone.")
    has_goods: bool
    has_waiting_proof: bool
    is_opening_balance: bool


class DebtorResponse(ResponseBody):
    customer_id: CustomerId
    customer_name: str | None
    customer_phone: str | None
    total: MoneyAmount
    overdue: MoneyAmount
    with_goods: MoneyAmount = Field(description=_WITH_GOODS)
    unapplied: MoneyAmount = Field(
        description="Their money that can pay an order. It is not deducted from `total`."
    )
    balance: MoneyAmount = Field(description="`total` less what is `covered`, as in the console.")
    debts: list[DebtResponse] = Field(description="In the order in which a payment settles them.")


class DebtorsResponse(PageOf[DebtorResponse]):
    """One page of who owes. The count and the sums cover the whole shop, whatever the filter."""

    count: int = Field(description="The number of debtors.")
    total: MoneyAmount
    overdue: MoneyAmount
    with_goods: MoneyAmount = Field(description=_WITH_GOODS)
    balance: MoneyAmount = Field(description="The sum of the debtors' `balance`.")

    @classmethod
    def of(cls, page: Page[Debtor], sums: DebtSums, net: DebtSums) -> DebtorsResponse:
        return cls(
            data=[DebtorResponse.model_validate(debtor) for debtor in page.data],
            next_cursor=page.next_cursor,
            count=sums.count,
            total=MoneyAmount.model_validate(sums.total),
            overdue=MoneyAmount.model_validate(sums.overdue),
            with_goods=MoneyAmount.model_validate(sums.with_goods),
            balance=MoneyAmount.model_validate(net.total),
        )
