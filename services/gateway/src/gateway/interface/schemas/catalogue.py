"""Schemas of products and their variants."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Annotated, Self

from pydantic import AliasChoices, ConfigDict, Field, model_validator

from commerce_agent.application.services.variants import VariantChange
from commerce_agent.domain.entities.catalogue.variant import Variant, VariantDraft
from commerce_agent.domain.entities.product import (
    MAX_IMAGES,
    MAX_LEAD_DAYS,
    MAX_MIN_QUANTITY,
    MAX_VARIANTS,
    ProductDraft,
)
from commerce_agent.domain.services.search.preferences import ProductOrder
from commerce_agent.domain.value_objects.catalogue.axes import MAX_AXES, MAX_AXIS_VALUES, Axis
from commerce_agent.domain.value_objects.catalogue.prices import (
    MAX_QUANTITY_PRICES,
    QuantityPrice,
    SalePrice,
)
from commerce_agent.domain.value_objects.catalogue.stock import CountReason, StockMode
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from gateway.interface.schemas.common import RequestBody, ResponseBody
from gateway.interface.schemas.deposits import DepositRuleBody
from gateway.interface.schemas.money import MoneyInput
from gateway.interface.schemas.options import OptionGroupResponse, OptionGroups
from gateway.interface.schemas.units import (
    ExactInput,
    ExactOutput,
    PackBody,
    PriceAmount,
    PriceInput,
    Rounded,
    RoundedDown,
    ShownPack,
    ShownUnit,
    UnitBody,
    at_least,
    exact_beside,
    exact_of,
    exact_or,
    unrounded,
)
from shared.kernel import limits
from shared.kernel.exact import Exact, rounds_to

Name = Annotated[str, Field(max_length=limits.NAME)]
OnHand = Annotated[int, Field(strict=True, ge=0, le=10**9)]
ExactOnHand = Annotated[
    ExactInput | None, Field(description="In place of `on_hand`: steps with decimals.")
]
Weight = Annotated[
    int,
    Field(strict=True, ge=0, le=10**6, description="Packed, per unit. 0 uses the shop's default."),
]


LeadDays = Annotated[
    int, Field(strict=True, ge=0, le=MAX_LEAD_DAYS, description="Days to make it.")
]
MinQuantity = Annotated[
    int, Field(strict=True, ge=1, le=MAX_MIN_QUANTITY, description="Per order, over all variants.")
]


class AxisBody(RequestBody):
    """An attribute by which the variants differ, such as colour or size."""

    model_config = ConfigDict(from_attributes=True)

    name: str = Field(max_length=limits.ATTRIBUTE_NAME)
    values: list[str] = Field(max_length=MAX_AXIS_VALUES, description="In the order to show.")
    images: dict[str, str] = Field(default={}, description="One of the product's images by value.")

    def axis(self) -> Axis:
        return Axis(name=self.name, values=tuple(self.values), images=self.images)


class QuantityPriceBody(RequestBody):
    """The unit price from `min_quantity` units of the product in one order."""

    model_config = ConfigDict(from_attributes=True)

    min_quantity: int = Field(strict=True, ge=2, le=10**9)
    exact_min_quantity: ExactInput | None = Field(
        default=None,
        description="`min_quantity` with its decimals. It counts only if it rounds to that.",
    )
    price: PriceInput

    def step(self, stored: Sequence[QuantityPrice] = ()) -> QuantityPrice:
        shown_alike = (
            step for step in stored if rounds_to(step.min_quantity, self.min_quantity, least=2)
        )
        earlier = next(shown_alike, None)
        min_quantity = exact_beside(
            self.exact_min_quantity,
            self.min_quantity,
            least=2,
            stored=earlier.min_quantity if earlier else None,
        )
        # A step that has moved may still have its price.
        prices = [self.price.price(step.price) for step in ([earlier] if earlier else stored)]
        kept = (price for price in prices if price.amount != self.price.amount)
        return QuantityPrice(min_quantity=min_quantity, price=next(kept, self.price.price()))


class QuantityPriceResponse(ResponseBody):
    """The unit price from `min_quantity` units of the product in one order."""

    min_quantity: Annotated[Rounded, at_least(2)]
    exact_min_quantity: ExactOutput = exact_of("min_quantity")
    price: PriceAmount


class SaleBody(RequestBody):
    """A price below the regular one, for everybody. It ends by itself."""

    model_config = ConfigDict(from_attributes=True)

    price: PriceInput
    last_day: date = Field(description="Inclusive, in the shop's time zone.")

    def sale(self, stored: SalePrice | None = None) -> SalePrice:
        price = self.price.price(stored.price if stored else None)
        return SalePrice(price=price, last_day=self.last_day)


Axes = Annotated[list[AxisBody], Field(max_length=MAX_AXES)]
QuantityPrices = Annotated[list[QuantityPriceBody], Field(max_length=MAX_QUANTITY_PRICES)]


class _StockModeBody(RequestBody):
    stock_mode: StockMode | None = Field(
        default=None, description="Sets `track_stock`, which is true only for `counted`."
    )

    @model_validator(mode="after")
    def _agrees_with_track_stock(self) -> Self:
        is_counted = self.stock_mode is StockMode.COUNTED
        if self.stock_mode and self.changes().get("track_stock") not in (None, is_counted):
            raise ValueError("`track_stock` contradicts `stock_mode`; send only one of them")
        return self


class VariantCreate(_StockModeBody):
    sku: str = Field(max_length=limits.SKU)
    name: str = Field(default="", max_length=limits.VARIANT_NAME)
    price: PriceInput
    on_hand: OnHand = Field(default=0, validation_alias=AliasChoices("on_hand", "stock"))
    exact_on_hand: ExactOnHand = None
    attributes: dict[str, str] = Field(default={}, max_length=limits.ATTRIBUTES)
    active: bool = True
    weight_grams: Weight = 0
    track_stock: bool = Field(default=True, description="False for goods that are made to order.")
    low_stock_at: OnHand | None = None
    cost: PriceInput | None = None
    quantity_prices: QuantityPrices = []
    sale: SaleBody | None = None
    unit: UnitBody = UnitBody()
    pack: PackBody | None = Field(
        default=None, description="A pack has no stock or cost of its own."
    )

    def draft(self) -> VariantDraft:
        mode = self.stock_mode or StockMode.of(track_stock=self.track_stock, not_counted=False)
        return self.build(
            VariantDraft,
            unit=self.unit.unit(),
            pack=self.pack.pack() if self.pack else None,
            but={"stock_mode", "exact_on_hand"},
            on_hand=exact_or(self.exact_on_hand, self.on_hand),
            track_stock=mode is StockMode.COUNTED,
            not_counted=mode is StockMode.NOT_COUNTED,
            price=self.price.price(),
            cost=self.cost.price() if self.cost else None,
            quantity_prices=[each.step() for each in self.quantity_prices],
            sale=self.sale.sale() if self.sale else None,
        )


class ProductCreate(RequestBody):
    name: Name
    category: str = Field(default="", max_length=limits.CATEGORY)
    description: str = Field(default="", max_length=limits.PARAGRAPH)
    images: list[str] = Field(default=[], max_length=MAX_IMAGES)
    active: bool = True
    variants: list[VariantCreate] = Field(min_length=1, max_length=MAX_VARIANTS)
    option_groups: OptionGroups = []
    deposit: DepositRuleBody | None = None
    axes: Axes = []
    lead_days: LeadDays = 0
    min_quantity: MinQuantity = 1

    def draft(self) -> ProductDraft:
        currency = self.variants[0].price.currency
        return self.build(
            ProductDraft,
            variants=[variant.draft() for variant in self.variants],
            option_groups=[each.group(currency) for each in self.option_groups],
            deposit=self.deposit.rule() if self.deposit else None,
            axes=[each.axis() for each in self.axes],
        )


class ProductUpdate(RequestBody):
    """Changes to a product. Omitted fields keep their values."""

    name: Name | None = None
    category: str | None = Field(default=None, max_length=limits.CATEGORY)
    description: str | None = Field(default=None, max_length=limits.PARAGRAPH)
    images: list[str] | None = Field(default=None, max_length=MAX_IMAGES)
    active: bool | None = None
    option_groups: OptionGroups | None = Field(default=None, description="Replaces all groups.")
    deposit: DepositRuleBody | None = Field(default=None, description="Null for the shop's rule.")
    axes: Axes | None = Field(default=None, description="Values that a variant has are kept.")
    lead_days: LeadDays | None = None
    min_quantity: MinQuantity | None = None


class PriceUpdate(RequestBody):
    """A new price. The currency is optional."""

    amount: int = Field(strict=True, ge=0, le=10**12)
    currency: str | None = Field(default=None, pattern=r"^[A-Z]{3}$", examples=["IDR"])
    exact_amount: ExactInput | None = Field(
        default=None, description="`amount` with decimals. It counts only if it rounds to `amount`."
    )


StockReason = Annotated[
    CountReason,
    Field(
        description="With `stocktake`, missing units lower the net profit by their cost, and extra"
        " ones take earlier losses back."
    ),
]


class VariantUpdate(_StockModeBody):
    """Changes to a variant. Omitted fields keep their values; `on_hand` includes reserved stock."""

    name: str | None = Field(default=None, max_length=limits.VARIANT_NAME)
    price: Annotated[PriceUpdate, MoneyInput()] | None = None
    on_hand: OnHand | None = None
    exact_on_hand: ExactOnHand = None
    stock_reason: StockReason = CountReason.CORRECTION
    attributes: dict[str, str | None] | None = Field(
        default=None,
        max_length=limits.ATTRIBUTES,
        description="Omitted attributes are kept. A null value removes one; `{}` removes all.",
    )
    active: bool | None = None
    weight_grams: Weight | None = None
    track_stock: bool | None = None
    sold_out_today: bool | None = Field(
        default=None, description="Only without a count. It ends at the shop's midnight."
    )
    low_stock_at: OnHand | None = Field(default=None, description="Null for the shop's limit.")
    cost: PriceInput | None = Field(default=None, description="Null removes it.")
    quantity_prices: QuantityPrices | None = Field(default=None, description="Replaces all.")
    unit: UnitBody | None = Field(
        default=None, description="Its `steps` cannot change, but `order_steps` can."
    )
    pack: PackBody | None = Field(
        default=None,
        description="Available stock moves to the variant that it holds. Null ends it.",
    )
    sale: SaleBody | None = Field(default=None, description="Null ends it.")


class ProductDuplicate(RequestBody):
    name: Name
    active: bool = False


class VariantBulkChange(RequestBody):
    sku: str = Field(max_length=limits.SKU)
    price: PriceInput | None = None
    on_hand: OnHand | None = Field(default=None, description="Includes reserved stock.")
    exact_on_hand: ExactOnHand = None
    stock_mode: StockMode | None = None
    sale: SaleBody | None = Field(default=None, description="Null ends it.")

    def change(self, stored: Variant | None) -> VariantChange:
        if stored is None:  # the service refuses the SKU
            return VariantChange(sku=self.sku)
        sale = self.sale.sale(stored.sale) if self.sale else None
        return VariantChange(
            sku=self.sku,
            price=self.price.price(stored.price) if self.price else None,
            on_hand=new_on_hand(self, stored),
            stock_mode=self.stock_mode,
            sale=sale if "sale" in self.model_fields_set else ...,
        )


def new_on_hand(body: VariantUpdate | VariantBulkChange, stored: Variant) -> Exact | None:
    whole = None if body.on_hand is None else unrounded(body.on_hand, stored.on_hand)
    return exact_or(body.exact_on_hand, whole)


class VariantBulkUpdate(RequestBody):
    variants: list[VariantBulkChange] = Field(min_length=1, max_length=limits.VARIANT_CHANGES)
    stock_reason: StockReason = CountReason.CORRECTION


class VariantResponse(ResponseBody):
    id: VariantId
    sku: str
    name: str
    price: PriceAmount
    stock: RoundedDown = Field(
        description="The quantity available for sale: on hand minus reserved."
    )
    on_hand: Rounded
    reserved: Rounded
    attributes: Mapping[str, str]
    active: bool
    weight_grams: int = 0
    track_stock: bool = True
    in_stock: bool = Field(
        default=True, description="Without a count, true unless `sold_out_today`."
    )
    stock_mode: StockMode = StockMode.COUNTED
    sold_out_today: bool = False
    low_stock_at: Rounded | None = None
    unit: ShownUnit = UnitBody()
    pack: ShownPack = None
    quantity_prices: list[QuantityPriceResponse] = []
    sale: SaleBody | None = Field(default=None, description="Null once its last day is over.")
    current_price: PriceAmount | None = Field(
        default=None, description="The lower of `price` and the sale's price."
    )
    exact_stock: ExactOutput = exact_of("stock")
    exact_on_hand: ExactOutput = exact_of("on_hand")
    exact_reserved: ExactOutput = exact_of("reserved")
    exact_low_stock_at: ExactOutput = exact_of("low_stock_at")


class ProductResponse(ResponseBody):
    id: ProductId
    name: str
    category: str
    description: str
    active: bool
    images: list[str]
    variants: list[VariantResponse]
    version: int
    option_groups: list[OptionGroupResponse] = []
    deposit: DepositRuleBody | None = None
    axes: list[AxisBody] = []
    lead_days: int = 0
    min_quantity: int = 1


class VariantBulkResponse(ResponseBody):
    variants: list[VariantResponse]


class ProductDeletionResponse(ResponseBody):
    deleted: bool = Field(description="False if the product is in use and was archived instead.")


class ProductSearchResponse(ResponseBody):
    products: list[ProductResponse] = Field(description="The best matches first.")
    total: int = Field(description="The number of matches, including those not returned.")
    near: bool = Field(description="No product matches all the words; these are the closest.")
    sorted_by: ProductOrder | None = Field(
        default=None,
        description="The order that the query asked for, if it asked for one.",
        exclude_if=lambda order: order is None,
    )
