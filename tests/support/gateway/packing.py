"""A clothes shop whose orders wait to be packed, set up over REST."""

from collections.abc import Awaitable, Callable
from typing import Any

import pytest_asyncio

from tests.support.gateway.app import a_key
from tests.support.gateway.orders import OrdersApi
from tests.support.gateway.payments import ACCOUNT

ADDRESS = "Jl. Melati 5, Coblong, Bandung 40132"


def a_garment(name: str, **fields: Any) -> dict[str, Any]:
    price = {"amount": 100_000, "currency": "IDR"}
    sizes = [
        {"sku": f"{name.upper()}-{size}", "name": size, "price": price, "stock": 50}
        for size in ("M", "L")
    ]
    return {"name": name, "variants": sizes, **fields}


class PackingShop:
    """Sells ``GAMIS-M``, ``GAMIS-L``, and ``KEBAYA-M`` and ``KEBAYA-L`` as pre-orders."""

    def __init__(self, must: Callable[..., Awaitable[Any]]) -> None:
        self.must = must
        self._items: dict[str, dict[str, str]] = {}

    async def open(self) -> PackingShop:
        methods = {"methods": ["bank_transfer", "cod", "cash"], "bank_accounts": [ACCOUNT]}
        await self.must("PUT", "/payment-methods", methods)
        for body in (a_garment("Gamis"), a_garment("Kebaya", lead_days=7)):
            product = await self.must("POST", "/products", body)
            for each in product["variants"]:
                self._items[each["sku"]] = {"product_id": product["id"], "variant_id": each["id"]}
        return self

    async def placed(
        self, *lines: tuple[str, int], method="bank_transfer", name="Sari", note="", **delivery
    ) -> Any:
        customer = await self.must("POST", "/customers", {"name": name})
        items = [
            self._items[sku] | {"quantity": units, "note": note}
            for sku, units in lines or [("GAMIS-M", 1)]
        ]
        parcel = {"method": "shipping", "address": ADDRESS, "recipient_phone": "081234567890"}
        body = {"customer_id": customer["id"], "items": items, "payment_method": method}
        body |= {"shipping_service": delivery.pop("service")} if "service" in delivery else {}
        body |= {"voucher_code": delivery.pop("voucher_code")} if "voucher_code" in delivery else {}
        place = {"method": "pick_up"} if method == "cash" else parcel | delivery
        return await self.must("POST", "/orders/place", body | {"delivery": place})

    async def paid(self, *lines: tuple[str, int], amount: int | None = None, **options) -> Any:
        return await self.pay(await self.placed(*lines, **options), amount)

    async def pay(self, order: Any, amount: int | None = None) -> Any:
        money = order["total"] | {"amount": amount or order["total"]["amount"]}
        receipt = {"method": "bank_transfer", "amount": money, "allow_partial": bool(amount)}
        await self.must("POST", f"/orders/{order['id']}/record-payment", receipt)
        return await self.order(order)

    async def order(self, order: Any) -> Any:
        return await self.must("GET", f"/orders/{order['id']}")


async def refund(api: OrdersApi, order: Any, units: int = 0) -> None:
    """Refund some units of the order's first line, or else the whole order."""
    body = {"items": [{"line_id": order["lines"][0]["id"], "quantity": units}]} if units else {}
    url = f"/v1/crm/orders/{order['id']}/refund"
    (await api.http.post(url, json=body, headers=api.key)).raise_for_status()


def ids(*orders: Any) -> dict[str, list[str]]:
    return {"order_ids": [each["id"] for each in orders]}


@pytest_asyncio.fixture(loop_scope="session")
async def packing_api(http, shop, gateway_db) -> OrdersApi:
    return OrdersApi(http, shop, await a_key(gateway_db, shop))


@pytest_asyncio.fixture(loop_scope="session")
async def clothes(packing_api: OrdersApi) -> PackingShop:
    return await PackingShop(packing_api.must).open()
