"""What earlier releases stored in another shape, or as a sentence, keeps its meaning."""

import json
from decimal import Decimal

import pytest_asyncio

from commerce_agent.domain.entities.order_return import ReturnLine
from commerce_agent.domain.value_objects.catalogue.units import Unit
from commerce_agent.domain.value_objects.delivery import Delivery, Location
from commerce_agent.domain.value_objects.deposits import DepositRule, DepositSettings
from commerce_agent.domain.value_objects.orders.selling import Recap, SellingRules
from commerce_agent.domain.value_objects.questions import CancelQuestion, Question
from commerce_agent.infrastructure.alerts.health_log import Due, HealthLog
from commerce_agent.infrastructure.persistence.tenants import settings
from commerce_agent.infrastructure.persistence.tenants.repository import to_selling
from commerce_agent.infrastructure.persistence.turns.journal_codec import from_json
from shared.kernel.ids import new_id
from shared.kernel.json_codec import decode_json, encode_json
from shared.persistence.mapping import from_stored
from shared.persistence.migrate import migrate
from tests.support import rows

ID = new_id()
RECAP = Recap("0123456789abcdef")
AREA = {"cities": ["Kota Bandung"], "districts": [], "postal_codes": []}
DELIVERY_RULES = {
    "official_names": True, "area": AREA, "outside": "decline", "home_city": "",
    "zones": [{"name": "Dekat", "area": AREA, "fee": 5_000, "included_grams": 1000,
               "fee_per_kg": 0, "is_fallback": False}],
    "default_grams": 500, "takes_times": False, "lead_minutes": 30, "account": None,
}  # fmt: skip
PAYMENT = {"methods": ["cash"], "hold_minutes": {}, "cod": {"fee": 0, "limit": None, "area": AREA}}
TERMS = {"rule": {}, "min_total": 0, "due_days": 7}
DEPOSITS = [
    ({}, DepositSettings()),
    ({"deposits": TERMS}, DepositSettings()),
    ({"deposits": TERMS | {"due_days": 3}}, DepositSettings(due_days=3)),
    (
        {
            "deposits": TERMS | {"rule": {"percent": 30, "amount": None}},
            "deposit_options": {"round_to": 1000, "has_due_days": True, "approval_above": 5},
        },
        DepositSettings(rule=DepositRule(percent=30), round_to=1000, due_days=7, approval_above=5),
    ),
]
SHIPPING = {"method": "shipping", "address": "Jl. Riau 5", "location": None}
QUOTE = {"name": "JNE", "fee": 9, "address": "", "grams": 1, "expires_at": "2026-01-01T00:00:00Z"}
DELIVERIES = [
    SHIPPING | {"quote": QUOTE, "location": [-6.9, 107.6], "region": "Kota Bandung"},
    SHIPPING | {"quote": QUOTE, "cod_fee": 2_500, "only_collection": "pick_up"},
    SHIPPING | {"quote": QUOTE, "no_cod": True, "region": "Kabupaten Bandung / Kota Bandung"},
]
RETURN_LINE = dict.fromkeys(("line_id", "product_id", "variant_id"), str(ID)) | {
    "name": "Telur", "quantity": 1.5, "reason": "other", "wanted": None, "restocked": 0,
    "unit": {"name": "kg", "steps": 20}, "order_steps": 5,
}  # fmt: skip
BLOCK = {"name": "order", "text": "?", "is_owed": True, "question": None}
BLOCKS = [
    BLOCK,
    BLOCK | {"question": [str(ID), RECAP.digest]},
    BLOCK | {"asks": {"kind": "cancel", "order_id": str(ID)}},
]
ITEMS = {"items": [{"product": "p1"}]}
RESULTS = [
    ("search_products", {}, {"products": [1]}, "search_products done"),
    ("search_products", {}, {"products": []}, "search_products nothing"),
    ("update_basket", ITEMS, {"error": {"code": "unknown_product"}}, "change_basket refused"),
    ("update_basket", {}, {"order": {}, "asks": True}, "quote_total showed_recap"),
    ("update_basket", {}, {"needs": "region"}, "quote_total asked_customer"),
    ("confirm_order", {}, {"confirmed": True}, "confirm_order placed"),
    ("cancel_order", {}, {"cancelled": True, "order": "A-1"}, "cancel_order cancelled"),
    ("ask_staff", {}, {"staff_asked": True}, "ask_staff asked_staff"),
    ("custom_book", {}, {"error": {"code": "tool_failed"}}, "custom_book failed"),
    ("custom_book", {}, "no object", "custom_book done"),
    ("custom_book", {}, {"untrusted_data": "a\0b\\u0000"}, "custom_book done"),
]
PASSAGE = {"entry_id": str(ID), "title": "Wifi", "text": "Ada."}
GROUP = {"name": "Isi", "choices": []}
MOVEMENTS = [("counted", None), ("counted", ID), ("received", new_id())]
PAUSES = {
    "taken over by the AI only assists": ["taken_over", "the AI only assists"],
    "handed over: too_many_replies": ["handed_over", "too_many_replies"],
    "typed on the phone": ["typed_on_phone", ""],
    "the AI was paused for the whole shop": ["shop_pause", ""],
    "the AI's model cannot answer": ["model_outage", ""],
    "the AI only assists": ["assisted", ""],
    None: [None, ""],
}
ISSUES = {
    f"payment {ID} paid_twice": "paid_twice",
    f"payment account {ID} refuses 2026-01-02": "provider_refuses",
    f"order {ID} 1767225600 rest_overdue": "rest_overdue",
    f"shipment {ID} 1767225600.5 not_booked": "shipment_not_booked",
    "model luna model_quota_spent 2026-01-02": "model_outage",
    "model luna model_refused 2026-01-02": "model_failing",
    f"message {ID}": None,
}


