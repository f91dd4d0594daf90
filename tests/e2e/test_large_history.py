"""A shop's past makes its present no slower.

Told by the rows that PostgreSQL reads, not by time: one customer is served, everything that this
left behind is copied many times, and then the next customer may not cost a pass over any of it.
"""

from collections import Counter
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

from tests.support.fakes.fake_llm import FakeLlm
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.servers.fork_server import SERVICES
from tests.support.servers.postgres import PostgresForTests
from tests.support.servers.stack import Shop, Stack
from tests.support.waiting import until

COPIES = 2000
GROWING = (
    "inbox_events", "customers", "customer_aliases", "conversations", "messages", "turns",
    "turn_steps", "sends", "domain_events", "jobs", "job_attempts",
)  # fmt: skip
_COLUMNS = """
    SELECT string_agg(quote_ident(attname), ', ') FROM pg_attribute
    WHERE attrelid = $1::text::regclass AND attnum > 0 AND NOT attisdropped
      AND attgenerated = '' AND attidentity = ''
"""
_COPY = """
    INSERT INTO {table} ({columns}) SELECT {columns} FROM (
        SELECT copied.* FROM {table} original, generate_series(1, $1) n,
        jsonb_populate_record(original, regexp_replace(
            to_jsonb(original)::text, $2, '"c0b1' || lpad(n::text, 4, '0') || '-', 'g')::jsonb
            || jsonb_build_object(
                'native_id', gen_random_uuid(), 'address', gen_random_uuid(), 'phone', n,
                'echoed_id', gen_random_uuid(), 'reserved_id', gen_random_uuid(),
                'body_sha256', gen_random_uuid())) copied
    ) copies
"""
"""Ids that ``$2`` finds begin anew, in each copy alike, so that its rows name each other."""
_READ = """
    SELECT relname, seq_tup_read FROM pg_stat_user_tables
    UNION ALL SELECT indexrelname, idx_tup_read FROM pg_stat_user_indexes
"""
_NOBODY_IS_CONNECTED = """
    SELECT count(*) = 0 FROM pg_stat_activity
    WHERE datname = current_database() AND usename = 'platform_app'
"""


async def test_messages_and_jobs_do_not_scan_the_shops_history(
    tmp_path: Path, embedded_postgres: PostgresForTests, llm: FakeLlm, waha: FakeWaha
) -> None:
    async with Stack(tmp_path, services=tuple(SERVICES), postgres=embedded_postgres) as stack:
        shop = await stack.a_shop("kopi", llm=llm, waha=waha)
        await serve(shop, waha, "628111000001@c.us")
        async with a_long_past(shop):
            before = await rows_read_until_the_end(stack)
            for service in SERVICES:
                stack.start(service)
            await stack.ready()
            await serve(shop, waha, "628111000002@c.us")
            read = await rows_read_until_the_end(stack) - before

    assert read["pk_conversations"] > 0
    assert {name: rows for name, rows in read.items() if rows >= COPIES} == {}


async def serve(shop: Shop, waha: FakeWaha, chat: str) -> None:
    """A new customer is answered and reads it, staff look in and take over, and a job is done."""
    await shop.receives(shop.hooks.message("halo kak", chat=chat))
    await until(lambda: bool(waha.texts(chat)))
    [sent] = waha.sent[chat]
    await shop.receives(shop.hooks.own(source="api", chat=chat, native_id=sent.native_id))
    await shop.receives(shop.hooks.ack(sent.native_id, chat=chat))
    [conversation] = (await shop.call("GET", "/conversations?limit=1"))["data"]
    await shop.messages(conversation)
    await shop.call("POST", f"/conversations/{conversation['id']}/take-over", {})
    await shop.call("GET", f"/conversations/{conversation['id']}/activity")
    job = {"prompt": "halo", "config_name": "offline"}
    done = await shop.stack.call("POST", "/v1/jobs?wait=30", job, key=shop.key)
    assert done["status"] == "COMPLETED"
    idle = "SELECT count(*) = 0 FROM queue_messages WHERE available_at <= platform_now()"
    await until(lambda: shop.stack.database.fetchval(idle))


@asynccontextmanager
async def a_long_past(shop: Shop) -> AsyncIterator[None]:
    """It is taken away again: the auditor would miss it in WAHA's ledger."""
    other_ids = f'"(?!{shop.id}|{shop.channel_id})[0-9a-f]{{8}}-'
    unchecked = "SET LOCAL session_replication_role = replica"
    async with shop.stack.database.admin() as admin:
        async with admin.transaction():
            await admin.execute(unchecked)
            for table in GROWING:
                copy = _COPY.format(table=table, columns=await admin.fetchval(_COLUMNS, table))
                assert await admin.execute(copy, COPIES, other_ids) != "INSERT 0 0"
            await admin.execute("ANALYZE; SELECT pg_stat_force_next_flush()")
        yield
        async with admin.transaction():
            await admin.execute(unchecked)
            for table in GROWING:
                await admin.execute(f"DELETE FROM {table} t WHERE t::text ~ 'c0b1[0-9]{{4}}-'")


async def rows_read_until_the_end(stack: Stack) -> Counter[str]:
    """By table and index. Ends the services: a connection tells its figures when it closes."""
    for service in SERVICES:
        assert stack.stop(service) == 0
    await until(lambda: stack.database.fetchval(_NOBODY_IS_CONNECTED))
    return Counter(dict(map(tuple, await stack.database.fetch(_READ))))
