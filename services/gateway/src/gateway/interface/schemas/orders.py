"""Request and response schemas for orders and their filters."""

from datetime import UTC, date, datetime
from operator import not_
from typing import Annotated, Any, Self

from fastapi import Depends, Query
from pydantic import (
    AliasChoices,
    AliasPath,
    Field,
    ModelWrapValidatorHandler,
    ValidationInfo,
    field_validator,
    model_validator,
)

from commerce_agent.application.queries.order_queries import OrderFilter
from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.application.services.orders.new_order import NewOrder
from commerce_agent.application.services.orders.order_service import OrderPreview
from commerce_agent.domain.entities.orders.basket import MAX_LINE_STEPS, MAX_LINES
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.services.catalogue.option_choice import OptionRequest
from commerce_agent.domain.value_objects.catalogue.prices import PriceKind
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.ids import (
    CustomerId,
    LineId,
    MoneyAccountId,
    OrderId,
    ProductId,
    VariantId,
)
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.orders.selling import Recap
from commerce_agent.domain.value_objects.orders.stages import Action, Stage
from commerce_agent.domain.value_objects.payments import PaymentMethod
from gateway.interface.schemas.common import (
    IncludeTests,
    Moment,
    MoneyAmount,
    RequestBody,
    ResponseBody,
)
from gateway.interface.schemas.deposits import DepositRuleBody
from gateway.interface.schemas.money import AmountInput
from gateway.interface.schemas.options import ChosenOptionResponse, Options
from gateway.interface.schemas.pricing import (
    AdjustmentsResponse,
    DealResponse,
    RefundsResponse,
    ShippingFeeBody,
)
from gateway.interface.schemas.selling import LocationBody
from gateway.interface.schemas.units import (
    ExactOutput,
    PriceAmount,
    QuantityBody,
    RoundedPrice,
    RoundedSteps,
    ShownPack,
    ShownUnit,
    UnitBody,
    exact_of,
    exact_or,
)
from shared.kernel import limits
from shared.kernel.money import Money

Digest = Annotated[str, Field(pattern=r"^[0-9a-f]{64}$")]


class OrderCreate(RequestBody):
    customer_id: CustomerId


class ItemAdd(QuantityBody):
    product_id: ProductId
    variant_id: VariantId
    quantity: int = Field(default=1, strict=True, ge=1, le=MAX_LINE_STEPS)
    options: Options = []
    note: str = Field(default="", max_length=limits.LINE_NOTE)

    def item(self) -> OrderItem:
        return self.build(
            OrderItem,
            but={"exact_quantity"},
            quantity=exact_or(self.exact_quantity, self.quantity),
            options=[each.request() for each in self.options],
        )


class CustomItemAdd(RequestBody):
    """An item that is not in the catalogue, such as embroidery or gift wrapping."""

    name: str = Field(min_length=1, max_length=limits.NAME)
    unit_price: AmountInput
    quantity: int = Field(default=1, strict=True, ge=1, le=100_000)

    def item(self) -> OrderItem:
        return self.build(OrderItem, unit_price=self.unit_price.money())


class CustomItemChange(RequestBody):
    name: str | None = Field(default=None, max_length=limits.NAME, description="Of a custom line.")
    unit_price: AmountInput | None = Field(default=None, description="Of a custom line.")

    def price(self) -> Money | None:
        return self.unit_price.money() if self.unit_price else None


class ItemQuantity(CustomItemChange, QuantityBody):
    quantity: int = Field(strict=True, ge=0, le=MAX_LINE_STEPS, description="0 removes the line.")
    options: Options | None = Field(default=None, description="Replaces the line's options.")
    note: str | None = Field(default=None, max_length=limits.LINE_NOTE)


