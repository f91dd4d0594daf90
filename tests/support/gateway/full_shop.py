"""A shop with one of everything, and every operation that the API offers: what the tests of who may
do what are generated from."""

import json
from typing import Any

import httpx2

from commerce_agent.domain.services.custom_tools import parse_schema
from commerce_agent.domain.value_objects.custom_tool import CustomTool, ToolDefinition
from commerce_agent.domain.value_objects.pricing import Discount
from commerce_agent.infrastructure.persistence.orders.pricing_rows import discount_row
from commerce_agent.infrastructure.persistence.tenants.settings import custom_tools_row
from shared.kernel.ids import new_id
from shared.kernel.json_codec import encode_json
from tests.support.bank.rows import a_stored_line
from tests.support.gateway.app import Shop, a_shop
from tests.support.rows import a_payment
from tests.support.servers.postgres import TestDatabase

TOOL = {
    "name": "xx",
    "description": "X",
    "url": "https://tool.example",
    "parameters": {"type": "object", "properties": {"x": {"type": "string"}}, "required": ["x"]},
}
"""Its required argument keeps a test call with an empty body from being sent."""

BODIES: dict[str, Any] = {
    "/money-accounts": {"bank": "X", "number": "55555"},
    "/courier-payouts": {"amount": 1},
    "/courier-payouts/{payout_id}/reverse": {"reason": "X"},
    "/jobs/retry": {"created_from": "2000-01-01T00:00:00Z"},
    "/payout-days": {"days": 5},
    "/opening-balance": {"amount": 1},
    "/opening-balances": {"amount": 1},
    "/correct-opening-balance": {"amount": 1},
    "/money-accounts/moves": {
        "from_account_id": str(new_id()),
        "to_account_id": str(new_id()),
        "amount": 1,
    },
    "/money-accounts/income": {"account_id": str(new_id()), "amount": 1},
    "/bank-lines": {"lines": []},
    "/bank-lines/private": {"line_ids": []},
    "/bank-lines/{line_id}/apply": {"entry_ids": [str(new_id())]},
    "/current/language": {"language": None},
    "/reply-check": {"llm_config_name": None},
    "/products/{product_id}/variants": {
        "sku": "X-1",
        "price": {"amount": 1, "currency": "IDR"},
    },
    "/bulk-update": {"variants": [{"sku": "S", "on_hand": 1}]},
    "/duplicate": {"name": "X"},
    "/products": {
        "name": "X",
        "variants": [{"sku": "X-2", "price": {"amount": 1, "currency": "IDR"}}],
    },
    "/channels": {"kind": "simulator", "name": "X"},
    "/ai/model": {"provider": "openai_compatible"},
    "/ai/playground": {"text": "X"},
    "/payment-accounts": {
        "provider": "midtrans",
        "name": "X",
        "is_production": False,
        "secret_key": "X",
    },
    "/messages": {"text": "X"},
    "/members": {"email": "x@example.com", "name": "X", "password": "0123456789"},
    "/invitations": {"email": "y@example.com", "name": "Y"},
    "/availability": {"available": True},
    "/{tenant_id}/two-factor": {"required": False},
    "/confirmation": {"password": "X"},
    "/keys": {"name": "X", "scopes": ["orders:read"]},
    "/devices": {"endpoint": "X", "keys": {"p256dh": "X", "auth": "X"}},
    "/customers": {"name": "X"},
    "/custom-items": {"name": "Bordir", "unit_price": {"amount": 1, "currency": "IDR"}},
    "/items": {"product_id": str(new_id()), "variant_id": str(new_id())},
    "/items/{variant_id}": {"quantity": 1},
    "/delivery": {"method": "pick_up"},
    "/shipping-rates": {"address": "X"},
    "/shipments": {"order_ids": [str(new_id())]},
    "/settle": {"outcome": "retry"},
    "/recipient": {"name": "X"},
    "/corrections": {"name": "X"},
    "/correction-request/decline": {"reason": "X"},
    "/shipping-service": {"service": "X"},
    "/courier-account": {"origin_postal_code": "40111", "couriers": ["jne"]},
    "/vouchers": {"code": "XX", "percent_off": 10},
    "/price-lists": {"name": "X"},
    "/price-list": {"price_list_id": None},
    "/voucher": {"code": "XX"},
    "/discount": {"percent_off": 10, "reason": "X"},
    "/shipping-fee": {"amount": {"amount": 1, "currency": "IDR"}, "reason": "X"},
    "/confirm": {"recap": "0" * 64},
    "/record-payment": {"method": "cash", "amount": {"amount": 1, "currency": "IDR"}},
    "/reverse-payment": {"reason": "X"},
    "/refunds/{refund_id}/reverse": {"reason": "X"},
    "/expenses": {"amount": {"amount": 1, "currency": "IDR"}, "category": "rent"},
    "/waive": {"reason": "X"},
    "/apply": {"order_id": str(new_id())},
    "/correct": {"method": "cash"},
    "/payments/record": {
        "method": "cash",
        "amount": {"amount": 1, "currency": "IDR"},
        "orders": [{"order_id": str(new_id())}],
    },
    "/unmatched-proofs/{message_id}/assign": {"order_ids": [str(new_id())]},
    "/reject-proof": {"reason": "X"},
    "/payment-method": {"method": "link"},
    "/payment-methods": {"methods": ["cash"]},
    "/shipments/prepare": {"all_ready": True},
    "/shipments/ship": {"all_ready": True},
    "/shipments/tracking": {"rows": [{"number": "X", "tracking": "X"}]},
    "/silence": {"is_silent": True},
    "/tracking": {"tracking": "X"},
    "/orders/place": {
        "customer_id": str(new_id()),
        "items": [{"product_id": str(new_id()), "variant_id": str(new_id())}],
        "delivery": {"method": "pick_up"},
    },
    "/returns": {
        "order_id": str(new_id()),
        "items": [{"line_id": str(new_id()), "reason": "other"}],
    },
    "/merge": {"customer_id": str(new_id())},
    "/broadcasts/preview": {"channel_id": str(new_id())},
    "/broadcasts": {"name": "X", "channel_id": str(new_id()), "text": "X"},
    "/broadcasts/{broadcast_id}": {"name": "X", "channel_id": str(new_id()), "text": "X"},
    "/{broadcast_id}/test": {"phone": "081234567890"},
    "/{whatsapp_template_id}/preview": {},
    "/preview": {"text": "X"},
    "/orders": {"customer_id": str(new_id())},
    "/assign": {"assignee": None},
    "/notes": {"text": "X"},
    "/scheduled-messages": {"text": "X", "send_at": "2100-01-01T00:00:00Z"},
    "/stock/receipts": {"items": [{"sku": "X-9", "quantity": 1}]},
    "/stock/settings": {"low_stock_at": 3},
    "/stock-requests": {"product_id": str(new_id())},
    "/storefront": {"enabled": True},
    "/{follow_up_kind}": {"enabled": True, "delay_minutes": 5},
    "/conversations": {"phone": "081234567890", "text": "Halo"},
    "/summary": {},
    "/improve-text": {"text": "Halo"},
    "/{message_id}/correction": {"text": "Halo"},
    "/translate-text": {"text": "Halo", "language": "en"},
    "/send-product": {"product_id": str(new_id())},
    "/send-payment-link": {"order_id": str(new_id())},
    "/bulk": {"conversation_ids": [str(new_id())]},
    "/conversations/{conversation_id}/labels": {"label_ids": [str(new_id())]},
    "/labels": {"name": "X", "color": "#000000"},
    "/quick-replies": {"shortcut": "/x", "content": "X"},
    "/expand": {"text": "X"},
    "/whatsapp-templates": {
        "channel_id": str(new_id()),
        "name": "x",
        "language": "id",
        "body": "X",
    },
    "/whatsapp-templates/standard": {"channel_id": str(new_id()), "language": "id"},
    "/whatsapp-templates/sync": {"channel_id": str(new_id())},
    "/preview-template": {"template_id": str(new_id())},
    "/send-template": {"template_id": str(new_id())},
    "/ai/tests": {"expectation": "X"},
    "/knowledge": {"title": "X", "text": "X"},
    "/knowledge/pages": {"url": "https://example.com"},
    "/{question_id}/answer": {"text": "X"},
    "/move": {"status": "closed"},
    "/draft": {"text": "X"},
    "/labels/batch/apply": {"conversation_ids": [str(new_id())], "label_ids": [str(new_id())]},
    "/batch/undo": {"batch_id": str(new_id())},
    "/tickets": {"subject": "X"},
    "/ticket-boards": {"name": "X"},
    "/ticket-templates": {"name": "X", "subject": "X"},
    "/whatsapp/send": {"text": "X"},
    "/register": {"pin": "246810"},
    "/pairing-code": {"phone": "+628123456789"},
    "/passkey": {"id": "X", "rawId": "X", "response": {}},
    "/tools": TOOL,
    "/tools/{tool_id}": TOOL,
    "/webhook-endpoints": {"url": "https://example.com"},
    "/replay": {"since": "2026-01-01T00:00:00Z"},
    "/sessions": {"email": "x@example.com", "password": "X"},
    "/password": {"current_password": "X", "new_password": "0123456789"},
    "/comments": {"text": "X"},
    "/ticket-templates/{template_id}": {"name": "X", "subject": "X"},
}
"""What a valid request carries, by the end of its path; others may be empty."""

