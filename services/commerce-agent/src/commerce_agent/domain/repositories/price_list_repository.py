"""Storage of price lists, their single prices and their customers."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Protocol

from commerce_agent.domain.entities.catalogue.price_list import CustomerPrices, PriceList
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.ids import CustomerId, PriceListId, ProductId, VariantId
from shared.kernel.exact import Exact
from shared.kernel.money import Price


@dataclass(frozen=True, slots=True, kw_only=True)
class PriceListOverview:
    price_list: PriceList
    customers: int
    prices: int


@dataclass(frozen=True, slots=True, kw_only=True)
class SinglePrice:
    """A variant's price in a list, beside its regular price."""

    variant_id: VariantId
    product_id: ProductId
    sku: str
    name: str
    price: Price
    regular_price: Price
    unit: Unit = NO_UNIT


class PriceListRepository(Protocol):
    async def get(self, wanted: PriceListId, /) -> PriceList:
        """Raises `PriceListNotFound`."""
        ...

    async def lock(self, list_id: PriceListId) -> PriceList:
        """Return a list that nobody else can change or delete. Raises `PriceListNotFound`."""
        ...

    def add(self, new: PriceList, /) -> None:
        """The commit raises `PriceListNameTaken`."""
        ...

    async def remove(self, price_list: PriceList, /) -> None:
        """Delete a list with its prices. Its customers have no list afterwards."""
        ...

    async def overviews(self) -> list[PriceListOverview]:
        """Return all lists by name, with how many customers and single prices each has."""
        ...

    async def single_prices(self, list_id: PriceListId) -> list[SinglePrice]:
        """Return a list's single prices, in the order of the products' names."""
        ...

    async def lock_units(self, variant_ids: Collection[VariantId]) -> dict[VariantId, Unit]:
        """Lock variants against deletion and return their units. Raises `VariantNotFound`."""
        ...

    async def set_prices(
        self, list_id: PriceListId, prices: Mapping[VariantId, Exact | None]
    ) -> None:
        """Set single prices after `lock_units`; ``None`` removes one."""
        ...

    async def of_customer(self, customer_id: CustomerId) -> PriceList | None: ...

    async def assign(self, customer_id: CustomerId, list_id: PriceListId | None) -> None: ...

    async def prices_for(
        self, customer_id: CustomerId, variant_ids: Collection[VariantId]
    ) -> CustomerPrices: ...

    async def follow_customer(self, *, source: CustomerId, target: CustomerId) -> None:
        """Give ``target`` the list of ``source`` in a merge, unless it has its own."""
        ...