class DeliveryBody(RequestBody):
    method: DeliveryMethod
    address: str = Field(default="", max_length=limits.ADDRESS)
    location: LocationBody | None = None
    note: str | None = Field(
        default=None, max_length=limits.ORDER_NOTE, description="A note for the shop."
    )
    recipient_name: str = Field(default="", max_length=limits.CONTACT_NAME)
    recipient_phone: str = Field(default="", max_length=limits.PHONE)
    sender_name: str = Field(
        default="",
        max_length=limits.CONTACT_NAME,
        description="A dropshipper, named on the parcel as its sender.",
    )
    sender_phone: str = Field(default="", max_length=limits.PHONE)
    scheduled_for: Moment | None = Field(
        default=None, description="Checked against opening hours and lead time by `show`."
    )

    def delivery(self) -> Delivery:
        """Build the delivery. Raises `BadText`, `BadDelivery`, `BadLocation`, `BadPhone`."""
        return self.build(
            Delivery, but=("note",), location=self.location.location() if self.location else None
        )


_NOTIFY_OF_CHANGE = "Send the customer a changed order, with how to pay, once it is confirmed."


class OrderChange(RequestBody):
    notify: bool = Field(default=True, description=_NOTIFY_OF_CHANGE)


class Confirmation(RequestBody):
    """The recap that the customer agreed to, as returned by `show`."""

    recap: Digest
    notify: bool = Field(default=True, description=_NOTIFY_OF_CHANGE)

    def agreed(self) -> Recap:
        return Recap(self.recap)


def chosen_notify(body: RequestBody) -> bool | None:
    """Return ``notify`` if the request names it. Its default does not apply to a silent order."""
    return body.model_dump(include={"notify"}, exclude_unset=True).get("notify")


class OrderSilence(RequestBody):
    is_silent: bool


class Cancellation(RequestBody):
    reason: str = Field(default="", max_length=limits.ORDER_REASON)
    notify: bool = Field(default=True, description="Tell the customer. `reason` is never sent.")
    keep_deposit: bool = Field(
        default=False,
        description="The shop keeps what was paid. Otherwise it becomes unapplied, with a ticket.",
    )


class ParcelReturn(Cancellation):
    restock: bool = Field(
        default=True, description="False for a lost or ruined parcel, whose cost is then a loss."
    )


class PostagePayment(RequestBody):
    """How postage was paid at the courier's counter. It needs the right to enter that expense."""

    money_account_id: MoneyAccountId | None = Field(default=None, description="By default cash.")


class PostageBody(PostagePayment):
    amount: AmountInput | None = Field(
        default=None, description="By default the order's shipping fee, and nothing for COD."
    )


class Shipment(RequestBody):
    tracking: str = Field(default="", max_length=limits.TRACKING_NUMBER)
    postage: PostageBody | None = Field(default=None, description="Books it as an expense.")


class ExactLineResponse(ResponseBody):
    """The figures of a line with their decimals. They count the steps of `unit`."""

    name: str
    quantity: float
    unit_price: PriceAmount = Field(description="Without the options that are charged by count.")
    unit: ShownUnit = UnitBody()


class LineResponse(ResponseBody):
    """Base class for the line of an order or a proposal."""

    quantity: RoundedSteps = Field(description="In steps of `unit`, rounded, and at least 1.")
    unit_price: RoundedPrice = Field(description="Of one step, rounded.")
    amount: MoneyAmount = Field(description="What the line costs.")
    unit: ShownUnit = UnitBody()
    exact: ExactLineResponse | None = Field(
        default=None,
        exclude_if=not_,
        description="Only if the line has decimals, or an option that is charged by count.",
    )

    @model_validator(mode="wrap")
    @classmethod
    def _add_exact(cls, line: object, validate: ModelWrapValidatorHandler[Self]) -> Self:
        response = validate(line)
        if isinstance(line, OrderLine) and not line.is_in_whole_steps:
            response.exact = ExactLineResponse.model_validate(line)
        return response


class OrderLineResponse(LineResponse):
    """`amount` is `unit_price` times `quantity`, unless the line has `exact`."""

    variant_id: VariantId
    product_id: ProductId
    sku: str
    name: str
    id: LineId | None = Field(default=None, description="It changes with the options and note.")
    options: list[ChosenOptionResponse] = []
    note: str = ""
    is_custom: bool = Field(
        default=False,
        description="Staff named and priced it. Its ids name no product, and its `sku` is empty.",
    )
    pack: ShownPack = None
    price_kind: PriceKind = PriceKind.REGULAR
    regular_unit_price: RoundedPrice | None = Field(
        default=None, description="The unit price without a quantity price or a price list."
    )


