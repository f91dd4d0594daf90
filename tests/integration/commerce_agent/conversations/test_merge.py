"""Two addresses turn out to be one person: one conversation, nothing lost, nothing twice."""

import re
from functools import partial

from sqlalchemy import event

from commerce_agent.application.services.customers.merge import merge_customers
from commerce_agent.application.services.tickets.ticket_service import TicketService
from commerce_agent.domain.entities.ticket import TicketDraft, TicketLinks
from commerce_agent.infrastructure.persistence.sweeps import SqlSweeper
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support import rows
from tests.support.commerce.chat import ChatEnv
from tests.support.fakes.scripted_agent import says
from tests.support.fakes.waha_webhooks import CUSTOMER, Webhooks

LID = "99887766554433@lid"


async def _two_conversations(chat_env: ChatEnv) -> None:
    await chat_env.hears("dari nomor")
    await chat_env.hears("dari lid", chat=LID)
    assert await chat_env.count("conversations") == 2


async def _now_known(chat_env: ChatEnv) -> None:
    """A message that names both addresses."""
    await chat_env.deliver(chat_env.hooks.message("ini aku", chat=LID, alternate=CUSTOMER))
    assert await chat_env.do(await chat_env.claim("inbox.waha")) == "done"


async def test_two_conversations_become_one_and_are_answered_in_one_turn(chat_env: ChatEnv) -> None:
    await _two_conversations(chat_env)
    await _now_known(chat_env)

    assert await chat_env.count("conversations") == 1
    assert await chat_env.count("customers") == 1
    conversation = await chat_env.conversation()
    assert (conversation["address"], conversation["inbound_seq"]) == (CUSTOMER, 3)
    seqs = await chat_env.db.fetch("SELECT seq FROM messages ORDER BY seq")
    assert [row["seq"] for row in seqs] == [1, 2, 3]
    await chat_env.drain()
    assert await chat_env.bubbles() == ["Jawaban untuk: dari nomor | dari lid | ini aku"]
    assert set((await chat_env.answered()).values()) == {"ai"}
    assert await chat_env.count("domain_events", "name = 'conversation.merged'") == 1


async def test_unanswered_message_is_answered_after_a_merge(
    chat_env: ChatEnv,
) -> None:
    """Found out without a message: nothing else would make a turn."""
    await chat_env.hears("dari nomor")
    await chat_env.drain()
    await chat_env.hears("dari lid", chat=LID)
    chat_env.server.lids[LID] = CUSTOMER
    await chat_env.enqueue("channel.repair", str(chat_env.channel))
    assert await chat_env.do(await chat_env.claim("channel.repair")) == "done"
    assert await chat_env.count("conversations") == 1

    assert await chat_env.drain() == ["conversation.turn done"]
    assert (await chat_env.bubbles())[1] == "Jawaban untuk: dari lid"


async def test_the_older_customer_stays_with_what_the_other_told_us(chat_env: ChatEnv) -> None:
    await _two_conversations(chat_env)
    older = await chat_env.db.fetchval("SELECT id FROM customers ORDER BY id LIMIT 1")
    await chat_env.db.execute("UPDATE customers SET name = 'Ani' WHERE id = $1", older)
    await chat_env.db.execute("UPDATE customers SET note = 'suka manis' WHERE id <> $1", older)
    await _now_known(chat_env)

    customer = (await chat_env.db.fetch("SELECT * FROM customers"))[0]
    assert (customer["id"], customer["name"], customer["note"]) == (older, "Ani", "suka manis")


async def test_bubbles_on_their_way_keep_their_order_and_may_still_leave(chat_env: ChatEnv) -> None:
    await _two_conversations(chat_env)
    await chat_env.drain()
    assert await chat_env.count("sends") == 2
    await _now_known(chat_env)

    conversation_id = await chat_env.conversation_id()
    sends = await chat_env.db.fetch("SELECT * FROM sends ORDER BY seq")
    assert [row["seq"] for row in sends] == [1, 2]
    assert {row["conversation_id"] for row in sends} == {conversation_id}
    work = await chat_env.db.fetch(
        "SELECT key, ordering_key, position FROM queue_messages WHERE kind = 'send'"
        " ORDER BY position"
    )
    assert [(row["key"], row["ordering_key"], row["position"]) for row in work] == [
        (str(sends[0]["id"]), str(conversation_id), 1),
        (str(sends[1]["id"]), str(conversation_id), 2),
    ]
    outcome = await chat_env.db.fetch("SELECT * FROM claim_send($1)", sends[0]["id"])
    assert outcome[0]["outcome"] == "claimed"
    blocked = await chat_env.db.fetch("SELECT * FROM claim_send($1)", sends[1]["id"])
    assert blocked[0]["outcome"] == "blocked"


async def test_both_journals_are_kept_when_both_were_thinking(chat_env: ChatEnv) -> None:
    await _two_conversations(chat_env)
    first = chat_env.agent.next_waits()
    second = chat_env.agent.next_waits()
    turns = []
    for barrier in (first, second):
        turns.append(chat_env.thinking(await chat_env.claim("conversation.turn")))
        await barrier.entered()
    await _now_known(chat_env)
    for barrier in (first, second):
        barrier.go_on()
    assert [await turn for turn in turns] == ["postponed", "postponed"]
    assert await chat_env.bubbles() == []

    await chat_env.db.jump(60)
    await SqlSweeper(chat_env.work.database).restore_lost_work()
    await chat_env.drain()
    assert await chat_env.bubbles() == ["Jawaban untuk: dari nomor | dari lid | ini aku"]
    assert await chat_env.count("turns", "outcome = 'merged'") == 1


