"""Price lists: managing them, and the catalogue as a customer with one sees it."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from commerce_agent.application.queries.product_queries import ProductRow
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.catalogue.price_list import (
    MAX_PRICE_LISTS,
    BadPriceList,
    PriceList,
    PriceListNotFound,
)
from commerce_agent.domain.entities.catalogue.variant import validate_price
from commerce_agent.domain.entities.customer import require_real_customer
from commerce_agent.domain.repositories.price_list_repository import PriceListOverview, SinglePrice
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.ids import CustomerId, PriceListId, VariantId
from commerce_agent.domain.value_objects.pricing import Percent
from shared.kernel.errors import Detail
from shared.kernel.ids import TenantId, new_id
from shared.kernel.money import Price


@dataclass(frozen=True, slots=True)
class PriceListService:
    """A change reaches baskets at their next change or recap. Placed orders keep their prices.

    Each method that takes a list's id raises `PriceListNotFound`.
    """

    uow: UnitOfWorkFactory

    async def create(
        self,
        tenant_id: TenantId,
        name: str,
        percent_off: Percent,
        prices: Mapping[VariantId, Price | None] | None = None,
    ) -> PriceList:
        """Raises as `change` does."""
        price_list = PriceList(id=PriceListId(new_id()), tenant_id=tenant_id, name="")
        price_list.change(name=name, percent_off=percent_off)
        async with self.uow(tenant_id) as uow:
            if len(await uow.price_lists.overviews()) >= MAX_PRICE_LISTS:
                raise BadPriceList(
                    Detail("a shop has at most %(limit)s price lists", limit=MAX_PRICE_LISTS)
                )
            uow.price_lists.add(price_list)
            await uow.flush()
            await _set_prices(uow, price_list, prices)
            await uow.commit()
        return price_list

    async def change(
        self,
        tenant_id: TenantId,
        list_id: PriceListId,
        *,
        name: str | None = None,
        percent_off: Percent | None = None,
        prices: Mapping[VariantId, Price | None] | None = None,
        expected_version: int | None = None,
    ) -> PriceList:
        """Set what is given. Other single prices stay, and ``None`` removes one.

        Raises:
            BadText, BadPriceList, PriceListNameTaken, VersionConflict: nothing is changed.
            VariantNotFound, BadProduct, CurrencyMismatch: a single price is refused.
        """
        async with self.uow(tenant_id) as uow:
            price_list = await uow.price_lists.lock(list_id)
            expect_version(price_list.version, expected_version)
            price_list.change(name=name, percent_off=percent_off)
            await _set_prices(uow, price_list, prices)
            await uow.commit()
        return price_list

    async def remove(self, tenant_id: TenantId, list_id: PriceListId) -> None:
        """Delete a list. Its customers pay the regular prices from now on."""
        async with self.uow(tenant_id) as uow:
            await uow.price_lists.remove(await uow.price_lists.get(list_id))
            await uow.commit()

    async def assign(
        self, tenant_id: TenantId, customer_id: CustomerId, list_id: PriceListId | None
    ) -> None:
        """Give a customer a list, or none. Raises `CustomerNotFound`."""
        async with self.uow(tenant_id) as uow:
            await uow.customers.get(customer_id)
            if list_id is not None:
                require_real_customer(customer_id)
                await uow.price_lists.lock(list_id)
            await uow.price_lists.assign(customer_id, list_id)
            await uow.commit()

    async def overviews(self, tenant_id: TenantId) -> list[PriceListOverview]:
        async with self.uow(tenant_id) as uow:
            return await uow.price_lists.overviews()

    async def get(
        self, tenant_id: TenantId, list_id: PriceListId
    ) -> tuple[PriceListOverview, list[SinglePrice]]:
        async with self.uow(tenant_id) as uow:
            for each in await uow.price_lists.overviews():
                if each.price_list.id == list_id:
                    return each, await uow.price_lists.single_prices(list_id)
        raise PriceListNotFound

    async def of_customer(self, tenant_id: TenantId, customer_id: CustomerId) -> PriceList | None:
        """Raises `CustomerNotFound`."""
        async with self.uow(tenant_id) as uow:
            await uow.customers.get(customer_id)
            return await uow.price_lists.of_customer(customer_id)

    async def priced_for(
        self, tenant_id: TenantId, customer_id: CustomerId, rows: Sequence[ProductRow]
    ) -> list[ProductRow]:
        """Return products at a customer's prices."""
        if not rows:
            return []
        variant_ids = [variant.id for row in rows for variant in row.variants]
        async with self.uow(tenant_id) as uow:
            prices = await uow.price_lists.prices_for(customer_id, variant_ids)
        return [row.priced_for(prices) for row in rows]


async def _set_prices(
    uow: UnitOfWork, price_list: PriceList, prices: Mapping[VariantId, Price | None] | None
) -> None:
    if not prices:
        return
    currency = (await uow.tenants.get(price_list.tenant_id)).currency
    units = await uow.price_lists.lock_units(prices.keys())
    amounts = {
        key: None if price is None else validate_price(price, currency, units[key]).amount
        for key, price in prices.items()
    }
    await uow.price_lists.set_prices(price_list.id, amounts)
