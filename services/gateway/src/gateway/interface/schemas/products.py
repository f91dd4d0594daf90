"""Request and response schemas for products and variants."""

from collections.abc import Mapping
from typing import Annotated

from pydantic import AliasChoices, Field

from commerce_agent.domain.entities.product import ProductDraft, VariantDraft
from commerce_agent.domain.services.search.preferences import ProductOrder
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from gateway.interface.schemas.common import MoneyAmount, RequestBody, ResponseBody
from gateway.interface.schemas.options import OptionGroupResponse, OptionGroups

Name = Annotated[str, Field(max_length=200)]
OnHand = Annotated[int, Field(strict=True, ge=0, le=10**9)]
Weight = Annotated[
    int,
    Field(strict=True, ge=0, le=10**6, description="Packed, per unit. 0 uses the shop's default."),
]


class VariantCreate(RequestBody):
    sku: str = Field(max_length=64)
    name: str = Field(default="", max_length=100)
    price: MoneyAmount
    on_hand: OnHand = Field(default=0, validation_alias=AliasChoices("on_hand", "stock"))
    attributes: dict[str, str] = Field(default={}, max_length=20)
    active: bool = True
    weight_grams: Weight = 0

    def draft(self) -> VariantDraft:
        return VariantDraft(
            sku=self.sku,
            name=self.name,
            price=self.price.money(),
            on_hand=self.on_hand,
            attributes=self.attributes,
            weight_grams=self.weight_grams,
            active=self.active,
        )


class ProductCreate(RequestBody):
    name: Name
    category: str = Field(default="", max_length=100)
    description: str = Field(default="", max_length=4000)
    images: list[str] = Field(default=[], max_length=10)
    active: bool = True
    variants: list[VariantCreate] = Field(min_length=1, max_length=100)
    option_groups: OptionGroups = []

    def draft(self) -> ProductDraft:
        currency = self.variants[0].price.currency
        return ProductDraft(
            name=self.name,
            category=self.category,
            description=self.description,
            images=self.images,
            active=self.active,
            variants=[variant.draft() for variant in self.variants],
            option_groups=[each.group(currency) for each in self.option_groups],
        )


class ProductUpdate(RequestBody):
    """Changes to a product. Omitted fields keep their values."""

    name: Name | None = None
    category: str | None = Field(default=None, max_length=100)
    description: str | None = Field(default=None, max_length=4000)
    images: list[str] | None = Field(default=None, max_length=10)
    active: bool | None = None
    option_groups: OptionGroups | None = Field(default=None, description="Replaces all groups.")


class PriceUpdate(RequestBody):
    """A new price. The currency is optional."""

    amount: int = Field(strict=True, ge=0, le=10**12)
    currency: str | None = Field(default=None, pattern=r"^[A-Z]{3}$", examples=["IDR"])


class VariantUpdate(RequestBody):
    """Changes to a variant. Omitted fields keep their values; `on_hand` includes reserved stock."""

    name: str | None = Field(default=None, max_length=100)
    price: PriceUpdate | None = None
    on_hand: OnHand | None = None
    attributes: dict[str, str | None] | None = Field(
        default=None,
        max_length=20,
        description="Omitted attributes are kept. A null value removes one; `{}` removes all.",
    )
    active: bool | None = None
    weight_grams: Weight | None = None


class VariantResponse(ResponseBody):
    id: VariantId
    sku: str
    name: str
    price: MoneyAmount
    stock: int = Field(description="The quantity available for sale: on hand minus reserved.")
    on_hand: int
    reserved: int
    attributes: Mapping[str, str]
    active: bool
    weight_grams: int = 0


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


class ProductSearchResponse(ResponseBody):
    products: list[ProductResponse] = Field(description="The best matches first.")
    total: int = Field(description="The number of matches, including those not returned.")
    near: bool = Field(description="No product matches all the words; these are the closest.")
    sorted_by: ProductOrder | None = Field(
        default=None,
        description="The order that the query asked for, if it asked for one.",
        exclude_if=lambda order: order is None,
    )
