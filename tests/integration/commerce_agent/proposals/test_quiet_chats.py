"""An assisted chat without trade is forgotten after 30 quiet days."""

import asyncio
import time
from dataclasses import replace
from functools import partial

import pytest
import pytest_asyncio

from ai_platform.audit.audit import audit_database
from commerce_agent.application.ports.imports.sheets import SheetRow
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.imports.customer_writer import CustomerWriter
from commerce_agent.application.services.tickets.ticket_service import TicketService
from commerce_agent.domain.entities.order import Order
from commerce_agent.infrastructure.persistence.conversations import quiet_chats
from commerce_agent.infrastructure.persistence.retention import SqlRetention
from commerce_agent.infrastructure.persistence.sweeps import SqlSweeper
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from tests.support.commerce.agent import gateways as gateways
from tests.support.commerce.agent import open_shop as open_shop
from tests.support.commerce.agent import provider as provider
from tests.support.commerce.chat import waha_env as waha_env
from tests.support.commerce.own_number.private_contacts import SECRET, tables_with
from tests.support.commerce.own_number.readings import chat as chat
from tests.support.commerce.own_number.readings import proposes
from tests.support.fakes.scripted_model import says
from tests.support.fakes.waha_webhooks import CUSTOMER, file

DAY = 86400
TASK = "conversation.forget"
SWITCH_ON = "UPDATE tenants SET forgets_quiet_chats = true"


def in_chat(table, columns, values):
    return (
        f"INSERT INTO {table} (tenant_id, id, conversation_id, {columns})"
        f" SELECT tenant_id, gen_random_uuid(), id, {values} FROM conversations"
    )


def proposal(kind):
    columns = "kind, status, content, quoted_ids, decided_at"
    return in_chat("proposals", columns, f"'{kind}', 'dismissed', '{{}}', '{{}}', now()")


@pytest_asyncio.fixture(loop_scope="session")
async def env(chat):
    """A shop that forgets, with one chat that has been read."""
    await chat.env.db.execute(SWITCH_ON)
    await chat.says(SECRET, f"> {SECRET}?")
    assert await chat.read(proposes()) == "done"
    return chat.env


async def sweep(env, day):
    """Run the sweep on a later day, and return the number of chats that it checked."""
    await env.db.jump(day * DAY)
    await SqlSweeper(env.work.database).review_quiet_chats()
    found = await env.count("queue_messages", f"kind = '{TASK}'")
    for _ in range(found):
        assert await env.do(await env.claim(TASK)) == "done"
    return found


async def totals(env):
    await SqlSweeper(env.work.database).refresh_reports()
    return set(map(tuple, await env.db.fetch("SELECT * FROM report_totals")))


async def assert_clean_audit(env):
    async with env.db.admin() as connection:
        assert await audit_database(connection) == []


@pytest.mark.quick
async def test_only_the_counts_of_a_quiet_chat_stay(env):
    await env.db.execute(proposal("reply"))
    counted = await totals(env)
    assert await sweep(env, 29) == 0

    await sweep(env, 31)

    assert await tables_with(env.db, SECRET) == []
    assert await tables_with(env.db, CUSTOMER.partition("@")[0]) == []
    assert await totals(env) == counted != set()
    await assert_clean_audit(env)


async def test_files_and_edits_go_and_history_brings_back_only_a_missed_message(waha_env):
    env = waha_env.chat_env
    await env.db.execute(f"{SWITCH_ON}; UPDATE channels SET ai_mode = 'assist'")
    waha_env.waha.files["/api/files/default/photo.jpg"] = (b"\xff\xd8\xff\xe0 a", "image/jpeg")
    sweeper = SqlSweeper(env.work.database)
    await sweeper.look_after_channels()
    await env.drain()
    await env.db.jump(60)
    photo = env.hooks.payload(SECRET, media=file(), at=time.time() + 30)
    await env.deliver(env.hooks.event("message.any", photo))
    await env.drain()
    native_id = await env.db.fetchval("SELECT native_id FROM messages")
    await env.deliver(env.hooks.edited(native_id, f"{SECRET}!"))
    await env.drain()
    await env.db.jump(2 * DAY)
    await env.drain()
    assert waha_env.files()
    waha_env.waha.remember(CUSTOMER, photo, env.hooks.payload("halo", at=time.time() + DAY))

    await sweep(env, 40)
    await sweeper.look_after_channels()
    await env.drain()

    assert waha_env.files() == []
    assert await tables_with(env.db, SECRET) == []
    assert await env.count("messages", "body = 'halo'") == 1


