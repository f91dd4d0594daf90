"""Rows that tests start from, inserted above row-level security, with defaults for everything.

    tenant = await rows.a_tenant(db, slug="kopi")
    channel = await rows.a_channel(db, tenant, base_url=waha.url, api_key=waha.api_key)
    conversation = await rows.a_conversation(db, tenant, channel)
    message = await rows.an_inbound(db, conversation, body="halo")
    send = await rows.a_send(db, conversation, body="Halo juga", answers=[message])

Each returns the ids the next one needs. Secrets are sealed as the platform seals them, with
`MASTER_KEY`; further keyword arguments set columns by name.
"""

import json
from dataclasses import dataclass
from typing import Any
from uuid import UUID, uuid4

from pydantic import SecretStr

from shared.kernel.ids import ChannelId, ConversationId, SendId, TenantId, new_id
from shared.security.crypto import KeyRing
from tests.support.fakes import fake_meta
from tests.support.fakes.waha_webhooks import CUSTOMER, SECRET, new_native_id
from tests.support.servers.postgres import TestDatabase

MASTER_KEY = SecretStr("dGVzdC1tYXN0ZXIta2V5LTAxMjM0NTY3ODlhYmNkZWY=")
WAHA_API_KEY = "test-waha-key"
FREE_DELIVERY = json.dumps({
    "order_prefix": "", "hold_minutes": 60, "most_per_line": 10_000, "most_holds": 3,
    "shipping": {
        "flat_fee": 0, "tiers": [], "origin": None, "free_from": None, "pick_up": True,
        "service_fee": 0, "free_by_choice": True, "delivers": True,
    },
    "remind_minutes": 15, "quiet_hours": ["21:00:00", "08:00:00"], "vip": {},
})  # fmt: skip
"""The default selling rules, of a shop that has chosen to deliver free. A new one has ``{}``."""


@dataclass(frozen=True)
class Conversation:
    """What belongs together: conversation, its channel, customer and tenant."""

    tenant_id: TenantId
    channel_id: ChannelId
    customer_id: UUID
    id: ConversationId
    address: str


async def a_tenant(db: TestDatabase, *, slug: str | None = None, **columns: Any) -> TenantId:
    tenant_id = TenantId(new_id())
    slug = slug or f"shop-{uuid4().hex[:8]}"
    defaults = {
        "id": tenant_id,
        "slug": slug,
        "name": slug.title(),
        "wrapped_key": KeyRing(MASTER_KEY).new_wrapped_key(tenant_id),
        "selling": FREE_DELIVERY,
    }
    await insert(db, "tenants", defaults | columns)
    return tenant_id


async def a_channel(
    db: TestDatabase,
    tenant_id: TenantId,
    *,
    kind: str = "waha",
    session: str = "default",
    base_url: str | None = None,
    api_key: str | None = WAHA_API_KEY,
    webhook_secret: str = SECRET,
    **columns: Any,
) -> ChannelId:
    """A channel in state working; ``kind="simulator"`` has no server."""
    channel_id = ChannelId(new_id())
    waha = kind == "waha"

    async def sealed(secret: str, column: str) -> bytes:
        return await seal(db, tenant_id, secret, table="channels", column=column, row=channel_id)

    defaults = {
        "tenant_id": tenant_id,
        "id": channel_id,
        "kind": kind,
        "name": f"{kind} {uuid4().hex[:6]}",
        "session": session,
        "base_url": (base_url or "http://waha.invalid:3000") if waha else None,
        "api_key_ciphertext": await sealed(api_key, "api_key_ciphertext")
        if waha and api_key
        else None,
        "webhook_secret_ciphertext": await sealed(webhook_secret, "webhook_secret_ciphertext"),
        "state": "working",
    }
    await insert(db, "channels", defaults | columns)
    return channel_id


async def a_cloud_channel(
    db: TestDatabase, tenant_id: TenantId, *, base_url: str | None = None, **columns: Any
) -> ChannelId:
    """The Cloud API number of `FakeMeta`, in state working."""
    channel_id = ChannelId(new_id())
    secrets = {
        "api_key_ciphertext": fake_meta.ACCESS_TOKEN,
        "webhook_secret_ciphertext": fake_meta.APP_SECRET,
        "verify_token_ciphertext": fake_meta.VERIFY_TOKEN,
    }
    defaults = {
        "tenant_id": tenant_id,
        "id": channel_id,
        "kind": "whatsapp_cloud",
        "name": f"cloud {uuid4().hex[:6]}",
        "session": fake_meta.PHONE_NUMBER_ID,
        "business_account_id": fake_meta.BUSINESS_ACCOUNT_ID,
        "base_url": base_url,
        "state": "working",
    } | {
        column: await seal(db, tenant_id, secret, table="channels", column=column, row=channel_id)
        for column, secret in secrets.items()
    }
    await insert(db, "channels", defaults | columns)
    return channel_id


