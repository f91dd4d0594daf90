"""Erasing a customer removes their data from every table, and their files."""

from dataclasses import replace
from functools import partial
from typing import Any

import pytest

from ai_platform.audit.audit import audit_database
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.domain.entities.customer import CustomerBusy
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from tests.support import rows
from tests.support.commerce.chat import ChatEnv, WahaChatEnv
from tests.support.fakes.waha_webhooks import CUSTOMER, file

AT = "/api/files/default/photo.jpg"
JPEG = b"\xff\xd8\xff\xe0 a photo"
THEIRS = "Melati"
"""A word of theirs that stands wherever words can."""
OTHER = "6281230000002@c.us"


def customers(chat_env: ChatEnv) -> CustomerService:
    return CustomerService(partial(SqlUnitOfWork, chat_env.work.database), utc_now)


async def where(chat_env: ChatEnv, *words: str) -> set[str]:
    """The tables in which one of these stands, as text or as bytes."""
    found = set()
    tables = "SELECT tablename FROM pg_tables WHERE schemaname = 'public'"
    wanted = "|".join(each for word in words for each in (word, word.encode().hex()))
    for row in await chat_env.db.fetch(tables):
        name = row["tablename"]
        if await chat_env.count(f"{name} AS t", f"t::text ~* '{wanted}'"):
            found.add(name)
    return found


async def buys(chat_env: ChatEnv, customer: CustomerId, *, last: str) -> None:
    fee = 9_000
    order: dict[str, Any] = {
        "tenant_id": chat_env.tenant,
        "id": new_id(),
        "customer_id": customer,
        "currency": "IDR",
        "number": "KB-1",
        "charges": [{"kind": "shipping", "amount": fee, "label": ""}],
        "charged": fee,
        "total": fee,
        "delivery": {"name": THEIRS, "address": f"Jl. {THEIRS} 5"},
        "note": THEIRS,
    }
    await rows.insert(chat_env.db, "orders", order)
    product = new_id()
    variant = new_id()
    line = {"order_id": order["id"], "position": 0, "unit_price": 0, "quantity": 1, "note": THEIRS}
    sold = {"product_id": product, "sku": "S", "name": "P"}
    for table, columns in (
        ("products", {"id": product, "name": "P"}),
        ("variants", sold | {"id": variant, "price": 0}),
        ("order_lines", sold | line | {"variant_id": variant}),
    ):
        await rows.insert(chat_env.db, table, {"tenant_id": chat_env.tenant} | columns)
    states = ["confirmed", "paid", "shipped", "delivered"]
    for state in states[: states.index(last) + 1]:
        if state == "paid" and last == "delivered":
            paid = {"account": "allocated", "amount": fee}
            await rows.money(chat_env.db, chat_env.tenant, order["id"], **paid)
        await chat_env.db.execute(
            "UPDATE orders SET status = $2, fulfilment_status = $3,"
            " expires_at = now() + interval '1 hour' WHERE id = $1",
            order["id"],
            state,
            state if state in ("shipped", "delivered") else "unfulfilled",
        )


async def complains(chat_env: ChatEnv, customer: CustomerId, conversation: Any) -> None:
    """A ticket with their words, in its history and in what integrators are told too."""
    board = new_id()
    ticket = new_id()
    belongs: dict[str, Any] = {"tenant_id": chat_env.tenant}
    edited = {"ticket_id": str(ticket), "field": "subject", "before": THEIRS, "after": "X"}
    event = {"id": new_id(), "name": "ticket.edited", "body": edited, "occurred_at": utc_now()}
    for table, columns in (
        ("ticket_boards", {"id": board, "name": "B", "columns": []}),
        (
            "tickets",
            {
                "id": ticket, "number": 1, "subject": f"{THEIRS} waits", "opened_by": "ai",
                "board_id": board, "rank": 1, "customer_id": customer,
                "conversation_id": conversation,
            },
        ),
        ("ticket_events", event | {"ticket_id": ticket, "actor": "Ani"}),
        (
            "ticket_comments",
            {"id": new_id(), "ticket_id": ticket, "author": "A", "body": THEIRS, "public": False},
        ),
        ("domain_events", event | {"version": 1}),
    ):  # fmt: skip
        await rows.insert(chat_env.db, table, belongs | columns)