@pytest.mark.parametrize(
    "change",
    [
        "UPDATE tenants SET forgets_quiet_chats = NULL",
        "UPDATE conversations SET is_assisted = false",
        "UPDATE conversations SET reading_due_at = now()",
        "UPDATE conversations SET backlog_since = now()",
        in_chat("notes", "author, body", "'Rina', 'reseller'"),
        pytest.param(proposal("order"), marks=pytest.mark.quick),
        "INSERT INTO labels (tenant_id, id, name, color)"
        " SELECT tenant_id, id, 'reseller', '#000000' FROM conversations;"
        + in_chat(
            "conversation_labels",
            "label_id, batch_id, applied_by, actor",
            "id, id, 'person', 'Rina'",
        ),
        "INSERT INTO unmatched_proofs (tenant_id, id, customer_id, path, mimetype, digest)"
        " SELECT tenant_id, id, customer_id, 'a.jpg', 'image/jpeg', 'a' FROM conversations",
    ],
)
async def test_a_chat_that_is_needed_stays_and_is_not_checked_at_every_sweep(env, change):
    await env.db.execute(change)
    await sweep(env, 31)
    assert await env.count("messages") == 2
    assert await sweep(env, 31.5) == 0


async def test_a_proposal_counts_after_retention_has_removed_it(env):
    await env.db.execute(proposal("payment"))
    await env.db.jump(10 * DAY)
    await SqlRetention(env.work.database, {"journals": 7}).remove_expired()
    await sweep(env, 31)
    assert (await env.count("proposals"), await env.count("messages")) == (0, 2)


@pytest.mark.parametrize("change", [{"opted_out": True}, {"blocked": True}, {"name": "Bu Ani"}])
async def test_a_contact_that_she_has_changed_stays_without_the_chat(env, change):
    customers = CustomerService(uow=partial(SqlUnitOfWork, env.work.database), now=utc_now)
    await customers.update(env.tenant, (await env.conversation())["customer_id"], **change)
    contact = await env.db.fetch("SELECT * FROM customers")

    await sweep(env, 31)

    assert await tables_with(env.db, SECRET) == []
    assert await env.db.fetch("SELECT * FROM customers") == contact
    await env.hears("ada kopi?")
    assert await env.count("customers") == await env.count("messages") == 1
    await assert_clean_audit(env)


@pytest.mark.parametrize(("content", "left"), [("{}", 1), ('{"broadcast_list": true}', 0)])
async def test_her_message_restarts_the_days_unless_it_went_to_a_list(env, content, left):
    await env.db.execute(
        f"UPDATE messages SET received_at = now() + interval '20 days', content = '{content}'"
        " WHERE direction = 'out'"
    )
    await sweep(env, 31)
    assert await env.count("conversations") == left
    await sweep(env, 51)
    assert await env.count("conversations") == 0


async def test_a_quiet_chat_is_forgotten_after_she_has_tried_the_ai(env):
    await env.db.jump(10 * DAY)
    for mode in ("answer", "assist"):
        await env.set_mode(mode)
        await env.drain()

    await sweep(env, 31)

    assert await env.count("conversations") == 0


async def test_a_message_that_is_not_stored_yet_keeps_the_chat(env):
    await env.deliver(env.hooks.message("ada kopi?"))
    await sweep(env, 31)
    assert await env.count("messages") == 2


async def test_a_message_that_arrives_during_the_erasure_starts_a_new_chat(env, monkeypatch):
    erase = quiet_chats.erase_quiet_chat
    arrivals = []

    async def erase_late(*args, **options):
        await env.deliver(env.hooks.message("ada kopi?", at=time.time() + 31 * DAY))
        arrivals.append(asyncio.create_task(env.do(await env.claim("inbox.waha"))))
        await asyncio.wait(arrivals, timeout=0.2)
        return await erase(*args, **options)

    monkeypatch.setattr(quiet_chats, "erase_quiet_chat", erase_late)
    await sweep(env, 31)

    assert await asyncio.gather(*arrivals) == ["done"]
    assert await env.db.fetchval("SELECT array_agg(body) FROM messages") == ["ada kopi?"]


@pytest.mark.parametrize("fact", ["stays_readable = true", "ai_mode = 'assist'"])
async def test_her_decision_outlives_the_chat(env, fact):
    await env.db.execute(f"UPDATE customers SET {fact}")
    await sweep(env, 31)
    assert (await env.count("messages"), await env.count("customers", fact)) == (0, 1)


