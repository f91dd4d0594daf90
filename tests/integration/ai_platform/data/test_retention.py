"""Retention. A period of 0 days, which no setting allows, makes everything of a test old."""

import asyncio
import json
from datetime import timedelta

import pytest
from sqlalchemy import text

from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from commerce_agent.infrastructure.persistence.retention import KINDS, SqlRetention, retention_days
from commerce_agent.infrastructure.persistence.webhooks.endpoints import SqlWebhookEndpoints
from shared.config.settings import RetentionSettings
from shared.inbox import InboxEvent, InboxWriter
from shared.kernel.ids import new_id
from shared.persistence.unit_of_work import Transaction
from shared.security.crypto import KeyRing
from tests.support import rows
from tests.support.audit.databases import a_demo_shop, rows_of, violations
from tests.support.audit.story import ASKED, BODY, SAID
from tests.support.llm.job_path import submit_job
from tests.support.servers.up import ai_platform

EVERYTHING = dict.fromkeys(KINDS, 0)
"""Periods in days."""
NOTHING = dict.fromkeys(KINDS, 0)
"""Counts."""


async def remove(database, **options):
    retention = SqlRetention(database, EVERYTHING, **options)
    await retention.remove_expired()
    assert await retention.count_expired() == NOTHING


async def column(story, query):
    return [row[0] for row in await story.db.fetch(query)]


async def test_nothing_goes_without_a_period_or_before_its_end(database, story):
    before = await rows_of(story.db, story.tenant)
    for days in (retention_days(RetentionSettings()), dict.fromkeys(KINDS, 1)):
        assert await SqlRetention(database, days).remove_expired() == 0
    assert await rows_of(story.db, story.tenant) == before


@pytest.mark.quick
async def test_expired_data_goes_and_the_books_and_the_audit_stay(database, story):
    before = await rows_of(story.db, story.tenant)
    counts = await SqlRetention(database, EVERYTHING).count_expired()
    assert counts == NOTHING | {"raw_events": 1, "journals": 1, "jobs": 2}
    await remove(database, batch_size=1)

    after = await rows_of(story.db, story.tenant)
    assert {table for table in after if after[table] != before[table]} == {
        *("inbox_events", "turns", "turn_steps", "jobs", "job_attempts"),
        *("webhook_deliveries", "webhook_attempts", "removed_job_usage"),
    }
    assert after["jobs"] == after["webhook_deliveries"] == []
    assert not any(said in str(after["turn_steps"]) for said in (ASKED, *SAID, "kopi"))
    assert await violations(story.db) == []

    await story.db.execute("UPDATE llm_usage SET tokens = tokens + 1")
    assert "llm-use-miscounted" in str(await violations(story.db))


async def test_a_redelivered_old_webhook_is_still_a_duplicate(database, story):
    await remove(database)
    async with InboxWriter(database) as inbox:
        await inbox.accept(InboxEvent(story.tenant, "waha", story.conversation.channel_id, BODY))
    assert await column(story, "SELECT body FROM inbox_events") == [b""]
    assert await column(story, "SELECT kind FROM queue_messages") == []


async def test_unfinished_work_and_parked_events_stay(database, story):
    for state in ("received", "parked"):
        await story.insert(
            "inbox_events",
            id=new_id(),
            source="waha",
            endpoint_id=new_id(),
            body=BODY,
            body_sha256=b"digest",
            state=state,
            processed_at=story.at(1),
        )
    await story.one_more_bubble()
    queued = await story.one_more_job()
    pending, _ = await story.one_more_callback()
    untold = new_id()
    dead = new_id()
    for job in (untold, dead):
        await story.cancelled_job(job, at=5)
    await story.work("webhook.deliver", f"job:{untold}")
    letter = {"queue": "crm_tasks", "kind": "webhook.deliver", "key": f"job:{dead}", "code": "x"}
    await story.insert("dead_letters", id=new_id(), attempts=1, payload={}, v=1, **letter)
    await remove(database)

    kept = await column(story, "SELECT state FROM inbox_events WHERE body <> '' ORDER BY 1")
    assert kept == ["parked", "received"]
    assert await column(story, "SELECT journal_removed_at FROM turns") == [None]
    assert set(await column(story, "SELECT id FROM jobs")) == {queued, pending, untold, dead}