class SignedAmount(ResponseBody):
    """An amount in minor units. Discounts are negative."""

    amount: int
    currency: str


class ChargeResponse(ResponseBody):
    kind: str = Field(
        description="`discount`, `shipping`, `shipping_discount`, `service`, `tax`, `payment_fee`,"
        " `unique_amount` or `rounding`. More may be added."
    )
    amount: SignedAmount
    label: str


class LocationResponse(ResponseBody):
    latitude: float
    longitude: float


class ShippingQuoteResponse(ResponseBody):
    code: str = Field(description="Such as `jne:reg`; empty for a fallback zone's fee.")
    name: str
    fee: int = Field(description="In minor units.")
    grams: int
    expires_at: datetime


class OrderDeliveryResponse(ResponseBody):
    """Region, recipient, sender, time and quote are left out unless the order has them."""

    method: str
    address: str
    location: LocationResponse | None
    region: str = Field(
        default="", exclude_if=not_, description="The district and city that were priced."
    )
    region_code: str = Field(
        default="", exclude_if=not_, description="The official code, such as `32.73.02`."
    )
    recipient_name: str = Field(default="", exclude_if=not_)
    recipient_phone: str = Field(default="", exclude_if=not_)
    sender_name: str = Field(default="", exclude_if=not_)
    sender_phone: str = Field(default="", exclude_if=not_)
    scheduled_for: datetime | None = Field(default=None, exclude_if=not_)
    quote: ShippingQuoteResponse | None = Field(default=None, exclude_if=not_)


class CancellationResponse(ResponseBody):
    actor: str
    reason: str
    at: datetime


class ItemChangeResponse(ResponseBody):
    line_id: LineId | None
    product_id: ProductId | None
    variant_id: VariantId | None
    quantity: RoundedSteps | None
    options: list[OptionRequest] | None
    note: str | None
    exact_quantity: ExactOutput = exact_of("quantity")


class CorrectionRequestResponse(ResponseBody):
    """The changes that a customer wants. Null keeps a value."""

    recipient_name: str | None
    recipient_phone: str | None
    address: str | None
    location: LocationResponse | None
    scheduled_for: datetime | None
    items: list[ItemChangeResponse]
    note: str | None
    words: str
    cancels: bool = Field(default=False, description="The customer wants the order cancelled.")


class DueDateResponse(ResponseBody):
    """When an order is to be sent or ready for pick-up."""

    at: datetime = Field(
        description="The agreed time, the start of the ready day, or when it could first be sent."
    )
    starts_at: datetime = Field(description="From when the order is today's work.")
    overdue_at: datetime | None = Field(description="Null while it waits for the customer's money.")

    @field_validator("at", "starts_at", "overdue_at")
    @classmethod
    def _in_utc(cls, moment: datetime | None) -> datetime | None:
        return moment and moment.astimezone(UTC)


