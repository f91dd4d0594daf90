"""The banners and the checklist while real customers get the demo model or play money."""

import json
import re

import pytest

from shared.kernel.ids import new_id
from tests.support import rows
from tests.support.gateway.app import a_channel


async def connect_number(gateway_db, shop):
    number = new_id()
    await a_channel(gateway_db, shop, channel_id=number, kind="waha")
    await gateway_db.execute("UPDATE channels SET state = 'working' WHERE id = $1", number)


async def banners(http, headers, page="health"):
    response = await http.get(f"/console/{page}", headers=headers)
    assert response.status_code == 200
    return re.findall(r'id="(demo-model|needs-real-model|play-money)"', response.text)


async def test_the_banners_show_only_while_a_number_is_connected(
    http, owner, agent, gateway_db, shop
):
    await rows.a_payment_account(gateway_db, shop.id, is_default=True)
    assert await banners(http, owner) == []

    await connect_number(gateway_db, shop)

    assert await banners(http, owner) == ["play-money", "demo-model"]
    assert await banners(http, agent, "inbox") == ["play-money"]
    await gateway_db.execute(
        "UPDATE tenants SET llm_config_name = 'default-fast' WHERE id = $1", shop.id
    )
    assert await banners(http, owner) == ["play-money"]


@pytest.mark.parametrize(
    ("terms", "is_told"),
    [({}, True), ({"free_by_choice": True}, False), ({"pick_up": False}, True)],
)
async def test_a_live_shop_is_told_that_it_has_no_delivery_fee(
    http, agent, gateway_db, shop, terms, is_told
):
    selling = json.loads(rows.FREE_DELIVERY)
    shipping = selling["shipping"] | {"free_by_choice": False} | terms
    await gateway_db.execute(
        "UPDATE tenants SET selling = $2 WHERE id = $1",
        *(shop.id, json.dumps(selling | {"shipping": shipping})),
    )
    assert "no-delivery-fee" not in (await http.get("/console/health", headers=agent)).text

    await connect_number(gateway_db, shop)

    assert ("no-delivery-fee" in (await http.get("/console/health", headers=agent)).text) is is_told


@pytest.mark.parametrize(
    ("account", "methods", "is_play_money"),
    [
        ({}, ["link"], True),
        ({}, ["cash", "bca_va"], True),
        ({}, ["cash"], False),
        ({"is_production": True}, ["link"], False),
        ({"provider": "sandbox"}, ["cash", "link"], True),
        ({"provider": "sandbox", "simulated_only": True}, ["cash", "link"], False),
    ],
)
async def test_play_money_keeps_the_payment_step_open(
    http, owner, gateway_db, shop, account, methods, is_play_money
):
    await connect_number(gateway_db, shop)
    await rows.a_payment_account(gateway_db, shop.id, is_default=True, **account)
    await gateway_db.execute(
        "UPDATE tenants SET payment_settings = $2 WHERE id = $1",
        *(shop.id, json.dumps({"methods": methods})),
    )

    checklist = (await http.get("/console/setup", headers=owner)).text

    assert ("with a live key" in checklist) is is_play_money
    assert ("play-money" in await banners(http, owner)) is is_play_money


@pytest.mark.parametrize(
    ("mode", "is_allowed", "shown"),
    [
        ("assist", False, []),
        ("answer", False, ["needs-real-model"]),
        ("answer", True, ["demo-model"]),
    ],
)
async def test_the_banner_follows_the_ai_mode(
    http, owner, gateway_db, shop, mode, is_allowed, shown
):
    await connect_number(gateway_db, shop)
    await gateway_db.execute(
        "UPDATE channels SET ai_mode = $2, allows_demo_model = $3 WHERE tenant_id = $1",
        *(shop.id, mode, is_allowed),
    )

    assert await banners(http, owner) == shown
