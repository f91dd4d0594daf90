"""Request and response schemas for a shop's payment methods."""

from datetime import timedelta
from typing import Annotated

from pydantic import Field

from commerce_agent.domain.services.pricing import MAX_FEE
from commerce_agent.domain.services.shipping.area import MAX_ENTRIES, Area
from commerce_agent.domain.value_objects.payment_method import PaymentMethod
from commerce_agent.domain.value_objects.payment_settings import (
    MAX_BANK_ACCOUNTS,
    BankAccount,
    CodRule,
    PaymentSettings,
)
from gateway.interface.schemas.common import RequestBody
from shared.media.kinds import product_image_url

Minutes = Annotated[int, Field(strict=True, ge=5, le=10_080)]


class BankAccountBody(RequestBody):
    bank: str = Field(max_length=40, examples=["BCA"])
    number: str = Field(max_length=40, examples=["1234567890"])
    holder: str = Field(max_length=80)


class CodBody(RequestBody):
    """The terms of cash on delivery. Amounts are in minor units."""

    fee: int = Field(default=0, strict=True, ge=0, le=MAX_FEE)
    limit: int | None = Field(
        default=None, strict=True, ge=1, le=10**14, description="The highest total, before the fee."
    )
    area: list[Annotated[str, Field(max_length=100)]] = Field(
        default=[],
        max_length=MAX_ENTRIES,
        description="Cities, districts or postal codes. Empty for wherever the shop delivers.",
    )


class PaymentMethodsBody(RequestBody):
    """The ways in which customers can pay."""

    methods: list[PaymentMethod] = Field(
        min_length=1,
        max_length=len(PaymentMethod),
        description="The methods that are on. A recap proposes the first that fits the order.",
    )
    hold_minutes: dict[PaymentMethod, Minutes] = Field(
        default={}, description="How long an unpaid order reserves its stock, by method."
    )
    bank_accounts: list[BankAccountBody] = Field(default=[], max_length=MAX_BANK_ACCOUNTS)
    unique_amount: bool = Field(
        default=False, description="Make each open transfer or QRIS order's total unique."
    )
    cod: CodBody = CodBody()

    def settings(self, *, qris_image: str) -> PaymentSettings:
        return PaymentSettings(
            methods=tuple(self.methods),
            holds={method: timedelta(minutes=n) for method, n in self.hold_minutes.items()},
            bank_accounts=tuple(BankAccount(**each.model_dump()) for each in self.bank_accounts),
            qris_image=qris_image,
            unique_amount=self.unique_amount,
            cod=CodRule(fee=self.cod.fee, limit=self.cod.limit, area=Area.parse(self.cod.area)),
        )


class PaymentMethodsResponse(PaymentMethodsBody):
    qris_image_url: str | None

    @classmethod
    def of(cls, settings: PaymentSettings, base_url: str) -> "PaymentMethodsResponse":
        cod, image = settings.cod, settings.qris_image
        return cls(
            methods=list(settings.methods),
            hold_minutes={m: hold // timedelta(minutes=1) for m, hold in settings.holds.items()},
            bank_accounts=[
                BankAccountBody(bank=each.bank, number=each.number, holder=each.holder)
                for each in settings.bank_accounts
            ],
            unique_amount=settings.unique_amount,
            cod=CodBody(fee=cod.fee, limit=cod.limit, area=list(cod.area.entries)),
            qris_image_url=product_image_url(base_url, image) if image else None,
        )


class PaymentMethodChoice(RequestBody):
    method: PaymentMethod