async def test_a_batch_goes_only_as_a_whole(database, story):
    batch = new_id()
    last = await story.one_more_job(queued=False)
    await story.insert("job_batches", id=batch, total=3)
    await story.db.execute("UPDATE jobs SET batch_id = $1", batch)
    await remove(database)
    assert len(await column(story, "SELECT id FROM jobs")) == 3

    await story.change_job(last, status="CANCELLED", finished_at=story.at(45))
    assert await SqlRetention(database, {"jobs": 0}, batch_size=1).remove_expired() == 1
    assert await column(story, "SELECT id FROM jobs UNION SELECT id FROM job_batches") == []


async def test_an_event_whose_delivery_was_removed_is_not_sent_again(database, story):
    endpoint = await story.an_endpoint("label.*", served=11)
    event = await story.old_event("label.created", 5)
    done = {"state": "delivered", "next_at": None, "finished_at": story.at(6)}
    await story.a_delivery(at=5, id=new_id(), endpoint_id=endpoint, event_id=event, **done)
    await remove(database)

    assert await column(story, "SELECT id FROM webhook_deliveries") == []
    assert await violations(story.db) == []
    endpoints = SqlWebhookEndpoints(database, KeyRing(rows.MASTER_KEY))
    since = story.began - timedelta(days=1)
    assert await endpoints.replay_failed(story.tenant, endpoint, since=since) == 0
    await story.old_event("label.created", 7)
    assert await endpoints.replay_failed(story.tenant, endpoint, since=since) == 1


async def test_chat_files_go_unless_something_needs_them(database, story):
    def path(name):
        return f"{story.tenant}/chats/{name}.jpg"

    async def received(name, *, file=None, content=None, **columns):
        stored = {"file": {"type": "image", "path": path(name)} | (file or {})}
        return await story.one_more_message(content=stored | (content or {}), **columns)

    async def sent(media_path, **columns):
        await story.one_more_bubble(
            media={"type": "image", "path": media_path}, queued=False, **columns
        )

    old = await received("old")
    await received("proof", file={"payment_proof": True})
    board = new_id()
    ticket = new_id()
    await story.insert("ticket_boards", id=board, name="B", columns=[])
    await story.insert(
        "tickets", id=ticket, board_id=board, number=1, rank=1, subject="T", opened_by="ai"
    )
    links = {"id": new_id(), "order_id": story.order, "ticket_id": ticket, "requested_by": "ai"}
    await story.insert("returns", lines=[], **links)
    await story.db.execute("UPDATE returns SET photo_ids = ARRAY[$1::uuid]", await received("torn"))
    await received("voice", content={"transcript": {"pending": True}})
    await received("unanswered", answered_how=None, seq=2)
    await received("sent-again")
    await sent(path("sent-again"))
    ended = {"state": "sent", "ended_at": story.at(51)}
    for each in (path("staff"), path("staff"), path("proof"), f"{story.tenant}/product.jpg"):
        await sent(each, **ended)
    await remove(database)

    deleted = await column(story, "SELECT key FROM queue_messages WHERE kind = 'file.remove'")
    assert sorted(deleted) == [path("old"), path("staff")]
    content = await story.db.fetchval("SELECT content::text FROM messages WHERE id = $1", old)
    assert json.loads(content) == {"file": {"type": "image", "problem": "removed"}}


async def test_the_qris_code_of_an_open_payment_stays(database, story):
    image = {"type": "image", "path": f"{story.tenant}/chats/qris.png"}
    await story.one_more_bubble(media=image, queued=False, state="sent", ended_at=story.at(51))
    payment = {"id": new_id(), "order_id": story.order, "reference": "qris", "amount": 45_000}
    [paid] = await story.db.fetch(
        "SELECT account_id, is_production, currency, paid_currency FROM payments"
    )
    times = {"status_at": story.at(50), "closes_at": story.at(500), "check_at": story.at(500)}
    code = {"status": "starting", "code_method": "dynamic_qris", "code": "000201"}
    await story.insert("payments", **payment, **paid, **times, **code)
    await story.db.execute("UPDATE payments SET status = 'open' WHERE status = 'starting'")
    removals = "SELECT key FROM queue_messages WHERE kind = 'file.remove'"

    await remove(database)
    assert await column(story, removals) == []

    await story.db.execute("UPDATE payments SET status = 'expired' WHERE status = 'open'")
    await remove(database)
    assert await column(story, removals) == [image["path"]]


