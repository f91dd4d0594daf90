"""The MCP server, through the SDK's own client."""

from datetime import date, timedelta
from typing import get_args

import pytest
import pytest_asyncio

from gateway.interface.mcp.tools import Report
from tests.support.gateway.app import a_key, a_shop, is_problem
from tests.support.gateway.mcp import connected, result
from tests.support.gateway.orders import orders_api as orders_api

READS = {"list_orders", "get_order", "list_products", "list_customers", "get_report"}


@pytest_asyncio.fixture(loop_scope="session")
async def staff(orders_api):
    return orders_api


async def error(client, tool, **arguments):
    called = await client.call_tool(tool, arguments)
    assert called.is_error
    return called.content[0].text


@pytest.mark.parametrize("mode", [pytest.param("auto", marks=pytest.mark.quick), "legacy"])
async def test_an_assistant_finds_an_order_restocks_and_ships(http, staff, mode):
    order = await staff.confirmed(2)
    async with connected(http, staff.key, mode) as client:
        days = {"first_day": str(date.today() - timedelta(1)), "last_day": "2999-01-01"}  # noqa: DTZ011
        found = await result(
            client, "list_orders", search=order["number"], status="confirmed", **days
        )
        assert [each["id"] for each in found["data"]] == [order["id"]]
        assert (await result(client, "get_order", order_id=order["id"]))["total"] == order["total"]
        assert len((await result(client, "list_customers"))["data"]) == 1
        for report in get_args(Report):
            assert "data" in await result(client, "get_report", report=report)

        [product] = (await result(client, "list_products"))["data"]
        ids = {"product_id": product["id"], "variant_id": product["variants"][0]["id"]}
        assert "stock_below_reserved" in await error(client, "set_stock", **ids, on_hand=1)
        assert (await result(client, "set_stock", **ids, on_hand=9))["variants"][0]["stock"] == 7

        assert "illegal_order_transition" in await error(client, "ship_order", order_id=order["id"])
        paid = {"method": "cash", "amount": order["total"]}
        await staff.must("POST", f"/orders/{order['id']}/record-payment", paid)
        await result(client, "ship_order", order_id=order["id"], tracking="JNE123")
    shipped = await staff.must("GET", f"/orders/{order['id']}")
    assert (shipped["status"], shipped["tracking"]) == ("shipped", "JNE123")


async def test_a_key_gets_only_its_scopes_tools_and_its_own_shop(http, gateway_db, staff):
    order = await staff.confirmed()
    scopes = ("orders:read", "products:read", "customers:read", "reports:read")
    other = await a_key(gateway_db, await a_shop(gateway_db), *scopes)
    async with connected(http, other) as client:
        tools = (await client.list_tools()).tools
        assert {tool.name for tool in tools} == READS
        assert all(tool.annotations.read_only_hint for tool in tools)
        assert "Unknown tool" in await error(client, "ship_order", order_id=order["id"])
        assert "order_not_found" in await error(client, "get_order", order_id=order["id"])
        assert "UUID" in await error(client, "get_order", order_id="../keys")


async def test_it_needs_a_shops_key(http, gateway_db):
    assert (await http.post("/mcp", json={})).status_code == 401
    operator = await a_key(gateway_db, None)
    is_problem(await http.post("/mcp", json={}, headers=operator), 403, "forbidden")