async def a_customer(
    db: TestDatabase, tenant_id: TenantId, *, address: str = CUSTOMER, **columns: Any
) -> UUID:
    """A customer with one address as alias."""
    customer_id = new_id()
    phone = "+" + address.partition("@")[0] if address.endswith("@c.us") else None
    await insert(
        db, "customers", {"tenant_id": tenant_id, "id": customer_id, "phone": phone} | columns
    )
    alias = {"tenant_id": tenant_id, "address": address, "customer_id": customer_id}
    await insert(db, "customer_aliases", alias)
    return customer_id


async def a_conversation(
    db: TestDatabase,
    tenant_id: TenantId,
    channel_id: ChannelId,
    customer_id: UUID | None = None,
    *,
    address: str = CUSTOMER,
    **columns: Any,
) -> Conversation:
    """A conversation that the AI owns; its customer is made unless given."""
    if customer_id is None:
        customer_id = await a_customer(db, tenant_id, address=address)
    conversation_id = ConversationId(new_id())
    defaults = {
        "tenant_id": tenant_id,
        "id": conversation_id,
        "channel_id": channel_id,
        "customer_id": customer_id,
        "address": address,
    }
    await insert(db, "conversations", defaults | columns)
    return Conversation(tenant_id, channel_id, customer_id, conversation_id, address)


async def an_inbound(
    db: TestDatabase,
    conversation: Conversation,
    *,
    body: str | None = "Halo",
    native_id: str | None = None,
    **columns: Any,
) -> UUID:
    """A customer's message that nobody has answered."""
    message_id = new_id()
    seq = await db.fetchval(
        "UPDATE conversations SET inbound_seq = inbound_seq + 1,"
        " first_unanswered_at = coalesce(first_unanswered_at, platform_now())"
        " WHERE id = $1 RETURNING inbound_seq",
        conversation.id,
    )
    defaults = {
        "tenant_id": conversation.tenant_id,
        "id": message_id,
        "channel_id": conversation.channel_id,
        "conversation_id": conversation.id,
        "direction": "in",
        "native_id": native_id or new_native_id(),
        "sender": conversation.address,
        "seq": seq,
        "content_type": "text",
        "body": body,
        "sent_at": await db.fetchval("SELECT platform_now()"),
    }
    await insert(db, "messages", defaults | columns)
    return message_id


async def a_turn(db: TestDatabase, conversation: Conversation, **columns: Any) -> UUID:
    """A turn that is open."""
    turn_id = new_id()
    defaults = {
        "tenant_id": conversation.tenant_id,
        "id": turn_id,
        "conversation_id": conversation.id,
    }
    await insert(db, "turns", defaults | columns)
    return turn_id


async def a_send(
    db: TestDatabase,
    conversation: Conversation,
    *,
    body: str = "Halo juga",
    kind: str = "ai",
    reply_id: UUID | None = None,
    answers: list[UUID] | None = None,
    queued: bool = True,
    **columns: Any,
) -> SendId:
    """A bubble at the end of the conversation's line, with its work unless ``queued=False``.

    An AI bubble answers ``answers``; without any (and without a reply it belongs to) a message is
    made for it, since text that answers nothing is refused.
    """
    send_id = SendId(new_id())
    first_bubble = reply_id is None
    reply_id = reply_id or new_id()
    if answers is None and kind == "ai" and first_bubble:
        answers = [await an_inbound(db, conversation)]
    await db.execute(
        "UPDATE messages SET answered_by = $1, answered_how = 'ai' WHERE id = ANY($2)",
        reply_id,
        answers or [],
    )
    position = await db.fetch(
        "UPDATE conversations SET out_seq = out_seq + 1 WHERE id = $1"
        " RETURNING out_seq, owner_epoch",
        conversation.id,
    )
    defaults = {
        "tenant_id": conversation.tenant_id,
        "id": send_id,
        "channel_id": conversation.channel_id,
        "conversation_id": conversation.id,
        "seq": position[0]["out_seq"],
        "kind": kind,
        "reply_id": reply_id,
        "body": body,
        "owner_epoch": position[0]["owner_epoch"],
    }
    await insert(db, "sends", defaults | columns)
    if queued:
        await queue_send(db, conversation, send_id, position[0]["out_seq"])
    return send_id


