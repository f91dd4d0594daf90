"""Every column and event field that can hold text is erased, or declared as not personal."""

import json
import pkgutil
from dataclasses import fields
from functools import partial
from importlib import import_module
from typing import Any

import pytest_asyncio

import commerce_agent.domain.events
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.jobs import STAFF_ASSISTANT_TEMPLATE
from shared.kernel.clock import utc_now
from shared.kernel.events import DomainEvent
from shared.kernel.ids import new_id
from shared.persistence.database import open_database
from tests.integration.commerce_agent.conversations.not_personal import COLUMNS, EVENT_FIELDS
from tests.support import rows
from tests.support.bank.rows import a_stored_line

# A column whose check lists its values holds no free text.
TEXT_COLUMNS = r"""
    SELECT c.relname AS table, a.attname AS column
    FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid JOIN pg_type t ON t.oid = a.atttypid
    WHERE c.relnamespace = 'public'::regnamespace AND c.relkind = 'r'
      AND a.attnum > 0 AND NOT a.attisdropped
      AND t.typname ~ '^_?(text|varchar|bpchar|jsonb?|bytea|tsvector)$'
      AND NOT EXISTS (SELECT FROM pg_constraint WHERE conrelid = c.oid AND conkey = ARRAY[a.attnum]
                      AND pg_get_constraintdef(oid) LIKE '%= ANY (ARRAY[%')
"""
SUBJECTS = {"conversation_id", "customer_id", "order_id", "ticket_id"}
MELATI = ("melati", "6281230000011")
WULAN = ("wulan", "6281230000022")
"""A word that fills a customer's texts, and their number."""


async def text_columns(db):
    return {f"{table}.{column}" for table, column in await db.fetch(TEXT_COLUMNS)}


async def columns_with(db, *words):
    """Search all tables for these words, as text and as bytes."""
    pattern = "|".join(each for word in words for each in (word, word.encode().hex()))
    searches = [
        f"SELECT '{table}.{column}' FROM {table} WHERE \"{column}\"::text ~* $1"
        for table, column in await db.fetch(TEXT_COLUMNS)
    ]
    return {row[0] for row in await db.fetch(" UNION ".join(searches), pattern)}


def personal_event_fields():
    """Yield each event that can concern a customer, with its undeclared text fields."""
    package = commerce_agent.domain.events
    for module in pkgutil.iter_modules(package.__path__, f"{package.__name__}."):
        for kind in vars(import_module(module.name)).values():
            if isinstance(kind, type) and issubclass(kind, DomainEvent) and "name" in vars(kind):
                types = {each.name: each.type for each in fields(kind)}
                texts = {name for name, of in types.items() if "str" in str(of) or of is Any}
                declared = f"{EVENT_FIELDS['*']} {EVENT_FIELDS.get(kind.name, '')}".split()
                if types.keys() & SUBJECTS:
                    yield kind.name, types.keys() & SUBJECTS, texts - set(declared)