TABLES = (
    "tenants", "channels", "products", "variants", "customers", "conversations", "sends",
    "messages", "dead_letters", "queue_messages", "turns", "simulator_messages",
    "simulator_customers", "jobs", "job_batches", "llm_configs", "prompt_templates",
    "agent_configs", "webhook_deliveries", "webhook_attempts", "webhook_secrets", "orders",
    "order_lines", "order_numbers", "stock_movements", "tickets", "ticket_numbers", "payments",
    "payment_events", "payment_accounts", "sandbox_payments",
    "money_accounts", "account_entries", "courier_payouts",
    "vouchers", "price_lists", "price_list_prices", "price_list_customers",
    "ledger_entries", "reconciliations", "payment_proofs", "returns", "shipments",
    "ticket_boards", "ticket_events", "ticket_comments", "ticket_templates", "memberships",
    "labels", "conversation_labels", "quick_replies", "notes", "notice_templates",
    "knowledge_entries", "knowledge_passages", "knowledge_questions", "reply_corrections",
    "ai_tests", "ai_test_runs", "bank_lines", "proposals",
    "participants", "drafts", "follow_ups", "webhook_endpoints", "lost_sales",
    "broadcasts", "broadcast_recipients", "whatsapp_templates", "unmatched_proofs",
)  # fmt: skip


