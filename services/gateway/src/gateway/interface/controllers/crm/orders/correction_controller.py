"""Routes that correct a placed order until it ships, and decide a customer's request for it."""

from dataclasses import replace
from typing import Annotated

from fastapi import Depends
from pydantic import Field

from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.services.orders.correction_pricing import ShippingChoice
from commerce_agent.application.services.orders.correction_requests import CorrectionRequests
from commerce_agent.application.services.orders.corrections import (
    CorrectedOrder,
    Correction,
    CorrectionService,
)
from commerce_agent.domain.entities.orders.basket import MAX_LINE_STEPS, MAX_LINES
from commerce_agent.domain.value_objects.delivery import DeliveryMethod
from commerce_agent.domain.value_objects.ids import LineId, OrderId, ProductId, VariantId
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest, ItemChange
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.tenants.role import Right
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.controllers.crm.orders.responses import (
    OrderResponses,
    Responses,
)
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import (
    ExpectedVersion,
    Moment,
    MoneyAmount,
    RequestBody,
    ResponseBody,
)
from gateway.interface.schemas.money import AmountInput
from gateway.interface.schemas.options import Options
from gateway.interface.schemas.orders import CustomItemChange, OrderResponse, chosen_notify
from gateway.interface.schemas.pricing import ShippingFeeBody, minor_units
from gateway.interface.schemas.selling import LocationBody
from gateway.interface.schemas.units import QuantityBody, exact_or
from shared.kernel import limits
from shared.kernel.ids import TenantId

router = tenant_router("/orders/{order_id}", tag="orders")

Writer = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_WRITE))]
_ERRORS = errors(409, 412, 503)


class CorrectionTerms(RequestBody):
    """The choices that go with a correction. Setting or keeping a fee is giving a discount."""

    shipping_fee: ShippingFeeBody | None = None
    keep_shipping_fee: bool = False
    shipping_service: str = Field(
        default="",
        max_length=limits.COURIER_SERVICE,
        description="Such as `jne:reg`. By default the order's own.",
    )
    expected_total: AmountInput | None = Field(
        default=None, description="Returns 409 `recap_outdated` if the new total is another."
    )
    notify: bool = Field(default=True, description="Send the customer the new summary.")

    def request(self) -> CorrectionRequest | None:
        return None

    def correction(self, caller: CurrentCaller, currency: str, version: int | None) -> Correction:
        if self.shipping_fee or self.keep_shipping_fee:
            caller.require_right(Right.DISCOUNT)
        fee = self.shipping_fee.set_by(caller.name, currency) if self.shipping_fee else None
        total = self.expected_total
        return Correction(
            request=self.request(),
            shipping=ShippingChoice(
                fee=fee, keeps_fee=self.keep_shipping_fee, service=self.shipping_service
            ),
            actor=caller.name,
            expected_total=minor_units(total, currency) if total else None,
            expected_version=version,
            notify=chosen_notify(self),
        )


class RecipientBody(CorrectionTerms):
    """A field that is left out stays as it is. An empty name or phone means the customer's."""

    name: str | None = Field(default=None, max_length=limits.CONTACT_NAME)
    phone: str | None = Field(default=None, max_length=limits.PHONE)
    address: str | None = Field(default=None, max_length=limits.ADDRESS)
    location: LocationBody | None = Field(default=None, description="A new address drops the old.")

    def request(self) -> CorrectionRequest:
        return CorrectionRequest(
            recipient_name=self.name,
            recipient_phone=self.phone,
            address=self.address,
            location=self.location.location() if self.location else None,
        )


class ItemChangeBody(CustomItemChange, QuantityBody):
    """The new content of the line `line_id`, or else a variant or a custom line to add."""

    line_id: LineId | None = None
    product_id: ProductId | None = Field(default=None, description="By default the line's.")
    variant_id: VariantId | None = None
    quantity: int | None = Field(
        default=None, strict=True, ge=0, le=MAX_LINE_STEPS, description="0 removes the line."
    )
    options: Options | None = None
    note: str | None = Field(default=None, max_length=limits.LINE_NOTE)

    def change(self) -> ItemChange:
        options = None if self.options is None else tuple(each.request() for each in self.options)
        return self.build(
            ItemChange,
            but={"exact_quantity"},
            quantity=exact_or(self.exact_quantity, self.quantity),
            is_rounded=self.exact_quantity is None,
            options=options,
            unit_price=self.price(),
        )


class CorrectionBody(RecipientBody):
    """A field that is left out stays as it is, and so does a line that is not named."""

    method: DeliveryMethod | None = Field(default=None, description="`shipping` needs `address`.")
    payment_method: PaymentMethod | None = Field(
        default=None, description="Until it is paid or prepared. `cash` and `cod` follow `method`."
    )
    scheduled_for: Moment | None = Field(default=None, description="Null removes the time.")
    items: list[ItemChangeBody] = Field(default=[], max_length=2 * MAX_LINES)
    note: str | None = Field(default=None, max_length=limits.ORDER_NOTE)
    answers_request: bool = Field(
        default=False, description="Count the customer's waiting request as approved."
    )
    keep_total: bool = Field(
        default=False,
        description="If only weights change, and the total by little, keep it with a `rounding`.",
    )
    preview: bool = Field(default=False, description="Check and price it, and change nothing.")

    def request(self) -> CorrectionRequest:
        return replace(
            super().request(),
            method=self.method,
            payment_method=self.payment_method,
            scheduled_for=self.scheduled_for,
            drops_time="scheduled_for" in self.model_fields_set,
            items=tuple(each.change() for each in self.items),
            note=self.note,
        )