@pytest.mark.quick
async def test_a_forgotten_customer_stands_nowhere_and_the_books_still_add_up(
    waha_env: WahaChatEnv,
) -> None:
    chat_env = waha_env.chat_env
    waha_env.waha.files[AT] = (JPEG, "image/jpeg")
    named = replace(chat_env.hooks, push_name=THEIRS)
    await chat_env.deliver(named.message(f"saya {THEIRS}", media=file()))
    await chat_env.drain()
    await chat_env.db.jump(2)  # the turn has waited for the photo to be compared
    await chat_env.hears("halo", chat=OTHER)
    await chat_env.drain()
    await chat_env.all_sent()
    conversation = await chat_env.conversation()
    here = conversation["id"]
    customer = CustomerId(conversation["customer_id"])
    note = {"id": new_id(), "conversation_id": here, "author": "Ani", "body": THEIRS}
    await rows.insert(chat_env.db, "notes", {"tenant_id": chat_env.tenant} | note)
    await buys(chat_env, customer, last="delivered")
    await complains(chat_env, customer, here)
    phone = CUSTOMER.partition("@")[0]
    assert await where(chat_env, THEIRS, phone) >= {
        "customers", "customer_aliases", "conversations", "messages", "inbox_events", "orders",
        "tickets", "ticket_events", "ticket_comments", "domain_events", "notes", "turn_steps",
    }  # fmt: skip
    assert len(waha_env.files()) == 1
    assert str(here) in str(await chat_env.cache.entries("conversation-context"))

    await customers(chat_env).forget(chat_env.tenant, customer)
    assert await where(chat_env, THEIRS, phone) == set()
    assert sorted(await chat_env.drain()) == ["conversation.uncache done", "file.remove done"]
    assert str(here) not in str(await chat_env.cache.entries("conversation-context"))
    assert waha_env.files() == []
    assert await chat_env.count("orders", "status = 'delivered'") == 1
    assert await chat_env.count("messages") == 1  # the other customer's
    assert await chat_env.count("domain_events", "name = 'customer.forgotten'") == 1
    async with chat_env.db.admin() as connection:
        assert await audit_database(connection, settled=True) == []

    await chat_env.hears("halo lagi")
    assert (await chat_env.conversation())["customer_id"] != customer


@pytest.mark.parametrize("last", ["confirmed", "shipped"])
async def test_nobody_is_forgotten_while_their_order_is_under_way(
    chat_env: ChatEnv, last: str
) -> None:
    await chat_env.hears("halo")
    customer = CustomerId((await chat_env.conversation())["customer_id"])
    await buys(chat_env, customer, last=last)
    with pytest.raises(CustomerBusy):
        await customers(chat_env).forget(chat_env.tenant, customer)
    assert await chat_env.count("messages") == 1


async def test_nobody_is_forgotten_while_something_is_on_its_way_to_them(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    await chat_env.drain()
    customer = CustomerId((await chat_env.conversation())["customer_id"])
    with pytest.raises(CustomerBusy):
        await customers(chat_env).forget(chat_env.tenant, customer)
    await chat_env.all_sent()
    await customers(chat_env).forget(chat_env.tenant, customer)
    assert await chat_env.count("customers") == 0


async def test_a_turn_that_is_thinking_ends_with_the_conversation(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    customer = CustomerId((await chat_env.conversation())["customer_id"])
    claim = await chat_env.claim("conversation.turn")
    await customers(chat_env).forget(chat_env.tenant, customer)
    assert await chat_env.do(claim) == "lost"
    assert await chat_env.count("sends") == 0