async def test_a_chat_that_the_ai_once_answered_leaves_a_clean_audit(chat):
    env = chat.env
    await env.db.execute(f"{SWITCH_ON}; UPDATE channels SET ai_mode = NULL")
    chat.model.script(says("Semoga lekas sembuh."))
    await env.hears(SECRET)
    await env.drain()
    await env.all_sent()
    assert await env.count("turn_steps", "kind = 'model'")
    await env.db.execute("UPDATE customers SET ai_mode = 'assist'")
    await env.db.execute("UPDATE conversations SET is_assisted = true")

    await sweep(env, 31)

    assert await tables_with(env.db, SECRET) == []
    await assert_clean_audit(env)


@pytest.mark.parametrize("trade", ["order", "ticket"])
async def test_a_chat_with_trade_is_never_checked_again(env, trade):
    row = await env.conversation()
    open_uow = partial(SqlUnitOfWork, env.work.database)
    if trade == "ticket":
        tickets = TicketService(open_uow)
        await tickets.open_in_chat(env.tenant, row["id"], subject="Komplain", description="")
    else:
        ids = {"tenant_id": env.tenant, "customer_id": row["customer_id"]}
        async with open_uow(env.tenant) as uow:
            uow.orders.add(Order.start(**ids, currency="IDR", at=utc_now()))
            await uow.commit()

    await sweep(env, 31)

    assert await env.count("messages") == 2
    assert await sweep(env, 100) == 0


@pytest.mark.parametrize(
    ("own", "is_quiet"),
    [pytest.param(CUSTOMER, False, marks=pytest.mark.quick), ("99887766554433@lid", True)],
)
async def test_her_stored_notes_go_without_the_webhooks_of_others(env, own, is_quiet):
    await env.db.execute("UPDATE customer_aliases SET address = $1", own)
    hooks = replace(env.hooks, engine="WEBJS", **{"me" if own == CUSTOMER else "me_lid": own})
    # A webhook that waits postpones the forgetting.
    states = ["stored", "parked"] if is_quiet else ["stored", "parked", "received"]
    for state in states:
        await env.deliver(hooks.message(SECRET, chat=own, from_me=True))
        await env.deliver(hooks.message("ada kopi?", chat="6281230000002@c.us"))
        await env.db.execute(
            "UPDATE inbox_events SET state = $1, processed_at = now() WHERE state = 'received'",
            state,
        )
    await env.db.execute(
        "WITH tasks AS (DELETE FROM queue_messages WHERE kind = 'inbox.waha' RETURNING *)"
        " INSERT INTO dead_letters (id, tenant_id, queue, kind, key, payload, attempts, code)"
        " SELECT id, tenant_id, queue, kind, key, payload, 1, 'failed' FROM tasks"
    )

    if is_quiet:
        await sweep(env, 31)
    else:
        customers = CustomerService(uow=partial(SqlUnitOfWork, env.work.database), now=utc_now)
        await customers.forget(env.tenant, (await env.conversation())["customer_id"])

    assert await tables_with(env.db, SECRET) == []
    assert await env.count("inbox_events", "body LIKE '%ada kopi?%'") == len(states)
    assert await env.count("dead_letters") == len(states)


@pytest.mark.parametrize(("day", "left"), [(2, 0), (10, 1)])
async def test_only_the_webhooks_of_the_chats_period_are_searched(env, day, left):
    await env.deliver(env.hooks.ack("LATE", 3))
    await env.db.execute(
        f"UPDATE inbox_events SET state = 'stored', processed_at = now() + interval '{day} days'"
        " WHERE state = 'received'"
    )
    await sweep(env, 31)
    assert await env.count("inbox_events", "body LIKE '%LATE%'") == left


@pytest.mark.parametrize(("day", "bodies"), [(28, ["promo", "mau"]), (20, ["mau"])])
async def test_an_answer_finds_the_recent_broadcast_of_a_forgotten_chat(env, day, bodies):
    await env.db.execute(
        f"UPDATE messages SET received_at = now() + interval '{day} days', body = 'promo',"
        " content = jsonb_build_object('broadcast_list', native_id) WHERE direction = 'out'"
    )
    await sweep(env, 31)
    await env.deliver(env.hooks.message("mau", at=time.time() + 31 * DAY))
    await env.do(await env.claim("inbox.waha"))
    stored = await env.db.fetchval("SELECT array_agg(body ORDER BY received_at) FROM messages")
    assert stored == bodies


async def test_an_imported_contact_stays_without_the_chat(env):
    row = SheetRow(2, {"phone": await env.db.fetchval("SELECT phone FROM customers")})
    async with SqlUnitOfWork(env.work.database, env.tenant) as uow:
        await CustomerWriter(tenant_id=env.tenant, at=utc_now()).take(uow, [row], lock=True)
        await uow.commit()
    await sweep(env, 31)
    assert (await env.count("messages"), await env.count("customers")) == (0, 1)