class OrderResponse(ResponseBody):
    id: OrderId
    number: str | None = Field(description="The human-readable number, assigned on confirmation.")
    customer_id: CustomerId
    status: OrderStatus
    stage: Stage | None = Field(
        default=None, description="Where it stands, by its status, goods and money together."
    )
    next_step: Action | None = Field(
        default=None, description="The one of `actions` that moves the order on, if any."
    )
    actions: list[Action] = Field(default=[], description="What the caller can do to it now.")
    lines: list[OrderLineResponse]
    charges: list[ChargeResponse]
    included_charges: list[ChargeResponse] = Field(
        default=[], description="Tax and service charge that the prices already contain."
    )
    adjustments: AdjustmentsResponse = AdjustmentsResponse()
    awaits_approval: bool = Field(
        default=False, description="The customer has said yes, and staff must approve this draft."
    )
    deal: DealResponse | None = Field(
        default=None, description="The latest deal. While it is `waiting`, there is no recap."
    )
    refunds: RefundsResponse = RefundsResponse()
    subtotal: MoneyAmount
    total: MoneyAmount
    amount_paid: MoneyAmount | None = Field(
        default=None, description="The money applied to the order, less refunds and reversals."
    )
    amount_due: MoneyAmount | None = Field(
        default=None, description="What is still to pay. Zero once the order is paid or has ended."
    )
    held_by_courier: MoneyAmount | None = Field(
        default=None,
        description="The part of `amount_due` that the customer has paid to the courier.",
    )
    deposit: MoneyAmount | None = Field(
        default=None,
        validation_alias=AliasChoices("deposit_amount", "deposit"),
        description="The part of the total that is asked for first; null if all of it is.",
    )
    due_at: datetime | None = Field(
        default=None, description="When the rest is due, once it is part-paid or collected later."
    )
    ready_on: date | None = Field(
        default=None,
        validation_alias=AliasChoices(AliasPath("ready", "day"), "ready_on"),
        description="The day on which products with a lead time are ready, in the shop's zone.",
    )
    due_date: DueDateResponse | None = Field(
        default=None, description="When the goods are due. `due_at` is about the money."
    )
    collect_later: bool = Field(default=False, description="It may leave the shop unpaid.")
    rest_asked_at: datetime | None = Field(
        default=None, description="When the customer was last asked for the rest."
    )
    delivery: OrderDeliveryResponse | None
    note: str
    replaces: OrderId | None = Field(default=None, description="The order that this one changes.")
    is_test: bool = Field(
        default=False, description="A test from the simulator: it moves no stock or real money."
    )
    payment_method: PaymentMethod | None = Field(
        default=None, description="Null if the shop offers only links, or staff named no method."
    )
    fulfilment_status: FulfilmentStatus = Field(
        default=FulfilmentStatus.UNFULFILLED,
        description="Where the goods are. A cash or COD order advances while it is `confirmed`.",
    )
    proof_at: datetime | None = Field(
        default=None, description="Since when a payment proof waits for staff."
    )
    corrected_at: datetime | None = None
    waiting_request: CorrectionRequestResponse | None = Field(
        default=None, description="A customer's wish to correct or cancel, until staff decide."
    )
    tracking: str
    expires_at: datetime | None = Field(description="When the stock reservation expires if unpaid.")
    called_off: CancellationResponse | None = Field(
        description="A cancellation requested while a payment may have been in progress."
    )
    is_recorded: bool = Field(
        default=False, description="Staff agreed the sale themselves, so it does not expire."
    )
    is_silent: bool = Field(
        default=False, description="The customer gets only the messages that staff ask for."
    )
    is_opening_balance: bool = Field(
        default=False, description="A debt from before the shop's books. It is no sale."
    )
    confirmed_at: datetime | None
    created_at: datetime
    version: int


class PriceChangeResponse(ResponseBody):
    variant_id: VariantId
    name: str
    before: PriceAmount
    now: PriceAmount


class OrderRecapResponse(ResponseBody):
    """The order recap to show the customer before they agree."""

    order: OrderResponse
    recap: Digest = Field(description="Pass this to `confirm`.")
    code: str = Field(description="A code that the customer can send instead of a yes.")
    repriced: list[PriceChangeResponse]
    other_payment_methods: list[PaymentMethod] = Field(
        default=[], description="What the order could be paid by instead of its `payment_method`."
    )

    @classmethod
    def of(cls, shown: OrderPreview) -> OrderRecapResponse:
        return cls(
            order=OrderResponse.model_validate(shown.order),
            recap=shown.recap.digest,
            code=shown.recap.code,
            other_payment_methods=list(shown.payment.alternatives) if shown.payment else [],
            repriced=[
                PriceChangeResponse(
                    variant_id=change.line.variant_id,
                    name=change.line.name,
                    before=PriceAmount.model_validate(change.line.unit_price),
                    now=PriceAmount.model_validate(change.price),
                )
                for change in shown.repriced
            ],
        )


