"""Reads a shop's public catalogue, with a cache and a limit on database connections."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from typing import Final, NamedTuple
from zoneinfo import ZoneInfo

from commerce_agent.application.ports.catalogue import CatalogueSearch
from commerce_agent.application.queries.channel_queries import ChannelQueries, ChannelRow
from commerce_agent.application.queries.product_queries import ProductQueries, ProductRow, for_sale
from commerce_agent.application.queries.storefront_queries import StorefrontQueries
from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.services.tenants import TenantService
from commerce_agent.domain.entities.channels.channel import ChannelState
from commerce_agent.domain.entities.tenant import Tenant, TenantNotFound, TenantStatus
from commerce_agent.domain.value_objects.ids import ProductId
from gateway.application.services.storefront.limits import RateLimit, Slots
from shared.kernel.clock import utc_now
from shared.kernel.errors import NotFound
from shared.kernel.ids import TenantId
from shared.kernel.ttl_cache import TtlCache
from shared.media.shop import may_show

PAGE_SIZE: Final = 24
MAX_FOUND: Final = 48
MAX_CATEGORIES: Final = 60
_TTL: Final = timedelta(seconds=5)


class NoStorefront(NotFound):
    """The same answer for a shop that is unknown, suspended or not public."""

    code = "no_storefront"
    message = "There is no catalogue at this address."


@dataclass(frozen=True, slots=True)
class Storefront:
    tenant: Tenant
    categories: Sequence[str]
    channel: ChannelRow | None
    """The channel that receives visitors' orders."""

    @property
    def today(self) -> date:
        """Part of the cache keys of products, so that no sale is shown after its last day."""
        return utc_now().astimezone(ZoneInfo(self.tenant.timezone)).date()


class Selection(NamedTuple):
    query: str = ""
    category: str = ""
    before: ProductId | None = None


@dataclass(frozen=True, slots=True)
class Listing:
    products: Sequence[ProductRow]
    has_more: bool
    near: bool = False
    """True if no product matches all the words of the search."""


class StorefrontCatalogue:
    """Reads public catalogues. Every method can raise `StorefrontBusy`."""

    def __init__(
        self,
        *,
        tenants: TenantService,
        tenant_queries: TenantQueries,
        channels: ChannelQueries,
        products: ProductQueries,
        queries: StorefrontQueries,
        search: CatalogueSearch,
        connections: int,
    ) -> None:
        self._tenants = tenants
        self._tenant_queries = tenant_queries
        self._channels = channels
        self._products = products
        self._queries = queries
        self._search = search
        self._connections = Slots(connections, wait=timedelta(seconds=5))
        self._per_visitor = RateLimit(per_second=5, burst=120)
        self._overall = RateLimit(per_second=40, burst=400)
        self._shops = TtlCache(self._read_shop, ttl=_TTL, capacity=500)
        self._listings = TtlCache(self._read_listing, ttl=_TTL, capacity=100)
        self._details = TtlCache(self._read_products, ttl=_TTL, capacity=200)

    async def open(self, slug: str, *, visitor: str, cost: float = 1) -> Storefront:
        """Admit a request. The switch is never cached. Raises `NoStorefront`."""
        self._per_visitor.spend(visitor, cost)
        self._overall.spend("", cost)
        try:
            async with self._connections.take():
                row = await self._tenant_queries.named(slug)
        except TenantNotFound as error:
            raise NoStorefront from error
        if not (row.storefront_enabled and row.status == TenantStatus.ACTIVE and row.slug == slug):
            raise NoStorefront
        return await self._shops.get((row.id, row.version))

    async def listing(self, shop: Storefront, selection: Selection) -> Listing:
        """Return a page of products, or the best matches of a search."""
        first = shop.tenant.storefront.first_products
        return await self._listings.get((shop.tenant.id, shop.today, first, selection))

    async def products(self, shop: Storefront, ids: Iterable[ProductId]) -> Sequence[ProductRow]:
        """Return those of the products that are for sale."""
        return await self._details.get((shop.tenant.id, shop.today, tuple(dict.fromkeys(ids))))

    async def _read_shop(self, key: tuple[TenantId, int]) -> Storefront:
        tenant_id, _ = key
        async with self._connections.take():
            return Storefront(
                await self._tenants.get(tenant_id),
                await self._queries.categories(tenant_id, limit=MAX_CATEGORIES),
                await order_channel(self._channels, tenant_id),
            )

    async def _read_listing(
        self, key: tuple[TenantId, date, tuple[ProductId, ...], Selection]
    ) -> Listing:
        tenant_id, _, first, (query, category, before) = key
        async with self._connections.take():
            if query:
                found = await self._search.search(tenant_id, query, limit=MAX_FOUND)
                matches = _public(tenant_id, found.products)
                return Listing(matches, found.total > len(matches), found.near)
            ids = await self._queries.newest(
                tenant_id, category=category, before=before, limit=PAGE_SIZE + 1 + len(first)
            )
            ids = [each for each in ids if each not in first]
            wanted = [*(() if before else first), *ids[:PAGE_SIZE]]
            rows = await self._products.get_many(tenant_id, wanted)
        rows = tuple(each for each in rows if category in ("", each.category))
        return Listing(_public(tenant_id, rows), len(ids) > PAGE_SIZE)

    async def _read_products(
        self, key: tuple[TenantId, date, tuple[ProductId, ...]]
    ) -> Sequence[ProductRow]:
        tenant_id, _, ids = key
        async with self._connections.take():
            return _public(tenant_id, await self._products.get_many(tenant_id, ids) if ids else ())


async def order_channel(channels: ChannelQueries, tenant_id: TenantId) -> ChannelRow | None:
    """Choose the oldest working number, else one that was connected, else the simulator."""
    usable = [
        each
        for each in (await channels.list(tenant_id)).data
        if each.active and (each.phone or each.capabilities.simulated)
    ]
    return min(
        usable,
        key=lambda each: (each.capabilities.simulated, each.state != ChannelState.WORKING),
        default=None,
    )


def _public(tenant_id: TenantId, products: Iterable[ProductRow]) -> Sequence[ProductRow]:
    """Leave out what is archived, and images that the shop may not show."""
    return [
        replace(each, images=tuple(path for path in each.images if may_show(tenant_id, path)))
        for each in for_sale(products)
    ]