class Approval(CorrectionTerms):
    preview: bool = Field(default=False, description="Check and price it, and change nothing.")


class DeclineRequest(RequestBody):
    reason: str = Field(max_length=limits.ORDER_REASON, description="The customer reads it.")
    notify: bool = True


class CorrectionResponse(ResponseBody):
    order: OrderResponse
    changed: list[str] = Field(
        description="Any of `recipient`, `address`, `time`, `items`, `shipping`, `note` and"
        " `payment_method`. `address` covers a change between pick-up and shipping."
    )
    previous_total: MoneyAmount
    surplus: MoneyAmount = Field(description="What became unapplied, to refund or to keep.")
    keepable_total: MoneyAmount | None = Field(
        description="The total that `keep_total` gives. Null if that has no effect."
    )

    @classmethod
    async def of(cls, corrected: CorrectedOrder, responses: OrderResponses) -> CorrectionResponse:
        response = cls.model_validate(corrected)
        response.order = await responses.one(corrected.order)
        return response


@router.put("/recipient", responses=_ERRORS)
async def set_order_recipient(
    order_id: OrderId,
    body: RecipientBody,
    tenant: Writer,
    caller: CurrentCaller,
    expected: ExpectedVersion,
    corrections: Service[CorrectionService],
    tenants: Service[TenantQueries],
    responses: Responses,
) -> OrderResponse:
    """Correct the recipient and the address of a placed order that has not shipped.

    An address with another shipping fee changes the total. Returns the errors of `corrections`.
    """
    wanted = body.correction(caller, (await tenants.get(tenant)).currency, expected)
    return await responses.one((await corrections.correct(tenant, order_id, wanted)).order)


@router.post("/corrections", responses=_ERRORS)
async def correct_order(
    order_id: OrderId,
    body: CorrectionBody,
    tenant: Writer,
    caller: CurrentCaller,
    responses: Responses,
    expected: ExpectedVersion,
    corrections: Service[CorrectionService],
    tenants: Service[TenantQueries],
) -> CorrectionResponse:
    """Correct the items, delivery or payment method of a placed order that has not shipped.

    The order keeps its number. A dearer one is `confirmed` again with an `amount_due`; a cheaper
    one leaves a `surplus`. Returns 409 `order_not_correctable` with a `reason`, 409 `out_of_stock`,
    409 `payment_method_unavailable`, and the errors of adding an item and of pricing an address.

    An entry of `items` with a `line_id` says what that line becomes, and one without adds an item.
    Send `If-Match` or `expected_total` with an added item, so that a retry cannot add it twice. The
    `reason` is `shipped`, `not_in_progress`, `booked` (cancel the courier's booking first),
    `money_moving` (a refund or dispute is under way), `proof` (one is waiting), `free` (the order
    is or would become free), or `paid` or `prepared` (it is too late for another payment method).
    """
    wanted = body.correction(caller, (await tenants.get(tenant)).currency, expected)
    wanted = replace(wanted, answers_request=body.answers_request, keeps_total=body.keep_total)
    corrected = await corrections.correct(tenant, order_id, wanted, is_trial=body.preview)
    return await CorrectionResponse.of(corrected, responses)


@router.post("/correction-request/approve", responses=_ERRORS)
async def approve_correction_request(
    order_id: OrderId,
    tenant: Writer,
    caller: CurrentCaller,
    responses: Responses,
    expected: ExpectedVersion,
    corrections: Service[CorrectionService],
    tenants: Service[TenantQueries],
    body: Approval | None = None,
) -> CorrectionResponse:
    """Make the correction that the customer asked for, on the order's own terms.

    Returns 409 `no_request_waiting`, 422 `nothing_to_correct` if the request has only the
    customer's words, and the errors of `corrections`.
    """
    body = body or Approval()
    wanted = body.correction(caller, (await tenants.get(tenant)).currency, expected)
    corrected = await corrections.correct(tenant, order_id, wanted, is_trial=body.preview)
    return await CorrectionResponse.of(corrected, responses)


@router.post("/correction-request/decline", responses=errors(409, 412))
async def decline_correction_request(
    order_id: OrderId,
    body: DeclineRequest,
    tenant: Writer,
    caller: CurrentCaller,
    expected: ExpectedVersion,
    requests: Service[CorrectionRequests],
    responses: Responses,
) -> OrderResponse:
    """Decline the customer's request, and tell them why. Returns 409 `no_request_waiting`."""
    order = await requests.decline(
        tenant,
        order_id,
        reason=body.reason,
        actor=caller.name,
        expected_version=expected,
        notify=body.notify,
    )
    return await responses.one(order)