async def a_full_shop(gateway_db: TestDatabase) -> tuple[Shop, dict[str, str]]:
    """With the ids of what is in it, by the names that paths have for them."""
    shop = await a_shop(gateway_db)
    ids = {
        name: str(new_id())
        for name in (
            *("product", "variant", "customer", "conversation", "send", "letter", "turn"),
            *("job", "batch", "delivery", "order", "board", "ticket", "template"),
            *("label", "reply", "account", "member", "endpoint", "key", "return"),
        )
    }
    await gateway_db.execute(
        "INSERT INTO products (tenant_id, id, name) VALUES ($1, $2, 'P')", shop.id, ids["product"]
    )
    await gateway_db.execute(
        "INSERT INTO variants (tenant_id, id, product_id, sku, price) VALUES ($1, $2, $3, 'S', 1)",
        shop.id,
        ids["variant"],
        ids["product"],
    )
    await gateway_db.execute(
        "INSERT INTO customers (tenant_id, id, name) VALUES ($1, $2, 'C')",
        shop.id,
        ids["customer"],
    )
    await gateway_db.execute(
        "INSERT INTO orders (tenant_id, id, customer_id, currency, note)"
        " VALUES ($1, $2, $3, 'IDR', 'rahasia')",
        shop.id,
        ids["order"],
        ids["customer"],
    )
    await gateway_db.execute(
        "INSERT INTO conversations (tenant_id, id, channel_id, customer_id, address, out_seq)"
        " VALUES ($1, $2, $3, $4, '62811@c.us', 1)",
        shop.id,
        ids["conversation"],
        shop.channel_id,
        ids["customer"],
    )
    await gateway_db.execute(
        "INSERT INTO labels (tenant_id, id, name, color) VALUES ($1, $2, 'rahasia', '#000000')",
        shop.id,
        ids["label"],
    )
    await gateway_db.execute(
        "INSERT INTO memberships (tenant_id, id, name, email, role)"
        " VALUES ($1, $2, 'rahasia', 'rahasia@example.com', 'agent')",
        shop.id,
        ids["member"],
    )
    await gateway_db.execute(
        "INSERT INTO quick_replies (tenant_id, id, shortcut, content)"
        " VALUES ($1, $2, '/rahasia', 'rahasia')",
        shop.id,
        ids["reply"],
    )
    ids["voucher"] = str(new_id())
    await gateway_db.execute(
        "INSERT INTO vouchers (tenant_id, id, code, active, discount)"
        " VALUES ($1, $2, 'rahasia', true, CAST(CAST($3 AS text) AS jsonb))",
        *(shop.id, ids["voucher"], json.dumps(discount_row(Discount(amount_off=1)))),
    )
    ids["price_list"] = str(new_id())
    await gateway_db.execute(
        "WITH list AS (INSERT INTO price_lists VALUES ($1, $2, 'rahasia', 1000)),"
        " price AS (INSERT INTO price_list_prices VALUES ($1, $2, $3, 1))"
        " INSERT INTO price_list_customers VALUES ($1, $4, $2)",
        *(shop.id, ids["price_list"], ids["variant"], ids["customer"]),
    )
    ids["proposal"] = str(new_id())
    await gateway_db.execute(
        "INSERT INTO proposals VALUES ($1, $2, $3, 'reply', 'open', $4, '{}')",
        *(shop.id, ids["proposal"], ids["conversation"], '{"text": "rahasia"}'),
    )
    ids["follow_up"] = str(new_id())
    await gateway_db.execute(
        "INSERT INTO follow_ups (tenant_id, id, conversation_id, kind, state, text, planned_at,"
        " due_at) VALUES ($1, $2, $3, 'scheduled', 'scheduled', 'rahasia', now(), '2100-01-01')",
        *(shop.id, ids["follow_up"], ids["conversation"]),
    )
    await gateway_db.execute(
        "INSERT INTO lost_sales VALUES ($1, $2, $3, now(), 'sold_out', 'rahasia', 0)",
        *(shop.id, ids["conversation"], new_id()),
    )
    await gateway_db.execute(
        "INSERT INTO import_changes VALUES ($1, $2, $2, $2, 'rahasia', '{}', '{}')",
        shop.id,
        new_id(),
    )
    await gateway_db.execute(
        "INSERT INTO import_answers VALUES ($1, 'note:rahasia', 'on_sale', $2)", shop.id, new_id()
    )
    await gateway_db.execute(
        "INSERT INTO earlier_prices (tenant_id, variant_id, price) VALUES ($1, $2, 2)",
        *(shop.id, ids["variant"]),
    )
    await gateway_db.execute(
        "INSERT INTO cost_changes (tenant_id, variant_id, id, source) VALUES ($1, $2, $2, 'set')",
        *(shop.id, ids["variant"]),
    )
    ids["activity"] = str(new_id())
    await gateway_db.execute(
        "WITH activity AS (INSERT INTO activities VALUES ($1, $2, 'rahasia')),"
        " subject AS (INSERT INTO activity_subjects VALUES ($1, $3, $2)),"
        " version AS (INSERT INTO order_versions VALUES ($1, $2, $3, '{}', '[]'))"
        " INSERT INTO activity_steps VALUES ($1, $2, $2, 'answered_unpaid',"
        " jsonb_build_object('order_id', CAST($3 AS uuid)))",
        *(shop.id, ids["activity"], ids["order"]),
    )
    ids["broadcast"] = str(new_id())
    await gateway_db.execute(
        "INSERT INTO broadcasts (tenant_id, id, channel_id, name, text, created_by)"
        " VALUES ($1, $2, $3, 'rahasia', 'rahasia', 'Ani')",
        *(shop.id, ids["broadcast"], shop.channel_id),
    )
    definition = ToolDefinition(
        **TOOL | {"name": "rahasia", "parameters": parse_schema(TOOL["parameters"])}
    )
    tool = CustomTool(id=new_id(), definition=definition, secret_ciphertext=b"x")
    ids["tool"] = str(tool.id)
    await gateway_db.execute(
        "UPDATE tenants SET custom_tools = $2 WHERE id = $1",
        *(shop.id, encode_json(custom_tools_row([tool])).decode()),
    )
    ids["whatsapp_template"] = str(new_id())
    await gateway_db.execute(
        "INSERT INTO whatsapp_templates (tenant_id, id, channel_id, name, language, category,"
        " status, content) VALUES ($1, $2, $3, 'rahasia', 'id', 'utility', 'approved', $4)",
        *(shop.id, ids["whatsapp_template"], shop.channel_id, '{"body": "R", "buttons": []}'),
    )
    ids["entry"] = str(new_id())
    await gateway_db.execute(
        "INSERT INTO knowledge_entries (tenant_id, id, kind, title, text)"
        " VALUES ($1, $2, 'text', 'rahasia', 'rahasia')",
        shop.id,
        ids["entry"],
    )
    await gateway_db.execute(
        "INSERT INTO knowledge_questions (tenant_id, id, conversation_id, question, topic)"
        " VALUES ($1, $2, $3, 'rahasia', 'rahasia')",
        *(shop.id, ids["entry"], ids["conversation"]),
    )
    await gateway_db.execute(
        "WITH run AS (INSERT INTO ai_test_runs VALUES ($1, $2, NULL, '{}', '{}'))"
        " INSERT INTO ai_tests VALUES"
        " ($1, $2, $3, '{rahasia}', '{\"words\": \"rahasia\"}', NULL, false, false)",
        *(shop.id, ids["entry"], ids["conversation"]),
    )
    await gateway_db.execute(
        "INSERT INTO reply_corrections (tenant_id, id, conversation_id, body) VALUES ($1, $2, $3,"
        " jsonb_build_object('id', $2::uuid, 'text', 'rahasia', 'kind', 'knowledge'))",
        *(shop.id, ids["entry"], ids["conversation"]),
    )
    await gateway_db.execute(
        "INSERT INTO ticket_boards (tenant_id, id, name, columns) VALUES ($1, $2, 'rahasia', '[]')",
        shop.id,
        ids["board"],
    )
    await gateway_db.execute(
        "INSERT INTO tickets (tenant_id, id, number, subject, opened_by, board_id, rank)"
        " VALUES ($1, $2, 1000, 'rahasia', 'Ani', $3, 1)",
        shop.id,
        ids["ticket"],
        ids["board"],
    )
    await gateway_db.execute(
        "INSERT INTO ticket_templates (tenant_id, id, name, subject) VALUES ($1, $2, 'R', 'R')",
        shop.id,
        ids["template"],
    )
    await gateway_db.execute(
        "INSERT INTO payment_proofs (tenant_id, id, order_id, path, mimetype, digest, status)"
        " VALUES ($1, $2, $3, 'rahasia', 'image/png', 'x', 'closed')",
        shop.id,
        ids["send"],
        ids["order"],
    )
    await gateway_db.execute(
        "INSERT INTO unmatched_proofs (tenant_id, id, customer_id, path, mimetype, digest,"
        " dismissed_at) VALUES ($1, $2, $3, 'rahasia', 'image/png', 'y', now())",
        shop.id,
        ids["send"],
        ids["customer"],
    )
    line = {"name": "rahasia", "quantity": 1, "reason": "other", "note": "", "wanted": None}
    line |= {"product_id": ids["product"], "variant_id": ids["variant"], "line_id": ids["variant"]}
    await gateway_db.execute(
        "INSERT INTO returns (tenant_id, id, ticket_id, order_id, status, lines, photo_ids,"
        " requested_by) VALUES ($1, $6, $2, $3, 'refused', $4, ARRAY[$5::uuid], 'Ani')",
        *(shop.id, ids["ticket"], ids["order"], json.dumps([line | {"restocked": 0}]), ids["send"]),
        ids["return"],
    )
    ids["shipment"] = str(new_id())
    await gateway_db.execute(
        "INSERT INTO shipments (tenant_id, id, order_id, provider, courier, service, collection,"
        " grams, units, status, detail)"
        " VALUES ($1, $2, $3, 'biteship', 'jne', 'reg', 'pick_up', 500, 1, 'failed', 'rahasia')",
        *(shop.id, ids["shipment"], ids["order"]),
    )
    ids["payment"] = str(await a_payment(gateway_db, shop.id, order_id=ids["order"]))
    await gateway_db.execute(
        "INSERT INTO payment_accounts (tenant_id, id, provider, name, is_production,"
        " secret_key_ciphertext) VALUES ($1, $2, 'midtrans', 'rahasia', false, 'x')",
        shop.id,
        ids["account"],
    )
    await gateway_db.execute(
        "INSERT INTO turns (tenant_id, id, conversation_id, state, reply_id)"
        " VALUES ($1, $2, $3, 'ended', $2)",
        shop.id,
        ids["turn"],
        ids["conversation"],
    )
    await gateway_db.execute(
        "INSERT INTO sends (tenant_id, id, channel_id, conversation_id, seq, kind, reply_id, body,"
        " owner_epoch, state) VALUES ($1, $2, $3, $4, 1, 'ai', $5, 'rahasia', 1, 'sent')",
        shop.id,
        ids["send"],
        shop.channel_id,
        ids["conversation"],
        ids["turn"],
    )
    await gateway_db.execute(
        "INSERT INTO dead_letters (id, tenant_id, queue, kind, key, payload, attempts, code)"
        " VALUES ($2, $1, 'crm_tasks', 'x', 'x', '{}', 1, 'x')",
        shop.id,
        ids["letter"],
    )
    await gateway_db.execute(
        "INSERT INTO simulator_customers (tenant_id, channel_id, address, name)"
        " VALUES ($1, $2, '62811@c.us', 'C')",
        shop.id,
        shop.channel_id,
    )
    await gateway_db.execute(
        "INSERT INTO job_batches (tenant_id, id, total) VALUES ($1, $2, 1)", shop.id, ids["batch"]
    )
    await gateway_db.execute(
        "INSERT INTO jobs (tenant_id, id, prompt, config_name, template_name, batch_id,"
        " deadline_at) VALUES ($1, $2, 'rahasia', 'offline', 'rahasia', $3,"
        " platform_now() + interval '1 hour')",
        shop.id,
        ids["job"],
        ids["batch"],
    )
    await gateway_db.execute(
        "INSERT INTO webhook_deliveries (tenant_id, id, job_id, type, url)"
        " VALUES ($1, $2, $3, 'job.completed', 'https://rahasia.example')",
        shop.id,
        ids["delivery"],
        ids["job"],
    )
    await gateway_db.execute(
        "INSERT INTO webhook_endpoints (tenant_id, id, url, events, secret_ciphertext, seen_tx,"
        " seen_id, asked_tx, asked_id)"
        " VALUES ($1, $2, 'https://rahasia.example', '{*}', 'x', '0', $2, '0', $2)",
        shop.id,
        ids["endpoint"],
    )
    await gateway_db.execute(
        "INSERT INTO llm_configs (id, tenant_id, name, provider, model)"
        " VALUES (gen_random_uuid(), $1, 'rahasia', 'offline', 'offline-demo')",
        shop.id,
    )
    await gateway_db.execute(
        "INSERT INTO prompt_templates (id, tenant_id, name, body)"
        " VALUES (gen_random_uuid(), $1, 'rahasia', 'P')",
        shop.id,
    )
    await gateway_db.execute(
        "INSERT INTO agent_configs (id, tenant_id, name, type, template_name)"
        " VALUES (gen_random_uuid(), $1, 'rahasia', 'main', 'rahasia')",
        shop.id,
    )
    await gateway_db.execute(
        "INSERT INTO api_keys (id, tenant_id, name, prefix, digest, scopes)"
        " VALUES ($2, $1, 'rahasia', $3, '', '{*}')",
        *(shop.id, ids["key"], ids["key"][-12:]),
    )
    expense = await gateway_db.fetchval(
        "INSERT INTO expenses"
        " (tenant_id, id, source, source_id, position, category, amount, currency, note)"
        " VALUES ($1, $2, 'manual', $2, 0, 'rent', 1, 'IDR', 'rahasia') RETURNING id",
        *(shop.id, new_id()),
    )
    drawer = await gateway_db.fetchval(
        "SELECT id FROM money_accounts WHERE tenant_id = $1 AND kind = 'cash'", shop.id
    )
    payout = await gateway_db.fetchval(
        "INSERT INTO courier_payouts (tenant_id, id, courier_account_id, account_id, entry_id,"
        " currency, amount, fee, kept_shipping, left_over, parcels, payment_ids,"
        " note, actor) VALUES ($1, $2, $3, $3, $2, 'IDR', 1, 0, 0, 1, '[]', '{}', 'rahasia', '')"
        " RETURNING id::text",
        *(shop.id, new_id(), drawer),
    )
    entries = {}
    for kind in ("move", "income"):
        entries[f"{kind}_id"] = await gateway_db.fetchval(
            "INSERT INTO account_entries"
            " (tenant_id, id, account_id, kind, source_id, position, amount, currency, note)"
            " VALUES ($1, $2, $3, $4, $2, 0, 1, 'IDR', 'rahasia') RETURNING id::text",
            *(shop.id, new_id(), drawer, kind),
        )
    return shop, {
        **entries,
        "payout_id": payout,
        "money_account_id": str(drawer),
        "expense_id": str(expense),
        "key_id": ids["key"],
        "line_id": str(await a_stored_line(gateway_db, shop.id, text="rahasia")),
        "device_id": str(new_id()),
        "job_id": ids["job"],
        "batch_id": ids["batch"],
        "delivery_id": ids["delivery"],
        "endpoint_id": ids["endpoint"],
        "tool_id": ids["tool"],
        "name": "rahasia",
        "model": "rahasia",
        "type": "main",
        "product_id": ids["product"],
        "variant_id": ids["variant"],
        "customer_id": ids["customer"],
        "order_id": ids["order"],
        "payment_id": ids["payment"],
        "refund_id": str(new_id()),
        "shipment_id": ids["shipment"],
        "ticket_id": ids["ticket"],
        "proposal_id": ids["proposal"],
        "activity_id": ids["activity"],
        "return_id": ids["return"],
        "photo_id": ids["send"],
        "price_list_id": ids["price_list"],
        "voucher_id": ids["voucher"],
        "label_id": ids["label"],
        "reply_id": ids["reply"],
        "follow_up_id": ids["follow_up"],
        "follow_up_kind": "chat_rating",
        "broadcast_id": ids["broadcast"],
        "entry_id": ids["entry"],
        "question_id": ids["entry"],
        "test_id": ids["entry"],
        "run_id": ids["entry"],
        "user_id": ids["member"],
        "shortcut": "rahasia",
        "board_id": ids["board"],
        "account_id": ids["account"],
        "template_id": ids["template"],
        "whatsapp_template_id": ids["whatsapp_template"],
        "conversation_id": ids["conversation"],
        "message_id": ids["send"],
        "dead_letter_id": ids["letter"],
        "channel_id": str(shop.channel_id),
        "address": "62811@c.us",
        "native_id": "3EB0",
    }


async def digest(database: TestDatabase, shop: Shop) -> list[Any]:
    found = []
    for table in TABLES:
        column = "id" if table == "tenants" else "tenant_id"
        rows = await database.fetch(
            f"SELECT {table}::text AS row FROM {table} WHERE {column} = $1 ORDER BY 1", shop.id
        )
        found.append((table, [row["row"] for row in rows]))
    return found


async def operations(http: httpx2.AsyncClient) -> list[tuple[str, str, dict[str, Any]]]:
    document = (await http.get("/openapi.json")).json()
    return [
        (method.upper(), path, operation)
        for path, methods in document["paths"].items()
        for method, operation in methods.items()
    ]


def always_needs_key(operation: dict[str, Any]) -> bool:
    """False for public routes, and for the simulator's, which test_simulator.py covers."""
    return "security" in operation and {} not in operation["security"]


def body_for(path: str) -> Any:
    for ending, body in BODIES.items():
        if path.endswith(ending):
            return body
    return {}
