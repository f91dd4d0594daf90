"""Customers over HTTP."""

from pydantic import Field

from commerce_agent.domain.value_objects.ids import CustomerId
from gateway.interface.schemas.common import MoneyAmount, RequestBody, ResponseBody


class CustomerCreate(RequestBody):
    name: str | None = Field(default=None, max_length=200)
    phone: str | None = Field(default=None, max_length=40)
    address: str | None = Field(default=None, max_length=500)
    language: str | None = Field(default=None, max_length=2)
    note: str | None = Field(default=None, max_length=2000)


class CustomerUpdate(CustomerCreate):
    """Fields that are left out stay as they are; an empty text clears one."""

    opted_out: bool | None = Field(
        default=None, description="Wants no messages that they did not ask for."
    )
    blocked: bool | None = Field(default=None, description="Is kept, but answered by nobody.")


class CustomerMerge(RequestBody):
    """Who turned out to be the same person, and will be no more."""

    customer_id: CustomerId


class CustomerResponse(ResponseBody):
    id: CustomerId
    name: str | None
    phone: str | None
    address: str | None
    language: str | None
    note: str | None
    opted_out: bool
    blocked: bool
    total_orders: int = Field(description="Paid and not refunded.")
    total_spent: MoneyAmount
    is_vip: bool = Field(description="By the shop's rule in `…/selling`.")
    addresses: list[str]
    version: int
