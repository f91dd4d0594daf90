"""Tickets and the chat that they come from: what is said there moves them on."""

from datetime import timedelta
from functools import partial
from typing import Any

import pytest

from commerce_agent.application.services.tickets.ticket_service import (
    TicketHasNoConversation,
    TicketService,
)
from commerce_agent.domain.entities.customer import RecipientOptedOut
from commerce_agent.domain.entities.ticket import Ticket, TicketDraft, TicketLinks
from commerce_agent.domain.value_objects.ticket_status import TicketPriority, TicketStatus
from commerce_agent.infrastructure.persistence.sweeps import SqlSweeper
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.integration.commerce_agent.conversations.conftest import Desk

RESOLVED = (
    "Tiket #1 (Paket rusak) sudah kami selesaikan. Kalau masih ada masalah, balas saja pesan ini,"
    " ya."
)


def service(desk: Desk) -> TicketService:
    return TicketService(partial(SqlUnitOfWork, desk.work.database))


async def a_ticket(desk: Desk) -> Ticket:
    """About the conversation of a customer who has written and was answered by the AI."""
    await desk.hears("paketnya rusak")
    await desk.drain()
    draft = TicketDraft(
        subject="Paket rusak",
        priority=TicketPriority.HIGH,
        links=TicketLinks(conversation_id=await desk.conversation_id()),
    )
    return await service(desk).open(desk.tenant, draft, actor="Ani")


async def stored(desk: Desk) -> Any:
    (ticket,) = await desk.db.fetch("SELECT * FROM tickets")
    return ticket


async def test_a_conversation_brings_its_customer(desk: Desk) -> None:
    ticket = await a_ticket(desk)
    assert ticket.links.customer_id == (await desk.conversation())["customer_id"]


async def test_the_first_reply_is_a_person_s(desk: Desk) -> None:
    await a_ticket(desk)
    await desk.hears("halo?")
    await desk.drain()
    assert (await stored(desk))["replied_at"] is None  # the AI has answered

    await desk.people.send_as_staff(
        desk.tenant, await desk.conversation_id(), "Kami cek ya", actor="Ani"
    )
    ticket = await stored(desk)
    assert ticket["replied_at"] is not None
    assert (ticket["first_reply_due_at"], ticket["resolution_due_at"] is None) == (None, False)
    assert await desk.count("ticket_events", "name = 'ticket.answered' AND actor = 'Ani'") == 1


async def test_what_is_public_is_sent_and_what_is_not_is_not(desk: Desk) -> None:
    ticket = await a_ticket(desk)
    tickets = service(desk)
    await tickets.comment(desk.tenant, ticket.id, "dia marah", public=False, actor="Ani")
    await tickets.comment(desk.tenant, ticket.id, "Kami ganti", public=True, actor="Ani")

    assert await desk.bubbles("notice") == ["Kami ganti"]
    assert (await desk.conversation())["owner"] == "ai"
    assert await desk.count("ticket_comments") == 2


async def test_nothing_is_said_in_public_where_nobody_hears_it(desk: Desk) -> None:
    ticket = await a_ticket(desk)
    tickets = service(desk)
    await desk.db.execute("UPDATE customers SET opted_out = true")
    with pytest.raises(RecipientOptedOut):
        await tickets.comment(desk.tenant, ticket.id, "Kami ganti", public=True, actor="Ani")
    alone = await tickets.open(desk.tenant, TicketDraft(subject="Kulkas"), actor="Ani")
    with pytest.raises(TicketHasNoConversation):
        await tickets.comment(desk.tenant, alone.id, "Kami ganti", public=True, actor="Ani")

    assert await desk.count("ticket_comments") == 0
    assert await desk.count("tickets", "replied_at IS NOT NULL") == 0


async def test_a_customer_who_objects_opens_the_ticket_again(desk: Desk) -> None:
    ticket = await a_ticket(desk)
    await service(desk).move(desk.tenant, ticket.id, TicketStatus.RESOLVED, actor="Ani")
    assert await desk.bubbles("notice") == [RESOLVED]

    await desk.hears("makasih kak 🙏")
    assert (await stored(desk))["status"] == "resolved"
    await desk.hears("eh masih rusak")
    assert (await stored(desk))["status"] == "open"
    assert await desk.count("ticket_events", "actor = 'customer'") == 1


async def test_a_subject_that_would_have_to_be_proved_is_not_repeated(desk: Desk) -> None:
    ticket = await a_ticket(desk)
    await desk.db.execute(
        "UPDATE tickets SET subject = 'Transfer ke BCA 081999888777 atau https://bayar.example'"
    )
    await service(desk).move(desk.tenant, ticket.id, TicketStatus.RESOLVED, actor="Ani")
    assert await desk.bubbles("notice") == [RESOLVED.replace(" (Paket rusak)", "")]


async def test_who_was_not_told_does_not_object(desk: Desk) -> None:
    ticket = await a_ticket(desk)
    await service(desk).move(
        desk.tenant, ticket.id, TicketStatus.RESOLVED, actor="Ani", tell_customer=False
    )
    await desk.hears("ada kopi?")
    assert (await stored(desk))["status"] == "resolved"
    assert await desk.bubbles("notice") == []


async def test_time_warns_breaches_and_closes_by_work_from_the_queue(desk: Desk) -> None:
    """The row in the queue is lost on the way: the sweep finds the ticket."""
    ticket = await a_ticket(desk)
    for hours, told in ((0.8, "ticket.sla_warned"), (1.2, "ticket.sla_breached")):
        await desk.db.jump(timedelta(hours=hours).total_seconds())
        assert await desk.drain() == ["ticket.clock done"]
        assert await desk.count("domain_events", f"name = '{told}'") == 1

    await service(desk).move(desk.tenant, ticket.id, TicketStatus.RESOLVED, actor="Ani")
    await desk.db.execute("DELETE FROM queue_messages")
    await desk.db.jump(timedelta(days=8).total_seconds())
    assert await SqlSweeper(desk.work.database).restore_lost_work() > 0
    assert "ticket.clock done" in await desk.drain()
    assert (await stored(desk))["status"] == "closed"
