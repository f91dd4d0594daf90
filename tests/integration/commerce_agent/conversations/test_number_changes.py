"""Changes of number on WAHA, where a person also has a hidden address."""

from functools import partial

from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from tests.integration.commerce_agent.conversations.conftest import Desk
from tests.support.waha_webhooks import CUSTOMER

LID, NEW = "99887766554433@lid", "6281300000102@c.us"


async def writes(desk: Desk, text: str, **sender: str) -> None:
    await desk.deliver(desk.hooks.message(text, **sender))
    await desk.drain()


async def chats(desk: Desk) -> list[tuple[str, str | None, list[str]]]:
    found = await desk.db.fetch(
        "SELECT c.address, k.phone, ARRAY(SELECT body FROM messages WHERE conversation_id = c.id"
        " ORDER BY seq) FROM conversations c JOIN customers k ON k.id = c.customer_id ORDER BY c.id"
    )
    return [tuple(row) for row in found]


async def edit(desk: Desk, phone: str) -> None:
    customer = await desk.db.fetchval("SELECT id FROM customers")
    service = CustomerService(partial(SqlUnitOfWork, desk.work.database), utc_now)
    await service.update(desk.tenant, customer, phone=phone)


async def test_a_corrected_number_takes_over_the_chat_that_staff_began(desk: Desk) -> None:
    first = await desk.people.open(desk.tenant, desk.channel, phone="+6281300000101")
    await edit(desk, "+6281300000102")
    second = await desk.people.open(desk.tenant, desk.channel, phone="+6281300000102")
    assert (second.id, second.address) == (first.id, NEW)


async def test_the_former_numbers_hidden_address_is_a_new_customer(desk: Desk) -> None:
    await writes(desk, "salah sambung", chat=LID, alternate=CUSTOMER)
    await edit(desk, "+6281300000102")
    await writes(desk, "siapa ini?", chat=LID)

    assert await chats(desk) == [
        (NEW, "+6281300000102", ["salah sambung"]),
        (LID, None, ["siapa ini?"]),
    ]


async def test_a_number_entered_for_a_hidden_customer_keeps_their_chat(desk: Desk) -> None:
    await writes(desk, "halo", chat=LID)
    await edit(desk, "+6281300000102")
    await writes(desk, "ada gamis?", chat=LID)

    assert await chats(desk) == [(LID, "+6281300000102", ["halo", "ada gamis?"])]


async def test_a_hidden_address_with_a_new_number_releases_the_former_one(desk: Desk) -> None:
    before = {"chat": LID, "alternate": CUSTOMER, "native_id": "AAAA1111"}
    await writes(desk, "halo", **before)
    await writes(desk, "nomor baru", chat=LID, alternate=NEW)
    await writes(desk, "halo", **before, event="message")  # delivered again
    await writes(desk, "orang lain", chat=CUSTOMER)

    assert await chats(desk) == [
        (NEW, "+6281300000102", ["halo", "nomor baru"]),
        (CUSTOMER, f"+{CUSTOMER.removesuffix('@c.us')}", ["orang lain"]),
    ]


async def test_a_delayed_message_does_not_bring_a_former_number_back(desk: Desk) -> None:
    now = int(utc_now().timestamp())
    await writes(desk, "nomor baru", chat=LID, alternate=NEW, at=now)
    await writes(desk, "pesan lama", chat=CUSTOMER, alternate=LID, at=now - 600)

    assert await chats(desk) == [(NEW, "+6281300000102", ["nomor baru", "pesan lama"])]