class Shop:
    """Writes one customer's word into everything that can concern them."""

    def __init__(self, db, database):
        self.db = db
        self.database = database
        self.customers = CustomerService(partial(SqlUnitOfWork, database), utc_now)
        self.tickets = 0

    async def add(self, table, **columns):
        await rows.insert(self.db, table, {"tenant_id": self.id} | columns)

    async def new(self, table, **columns):
        await self.add(table, id=(row_id := new_id()), **columns)
        return row_id

    async def open(self):
        self.id = await rows.a_tenant(self.db)
        self.channel = await rows.a_channel(self.db, self.id)
        self.member = await self.new("memberships", name="Ani", email="a@x.example", role="agent")
        self.label = await self.new("labels", name="Grosir", color="#000000")
        self.board = await self.new("ticket_boards", name="Keluhan", columns=[])
        self.product = await self.new("products", name="Kemeja")
        self.variant = await self.new("variants", product_id=self.product, sku="K", price=0)

    async def fill(self, word, phone):
        address = f"{phone}@c.us"
        profile = dict.fromkeys(("name", "note"), word)
        customer = await rows.a_customer(self.db, self.id, address=address, **profile)
        places = "UPDATE customers SET address = $2, former_addresses = ARRAY[$2] WHERE id = $1"
        await self.db.execute(places, customer, word)
        chat = await self.chat(customer, address, word)
        order, payment = await self.order(customer, word)
        for link in ({"conversation_id": chat.id}, {"order_id": order}, {"payment_id": payment}):
            await self.ticket(word, **link)
        ticket = await self.ticket(word, customer_id=customer)
        words = {"lines": [{"note": word}], "answer": word, "requested_by": "Ani"}
        words["close_reason"] = word
        await self.new("returns", order_id=order, ticket_id=ticket, status="refused", **words)
        await self.work(chat, order, word)
        entry = {"actor": "Ani", "action": "order.corrected", "subject": "A-1", "subject_id": order}
        await self.new("audit_log", data={"changes": [{"old": word}]}, **entry)
        merged = new_id()
        await self.event("conversation.merged", {"conversation_id": chat.id, "merged_id": merged})
        for conversation in (chat.id, merged):
            ids = {"conversation_id": conversation, "customer_id": customer}
            ids |= {"order_id": order, "ticket_id": ticket}
            for name, subjects, texts in personal_event_fields():
                body = {each: ids[each] for each in subjects} | dict.fromkeys(texts, word)
                await self.event(name, body)
        await SqlReportTotals(self.database).refresh(self.id, seconds=20)
        return customer

    async def event(self, name, body):
        body = json.loads(json.dumps(body, default=str))
        at = utc_now()
        await self.new("domain_events", name=name, version=1, body=body, occurred_at=at)
        if "ticket_id" in body:
            history = {"ticket_id": body["ticket_id"], "actor": "Ani", "occurred_at": at}
            await self.new("ticket_events", name=name, body=body, **history)

    async def chat(self, customer, address, word):
        said = {"text": word}
        chat = await rows.a_conversation(
            *(self.db, self.id, self.channel, customer),
            address=address,
            pause_detail=word,
            handles={word: str(new_id())},
            handover={"reason": word, "summary": word},
        )
        ids = {"native_id": word, "reply_to": word}
        await rows.an_inbound(self.db, chat, body=word, content=said, **ids)
        send = await rows.a_send(
            *(self.db, chat),
            **dict.fromkeys(("body", "error_detail", "reserved_id", "echoed_id"), word),
            **{"media": said, "fallback": said, "choices": [said], "state": "failed"} | ids,
        )
        await self.db.execute("UPDATE sends SET failed_ids = $2 WHERE id = $1", send, [word])
        await self.db.execute("UPDATE sends SET notice = fallback WHERE id = $1", send)
        turn = await rows.a_turn(self.db, chat, reason=word, summary=word)
        search = {"request": {"args": {"query": word}}, "details": {"not_found": [word]}}
        step = {"turn_id": turn, "step": 1, "lease_epoch": 0, "kind": "tool", "body": search}
        await self.add("turn_steps", name="search_products", result=word, **step)

        here = {"conversation_id": chat.id}
        now = utc_now()
        await self.new("notes", author="Ani", body=word, **here)
        await self.add("drafts", member_id=self.member, body=word, **here)
        await self.new("knowledge_questions", question=word, topic=word, **here)
        await self.new(
            "proposals", kind="reply", status="open", content={"text": word}, quoted_ids=(), **here
        )
        await self.new("lost_sales", at=now, reason="other", item=word, basket=0, **here)
        test = {"messages": (word,), "expected": said, "baseline": said, "is_starter": False}
        test_id = await self.new("ai_tests", is_deleted=False, **test, **here)
        run_id = await self.new("ai_test_runs", profile={})
        await self.add("ai_test_results", run_id=run_id, test_id=test_id, outcome=said, before=said)
        correction = {"id": str(new_id()), "text": word, "kind": "instruction"}
        await self.new("reply_corrections", body=correction, **here)
        label = {"label_id": self.label, "applied_by": "ai", "actor": "ai", "batch_id": new_id()}
        await self.new("conversation_labels", reason=word, **label, **here)
        plan = {"kind": "scheduled", "state": "scheduled", "planned_at": now, "due_at": now}
        await self.new("follow_ups", text=word, **plan, **here)
        simulated = {"channel_id": self.channel, "address": address}
        await self.add("simulator_customers", name=word, **simulated)
        message = {"native_id": str(new_id()), "from_customer": True, "content": said}
        await self.add("simulator_messages", body=word, **message, **simulated)
        return chat

    async def order(self, customer, word):
        reason = {"reason": word, "actor": "Ani"}
        order = await self.new(
            "orders",
            customer_id=customer,
            currency="IDR",
            delivery={"address": word},
            corrected_at=utc_now(),
            note=word,
            tracking=word,
            terms={"earlier_parcels": {word: {"amount": 0}}},
            requested={"request": {"words": word}, "at": utc_now().isoformat()},
            open_lines=[{"words": word, "candidates": []}],
            called_off=reason | {"at": utc_now().isoformat()},
            write_offs=[reason | {"kind": "waived", "amount": 0, "at": utc_now().isoformat()}],
            adjustments={"discount": reason, "shipping_fee": reason | {"amount": 0}},
        )
        item = {"product_id": self.product, "variant_id": self.variant, "sku": "K", "name": "K"}
        line = {"order_id": order, "position": 0, "unit_price": 0, "quantity": 1}
        await self.add("order_lines", note=word, **item, **line)
        custom = {"variant_id": None, "custom_id": new_id(), "name": word, "position": 1}
        await self.add("order_lines", **item | line | custom)
        copy = {"content": {"note": word}, "lines": [{"note": word}]}
        await self.new("order_versions", order_id=order, **copy)
        # A test order, because real money that is unapplied prevents the erasure.
        await self.db.execute(
            "UPDATE orders SET status = 'cancelled', is_test = true WHERE id = $1", order
        )
        texts = dict.fromkeys(("note", "refund_reason", "reversal_reason"), word)
        payment = await rows.money(
            self.db, self.id, order, account="unapplied", raw=json.dumps({"name": word}), **texts
        )
        proof = {"path": f"{self.id}/chats/{order}.png", "mimetype": "image/png", "digest": "d"}
        await self.new("payment_proofs", order_id=order, status="rejected", reason=word, **proof)
        await self.new("unmatched_proofs", customer_id=customer, dismissed_at=utc_now(), **proof)
        parcel = dict.fromkeys(("provider", "courier", "service", "collection", "status"), "x")
        parcel |= dict.fromkeys(("waybill", "routing_code", "detail"), word)
        await self.new("shipments", order_id=order, grams=1, units=1, **parcel)
        spent = {"source": "manual", "source_id": order, "position": 0, "category": "other"}
        await self.new("expenses", order_id=order, amount=1, currency="IDR", note=word, **spent)
        bought = {"supplier": word, "note": word, "amount": 1, "category": "other"}
        await self.new("supplier_entries", supplier_id=customer, currency="IDR", **bought)
        reports = json.dumps([{"text": word}])
        await a_stored_line(self.db, self.id, text=word, reports=reports, receipt=payment)
        return order, payment

    async def ticket(self, word, **link):
        self.tickets += 1
        ticket = await self.new(
            "tickets",
            number=self.tickets,
            rank=self.tickets,
            board_id=self.board,
            opened_by="ai",
            subject=word,
            description=word,
            system_text={"name": word},
            checklist=[{"text": word}],
            **link,
        )
        await self.new("ticket_comments", ticket_id=ticket, author="Ani", body=word, public=False)
        return ticket

    async def work(self, chat, order, word):
        """Raw webhooks, tasks that wait or were given up, and jobs."""
        body = f"{chat.address} {word}".encode()
        raw = {"source": "waha", "endpoint_id": self.channel, "body": body, "headers": {"x": word}}
        await self.new("inbox_events", state="ignored", body_sha256=new_id().bytes, **raw)
        stuck = await self.new("inbox_events", body_sha256=new_id().bytes, **raw)
        edit = {"kind": "edited", "native_id": word, "body": {chat.address: {"text": word}}}
        await self.add("early_events", channel_id=self.channel, **edit)

        message = await rows.an_inbound(self.db, chat)
        failed = {"queue": "crm_tasks", "attempts": 1, "code": "error", "detail": word}
        for key in (stuck, chat.id, message, f"order.paid {order}"):
            await self.new("dead_letters", kind="any", key=str(key), payload={}, **failed)
        send = {"kind": "send", "key": str(new_id()), "ordering_key": str(chat.id)}
        await self.new("dead_letters", payload={}, **send, **failed)
        for subject in (chat.id, order):
            alert = {"kind": "alert.whatsapp", "key": str(new_id())}
            alert["payload"] = {"text": f"{word}\nhttps://shop.example/console/x/{subject}"}
            await self.new("queue_messages", queue="wa_messages", **alert)
            await self.new("dead_letters", **alert, **failed)

        job = await self.new(
            "jobs",
            prompt=word,
            config_name="offline",
            template_name=STAFF_ASSISTANT_TEMPLATE,
            metadata={"conversation_id": str(chat.id)},
            deadline_at=utc_now().replace(year=2200),
        )
        await self.db.execute("UPDATE jobs SET status = 'PROCESSING' WHERE id = $1", job)
        done = (
            "UPDATE jobs SET status = 'COMPLETED', finished_at = now(), result = $2 WHERE id = $1"
        )
        await self.db.execute(done, job, word)
        upload = {"file": word.encode(), "run": word.encode()}
        await self.new("import_runs", kind="customers", attempt=1, **upload)


