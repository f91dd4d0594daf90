"""Who wants to be forgotten is: in every table, and in the folder of files."""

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
from tests.integration.commerce_agent.conversations.conftest import Desk, House
from tests.support import rows
from tests.support.waha_webhooks import CUSTOMER, file

AT = "/api/files/default/photo.jpg"
JPEG = b"\xff\xd8\xff\xe0 a photo"
THEIRS = "Melati"
"""A word of theirs that stands wherever words can."""
OTHER = "6281230000002@c.us"


def customers(desk: Desk) -> CustomerService:
    return CustomerService(partial(SqlUnitOfWork, desk.work.database), utc_now)


async def where(desk: Desk, *words: str) -> set[str]:
    """The tables in which one of these stands, as text or as bytes."""
    found = set()
    tables = "SELECT tablename FROM pg_tables WHERE schemaname = 'public'"
    wanted = "|".join(each for word in words for each in (word, word.encode().hex()))
    for row in await desk.db.fetch(tables):
        name = row["tablename"]
        if await desk.count(f"{name} AS t", f"t::text ~* '{wanted}'"):
            found.add(name)
    return found


async def buys(desk: Desk, customer: CustomerId, *, last: str) -> None:
    fee = 9_000
    order: dict[str, Any] = {
        "tenant_id": desk.tenant,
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
    await rows.insert(desk.db, "orders", order)
    product, variant = new_id(), new_id()
    line = {"order_id": order["id"], "position": 0, "unit_price": 0, "quantity": 1, "note": THEIRS}
    sold = {"product_id": product, "sku": "S", "name": "P"}
    for table, columns in (
        ("products", {"id": product, "name": "P"}),
        ("variants", sold | {"id": variant, "price": 0}),
        ("order_lines", sold | line | {"variant_id": variant}),
    ):
        await rows.insert(desk.db, table, {"tenant_id": desk.tenant} | columns)
    states = ["confirmed", "paid", "shipped", "delivered"]
    for state in states[: states.index(last) + 1]:
        await desk.db.execute(
            "UPDATE orders SET status = $2, expires_at = now() + interval '1 hour' WHERE id = $1",
            order["id"],
            state,
        )
    if last == "delivered":
        await rows.money(desk.db, desk.tenant, order["id"], account="allocated", amount=fee)


async def complains(desk: Desk, customer: CustomerId, conversation: Any) -> None:
    """A ticket with their words, in its history and in what integrators are told too."""
    board, ticket = new_id(), new_id()
    belongs: dict[str, Any] = {"tenant_id": desk.tenant}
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
        await rows.insert(desk.db, table, belongs | columns)


async def test_a_forgotten_customer_stands_nowhere_and_the_books_still_add_up(
    house: House,
) -> None:
    desk = house.desk
    house.waha.files[AT] = (JPEG, "image/jpeg")
    named = replace(desk.hooks, push_name=THEIRS)
    await desk.deliver(named.message(f"saya {THEIRS}", media=file()))
    await desk.drain()
    await desk.hears("halo", chat=OTHER)
    await desk.drain()
    await desk.all_sent()
    conversation = await desk.conversation()
    here, customer = conversation["id"], CustomerId(conversation["customer_id"])
    note = {"id": new_id(), "conversation_id": here, "author": "Ani", "body": THEIRS}
    await rows.insert(desk.db, "notes", {"tenant_id": desk.tenant} | note)
    await buys(desk, customer, last="delivered")
    await complains(desk, customer, here)
    phone = CUSTOMER.partition("@")[0]
    assert await where(desk, THEIRS, phone) >= {
        "customers", "customer_aliases", "conversations", "messages", "inbox_events", "orders",
        "tickets", "ticket_events", "ticket_comments", "domain_events", "notes", "turn_steps",
    }  # fmt: skip
    assert len(house.files()) == 1

    await customers(desk).forget(desk.tenant, customer)
    assert await where(desk, THEIRS, phone) == set()
    assert await desk.drain() == ["file.remove done"]
    assert house.files() == []
    assert await desk.count("orders", "status = 'delivered'") == 1
    assert await desk.count("messages") == 1  # the other customer's
    assert await desk.count("domain_events", "name = 'customer.forgotten'") == 1
    async with desk.db.admin() as connection:
        assert await audit_database(connection, settled=True) == []

    await desk.hears("halo lagi")
    assert (await desk.conversation())["customer_id"] != customer


@pytest.mark.parametrize("last", ["confirmed", "paid", "shipped"])
async def test_nobody_is_forgotten_while_their_order_is_under_way(desk: Desk, last: str) -> None:
    await desk.hears("halo")
    customer = CustomerId((await desk.conversation())["customer_id"])
    await buys(desk, customer, last=last)
    with pytest.raises(CustomerBusy):
        await customers(desk).forget(desk.tenant, customer)
    assert await desk.count("messages") == 1


async def test_nobody_is_forgotten_while_something_is_on_its_way_to_them(desk: Desk) -> None:
    await desk.hears("halo")
    await desk.drain()
    customer = CustomerId((await desk.conversation())["customer_id"])
    with pytest.raises(CustomerBusy):
        await customers(desk).forget(desk.tenant, customer)
    await desk.all_sent()
    await customers(desk).forget(desk.tenant, customer)
    assert await desk.count("customers") == 0


async def test_a_turn_that_is_thinking_ends_with_the_conversation(desk: Desk) -> None:
    await desk.hears("halo")
    customer = CustomerId((await desk.conversation())["customer_id"])
    claim = await desk.claim("conversation.turn")
    await customers(desk).forget(desk.tenant, customer)
    assert await desk.do(claim) == "lost"
    assert await desk.count("sends") == 0
