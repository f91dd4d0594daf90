"""The stored calls of removed tools become calls of today's."""

from shared.kernel.json_codec import decode_json, encode_json
from shared.persistence.migrate import migrate
from tests.support import rows

P1 = {"product": "p1"}
AGAIN = {"new_order": True}
CALLS = [
    (("quote_total", {"delivery": "pick_up"}), ("update_basket", {"delivery": "pick_up"})),
    (("check_stock", P1 | {"notify": False}), ("get_product_details", P1)),
    (("check_stock", P1 | {"notify": True}), ("notify_when_back", P1)),
    (("create_order", {}), ("get_order_status", {})),
    (("create_order", {"source": "last_order"}), ("update_basket", {"repeat": "last"} | AGAIN)),
    (("add_to_order", {"repeat": "cart"}), ("update_basket", {"repeat": "cart"})),
    (("add_to_order", P1), ("add_to_order", P1)),
    (("remove_from_order", P1), ("update_basket", {"items": [P1 | {"quantity": 0}]})),
    (("change_order", {"action": "cancel", "order": "A"}), ("cancel_order", {"order": "A"})),
    (("get_order_status", {"about": "they_paid"}), ("check_payment_status", {})),
    (("custom_track", {"action": "cancel"}), ("custom_track", {"action": "cancel"})),
]


async def test_pending_and_finished_calls_get_todays_names(postgres):
    db = await postgres.database_at("0209")
    try:
        tenant = await rows.a_tenant(db)
        chat = await rows.a_conversation(db, tenant, await rows.a_channel(db, tenant))
        turn = await rows.a_turn(db, chat)
        calls = [{"id": "1", "name": name, "args": args} for (name, args), _ in CALLS]
        steps = [
            ("model", "gpt", {"tool_calls": calls}),
            ("tool", "quote_total", {"request": calls[0]}),
        ]
        for number, (kind, name, body) in enumerate(steps, start=1):
            await db.execute(
                "INSERT INTO turn_steps (tenant_id, turn_id, step, kind, name, body, lease_epoch)"
                " VALUES ($1, $2, $3, $4, $5, $6::text::jsonb, 1)",
                *(tenant, turn, number, kind, name, encode_json(body).decode()),
            )

        await migrate(db.owner_url)

        model, tool = await db.fetch("SELECT name, body::text FROM turn_steps ORDER BY step")
    finally:
        await postgres.drop(db)

    stored = decode_json(model["body"])["tool_calls"]
    assert [(each["name"], each["args"]) for each in stored] == [new for _, new in CALLS]
    assert (model["name"], tool["name"]) == ("gpt", "update_basket")
    assert decode_json(tool["body"])["request"]["name"] == "update_basket"
