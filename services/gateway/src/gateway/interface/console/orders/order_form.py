"""The fields of the order form."""

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Annotated, Final
from urllib.parse import urlencode

from pydantic import Field, ValidationError

from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.application.services.orders.new_order import NewOrder
from commerce_agent.domain.entities.orders.basket import MAX_LINES
from commerce_agent.domain.entities.orders.errors import BadOrder
from commerce_agent.domain.services.delivery.couriers import ShippingOffer
from commerce_agent.domain.services.orders.tender import Tender
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.delivery import (
    PICK_UP,
    BadLocation,
    Delivery,
    DeliveryMethod,
    Location,
)
from commerce_agent.domain.value_objects.deposits import DepositRule
from commerce_agent.domain.value_objects.ids import (
    CUSTOM_PRODUCT,
    WALK_IN,
    CustomerId,
    OrderId,
    ProductId,
    VariantId,
)
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentMethod
from gateway.domain.entities.api_key import Right
from gateway.interface.console.catalogue.option_picker import OptionFields
from gateway.interface.console.delivery.orders import DeliveryDetailsForm
from gateway.interface.console.forms import (
    MAX_TYPED_AMOUNT,
    FieldError,
    errors_on,
    parse_money,
    parse_step_price,
)
from gateway.interface.console.orders.quantities import (
    TypedQuantity,
    parse_row_steps,
    units_by_variant,
)
from gateway.interface.console.orders.sale_fields import SaleFields, SaleTerms
from gateway.interface.console.orders.shortages import ShortageFields
from gateway.interface.console.pricing.deposits import parse_deposit
from gateway.interface.console.pricing.fields import AdjustmentForm
from gateway.interface.console.view import View
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.exact import Exact
from shared.kernel.ids import ConversationId
from shared.kernel.money import Money

_COORDINATES: Final = re.compile(r"(-?\d{1,2}\.\d+)(?:,|%2C)[\s+]*(-?\d{1,3}\.\d+)")


class ItemsForm(OptionFields, ShortageFields):
    product: list[ProductId] = Field(default=[], max_length=MAX_LINES)
    variant: list[VariantId] = Field(default=[], max_length=MAX_LINES)
    quantity: list[TypedQuantity] = []
    line_note: list[Annotated[str, Field(max_length=limits.LINE_NOTE)]] = []
    item_name: list[Annotated[str, Field(max_length=limits.NAME)]] = []
    item_price: list[Annotated[str, Field(max_length=limits.AMOUNT)]] = []
    """With ``item_name``, one for each custom row."""
    agreed_price: list[Annotated[str, Field(max_length=limits.AMOUNT)]] = []
    """One for each row; empty for the catalogue's price."""

    def rows(self, currency: str, units: Mapping[VariantId, Unit] | None = None) -> list[OrderItem]:
        """Read the rows, and convert whole ``units`` to steps. Raises `FieldError`."""
        typed = zip(self.item_name, self.item_price, strict=False)
        rows = zip(self.product, self.variant, self.quantity, strict=False)
        notes = dict(enumerate(self.line_note))
        prices = dict(enumerate(self.agreed_price))

        items = []
        for row, (product_id, variant_id, quantity) in enumerate(rows):
            unit = (units or {}).get(variant_id, NO_UNIT)
            steps = parse_row_steps("quantity", row, quantity, unit)
            if product_id == CUSTOM_PRODUCT:
                items.append(_custom_item(*next(typed, ("", "")), steps, currency))
                continue

            agreed_price = None
            if steps and prices.get(row):
                agreed_price = parse_step_price(f"agreed_price/{row}", prices[row], currency, unit)
            item = OrderItem(
                product_id=product_id,
                variant_id=variant_id,
                quantity=steps,
                options=self.options_of(row),
                note=notes.get(row, ""),
                agreed_price=agreed_price,
            )
            items.append(item)
        return items

    def items(
        self, currency: str = "IDR", units: Mapping[VariantId, Unit] | None = None
    ) -> list[OrderItem]:
        return [item for item in self.rows(currency, units) if item.quantity]

    async def load_units(self, view: View, added: ProductId | None = None) -> dict[VariantId, Unit]:
        """Load the units of the rows' products, and of one that is being added."""
        product_ids = {*self.product, added} if added else set(self.product)
        products = await view.services.product_queries.get_many(view.tenant_id, list(product_ids))
        return units_by_variant(products)

    def remove_row(self, row: int) -> None:
        """Leave a row out of `items`, even if its quantity cannot be read."""
        if row in range(len(self.quantity)):
            self.quantity[row] = 0


