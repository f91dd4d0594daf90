"""Customers whose number changed while a release kept their former addresses."""

import json

from shared.kernel.ids import new_id
from shared.persistence.migrate import migrate
from tests.support import rows
from tests.support.fakes.meta_webhooks import body, change, message


async def test_chats_move_to_the_current_number_and_merged_customers_keep_both(postgres):
    db = await postgres.database_at("0074")
    try:
        tenant = await rows.a_tenant(db)
        channel = await rows.a_channel(db, tenant)

        async def a_chat(phone, address, *others, sender=None):
            consent = {
                "marketing_consent_source": "chat",
                "marketing_consent_at": await db.fetchval("SELECT now()"),
            }
            customer = await rows.a_customer(db, tenant, address=address, phone=phone, **consent)
            for other in others:
                alias = {"tenant_id": tenant, "address": other, "customer_id": customer}
                await rows.insert(db, "customer_aliases", alias)
            chat = await rows.a_conversation(db, tenant, channel, customer, address=address)
            await rows.an_inbound(db, chat, sender=sender or address)
            return customer

        async def record(table, **columns):
            await rows.insert(db, table, {"id": new_id(), "tenant_id": tenant} | columns)

        await a_chat("+62810", "62810@c.us", "1@lid")  # unchanged
        await a_chat("+62821", "62820@c.us", "2@lid")  # edited
        await a_chat("+62831", "62830@c.us", "62831@c.us", sender="62831@c.us")  # then wrote
        edited = await a_chat("+62841", "62840@c.us", "62841@c.us")
        await a_chat("+62851", "62850@c.us", "62851@c.us")  # merged
        await a_chat("+62860", "62861@c.us", "62860@c.us")  # reported by Meta
        await a_chat("+62810", "62870@c.us")  # edited to another customer's number
        await a_chat("+62880", "3@lid")  # entered for a hidden customer
        await db.execute(
            "INSERT INTO domain_events (id, tenant_id, name, version, body, occurred_at)"
            " VALUES ($1, $2, 'customer.updated', 1, $3, now())",
            new_id(),
            tenant,
            json.dumps({"customer_id": str(edited), "fields": ["name", "phone"]}),
        )
        moved = message("system", {"wa_id": "62861", "type": "user_changed_number"}, sender="62860")
        await record(
            "inbox_events",
            source="whatsapp_cloud",
            endpoint_id=channel,
            body=body(change(messages=[moved])),
            body_sha256=b"",
        )

        await migrate(db.owner_url)

        found = await db.fetch(
            "SELECT phone, c.address, ARRAY(SELECT address FROM customer_aliases"
            " WHERE customer_id = k.id ORDER BY 1), marketing_consent_at IS NOT NULL"
            " FROM customers k JOIN conversations c ON c.customer_id = k.id ORDER BY k.id"
        )
        assert [tuple(row) for row in found] == [
            ("+62810", "62810@c.us", ["1@lid", "62810@c.us"], True),
            ("+62821", "62821@c.us", ["62821@c.us"], False),
            ("+62831", "62831@c.us", ["62831@c.us"], False),
            ("+62841", "62841@c.us", ["62841@c.us"], False),
            ("+62851", "62850@c.us", ["62850@c.us", "62851@c.us"], True),
            ("+62861", "62861@c.us", ["62861@c.us"], True),
            ("+62810", "62810@c.us", [], False),
            ("+62880", "3@lid", ["3@lid"], True),
        ]
    finally:
        await postgres.drop(db)
