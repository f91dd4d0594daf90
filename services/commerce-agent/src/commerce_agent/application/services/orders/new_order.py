"""An order as staff enter it."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from enum import Enum, auto

from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.application.services.orders.recorded_sales import (
    RecordedSale,
)
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.deposits import DepositRule
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.orders.sale_kind import SaleKind
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import StaffDiscount, StaffShippingFee


class Checkout(Enum):
    """The steps that follow an order's confirmation in the same transaction."""

    LATER = auto()
    """It waits for its payment."""
    COUNTER = auto()
    """It is paid and handed over."""
    TAB = auto()
    """It is handed over, and paid later."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NewOrder:
    """An order as staff entered it for a customer."""

    customer_id: CustomerId
    items: Sequence[OrderItem]
    delivery: Delivery
    note: str = ""
    replaces: OrderId | None = None
    """The unpaid order that this one corrects in place, unless it has expired."""
    expected_version: int | None = None
    """The version of that order which staff saw."""
    from_basket: bool = False
    """Start with the voucher, discount and shipping fee of the customer's basket."""
    voucher_code: str | None = None
    """Empty for no voucher; ``None`` keeps that of the basket or the changed order."""
    discount: StaffDiscount | None = None
    shipping_fee: StaffShippingFee | None = None
    payment_method: PaymentMethod | None = None
    """Without one, the order has no payment fee and must be paid before it is prepared."""
    deposit: DepositRule | None = None
    """In place of the shop's and the products' rules. 100 percent asks for the total."""
    at_counter: bool = False
    """The customer, who may be `WALK_IN`, takes the goods now, and pays unless ``on_credit``."""
    paid_into: str | None = None
    """The bank account of a transfer at the counter."""
    recorded: RecordedSale | None = None
    is_silent: bool | None = None
    """For a new order. With ``None``, it is silent only if the order that it changes was."""
    on_credit: bool = False
    """The goods may leave before they are paid."""
    pay_by: datetime | None = None
    is_handed_over: bool = False
    """The customer has the goods, and owes the total until a payment is recorded."""
    corrects_stock: bool = False
    """Staff were warned of a `Shortage`, and have the goods. A count that is too low is raised."""
    uses_held: bool = False
    """The money that the shop holds for the customer pays her debts, and then this order."""

    @property
    def checkout(self) -> Checkout:
        if not self.at_counter:
            return Checkout.LATER
        return Checkout.TAB if self.on_credit else Checkout.COUNTER

    @property
    def kind(self) -> SaleKind:
        """The kind whose terms price it."""
        return SaleKind.RECORDED if self.recorded else SaleKind.STAFF

    @property
    def leaves_now(self) -> bool:
        """True if the order is delivered as it is placed."""
        return self.is_handed_over or self.checkout is Checkout.COUNTER

    def on_tab(self) -> NewOrder:
        """Return it as a sale at the counter, which the customer pays later in any way."""
        return replace(
            self,
            at_counter=True,
            on_credit=True,
            is_handed_over=True,
            is_silent=True,
            payment_method=None,
        )