async def test_two_processes_leave_recomputed_reports_unchanged(database, test_database, tmp_path):
    slug = (await a_demo_shop(database, tmp_path)).tenant_slug
    tenant = await test_database.fetchval("SELECT id FROM tenants WHERE slug = $1", slug)

    async def recomputed_reports():
        await test_database.execute(
            "INSERT INTO report_changes (tenant_id, subject_id, since)"
            " SELECT tenant_id, id, 'epoch' FROM conversations"
        )
        assert await SqlReportTotals(database).refresh(tenant, seconds=60)
        return (await rows_of(test_database, tenant))["report_totals"]

    reports = await recomputed_reports()
    found = await violations(test_database)
    assert "missed_searches" in str(reports)
    retention = SqlRetention(database, EVERYTHING, batch_size=20)
    assert sum(await asyncio.gather(retention.remove_expired(), retention.remove_expired())) > 1
    assert await retention.count_expired() == NOTHING
    assert await recomputed_reports() == reports
    assert await violations(test_database) == found


async def test_a_shop_that_another_process_has_is_left_to_it_for_the_whole_run(database, story):
    """Two processes that each skipped single batches could both skip the same one."""
    retention = SqlRetention(database, EVERYTHING)
    expired = await retention.count_expired()
    attempts = 0

    class BusyAtFirst(SqlRetention):
        async def _remove_batch(self, *batch):
            nonlocal attempts
            attempts += 1
            async with Transaction(database, story.tenant) as other:
                if attempts == 1:
                    lock = text("SELECT pg_advisory_xact_lock(hashtextextended(:name, 0))")
                    await other.connection.execute(lock, {"name": f"retention {story.tenant}"})
                return await super()._remove_batch(*batch)

    assert await BusyAtFirst(database, EVERYTHING).remove_expired() == 0
    assert await retention.count_expired() == expired != NOTHING
    await remove(database)


@pytest.mark.usefixtures("command_server")
async def test_the_command_shows_what_would_go_and_removes_nothing(story, tmp_path):
    await story.db.execute("UPDATE inbox_events SET processed_at = now() - interval '40 days'")
    env = {"DATABASE_URL": story.db.url, "AI_PLATFORM_DATA_DIR": str(tmp_path)}

    async def show(*words, **settings):
        result = await asyncio.to_thread(ai_platform, "retention", *words, env=env | settings)
        return " ".join((result.stdout + result.stderr).split())

    assert "RETENTION_RAW_EVENTS_DAYS forever 0" in await show()
    assert "RETENTION_RAW_EVENTS_DAYS 30 days 1" in await show(RETENTION_RAW_EVENTS_DAYS="30")
    assert "RETENTION_RAW_EVENTS_DAYS 50 days 0" in await show("--days", "50")
    assert "RETENTION_JOBS_DAYS: Input should be greater" in await show(RETENTION_JOBS_DAYS="0")
    assert await column(story, "SELECT body FROM inbox_events") == [BODY]


async def test_a_jobs_file_goes_with_its_last_retry(database, story):
    own, shared = (f"{story.tenant}/chats/{new_id()}.jpg" for _ in range(2))
    first, retry = [
        await submit_job(story.db, story.tenant, config_name="offline") for _ in range(2)
    ]
    cancel = "UPDATE jobs SET status = 'CANCELLED', finished_at = platform_now() WHERE id = $1"
    files = "UPDATE jobs SET file_paths = $2 WHERE id = $1"
    await story.db.execute(files, first, [own, shared])
    await story.db.execute(files, retry, [shared])
    removed = "SELECT key FROM queue_messages WHERE kind = 'file.remove'"

    for job_id, expected in ((first, {own}), (retry, {own, shared})):
        await story.db.execute(cancel, job_id)
        await SqlRetention(database, {"jobs": 0}).remove_expired()
        assert set(await column(story, removed)) == expected