async def queue_send(
    db: TestDatabase, conversation: Conversation, send_id: SendId, position: int
) -> None:
    """The messenger's work for a bubble, as the turn's commit enqueues it."""
    await db.execute(
        "SELECT enqueue_task($1, $2, 'wa_messages', 'send', $3, '{}', NULL, NULL, 0, $4, $5)",
        new_id(),
        conversation.tenant_id,
        str(send_id),
        str(conversation.id),
        position,
    )


async def a_payment_account(db: TestDatabase, tenant_id: TenantId, **columns: Any) -> UUID:
    """An account at Midtrans' test environment whose key opens nothing."""
    account_id = new_id()
    defaults = {
        "tenant_id": tenant_id,
        "id": account_id,
        "provider": "midtrans",
        "name": f"account {uuid4().hex[:6]}",
        "is_production": False,
        "secret_key_ciphertext": b"sealed",
    }
    await insert(db, "payment_accounts", defaults | columns)
    return account_id


async def a_payment(
    db: TestDatabase,
    tenant_id: TenantId,
    *,
    order_id: object = None,
    account_id: UUID | None = None,
    id: UUID | None = None,
    **columns: Any,
) -> UUID:
    """An attempt to pay that has just been meant; its order is a draft unless given."""
    if order_id is None:
        order_id = new_id()
        customer_id = await a_customer(db, tenant_id, address=f"{order_id}")
        order = {"tenant_id": tenant_id, "id": order_id, "customer_id": customer_id}
        await insert(db, "orders", order | {"currency": "IDR"})
    payment_id = id or new_id()
    now = await db.fetchval("SELECT platform_now()")
    defaults = {
        "tenant_id": tenant_id,
        "id": payment_id,
        "order_id": order_id,
        "account_id": account_id or await a_payment_account(db, tenant_id),
        "is_production": False,
        "reference": f"KB-1-{payment_id.hex[-12:]}-A",
        "status_at": now,
        "closes_at": now,
        "amount": 150_000,
        "currency": "IDR",
        "paid_currency": "IDR",
    }
    await insert(db, "payments", defaults | columns)
    return payment_id


async def money(
    db: TestDatabase,
    tenant_id: TenantId,
    order_id: UUID,
    *,
    account: str,
    raw: str = "{}",
    **columns: Any,
) -> UUID:
    """A payment that its provider has confirmed, with its entries; ``allocated`` pays the order."""
    payment_id = await a_payment(db, tenant_id, order_id=order_id, **columns)
    await db.execute(
        "INSERT INTO payment_events (tenant_id, id, payment_id, question, asked_at, reference,"
        " state, amount, currency, provider_id, is_production, raw) SELECT tenant_id, id, id,"
        " 'status', created_at, reference, 'paid', amount, currency, 'trx-1', is_production,"
        " $2 FROM payments WHERE id = $1",
        payment_id,
        raw,
    )
    # one statement: the database compares a payment with its entries at every commit
    await db.execute(
        f"WITH paid AS (UPDATE payments SET status = 'paid', captured = amount,"
        f" {account} = amount WHERE id = $1 RETURNING *)"
        " INSERT INTO ledger_entries"
        " (tenant_id, id, posting_id, payment_id, account, amount, currency)"
        " SELECT tenant_id, gen_random_uuid(), $2, id, side, sign * amount, currency"
        " FROM paid, (VALUES ('captured', 1), ($3, -1)) AS sides (side, sign)",
        payment_id,
        new_id(),
        account,
    )
    return payment_id


async def seal(
    db: TestDatabase, tenant_id: TenantId, secret: str, *, table: str, column: str, row: UUID
) -> bytes:
    """Seal a secret for one place of one tenant."""
    wrapped = await db.fetchval("SELECT wrapped_key FROM tenants WHERE id = $1", tenant_id)
    assert isinstance(wrapped, bytes)
    cipher = KeyRing(MASTER_KEY).tenant(tenant_id, wrapped)
    return cipher.encrypt(secret, table=table, column=column, row=row)


async def insert(db: TestDatabase, table: str, columns: dict[str, Any]) -> None:
    """One row; objects and lists go in as JSON."""
    values = [
        json.dumps(value) if isinstance(value, dict | list) else value for value in columns.values()
    ]
    names = ", ".join(columns)
    places = ", ".join(f"${number}" for number in range(1, len(values) + 1))
    await db.execute(f"INSERT INTO {table} ({names}) VALUES ({places})", *values)


async def mark_test_customers(db: TestDatabase) -> None:
    """Pretend that each customer with a chat on a test channel was made there."""
    await db.execute(
        "UPDATE customers SET is_from_test_chat = true WHERE id IN (SELECT customer_id"
        " FROM conversations c JOIN channels n ON n.id = c.channel_id AND n.is_test)"
    )