async def test_a_person_who_has_one_of_them_has_both(chat_env: ChatEnv) -> None:
    await _two_conversations(chat_env)
    await chat_env.people.take_over(
        chat_env.tenant, await chat_env.conversation_id(LID), actor="rina"
    )
    await _now_known(chat_env)

    conversation = await chat_env.conversation()
    assert (conversation["owner"], conversation["owner_epoch"]) == ("person", 3)
    await chat_env.drain()
    assert await chat_env.bubbles() == []


async def test_on_two_channels_both_conversations_stay(chat_env: ChatEnv) -> None:
    other = await rows.a_channel(chat_env.db, chat_env.tenant, session="second")
    await chat_env.hears("dari nomor")
    await chat_env.deliver(Webhooks(session="second").message("dari lid", chat=LID), channel=other)
    await chat_env.do(await chat_env.claim("inbox.waha"))
    await chat_env.deliver(
        Webhooks(session="second").message("ini aku", chat=LID, alternate=CUSTOMER), channel=other
    )
    await chat_env.do(await chat_env.claim("inbox.waha"))

    assert await chat_env.count("customers") == 1
    assert await chat_env.count("conversations") == 2
    chat_env.agent.default = says("Halo")
    await chat_env.drain()
    assert await chat_env.bubbles() == ["Halo", "Halo"]


async def test_tickets_follow_their_customer_and_conversation(chat_env: ChatEnv) -> None:
    await _two_conversations(chat_env)
    tickets = TicketService(partial(SqlUnitOfWork, chat_env.work.database))
    for row in await chat_env.db.fetch("SELECT id FROM conversations"):
        draft = TicketDraft(subject="T", links=TicketLinks(conversation_id=row["id"]))
        await tickets.open(chat_env.tenant, draft, actor="Ani")
    await _now_known(chat_env)

    conversation = await chat_env.conversation()
    about = await chat_env.db.fetch("SELECT conversation_id, customer_id FROM tickets")
    assert [tuple(row) for row in about] == [(conversation["id"], conversation["customer_id"])] * 2


async def test_the_priority_and_team_of_the_second_chat_stay(chat_env: ChatEnv) -> None:
    await _two_conversations(chat_env)
    await chat_env.db.execute(
        "UPDATE conversations SET priority = 'high', team = 'Gudang' WHERE address = $1", LID
    )
    await _now_known(chat_env)

    conversation = await chat_env.conversation()
    assert (conversation["priority"], conversation["team"]) == ("high", "Gudang")


async def test_what_only_the_tables_hold_stays(chat_env: ChatEnv) -> None:
    await _two_conversations(chat_env)
    db = chat_env.db
    second = await db.fetchval(
        """UPDATE conversations SET handles = '[{"code": "p1"}]', forget_check_at = NULL"""
        " WHERE address = $1 RETURNING customer_id",
        LID,
    )
    await db.execute(
        "UPDATE customers SET former_addresses = '{1@c.us}', moved_at = now() WHERE id = $1", second
    )
    await db.execute(
        "INSERT INTO voucher_misses (tenant_id, customer_id, checksum, tried_at)"
        " SELECT tenant_id, id, 1, now() FROM customers"
        " UNION SELECT tenant_id, id, 2, now() FROM customers WHERE id = $1",
        second,
    )
    await _now_known(chat_env)

    assert await chat_env.count("conversations", "handles <> '[]' AND forget_check_at IS NULL") == 1
    assert (
        await chat_env.count("customers", "former_addresses = '{1@c.us}' AND moved_at IS NOT NULL")
        == 1
    )
    assert await chat_env.count("voucher_misses") == 2


async def test_earlier_messages_that_were_asked_for_are_still_loaded(chat_env: ChatEnv) -> None:
    await _two_conversations(chat_env)
    await chat_env.db.execute(
        "UPDATE conversations SET earlier_requested_at = now() WHERE address = $1", LID
    )
    await _now_known(chat_env)

    task = await chat_env.claim("conversation.earlier")
    assert task.key == str(await chat_env.conversation_id())


async def test_every_table_that_refers_to_a_chat_or_customer_is_merged(chat_env: ChatEnv) -> None:
    """A table that the merge ignores loses its rows by a cascade, or makes the merge fail."""
    await _two_conversations(chat_env)
    referring = await chat_env.db.fetch(
        "SELECT conrelid::regclass::text AS name FROM pg_constraint"
        " WHERE confrelid IN ('conversations'::regclass, 'customers'::regclass)"
    )
    statements = []

    def record(_connection, _cursor, statement, *_rest):
        statements.append(statement)

    async with SqlUnitOfWork(chat_env.work.database, chat_env.tenant) as uow:
        both = await uow.customers.find_by_addresses([CUSTOMER, LID])
        event.listen(uow.tx.connection.sync_connection, "before_cursor_execute", record)
        await merge_customers(uow, *both)

    tables = {row["name"] for row in referring}
    assert "notes" in tables
    assert tables - set(re.findall(r"\w+", " ".join(statements))) == set()