async def add_sentences(db, chat):
    tenant = {"tenant_id": chat.tenant_id}
    for number, reason in enumerate(PAUSES):
        paused = {"address": f"{number}@lid", "owner_reason": reason}
        await rows.a_conversation(db, chat.tenant_id, chat.channel_id, **paused)
    await rows.insert(db, "ticket_boards", tenant | {"id": ID, "name": "Tiket", "columns": []})
    ticket = tenant | {"board_id": ID, "subject": "?", "opened_by": "payments"}
    ticket["payment_id"] = await rows.a_payment(db, chat.tenant_id)
    for number, key in enumerate(ISSUES, start=1):
        await rows.insert(
            db,
            "tickets",
            ticket | {"id": new_id(), "number": number, "rank": number, "source_key": key},
        )

    due = {f"WARNING service_failing Xendit email:{ID}": 5, f"WARNING disk_full  {ID}": 6}
    keys = {"vapid_public_key": "", "vapid_key_ciphertext": b"", "seen_tx": 1, "seen_id": ID}
    await rows.insert(db, "alert_senders", tenant | keys | {"health_alerts": due})
    for role, is_suspect in (("chat", True), ("checking", False)):
        health = {"role": role, "is_unreachable": True, "is_suspect": is_suspect}
        await rows.insert(db, "model_health", tenant | health)


async def add_steps(db, chat):
    turn = {"tenant_id": chat.tenant_id, "turn_id": await rows.a_turn(db, chat), "lease_epoch": 1}
    for step, (name, args, result, _) in enumerate(RESULTS):
        body = {"request": {"id": "1", "name": name, "args": args}, "result": json.dumps(result)}
        body |= {"facts": [], "handles": [], "state": None, "blocks": BLOCKS}
        await rows.insert(db, "turn_steps", turn | {"step": step, "kind": "tool", "body": body})
    reduced = {"body": {"request": {"args": {"query": "boba"}}}, "result": '{"products":[]}'}
    await rows.insert(db, "turn_steps", turn | reduced | {"step": 98, "kind": "tool"})
    model = {"body": {"text": "Ada", "tool_calls": []}, "passages": [PASSAGE]}
    await rows.insert(db, "turn_steps", turn | model | {"step": 99, "kind": "model"})