@pytest_asyncio.fixture(loop_scope="session")
async def shop(test_database):
    async with open_database(test_database.settings) as database:
        shop = Shop(test_database, database)
        await shop.open()
        yield shop


async def test_every_text_column_is_filled_here_or_declared_as_not_personal(shop):
    await shop.fill(*MELATI)
    declared = {f"{table}.{name}" for table, names in COLUMNS.items() for name in names.split()}
    filled = await columns_with(shop.db, *MELATI)
    existing = await text_columns(shop.db)

    assert existing - filled - declared == set(), "fill it in this file, or see not_personal.py"
    assert declared - existing == set()
    assert declared & filled == set()


async def test_erasure_leaves_no_word_of_the_customer_and_takes_none_of_another(shop):
    customer = await shop.fill(*MELATI)
    await shop.fill(*WULAN)
    of_the_other = await columns_with(shop.db, *WULAN)

    await shop.customers.forget(shop.id, customer)

    assert await columns_with(shop.db, *MELATI) == set()
    lists = {"import_runs.file", "import_runs.run"}  # any of them may name the erased customer
    assert await columns_with(shop.db, *WULAN) == of_the_other - lists
    [proof] = await shop.db.fetch("SELECT key FROM queue_messages WHERE kind = 'file.remove'")
    assert proof["key"].endswith(".png")