async def order_filter(
    status: OrderStatus | None = None,
    customer_id: CustomerId | None = None,
    first_day: Annotated[
        date | None,
        Query(alias="from", description="Placed on or after this day, in the shop's time zone."),
    ] = None,
    last_day: Annotated[
        date | None, Query(alias="to", description="Placed on or before this day.")
    ] = None,
    search: Annotated[
        str,
        Query(
            max_length=limits.SEARCH,
            description="Part of the order number, a customer's or recipient's name or phone, or"
            " an amount that the order totals or awaits.",
        ),
    ] = "",
    fulfilment_status: FulfilmentStatus | None = None,
    payment_method: PaymentMethod | None = None,
    include_opening_balances: bool = False,
    include_tests: IncludeTests = False,
) -> OrderFilter:
    return OrderFilter(
        statuses=[status] if status else [],
        customer_id=customer_id,
        first_day=first_day,
        last_day=last_day,
        search=search,
        fulfilment_status=fulfilment_status,
        payment_method=payment_method,
        include_opening_balances=include_opening_balances,
        include_tests=include_tests,
    )


OrderFilterQuery = Annotated[OrderFilter, Depends(order_filter)]


class OrderPlacement(RequestBody):
    """A whole order. Prices and fees come from the catalogue and the selling rules."""

    customer_id: CustomerId
    custom_items: list[CustomItemAdd] = Field(default=[], max_length=MAX_LINES)
    items: list[ItemAdd] = Field(default=[], max_length=MAX_LINES, validate_default=True)
    delivery: DeliveryBody
    shipping_service: str | None = Field(
        default=None,
        max_length=limits.COURIER_SERVICE,
        description="For an address that couriers serve: `jne:reg`.",
    )
    shipping_fee: ShippingFeeBody | None = Field(
        default=None, description="Replaces the shop's fee for this address."
    )
    voucher_code: str | None = Field(default=None, max_length=limits.TYPED_VOUCHER_CODE)
    payment_method: PaymentMethod | None = None
    deposit: DepositRuleBody | None = Field(
        default=None, description="Replaces the deposit rules. 100 percent asks for the total."
    )
    on_tab: bool = Field(
        default=False,
        description="A pick-up that the customer takes now and pays later. It sends no messages,"
        " and leaves the basket alone.",
    )

    @field_validator("on_tab")
    @classmethod
    def _refuse_payment_terms(cls, on_tab: bool, info: ValidationInfo) -> bool:
        if on_tab and (info.data.get("payment_method") or info.data.get("deposit")):
            raise ValueError("a sale on a tab has no payment_method and no deposit")
        return on_tab

    @field_validator("shipping_fee")
    @classmethod
    def _require_a_parcel(
        cls, fee: ShippingFeeBody | None, info: ValidationInfo
    ) -> ShippingFeeBody | None:
        delivery = info.data.get("delivery")
        is_pick_up = delivery and delivery.method is DeliveryMethod.PICK_UP
        if fee and (is_pick_up or info.data.get("shipping_service")):
            raise ValueError("a pick-up, or a parcel with a shipping_service, has no shipping_fee")
        return fee

    @field_validator("items")
    @classmethod
    def _require_an_item(cls, items: list[ItemAdd], info: ValidationInfo) -> list[ItemAdd]:
        if not items and info.data.get("custom_items") == []:
            raise ValueError("give at least one of items and custom_items")
        return items

    def new_order(self) -> NewOrder:
        return NewOrder(
            customer_id=self.customer_id,
            items=[each.item() for group in (self.items, self.custom_items) for each in group],
            delivery=self.delivery.delivery(),
            note=self.delivery.note or "",
            voucher_code=self.voucher_code,
            payment_method=self.payment_method,
            deposit=self.deposit.rule() if self.deposit else None,
        )


class TimelineEntryResponse(ResponseBody):
    name: str = Field(description="The event's name, as in webhooks.")
    body: dict[str, Any]
    caller_name: str | None = Field(default=None, description="The member or key that caused it.")
    occurred_at: datetime
