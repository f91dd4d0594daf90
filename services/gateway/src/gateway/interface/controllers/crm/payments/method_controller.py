"""Routes for a shop's payment methods, and an order's choice among them."""

from dataclasses import replace
from datetime import timedelta
from typing import Annotated

from fastapi import Depends, Request
from pydantic import Field

from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.domain.services.delivery.rules import MAX_ENTRIES, Area
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.orders.shipping_rule import MAX_FEE
from commerce_agent.domain.value_objects.payment_settings import (
    MAX_BANK_ACCOUNTS,
    BankAccount,
    CodRule,
    PaymentSettings,
)
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import Percent
from gateway.application.services.product_images import IMAGE_TYPES, ProductImageService
from gateway.crm.dependencies import PathTenant, Service, current_caller, get_container
from gateway.domain.entities.api_key import Scope
from gateway.interface.controllers.crm.orders.responses import Responses
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.http.files import file_body
from gateway.interface.http.fresh_caller import FRESH_CALLER
from gateway.interface.schemas.common import RequestBody
from gateway.interface.schemas.money import MinorUnitsInput, MoneyInput
from gateway.interface.schemas.orders import OrderResponse
from shared.kernel import limits
from shared.kernel.ids import TenantId
from shared.media.kinds import product_image_url

Minutes = Annotated[int, Field(strict=True, ge=5, le=10_080)]


class BankAccountBody(RequestBody):
    bank: str = Field(max_length=limits.BANK_NAME, examples=["BCA"])
    number: str = Field(max_length=limits.BANK_NUMBER, examples=["1234567890"])
    holder: str = Field(max_length=limits.BANK_HOLDER)


class CodBody(RequestBody):
    """The terms of cash on delivery. Amounts are in minor units."""

    fee: Annotated[int, Field(strict=True, ge=0, le=MAX_FEE), MoneyInput()] = 0
    percent: float | None = Field(
        default=None,
        strict=True,
        ge=0,
        le=100,
        description="A share of the total that is added to `fee`. Unchanged if left out.",
    )
    limit: Annotated[int, Field(strict=True, ge=1, le=10**14), MoneyInput()] | None = Field(
        default=None, description="The highest total, before the fee."
    )
    area: list[Annotated[str, Field(max_length=limits.PLACE_NAME)]] = Field(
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
    unique_amount_qris: bool | None = Field(
        default=None,
        description="`false` leaves QRIS totals without the unique amount. If left out, it is"
        " unchanged while `unique_amount` stays on, and otherwise `true`.",
    )
    cash_rounding: MinorUnitsInput | None = Field(
        default=None,
        description="Round cash and COD totals to the nearest `100` or `500` rupiah, or `0` for"
        " not at all. Unchanged if left out.",
    )
    cod: CodBody = CodBody()

    def settings(
        self, *, qris_image: str, current: PaymentSettings | None = None
    ) -> PaymentSettings:
        """Return the new settings. What the body leaves out stays as it is in ``current``."""
        current = current or PaymentSettings()
        cod = self.cod
        on_qris = self.unique_amount_qris
        rounding = self.cash_rounding
        if on_qris is None:
            on_qris = current.unique_amount_qris or not current.unique_amount
        rate = current.cod.rate if cod.percent is None else Percent.parse(cod.percent)
        return replace(
            current,
            methods=tuple(self.methods),
            holds={method: timedelta(minutes=n) for method, n in self.hold_minutes.items()},
            bank_accounts=tuple(BankAccount(**each.model_dump()) for each in self.bank_accounts),
            qris_image=qris_image,
            unique_amount=self.unique_amount,
            unique_amount_qris=on_qris,
            cash_rounding=current.cash_rounding if rounding is None else rounding,
            cod=CodRule(fee=cod.fee, rate=rate, limit=cod.limit, area=Area.parse(cod.area)),
        )


class PaymentMethodsResponse(PaymentMethodsBody):
    qris_image_url: str | None

    @classmethod
    def of(cls, settings: PaymentSettings, base_url: str) -> PaymentMethodsResponse:
        cod = settings.cod
        image = settings.qris_image
        return cls(
            methods=list(settings.methods),
            hold_minutes={m: hold // timedelta(minutes=1) for m, hold in settings.holds.items()},
            bank_accounts=[
                BankAccountBody(bank=each.bank, number=each.number, holder=each.holder)
                for each in settings.bank_accounts
            ],
            unique_amount=settings.unique_amount,
            unique_amount_qris=settings.unique_amount_qris if settings.unique_amount else None,
            cash_rounding=settings.cash_rounding,
            cod=CodBody(
                fee=cod.fee, percent=cod.rate.number, limit=cod.limit, area=list(cod.area.entries)
            ),
            qris_image_url=product_image_url(base_url, image) if image else None,
        )


class PaymentMethodChoice(RequestBody):
    method: PaymentMethod


router = tenant_router("", tag="payments", dependencies=FRESH_CALLER)

Reader = Annotated[TenantId, Depends(PathTenant(Scope.PAYMENT_ACCOUNTS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.PAYMENT_ACCOUNTS_WRITE))]
OrderWriter = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_WRITE))]


@router.get("/payment-methods")
async def get_payment_methods(tenant: Reader, request: Request) -> PaymentMethodsResponse:
    """Get the shop's payment methods and their terms."""
    return _response(request, await get_container(request).payment_settings.get(tenant))


@router.put("/payment-methods")
async def set_payment_methods(
    body: PaymentMethodsBody, tenant: Writer, request: Request
) -> PaymentMethodsResponse:
    """Replace the shop's payment methods. The QRIS image stays.

    Returns 422 `bad_payment_settings` if bank transfer has no account or QRIS has no image, and 422
    `unknown_place` or `ambiguous_place` for the COD area. Returns 403 `confirmation_required` to a
    session that changes the bank accounts.
    """
    service = get_container(request).payment_settings
    current = await service.get(tenant)
    settings = body.settings(qris_image=current.qris_image, current=current)
    if settings.bank_accounts != current.bank_accounts:
        (await current_caller(request)).require_confirmation()
    return _response(request, await service.save(tenant, settings))


@router.put("/payment-methods/qris-image", openapi_extra=file_body(*IMAGE_TYPES))
async def set_qris_image(
    tenant: Writer, product_images: Service[ProductImageService], request: Request
) -> PaymentMethodsResponse:
    """Store the shop's static QRIS code. The request body is the file.

    Returns 422 `bad_picture` unless the file is a JPEG, PNG, WebP or GIF image, and 403
    `confirmation_required` to a session.
    """
    (await current_caller(request)).require_confirmation()
    path = await product_images.save(tenant, await request.body())
    service = get_container(request).payment_settings
    settings = replace(await service.get(tenant), qris_image=path)
    return _response(request, await service.save(tenant, settings))


@router.put("/orders/{order_id}/payment-method", responses=errors(409))
async def set_order_payment_method(
    order_id: OrderId,
    body: PaymentMethodChoice,
    tenant: OrderWriter,
    orders: Service[OrderService],
    responses: Responses,
) -> OrderResponse:
    """Choose how a draft order is paid.

    If the method does not fit the order, such as COD above its limit, `show` replaces it with the
    shop's first that does. Returns 409 `payment_method_unavailable` if the shop does not offer it,
    and 409 `order_not_open` if the order can no longer be edited.
    """
    order = await orders.set_payment_method(tenant, order_id, body.method)
    return await responses.one(order)


def _response(request: Request, settings: PaymentSettings) -> PaymentMethodsResponse:
    return PaymentMethodsResponse.of(settings, get_container(request).addresses.base_url)
