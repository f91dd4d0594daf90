"""Which shops still deliver free after the upgrade."""

import json

from commerce_agent.infrastructure.persistence.tenants.repository import to_selling
from shared.persistence.migrate import migrate
from tests.support import rows

BY_DISTANCE = {"tiers": [[5, 10_000]], "origin": [-6.9, 107.6]}
FEES = [
    ({"free_by_choice": True}, 0),
    ({"free_by_choice": False, "service_fee": 1_000}, None),
    ({"free_by_choice": False, "flat_fee": 9_000}, 9_000),
    ({}, None),
    ({"service_fee": 1_000}, None),
    ({"pick_up": False}, None),
    ({"free_by_choice": True, "service_fee": 1_000}, None),
    ({"free_by_choice": True, "pick_up": False}, None),
    ({"pick_up": False, "free_from": 200_000}, None),
    ({"free_by_choice": True, "free_from": 100_000}, None),
    ({"free_by_choice": True, "free_from": 0}, 0),
    ({"free_by_choice": True, "delivers": False}, None),
    ({"service_fee": 1_000} | BY_DISTANCE, None),
    ({"free_by_choice": True} | BY_DISTANCE, None),
]


async def test_only_a_shop_that_chose_free_delivery_keeps_it(postgres):
    db = await postgres.database_at("0209")
    try:
        expected = {await rows.a_tenant(db, selling="{}"): None}
        for terms, fee in FEES:
            selling = json.loads(rows.FREE_DELIVERY)
            del selling["shipping"]["free_by_choice"]
            selling["shipping"] |= terms
            expected[await rows.a_tenant(db, selling=json.dumps(selling))] = fee

        await migrate(db.owner_url)

        shops = await db.fetch("SELECT id, CAST(selling AS text) FROM tenants")
        rules = {shop["id"]: to_selling(json.loads(shop["selling"])) for shop in shops}
        assert {key: rule.shipping.flat_fee for key, rule in rules.items()} == expected
        assert not await db.fetch("SELECT FROM audit_log WHERE action = 'shop.updated'")
    finally:
        await postgres.drop(db)
