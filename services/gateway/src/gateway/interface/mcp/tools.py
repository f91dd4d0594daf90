"""The MCP server's tools. Their docstrings are what an assistant reads."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from datetime import date
from typing import Annotated, Literal
from uuid import UUID

from pydantic import Field

from commerce_agent.domain.value_objects.order_status import OrderStatus
from gateway.domain.entities.api_key import Scope
from gateway.interface.mcp.shop_api import Json, ShopApi

Limit = Annotated[int, Field(ge=1, le=50)]
Report = Literal[
    "sales",
    "funnel",
    "top-products",
    "ai-share",
    "ai-cost",
    "costs",
    "response-times",
    "hand-overs",
    "lost-sales",
    "missed-searches",
]


@dataclass(frozen=True, slots=True)
class ShopTools:
    api: ShopApi

    def with_scopes(self) -> list[tuple[Callable[..., Awaitable[Json]], Scope]]:
        """List the tools, each with the scope that its route requires."""
        return [
            (self.list_orders, Scope.ORDERS_READ),
            (self.get_order, Scope.ORDERS_READ),
            (self.list_products, Scope.PRODUCTS_READ),
            (self.list_customers, Scope.CUSTOMERS_READ),
            (self.get_report, Scope.REPORTS_READ),
            (self.set_stock, Scope.STOCK_WRITE),
            (self.ship_order, Scope.ORDERS_FULFIL),
        ]

    async def list_orders(
        self,
        search: str | None = None,
        status: OrderStatus | None = None,
        customer_id: UUID | None = None,
        first_day: date | None = None,
        last_day: date | None = None,
        limit: Limit = 20,
        cursor: str | None = None,
    ) -> Json:
        """List orders. `search` takes an order number, or a customer's name or phone number.

        The status `confirmed` means placed and not paid yet, and `draft` is a basket.
        """
        filters = {"search": search, "status": status, "customer_id": customer_id}
        page = {"from": first_day, "to": last_day, "limit": limit, "cursor": cursor}
        return await self.api.call("GET", "/orders", query=filters | page)

    async def get_order(self, order_id: UUID) -> Json:
        """Get an order with its lines, charges and delivery."""
        return await self.api.call("GET", f"/orders/{order_id}")

    async def list_products(
        self,
        search: str | None = None,
        only_sold_out: bool = False,
        limit: Limit = 20,
        cursor: str | None = None,
    ) -> Json:
        """List products with their variants, prices and stock, by part of a name or SKU.

        Quote a variant's `current_price`: `price` is the regular one, also during a sale.
        With a `unit`, quantities count its `steps` and prices are those of one step.
        A variant with `track_stock: false` has no count: read `in_stock`, not `stock`.
        """
        query = {"search": search, "sold_out": only_sold_out, "limit": limit, "cursor": cursor}
        return await self.api.call("GET", "/products", query=query)

    async def list_customers(
        self, search: str | None = None, limit: Limit = 20, cursor: str | None = None
    ) -> Json:
        """List customers, by part of a name or phone number."""
        query = {"search": search, "limit": limit, "cursor": cursor}
        return await self.api.call("GET", "/customers", query=query)

    async def get_report(
        self,
        report: Report,
        first_day: date | None = None,
        last_day: date | None = None,
        interval: Literal["day", "week", "month"] = "day",
    ) -> Json:
        """Get a report. Days are in the shop's time zone; `sales` is revenue net of refunds."""
        query = {"from": first_day, "to": last_day, "interval": interval}
        return await self.api.call("GET", f"/reports/{report}", query=query)

    async def set_stock(
        self, product_id: UUID, variant_id: UUID, on_hand: Annotated[int, Field(ge=0)]
    ) -> Json:
        """Set a variant's stock in steps of its `unit`, including what orders have reserved."""
        path = f"/products/{product_id}/variants/{variant_id}"
        return await self.api.call("PATCH", path, body={"on_hand": on_hand})

    async def ship_order(self, order_id: UUID, tracking: str = "") -> Json:
        """Mark an order as shipped. The customer is notified, and that stays sent."""
        return await self.api.call("POST", f"/orders/{order_id}/ship", body={"tracking": tracking})
