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
from tests.support.commerce.chat import ChatEnv

RESOLVED = (
    "Tiket #1 (Paket rusak) sudah kami selesaikan. Kalau masih ada masalah, balas saja pesan ini,"
    " ya."
)


def service(chat_env: ChatEnv) -> TicketService:
    return TicketService(partial(SqlUnitOfWork, chat_env.work.database))


async def a_ticket(chat_env: ChatEnv) -> Ticket:
    """About the conversation of a customer who has written and was answered by the AI."""
    await chat_env.hears("paketnya rusak")
    await chat_env.drain()
    draft = TicketDraft(
        subject="Paket rusak",
        priority=TicketPriority.HIGH,
        links=TicketLinks(conversation_id=await chat_env.conversation_id()),
    )
    return await service(chat_env).open(chat_env.tenant, draft, actor="Ani")


async def stored(chat_env: ChatEnv) -> Any:
    (ticket,) = await chat_env.db.fetch("SELECT * FROM tickets")
    return ticket


async def test_only_a_staff_reply_stops_the_first_reply_clock(chat_env: ChatEnv) -> None:
    await a_ticket(chat_env)
    await chat_env.hears("halo?")
    await chat_env.drain()
    assert (await stored(chat_env))["replied_at"] is None  # the AI has answered

    await chat_env.people.send_as_staff(
        chat_env.tenant, await chat_env.conversation_id(), "Kami cek ya", actor="Ani"
    )
    ticket = await stored(chat_env)
    assert ticket["replied_at"] is not None
    assert (ticket["first_reply_due_at"], ticket["resolution_due_at"] is None) == (None, False)
    assert await chat_env.count("ticket_events", "name = 'ticket.answered' AND actor = 'Ani'") == 1


async def test_only_public_comments_are_sent_to_the_customer(chat_env: ChatEnv) -> None:
    ticket = await a_ticket(chat_env)
    tickets = service(chat_env)
    await tickets.comment(chat_env.tenant, ticket.id, "dia marah", public=False, actor="Ani")
    await tickets.comment(chat_env.tenant, ticket.id, "Kami ganti", public=True, actor="Ani")

    assert await chat_env.bubbles("notice") == ["Kami ganti"]
    assert (await chat_env.conversation())["owner"] == "ai"
    assert await chat_env.count("ticket_comments") == 2


async def test_public_comment_is_refused_when_it_cannot_be_sent(chat_env: ChatEnv) -> None:
    ticket = await a_ticket(chat_env)
    tickets = service(chat_env)
    await chat_env.db.execute("UPDATE customers SET opted_out = true")
    with pytest.raises(RecipientOptedOut):
        await tickets.comment(chat_env.tenant, ticket.id, "Kami ganti", public=True, actor="Ani")
    alone = await tickets.open(chat_env.tenant, TicketDraft(subject="Kulkas"), actor="Ani")
    with pytest.raises(TicketHasNoConversation):
        await tickets.comment(chat_env.tenant, alone.id, "Kami ganti", public=True, actor="Ani")

    assert await chat_env.count("ticket_comments") == 0
    assert await chat_env.count("tickets", "replied_at IS NOT NULL") == 0


async def test_a_customer_who_objects_opens_the_ticket_again(chat_env: ChatEnv) -> None:
    ticket = await a_ticket(chat_env)
    await service(chat_env).move(chat_env.tenant, ticket.id, TicketStatus.RESOLVED, actor="Ani")
    assert await chat_env.bubbles("notice") == [RESOLVED]

    await chat_env.hears("makasih kak 🙏")
    assert (await stored(chat_env))["status"] == "resolved"
    await chat_env.hears("eh masih rusak")
    assert (await stored(chat_env))["status"] == "open"
    assert await chat_env.count("ticket_events", "actor = 'customer'") == 1


async def test_subject_with_an_account_or_link_is_left_out_of_the_notice(chat_env: ChatEnv) -> None:
    ticket = await a_ticket(chat_env)
    await chat_env.db.execute(
        "UPDATE tickets SET subject = 'Transfer ke BCA 081999888777 atau https://bayar.example'"
    )
    await service(chat_env).move(chat_env.tenant, ticket.id, TicketStatus.RESOLVED, actor="Ani")
    assert await chat_env.bubbles("notice") == [RESOLVED.replace(" (Paket rusak)", "")]


async def test_silently_resolved_ticket_is_not_reopened_by_a_message(chat_env: ChatEnv) -> None:
    ticket = await a_ticket(chat_env)
    await service(chat_env).move(
        chat_env.tenant, ticket.id, TicketStatus.RESOLVED, actor="Ani", tell_customer=False
    )
    await chat_env.hears("ada kopi?")
    assert (await stored(chat_env))["status"] == "resolved"
    assert await chat_env.bubbles("notice") == []


async def test_queued_clock_task_warns_breaches_and_closes(chat_env: ChatEnv) -> None:
    """The row in the queue is lost on the way: the sweep finds the ticket."""
    ticket = await a_ticket(chat_env)
    for hours, told in ((0.8, "ticket.sla_warned"), (1.2, "ticket.sla_breached")):
        await chat_env.db.jump(timedelta(hours=hours).total_seconds())
        assert await chat_env.drain() == ["ticket.clock done"]
        assert await chat_env.count("domain_events", f"name = '{told}'") == 1

    await service(chat_env).move(chat_env.tenant, ticket.id, TicketStatus.RESOLVED, actor="Ani")
    await chat_env.db.execute("DELETE FROM queue_messages")
    await chat_env.db.jump(timedelta(days=8).total_seconds())
    assert await SqlSweeper(chat_env.work.database).restore_lost_work() > 0
    assert "ticket.clock done" in await chat_env.drain()
    assert (await stored(chat_env))["status"] == "closed"