async def add_orders(db, chat):
    tenant = {"tenant_id": chat.tenant_id}
    for delivery, after_recap in zip(DELIVERIES, ("", "Mau donat?", ""), strict=True):
        reply, order = new_id(), new_id()
        await rows.a_send(
            db, chat, body=f"Pesan? *{RECAP.code}* {after_recap}", kind="notice", reply_id=reply
        )
        customer = await rows.a_customer(db, chat.tenant_id, address=str(order))
        basket = {"id": order, "customer_id": customer, "currency": "IDR", "delivery": delivery}
        recap = {"shown_digest": RECAP.digest, "shown_at": await db.fetchval("SELECT now()")}
        await rows.insert(db, "orders", tenant | basket | recap | {"asked_in": reply})
        copy = {"id": order, "order_id": order, "content": {"delivery": delivery}, "lines": []}
        await rows.insert(db, "order_versions", tenant | copy)


async def add_movements_and_a_return(db, chat):
    own = {"tenant_id": chat.tenant_id, "id": ID}
    await rows.insert(db, "products", own | {"name": "Kopi"})
    await rows.insert(db, "variants", own | {"product_id": ID, "sku": "K", "price": 1})
    for kind, receipt in MOVEMENTS:
        movement = {"id": new_id(), "variant_id": ID, "kind": kind, "receipt_id": receipt}
        await rows.insert(db, "stock_movements", own | movement | {"on_hand": -1, "reserved": 0})

    async with db.admin() as connection:
        await connection.execute(
            "SET session_replication_role = replica"
        )  # it has no order or ticket
        await connection.execute(
            "INSERT INTO returns (tenant_id, id, order_id, ticket_id, lines, requested_by)"
            " VALUES ($1, $2, $2, $2, $3::text::jsonb, 'Ani')",
            *(chat.tenant_id, ID, json.dumps([RETURN_LINE])),
        )
        await connection.execute("RESET session_replication_role")


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def upgraded(postgres):
    db = await postgres.database_at("0209")
    try:
        selling = json.loads(rows.FREE_DELIVERY)
        del selling["vip"], selling["remind_minutes"], selling["quiet_hours"]
        del selling["shipping"]["delivers"]
        for stored, _ in DEPOSITS:
            shop = {"payment_settings": PAYMENT | stored, "delivery": DELIVERY_RULES}
            tenant = await rows.a_tenant(db, **shop, selling=selling)
        chat = await rows.a_conversation(db, tenant, await rows.a_channel(db, tenant))
        await add_steps(db, chat)
        await add_orders(db, chat)
        await add_sentences(db, chat)
        await add_movements_and_a_return(db, chat)
        change = dict.fromkeys(("id", "import_id", "product_id"), ID) | {"name": "Kopi"}
        change["before"] = {str(ID): {"options": [GROUP]}}
        change["after"] = {str(ID): {"options": []}, "created": {"unit_name": "kg"}}
        await rows.insert(db, "import_changes", change | {"tenant_id": tenant})

        await migrate(db.owner_url)

        async def read(value, source):
            found = await db.fetch(f"SELECT CAST({value} AS text) FROM {source}")
            return [row[0] and json.loads(row[0]) for row in found]

        yield read
    finally:
        await postgres.drop(db)


