"""Request and response schemas for customers."""

from pydantic import Field

from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.marketing_consent import MarketingConsent
from gateway.interface.schemas.common import MoneyAmount, RequestBody, ResponseBody


class CustomerCreate(RequestBody):
    name: str | None = Field(default=None, max_length=200)
    phone: str | None = Field(default=None, max_length=40)
    address: str | None = Field(default=None, max_length=500)
    language: str | None = Field(default=None, max_length=2)
    note: str | None = Field(default=None, max_length=2000)


class CustomerUpdate(CustomerCreate):
    """Changes to a customer. Omitted fields keep their values; an empty string clears one."""

    opted_out: bool | None = Field(
        default=None, description="The customer receives no unsolicited messages."
    )
    blocked: bool | None = Field(
        default=None, description="Their messages are stored but not answered."
    )


class CustomerMerge(RequestBody):
    """The duplicate customer, which is merged in and then ceases to exist."""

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
    total_orders: int = Field(description="Orders that are paid and not refunded.")
    total_spent: MoneyAmount
    is_vip: bool = Field(description="According to the VIP rule in the shop's selling rules.")
    addresses: list[str]
    version: int
    marketing_consent: MarketingConsent | None = Field(
        default=None, description="How and when the customer agreed to receive marketing."
    )