def _custom_item(name: str, price: str, quantity: Exact, currency: str) -> OrderItem:
    unit_price = parse_money("item_price", price, currency) if price else None
    return OrderItem(name=name, unit_price=unit_price, quantity=quantity)


class EnteredForm(ItemsForm, AdjustmentForm, SaleTerms):
    """The part of the order form that stays when staff choose another customer."""

    note: str = Field(default="", max_length=limits.ORDER_NOTE)
    paid_now: str = Field(default="", max_length=limits.NAME)
    """For a sale at the counter, the method, with ``:`` and the account for a transfer.

    It is ``tab`` if the customer pays later.
    """
    tendered: str = Field(default="", max_length=limits.AMOUNT)
    with_dropship: bool = False
    """The search opened the form with the sender's fields, which the shop has not used yet."""

    @property
    def is_on_tab(self) -> bool:
        return self.paid_now == "tab"

    def tender(self, total: Money) -> Tender | None:
        """Read ``tendered``, which is hidden unless the sale is for cash. Raises `FieldError`."""
        if self.paid_now != ManualMethod.CASH or not self.tendered:
            return None
        return Tender(total, parse_money("tendered", self.tendered, total.currency))

    def url_for(self, customer_id: CustomerId) -> str:
        """Return the address of the order form for a customer, with these fields filled in."""
        query = {"customer": str(customer_id)}
        if self.with_dropship:
            query["with"] = "dropship"
        if self.product or self.paid_now:
            names = set(EnteredForm.model_fields) - set(OptionFields.model_fields)
            fields = self.model_dump(mode="json", include=names, exclude_defaults=True)
            fields |= self.option_values()
            query["entered"] = json.dumps(fields, separators=(",", ":"))
        return f"/console/orders/new?{urlencode(query)}"


def parse_entered(text: str) -> EnteredForm:
    """Read what `EnteredForm.url_for` wrote. Raises `BadOrder`."""
    try:
        return EnteredForm.model_validate_json(text)
    except ValidationError as error:
        raise BadOrder("This link is incomplete. Start the order again.") from error


class CustomerForm(EnteredForm):
    name: str = Field(max_length=limits.NAME)
    phone: str | None = Field(default=None, max_length=limits.PHONE)


