"""Staff actions in scenarios, through the same services as the console."""

from collections.abc import Mapping
from typing import Final
from uuid import UUID

from ai_platform.scenarios.environment import ScenarioEnvironment
from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.orders.cash_orders import CashOrderService
from commerce_agent.application.services.payments.proofs import PaymentProofService
from commerce_agent.domain.value_objects.ids import OrderId, ProductId, VariantId
from shared.kernel.ids import ConversationId, TenantId
from shared.kernel.money import Money

_ACTOR: Final = "staff:scenario"
_CONVERSATION: Final = "SELECT id FROM conversations WHERE tenant_id = $1 AND address = $2"
_NEWEST_ORDER: Final = """
    SELECT orders.id FROM orders JOIN conversations ON conversations.tenant_id = orders.tenant_id
        AND conversations.customer_id = orders.customer_id
    WHERE orders.tenant_id = $1 AND conversations.address = $2 AND orders.status <> 'draft'
        AND NOT orders.is_correction
    ORDER BY orders.created_at DESC, orders.id DESC LIMIT 1
"""
_VARIANT: Final = "SELECT product_id, id FROM variants WHERE tenant_id = $1 AND sku = $2"


class StaffActionFailed(Exception):
    """A staff step refers to a conversation, order or SKU that does not exist."""


class Staff:
    """Performs staff actions on one customer's conversation and orders."""

    def __init__(self, stage: ScenarioEnvironment, tenant_id: TenantId, address: str) -> None:
        self._environment = stage
        self._tenant_id = tenant_id
        self._address = address
        self._orders = stage.orders
        self._proofs = PaymentProofService(stage.uow, stage.manual_payments)
        self._cash = CashOrderService(stage.uow, stage.manual_payments)
        self._products = ProductService(stage.uow, stage.clock.now)

    async def do(self, what: str) -> None:
        """Perform a named action. Raises `StaffActionFailed` or the service's error."""
        conversations = self._environment.conversations
        tenant_id = self._tenant_id
        match what:
            case "takes over":
                await conversations.take_over(tenant_id, await self._conversation(), actor=_ACTOR)
            case "gives back":
                await conversations.return_to_ai(
                    tenant_id, await self._conversation(), actor=_ACTOR
                )
            case "cancels":
                await self._orders.cancel(tenant_id, await self._order(), actor=_ACTOR)
            case "packs":
                await self._orders.prepare(tenant_id, await self._order())
            case "delivers":
                await self._orders.deliver(tenant_id, await self._order())
            case "approves the proof":
                await self._proofs.approve(tenant_id, await self._order(), actor=_ACTOR)
            case "rejects the proof":
                reason = "Dananya belum masuk."
                await self._proofs.reject(
                    tenant_id, await self._order(), reason=reason, actor=_ACTOR
                )
            case "takes the cash":
                await self._cash.hand_over(tenant_id, await self._order(), actor=_ACTOR)
            case "takes it back":
                await self._cash.take_back(tenant_id, await self._order(), actor=_ACTOR)
            case _:
                raise AssertionError(what)

    async def write(self, text: str) -> None:
        await self._environment.conversations.send_as_staff(
            self._tenant_id, await self._conversation(), text, actor=_ACTOR
        )

    async def ship(self, tracking: str) -> None:
        await self._orders.ship(self._tenant_id, await self._order(), tracking=tracking)

    async def ask_prices(self, prices: Mapping[str, int]) -> None:
        """Set prices by SKU."""
        for sku, price in prices.items():
            product_id, variant_id = await self._variant(sku)
            await self._products.set_price(
                self._tenant_id, product_id, variant_id, Money(price, "IDR")
            )

    async def count_stock(self, stock: Mapping[str, int]) -> None:
        """Set on-hand stock by SKU."""
        for sku, units in stock.items():
            await self._products.set_stock(self._tenant_id, *await self._variant(sku), units)

    async def _conversation(self) -> ConversationId:
        return ConversationId(await self._find("conversation", _CONVERSATION, self._address))

    async def _order(self) -> OrderId:
        return OrderId(await self._find("order", _NEWEST_ORDER, self._address))

    async def _find(self, label: str, query: str, key: str) -> UUID:
        found = await self._environment.owner.fetchval(query, self._tenant_id, key)
        if found is None:
            raise StaffActionFailed(f"there is no {label} yet")
        return UUID(str(found))

    async def _variant(self, sku: str) -> tuple[ProductId, VariantId]:
        row = await self._environment.owner.fetchrow(_VARIANT, self._tenant_id, sku)
        if row is None:
            raise StaffActionFailed(f"the shop has no SKU {sku}")
        return ProductId(row["product_id"]), VariantId(row["id"])