async def test_a_shop_keeps_its_settings_and_gets_no_audit_entry(upgraded):
    shops = await upgraded("to_jsonb(t)", "tenants t ORDER BY id")

    deposits = [settings.to_payment_settings(shop["payment_settings"]).deposits for shop in shops]
    assert deposits == [expected for _, expected in DEPOSITS]
    rules = settings.to_delivery_rules(shops[0]["delivery"])
    assert decode_json(encode_json(settings.delivery_rules_row(rules))) == shops[0]["delivery"]
    selling = to_selling(shops[0]["selling"])
    assert selling == SellingRules(shipping=selling.shipping)
    assert await upgraded("data", "audit_log WHERE action LIKE '%.updated'") == []


async def test_an_order_and_its_copy_keep_their_delivery(upgraded):
    stored = await upgraded("delivery", "orders WHERE delivery IS NOT NULL ORDER BY id")

    deliveries = from_stored(list[Delivery], stored)
    assert [
        (d.location, d.region, d.quote.cod_fee, d.quote.only_collection) for d in deliveries
    ] == [
        (Location(-6.9, 107.6), "Kota Bandung", 0, None),
        (None, "", 2_500, "pick_up"),
        (None, "", None, None),
    ]
    assert await upgraded("content -> 'delivery'", "order_versions ORDER BY id") == stored


async def test_a_returned_line_keeps_its_unit(upgraded):
    [[line]] = from_stored(list[list[ReturnLine]], await upgraded("lines", "returns"))

    assert (line.quantity, line.unit) == (Decimal("1.5"), Unit("kg", 20, 5))


async def test_a_recap_without_a_stored_question_is_still_open(upgraded):
    questions = await upgraded("question", "sends ORDER BY seq")

    assert [each["is_last"] for each in questions] == [True, False, True]
    assert from_stored(Question, questions[0]).recap == RECAP


async def test_steps_get_their_outcomes_questions_and_passages(upgraded):
    *bodies, reduced, model = await upgraded("body", "turn_steps ORDER BY step")

    steps = [from_json("tool", body) for body in bodies]
    assert [f"{step.action} {step.outcome}" for step in steps] == [each[-1] for each in RESULTS]
    assert steps[2].error == "unknown_product"
    assert steps[-1].details == {"untrusted_data": "ab\\u0000"}
    assert [block.question for block in steps[0].blocks] == [
        None,
        Question(order_id=ID, recap=RECAP),
        CancelQuestion(order_id=ID),
    ]
    assert (reduced["action"], reduced["outcome"]) == ("search_products", "nothing")
    assert [each.text for each in from_json("model", model).passages] == ["Ada."]


async def test_the_record_of_an_import_gets_the_fields_that_it_left_out(upgraded):
    [change] = await upgraded("to_jsonb(c)", "import_changes c")

    assert change["before"] == {str(ID): {"options": [GROUP | {"by_count": False}]}}
    assert change["after"]["created"] == {"unit_name": "kg", "pack": None, "not_counted": False}


async def test_a_pause_and_a_ticket_get_their_causes(upgraded):
    chats = "conversations WHERE address LIKE '%@lid' ORDER BY address"

    assert await upgraded("to_jsonb(ARRAY[pause_cause, pause_detail])", chats) == [*PAUSES.values()]
    assert await upgraded("to_jsonb(issue)", "tickets ORDER BY number") == [*ISSUES.values()]


async def test_alerts_and_models_keep_their_state(upgraded):
    [due] = await upgraded("health_alerts", "alert_senders")

    assert sorted(HealthLog.from_columns(due, {}).due.values(), key=lambda each: each.at) == [
        Due(at=5, report_key="WARNING service_failing Xendit", is_outage=True),
        Due(at=6, report_key="WARNING disk_full ", is_outage=False),
    ]
    assert await upgraded("to_jsonb(fault)", "model_health ORDER BY role") == ["unreachable", None]


async def test_a_count_with_a_receipt_was_a_sale_elsewhere(upgraded):
    kinds = await upgraded("to_jsonb(kind)", "stock_movements ORDER BY id")

    assert kinds == ["counted", "sold_elsewhere", "received"]