class OrderForm(EnteredForm, DeliveryDetailsForm, SaleFields):
    order_id: OrderId
    """Chosen when the form is drawn, so that sending it twice places one order."""
    customer: CustomerId = WALK_IN
    conversation: ConversationId | None = None
    replaces: OrderId | None = None
    version: int = 0
    """That order's version when the form was drawn."""
    drops_basket: bool = False
    """The form did not start from the customer's basket, so that one's discount does not apply."""
    is_agreed: bool = False
    method: DeliveryMethod = DeliveryMethod.PICK_UP
    address: str = Field(default="", max_length=limits.ADDRESS)
    location: str = Field(default="", max_length=limits.URL)
    total: int | None = None
    held: int = Field(default=0, ge=0, lt=MAX_TYPED_AMOUNT)
    """The customer's credit as the form showed it, in minor units, if it is to pay the order."""
    send_link: bool = False
    notify: bool = False
    deposit: str = Field(default="", max_length=limits.AMOUNT)
    payment_method: PaymentMethod | None = None

    def counter_payment(self) -> tuple[ManualMethod, str | None]:
        """Read ``paid_now``. Raises `FieldError`."""
        method, _colon, account = self.paid_now.partition(":")
        try:
            return ManualMethod(method), account or None
        except ValueError as error:
            raise FieldError("paid_now", _("Choose how the customer pays.")) from error

    def to_pay(self, total: Money) -> Money:
        """Return what the held money leaves of the total."""
        return Money(max(total.amount - self.held, 0), total.currency)

    def tender(self, total: Money) -> Tender | None:
        return super().tender(self.to_pay(total))

    @property
    def at_counter(self) -> bool:
        return bool(self.paid_now) or self.customer == WALK_IN

    @property
    def is_shipped(self) -> bool:
        return self.method is DeliveryMethod.SHIPPING and bool(self.address or self.shipping_fee)

    @property
    def is_past(self) -> bool:
        return self.sold_at is not None or self.is_handed_over

    @property
    def is_silent(self) -> bool | None:
        """True if the order is to be silent; ``None`` if the form does not decide that."""
        if not (self.starts_silent or self.is_past):
            return None
        return self.at_counter or not (self.send_link or self.notify)

    @property
    def records_sale(self) -> bool:
        """True if the customer knows the total from staff, and not from a bill."""
        is_unbilled = self.is_shipped if self.at_counter else bool(self.is_silent)
        return self.is_recorded or self.is_past or is_unbilled

    async def new_order(
        self, view: View, items: Sequence[OrderItem]
    ) -> tuple[NewOrder, ShippingOffer | None]:
        """Read the form, with the couriers' rates. Raises as `adjust` and `with_details` do."""
        if any(item.agreed_price is not None for item in items):
            view.caller.require_right(Right.DISCOUNT)
        if self.goods_total and self.discount:
            raise FieldError("discount", _("Enter a discount or a total for the items, not both."))
        new = NewOrder(
            customer_id=self.customer,
            items=items,
            delivery=PICK_UP,
            note=self.note,
            replaces=self.replaces,
            expected_version=self.version,
            from_basket=not (self.drops_basket or self.proposal),
            at_counter=self.at_counter,
            recorded=self.recorded_sale(view) if self.records_sale else None,
            is_silent=self.is_silent,
            uses_held=self.held > 0,
        )
        if self.is_on_tab:
            if self.customer != WALK_IN:  # it is also priced before its customer is chosen
                new = new.on_tab()
        elif self.paid_now:
            method, account = self.counter_payment()
            new = replace(new, payment_method=PaymentMethod(method), paid_into=account)
        if self.at_counter and not self.is_shipped:
            return self.adjust(view, new), None
        new = replace(new, delivery=self.delivery())
        if not self.at_counter:  # or else the fields of later payment are hidden
            deposit = self.deposit_rule(view.shop.currency)
            new = replace(new, payment_method=self.payment_method, deposit=deposit)
            new = self.with_credit(view, new)
        return await self.with_details(view, self.adjust(view, new))

    def deposit_rule(self, currency: str) -> DepositRule | None:
        """Read the deposit; zero asks for the whole total. Raises `FieldError`."""
        if self.deposit.rstrip("% ") == "0":
            return DepositRule(percent=100)
        return parse_deposit("deposit", self.deposit, currency)

    def delivery(self) -> Delivery:
        """Raises `FieldError`."""
        if self.method is DeliveryMethod.PICK_UP:
            return PICK_UP
        if not self.address:
            raise FieldError("address", _("Enter the delivery address."))
        location = parse_location(self.location)
        return Delivery(method=self.method, address=self.address, location=location)


def parse_location(text: str) -> Location | None:
    """Read coordinates, also from a map's link. Raises `FieldError`."""
    if not text:
        return None
    if (match := _COORDINATES.search(text)) is None:
        raise FieldError("location", _("Enter coordinates, such as -6.9175, 107.6191."))
    with errors_on("location", BadLocation):
        return Location(float(match[1]), float(match[2]))
