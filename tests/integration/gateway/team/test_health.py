"""Health problems reach the banner, the alerts, ``doctor`` and the metrics, with no worker."""

import asyncio
from dataclasses import replace
from datetime import timedelta
from types import SimpleNamespace
from unittest.mock import ANY, AsyncMock

import pytest
import pytest_asyncio
from pydantic import SecretStr

from ai_platform.doctor.health import check_health
from ai_platform.doctor.report import State
from ai_platform.doctor.services import check_database, check_waha
from commerce_agent.application.services.channels.session_monitor import (
    CHECK_ATTEMPTS,
    CHECK_TIMEOUT,
)
from commerce_agent.application.tasks import repair_task, session_check_task
from commerce_agent.infrastructure.alerts.health import _CONFIRM_SECONDS, HealthAlerts
from commerce_agent.worker import SESSION_SWEEP_INTERVAL
from gateway.application.ports.setup import DemoParts
from gateway.infrastructure.health_monitor import _INTERVAL_SECONDS
from gateway.infrastructure.heartbeat_url import _find_problem
from gateway.infrastructure.persistence.setup import SqlSetup
from shared.config.settings import WahaSettings
from shared.health.problems import Problem, ProblemKind
from shared.health.service_calls import Cause, OutsideService, ServiceCall
from shared.health.service_failures import service_watch
from shared.kernel.clock import utc_now
from shared.kernel.tasks import Queue
from shared.persistence.unit_of_work import Transaction
from shared.standby.gate import Gate, InstallationState, OnStandby, require_live
from shared.version import VERSION
from shared.waha.session_config import EVENTS
from tests.support import rows
from tests.support.fakes.fake_waha import OLD_VERSION, Hang, Reset, Status
from tests.support.fakes.receiver import Reply
from tests.support.gateway.app import KEYS, a_key, a_member, a_shop
from tests.support.gateway.console import console_member
from tests.support.gateway.team import a_browser
from tests.support.waiting import until

PHONE = "+6281200001234"
STALLED = "Server tidak memproses pesan"
LOST = f"Nomor {PHONE} terputus"
WAITING = "Pelanggan menunggu lebih dari lima menit"
GB = 10**9
QUEUED = "SELECT payload->>'text' FROM queue_messages WHERE kind = 'alert.whatsapp'"


@pytest_asyncio.fixture(loop_scope="session")
async def shop(platform, monkeypatch):
    """The only active shop of a healthy installation, with a linked number."""
    # The banner about the demo model would take the place of a less urgent problem.
    monkeypatch.setattr(SqlSetup, "demo_parts", AsyncMock(return_value=DemoParts()))
    monkeypatch.setattr("shared.health.checks.RELEASE_DATE", utc_now().date())
    for table in ("heartbeats", "off_server_backup", "queue_messages", "alert_senders"):
        await platform.db.execute(f"DELETE FROM {table}")
    await platform.db.execute("UPDATE payment_accounts SET needs_setup = false")
    await platform.db.execute("DELETE FROM model_health")
    await platform.db.execute("DELETE FROM service_failures")
    await platform.db.execute("DELETE FROM backup_schedule")
    await platform.db.execute("UPDATE channels SET active = false")
    await platform.db.execute("INSERT INTO off_server_backup (copied_at) VALUES (platform_now())")
    shop = await a_shop(platform.db, kind="waha")
    api_key = KEYS.tenant(shop.id, shop.wrapped_key).encrypt(
        platform.waha.api_key, table="channels", column="api_key_ciphertext", row=shop.channel_id
    )
    await platform.db.execute(
        "UPDATE channels SET base_url = $2, api_key_ciphertext = $3, phone = $4 WHERE id = $1",
        *(shop.channel_id, platform.waha.url, api_key, PHONE),
    )
    await a_member(platform.db, shop, "admin")  # who can be told by e-mail
    return shop


async def stop_worker(platform, service):
    """Let every worker run except this one, if any."""
    await platform.db.execute("DELETE FROM heartbeats")
    await platform.db.execute(
        "INSERT INTO heartbeats SELECT s, now() - (s IN ('gateway', $1))::int * interval '1 hour'"
        " FROM unnest('{gateway,commerce-agent,llm-worker,messenger}'::text[]) s",
        service,
    )


def configure(platform, monkeypatch, group, **values):
    settings = platform.health.settings
    changed = {group: getattr(settings, group).model_copy(update=values)}
    monkeypatch.setattr(platform.health, "settings", settings.model_copy(update=changed))


async def set_state(platform, shop, state):
    await platform.db.execute(
        "UPDATE channels SET state = $2 WHERE id = $1", shop.channel_id, state
    )


async def page(platform, shop, path, role="owner"):
    _, headers = await console_member(platform.db, shop, role)
    response = await platform.http.get(f"/console/{path}", headers=headers)
    assert response.status_code == 200
    return response.text


async def found(platform):
    await platform.health.check()
    return [problem.kind for problem in platform.health.latest.of_all_shops()]


async def doctor(platform, folder=None):
    findings = await check_health(platform.db.url, folder, platform.health.settings)
    return [(each.state, each.message) for each in findings if each.state is not State.OK]


async def test_a_healthy_shop_sees_only_the_version(platform, shop):
    assert await found(platform) == await doctor(platform) == []
    assert 'id="health"' not in await page(platform, shop, "home")
    assert "No problems found" in await page(platform, shop, "health")
    assert f"Version {VERSION}" in await page(platform, shop, "settings", "agent")


async def test_two_gateways_report_a_dead_agent_once_and_again_after_six_hours(platform, shop):
    owner = await a_browser(platform, shop, "owner")
    agent = await a_browser(platform, shop)
    gateways = [platform.health]
    gateways.append(replace(platform.health, alerts=HealthAlerts(platform.health.alerts.sender)))
    await stop_worker(platform, "commerce-agent")

    for minutes, count in ((0, 0), (1, 0), (1, 1), (300, 1), (61, 2)):
        await platform.pass_time(minutes=minutes)
        await asyncio.gather(*(each.check() for each in gateways))
        assert owner.titles == agent.titles == [STALLED] * count

    assert "is not processing messages" in await page(platform, shop, "orders", "agent")
    [(state, told)] = await doctor(platform)
    assert state is State.FAILED
    assert "start or add commerce-agent" in told
    metrics = (await platform.http.get("/metrics")).text
    assert 'problem="replies_stalled",process="gateway",severity="outage"} 1.0' in metrics


async def test_a_model_without_credit_is_an_outage_of_its_shop_alone(platform, shop):
    other = await a_shop(platform.db)
    owner = await a_browser(platform, shop, "owner")
    neighbour = await a_browser(platform, other)
    await platform.db.execute(
        "INSERT INTO model_health (tenant_id, role, model, fault, failing_since, is_outage)"
        " VALUES ($1, 'chat', 'gpt-6-luna', 'no_credit', now(), true)",
        shop.id,
    )

    for minutes, count in ((0, 0), (3, 1), (300, 1), (61, 2)):
        await platform.pass_time(minutes=minutes)
        await platform.health.check()
        assert owner.titles == ["Saldo atau kuota model AI gpt-6-luna habis"] * count

    assert "has no credit or quota left" in await page(platform, shop, "orders", "agent")
    status = await page(platform, shop, "health")
    assert "Top up on the provider" in status
    assert 'href="/console/ai"' in status.partition("Top up")[2]
    assert "gpt-6-luna" not in await page(platform, other, "health")
    assert neighbour.titles == []
    [told] = [told for state, told in await doctor(platform) if "gpt-6-luna" in told]
    assert f"[{shop.slug}]" in told
    metrics = (await platform.http.get("/metrics")).text
    assert 'problem="model_outage",process="gateway",severity="outage"} 1.0' in metrics

    await platform.db.execute("UPDATE model_health SET is_platform_model = true")
    await platform.health.check()
    assert "whoever runs the server" in await page(platform, shop, "health")


async def a_simulator(platform, shop):
    return await platform.db.fetchval(
        "INSERT INTO channels (tenant_id, id, kind, name, session, state,"
        " webhook_secret_ciphertext)"
        " VALUES ($1, gen_random_uuid(), 'simulator', 'Second', 'second', 'working', '')"
        " RETURNING id",
        shop.id,
    )


async def a_waiting_chat(platform, shop, channel_id=None, **columns):
    now = await platform.db.fetchval("SELECT platform_now()")
    columns = {"first_unanswered_at": now} | columns
    return await rows.a_conversation(platform.db, shop.id, channel_id or shop.channel_id, **columns)


async def test_customers_who_wait_five_minutes_are_one_alert_and_fail_no_check(platform, shop):
    owner = await a_browser(platform, shop, "owner")
    neighbour = await a_browser(platform, await a_shop(platform.db))
    for number in range(3):
        await a_waiting_chat(platform, shop, address=f"628123000070{number}@c.us")

    for minutes, count in ((3, 0), (2, 1), (60, 1)):
        await platform.pass_time(minutes=minutes)
        await platform.health.check()
        assert owner.titles == [WAITING] * count

    assert neighbour.titles == []
    assert "/console/inbox?view=all" in await page(platform, shop, "health")
    [(state, told)] = await doctor(platform)
    assert state is State.NOTE
    assert f"[{shop.slug}]: chats: 3" in told
    await stop_worker(platform, "none")
    assert await _find_problem(platform.health.database, platform.health.settings) is None


async def test_a_customer_waits_until_the_reply_has_left(platform, shop):
    chat = await a_waiting_chat(platform, shop, first_unanswered_at=None)
    reply = await rows.a_send(platform.db, chat, queued=False)
    await rows.a_send(platform.db, chat, kind="broadcast", queued=False)
    await platform.db.execute(
        "UPDATE conversations SET first_unanswered_at = NULL WHERE id = $1", chat.id
    )
    await platform.pass_time(minutes=5)
    assert ProblemKind.CUSTOMERS_WAITING in await found(platform)

    await platform.db.execute("UPDATE sends SET state = 'sent' WHERE id = $1", reply)
    assert ProblemKind.CUSTOMERS_WAITING not in await found(platform)


@pytest.mark.parametrize(
    "change",
    [
        "conversations SET owner = 'person' WHERE tenant_id",
        "conversations SET first_unanswered_at = platform_now() + '8 hours' WHERE tenant_id",
        "channels SET is_test = true WHERE kind = 'simulator' AND tenant_id",
        "tenants SET status = 'suspended' WHERE id",
    ],
)
async def test_a_chat_in_which_the_ai_owes_no_customer_a_reply_may_wait(platform, shop, change):
    channel_id = await a_simulator(platform, shop)
    await a_waiting_chat(platform, shop, channel_id)
    await platform.pass_time(minutes=5)
    assert ProblemKind.CUSTOMERS_WAITING in await found(platform)

    await platform.db.execute(f"UPDATE {change} = $1", shop.id)
    assert ProblemKind.CUSTOMERS_WAITING not in await found(platform)


async def test_a_cause_that_is_found_late_is_told_at_once_and_alone(platform, shop):
    owner = await a_browser(platform, shop, "owner")
    await a_waiting_chat(platform, shop)
    await platform.pass_time(minutes=5)
    await platform.db.execute(
        "INSERT INTO model_health"
        " (tenant_id, role, model, failing_since, fault, is_suspect, is_outage)"
        " VALUES ($1, 'chat', 'luna', now(), 'unreachable', true, true)",
        shop.id,
    )

    await platform.health.check()
    assert owner.titles == ["Penyedia model AI luna tidak menjawab"]
    assert {state for state, _ in await doctor(platform)} == {State.NOTE}

    await platform.pass_time(minutes=10)
    await platform.db.execute("DELETE FROM model_health")
    for minutes, later in ((0, []), (2, [WAITING])):  # the backlog gets time to end
        await platform.pass_time(minutes=minutes)
        await platform.health.check()
        assert owner.titles[1:] == later


async def test_a_lost_number_explains_only_its_own_waiting_customers(platform, shop):
    second = await a_simulator(platform, shop)
    await set_state(platform, shop, "stopped")

    for number, channel_id in enumerate((shop.channel_id, second)):
        await a_waiting_chat(platform, shop, channel_id, address=f"628123000070{number}@c.us")
        await platform.pass_time(minutes=5)
        await platform.health.check()
        is_shown = "waited over five minutes" in await page(platform, shop, "health")
        assert is_shown == (channel_id == second)


async def test_a_restart_alerts_no_one_and_a_failed_push_is_retried(platform, shop):
    owner = await a_browser(platform, shop, "owner")
    for state in ("stopped", "working", "stopped"):
        await set_state(platform, shop, state)
        await platform.health.check()
        await platform.pass_time(seconds=70)
    assert owner.titles == []

    platform.push.script(Reply(503), Reply(201))
    for _ in range(3):
        await platform.check_health()
    assert owner.titles == [LOST, LOST]


async def test_an_outage_with_many_states_is_one_alert_and_the_next_is_another(platform, shop):
    owner = await a_browser(platform, shop, "owner")
    muted = await a_browser(platform, shop)
    await muted.call("PUT", body={"kinds": ["server_problem"]})
    for state in ("failed", "starting", "scan_qr_code", "working"):
        await set_state(platform, shop, state)
        await platform.check_health()
    assert owner.titles == [LOST]

    await platform.pass_time(minutes=15)
    await set_state(platform, shop, "failed")
    await platform.check_health()
    assert (owner.titles, muted.titles) == ([LOST, LOST], [])


async def an_owner_on_whatsapp(platform, shop):
    owner = await a_browser(platform, shop, "owner")
    kinds = ["disconnected", "server_problem"]
    await owner.call("PUT", body={"kinds": kinds, "phone": "0812-9999-0000"})
    return owner


async def test_a_whatsapp_alert_waits_for_a_working_number(platform, shop):
    await an_owner_on_whatsapp(platform, shop)
    await set_state(platform, shop, "failed")
    await stop_worker(platform, "commerce-agent")
    await platform.check_health()
    assert await platform.db.fetchval(QUEUED) is None

    await set_state(platform, shop, "working")
    await platform.check_health()
    assert STALLED in await platform.db.fetchval(QUEUED)


@pytest.fixture
def without_smtp(platform, monkeypatch):
    configure(platform, monkeypatch, "email", smtp_host=None)
    monkeypatch.setattr(platform.health, "alerts", HealthAlerts(platform.health.alerts.sender))


def mailed(platform, member_id):
    mails = (each for each in platform.mailbox.messages if str(member_id) in each["To"])
    return [mail["Subject"].partition(": ")[2] for mail in mails]


async def test_a_shop_that_loses_its_last_device_is_told_so_and_later_of_the_outage(
    platform, shop, without_smtp
):
    await an_owner_on_whatsapp(platform, shop)
    assert await found(platform) == []

    platform.push.script(Reply(410))
    await set_state(platform, shop, "failed")
    await platform.check_health()
    assert await found(platform) == ["number_disconnected", "no_alert_route"]

    await set_state(platform, shop, "working")
    await stop_worker(platform, "")
    await platform.check_health()
    await platform.health.check()
    assert sorted(text.splitlines()[0] for (text,) in await platform.db.fetch(QUEUED)) == [
        "🔔 Belum ada yang bisa dikabari saat gangguan",
        f"🔔 Sebelumnya: {LOST}",
    ]
    assert "Nobody can be told" in await page(platform, shop, "home")
    assert [state for state, _ in await doctor(platform)] == [State.NOTE]


async def test_failing_sends_are_told_by_whatsapp_only_afterwards(platform, shop, without_smtp):
    await an_owner_on_whatsapp(platform, shop)
    await platform.db.execute("DELETE FROM push_subscriptions WHERE tenant_id = $1", shop.id)
    await stop_worker(platform, "")
    watch = service_watch(platform.health.database)
    call = ServiceCall(shop.id, OutsideService.WHATSAPP, subject_id=shop.channel_id, name="WAHA")

    await watch.record(call, Cause.NO_ANSWER)
    await platform.check_health()
    await watch.clear(call)
    await platform.health.check()

    [told] = [text for (text,) in await platform.db.fetch(QUEUED) if "(WAHA)" in text]
    assert "Sebelumnya: Server WhatsApp" in told


async def test_an_agents_device_or_a_muted_one_is_no_route(platform, shop, without_smtp):
    await a_browser(platform, shop)
    owner = await a_browser(platform, shop, "owner")
    await owner.call("PUT", body={"kinds": ["order_paid"]})
    assert await found(platform) == ["no_alert_route"]


@pytest.mark.parametrize(("status", "more"), [(403, ["no_alert_route"]), (503, [])])
async def test_a_refused_device_is_no_route(platform, shop, without_smtp, status, more):
    await a_browser(platform, shop, "owner")
    platform.push.script(Reply(status))
    await set_state(platform, shop, "failed")

    await platform.check_health()

    assert await found(platform) == ["number_disconnected", "service_failing", *more]


async def test_an_outage_is_mailed_once_to_an_owner_who_set_up_nothing(platform, shop):
    owner, _ = await a_member(platform.db, shop, "owner")
    agent, _ = await a_member(platform.db, shop)
    platform.mailbox.refusals += ["451 Try later"] * 2
    await set_state(platform, shop, "failed")
    await platform.check_health()
    assert mailed(platform, owner) == []

    for state in ("failed", "failed", "working"):
        await set_state(platform, shop, state)
        await platform.check_health()
    assert (mailed(platform, owner).count(LOST), mailed(platform, agent)) == (1, [])
    assert f"Sebelumnya: {LOST}" not in mailed(platform, owner)


async def test_a_hanging_push_holds_up_no_other_route_or_shop(platform, shop, monkeypatch):
    owner = await a_browser(platform, shop, "owner")
    await a_browser(platform, await a_shop(platform.db), "owner")
    hanging = []
    answered = asyncio.Event()

    async def push(_, tenant_id, *rest):
        hanging.append(tenant_id)
        return await answered.wait()

    monkeypatch.setattr(type(platform.health.alerts.sender), "push", push)
    await stop_worker(platform, "commerce-agent")
    checking = asyncio.create_task(platform.check_health())
    await until(lambda: len(hanging) == 2 and mailed(platform, owner.id))

    assert (mailed(platform, owner.id), checking.done()) == ([STALLED], False)
    answered.set()
    await checking


@pytest.mark.parametrize(("state", "count"), [("replaced", 1), ("rehearsal", 0)])
async def test_only_a_replaced_server_sends_one_last_alert(
    platform, shop, monkeypatch, state, count
):
    owner = await an_owner_on_whatsapp(platform, shop)
    gate = Gate()
    gate.update(InstallationState(state))
    monkeypatch.setattr("shared.health.checks.read_state", AsyncMock(return_value=gate.state))
    titles = ["Server ini sudah diganti server hasil pemulihan"] * count

    with gate.installed():
        for hours in (0, 7):
            await platform.pass_time(hours=hours)
            await platform.health.check()
            assert owner.titles == mailed(platform, owner.id) == titles
        with pytest.raises(OnStandby):
            await require_live()
    assert await platform.db.fetchval(QUEUED) is None
    await platform.pass_time(hours=-7)


async def test_a_dead_messenger_is_not_reported_by_whatsapp_after_its_return(platform, shop):
    owner = await an_owner_on_whatsapp(platform, shop)
    for service in ("messenger", ""):
        await stop_worker(platform, service)
        await platform.check_health()
        assert (owner.titles, await platform.db.fetchval(QUEUED)) == ([STALLED], None)


async def test_a_dead_waha_is_an_outage_of_the_shops_that_use_it(platform, shop, monkeypatch):
    configure(platform, monkeypatch, "waha", waha_server_url=platform.waha.url)
    other = await a_shop(platform.db, kind="waha")
    owner = await an_owner_on_whatsapp(platform, shop)
    stranger = await a_browser(platform, other, "owner")
    await stop_worker(platform, "")
    monitor = platform.health

    monkeypatch.setattr("shared.health.checks._PING_TIMEOUT", timedelta(seconds=1))
    platform.waha.fault("/ping", Hang())
    assert await found(platform) == []

    platform.waha.fault("/ping", *[Reset(), Status(502)] * 4)  # for the next four readings
    await platform.check_health()
    assert (owner.titles, stranger.titles) == ([STALLED], [])
    assert await platform.db.fetchval(QUEUED) is None
    assert "is not processing messages" in await page(platform, shop, "orders")
    assert "No problems found" in await page(platform, other, "health")
    metrics = (await platform.http.get("/metrics")).text
    assert 'problem="replies_stalled",process="gateway",severity="outage"} 1.0' in metrics
    [(state, told)] = await doctor(platform)
    assert (state, "WAHA_SERVER_URL does not answer" in told) == (State.FAILED, True)
    assert "WAHA_SERVER_URL" in await _find_problem(monitor.database, monitor.settings)

    assert await _find_problem(monitor.database, monitor.settings) is None
    pings = platform.waha.paths("/ping")
    await platform.db.execute("UPDATE channels SET active = false")
    assert (await found(platform), platform.waha.paths("/ping")) == ([], pings)


async def test_a_missing_session_is_lost_for_its_shop_alone_and_reconnects(platform, shop):
    other = await a_shop(platform.db, kind="waha")
    owner, stranger = [await a_browser(platform, each, "owner") for each in (shop, other)]

    async def sweep():
        async with Transaction(platform.agent.work.database, shop.id) as tx:
            await tx.enqueue(task := repair_task(shop.channel_id))
            await tx.commit()
        for claim in await platform.agent.work.queue.claim(Queue.CRM_TASKS, 9, wait=timedelta(0)):
            if claim.kind == task.kind:
                await platform.routes[claim.kind].handle(claim)
        await platform.check_health()

    platform.waha.unknown_sessions.add("default")
    await sweep()
    assert (owner.titles, stranger.titles) == ([LOST], [])
    assert f"{PHONE} is disconnected" in await page(platform, shop, "inbox")
    assert f"/settings/numbers/{shop.channel_id}" in await page(platform, shop, "health")
    assert "Finish setting up" not in await page(platform, shop, "home")
    assert PHONE not in await page(platform, other, "health")
    assert [state for state, _ in await doctor(platform)] == [State.FAILED]

    _, headers = await console_member(platform.db, shop)
    path = f"/console/settings/numbers/{shop.channel_id}/reconnect"
    assert (await platform.http.post(path, headers=headers)).is_success
    platform.waha.sessions["default"].status = "WORKING"  # the owner scans the code
    await sweep()
    assert await doctor(platform) == []


@pytest.fixture
def session(platform, shop):
    """The shop's session, on a GOWS server."""
    platform.waha.begin_anew(engine="GOWS")
    platform.waha.sessions["default"].me = f"{PHONE[1:]}@c.us"
    yield platform.waha.sessions["default"]
    platform.waha.begin_anew(engine="NOWEB")


async def watch(platform, shop, minutes=1):
    """Run the session's check and the health check each minute. Return those with a restart."""
    restarted = []
    queue = platform.agent.work.queue
    for minute in range(minutes):
        before = len(platform.waha.paths("restart"))
        async with Transaction(platform.agent.work.database, shop.id) as tx:
            await tx.enqueue(task := session_check_task(shop.channel_id))
            await tx.commit()
        for claim in await queue.claim(Queue.CRM_TASKS, 9, wait=timedelta(0)):
            if claim.kind == task.kind:
                await platform.routes[claim.kind].handle(claim)
            else:
                await queue.release(claim, delay=timedelta(days=1))
        await platform.health.check()
        if len(platform.waha.paths("restart")) > before:
            restarted.append(minute)
        await platform.pass_time(minutes=1)
    return restarted


def test_the_checks_and_the_grace_add_up_to_less_than_five_minutes():
    found_after = SESSION_SWEEP_INTERVAL + CHECK_ATTEMPTS * CHECK_TIMEOUT
    alerted_after = timedelta(seconds=_CONFIRM_SECONDS + 2 * _INTERVAL_SECONDS)
    assert found_after + alerted_after < timedelta(minutes=5)


async def test_a_session_that_stays_starting_is_alerted_and_restarted_with_backoff(
    platform, shop, session
):
    owner = await an_owner_on_whatsapp(platform, shop)
    session.status = session.after_restart = "STARTING"
    await set_state(platform, shop, "starting")
    assert await found(platform) == []  # so far a brief reconnection

    assert await watch(platform, shop, 3) == [1]
    assert (owner.titles, await platform.db.fetchval(QUEUED)) == ([LOST], None)
    assert await watch(platform, shop, 13) == [0, 4, 12]
    [(_, told)] = await doctor(platform)
    assert "unable to send since" in told
    text = await page(platform, shop, f"settings/numbers/{shop.channel_id}")
    assert "Unable to send since" in text
    assert "may still be missing" in text
    assert "/reconnect" in text

    session.after_restart = "WORKING"
    _, headers = await console_member(platform.db, shop)
    path = f"/console/settings/numbers/{shop.channel_id}/reconnect"
    assert (await platform.http.post(path, headers=headers)).is_success
    await watch(platform, shop)
    assert await found(platform) == []


async def test_a_session_that_the_owner_reconnects_gets_time_to_start(platform, shop, session):
    session.status = "FAILED"
    session.after_restart = "STARTING"
    assert await watch(platform, shop) == []

    _, headers = await console_member(platform.db, shop)
    path = f"/console/settings/numbers/{shop.channel_id}/reconnect"
    assert (await platform.http.post(path, headers=headers)).is_success

    assert await watch(platform, shop, 3) == [2]


async def test_a_dead_connection_behind_a_working_status_is_restarted(platform, shop, session):
    session.connected = False
    assert await watch(platform, shop) == []
    assert await found(platform) == ["number_disconnected"]
    assert "Connected" not in await page(platform, shop, "settings/numbers")

    assert await watch(platform, shop, 2) == [0]
    assert await found(platform) == []


async def test_failing_sends_end_only_with_a_restart(platform, shop, session):
    fail = "UPDATE channels SET state = 'failed', problem = 'sends_failing' WHERE id = $1"
    await platform.db.execute(fail, shop.channel_id)
    assert await watch(platform, shop) == [0]

    await platform.db.execute(fail, shop.channel_id)
    assert await watch(platform, shop) == []
    assert await found(platform) == ["number_disconnected"]
    assert await watch(platform, shop, 2) == [0]
    assert await found(platform) == []


async def test_a_logged_out_number_waits_for_a_person(platform, shop, session):
    session.status = "FAILED"  # WAHA says no more; the first restart shows why
    session.linked = False
    assert await watch(platform, shop, 3) == [1]

    session.status = "FAILED"  # nobody scanned the codes
    await platform.pass_time(hours=2)
    assert await watch(platform, shop, 2) == []
    assert await found(platform) == ["number_disconnected"]


async def test_a_first_pairing_is_no_outage_and_its_expired_code_is_renewed(
    platform, shop, session
):
    await platform.db.execute("UPDATE channels SET phone = NULL, state = 'unknown'")
    session.linked = False
    for status in ("STARTING", "SCAN_QR_CODE", "FAILED"):
        session.status = status
        assert await watch(platform, shop, 2) == []
        assert await found(platform) == []
    path = f"settings/numbers/{shop.channel_id}"
    assert "The code has expired" in await page(platform, shop, path)

    _, headers = await console_member(platform.db, shop)
    renewed = await platform.http.post(
        f"/console/{path}/new-code", data={"code_phone": PHONE}, headers=headers
    )
    assert "ABCD-ABCD" in renewed.text
    assert "The code has expired" not in await page(platform, shop, path)


async def test_a_shops_own_server_that_does_not_answer_is_an_outage(platform, shop, session):
    platform.waha.fault("/api/sessions/default", Reset())
    await watch(platform, shop)
    assert await found(platform) == []

    platform.waha.fault("/api/sessions/default", *[Reset()] * 4)
    assert await watch(platform, shop, 2) == []
    assert await found(platform) == ["number_disconnected"]


@pytest.mark.parametrize(("engine", "added"), [("GOWS", ["engine.event"]), ("NOWEB", [])])
async def test_an_existing_session_gets_the_engines_events(platform, shop, session, engine, added):
    platform.waha.engine = engine
    theirs = {"url": "https://crm.example.com/hook", "events": ["message"]}
    ours = {"url": f"https://toko.example{shop.webhook}", "events": ["*"], "hmac": {"key": "k"}}
    session.config = {"debug": True, "webhooks": [theirs, ours]}

    await watch(platform, shop, 4)

    needed = {"events": [*EVENTS, *added], "retries": ANY}
    assert session.config == {"debug": True, "webhooks": [theirs, ours | needed]}
    assert [call.method for call in platform.waha.calls].count("PUT") == 1


async def test_an_old_server_is_named_and_its_number_keeps_working(platform, shop, session):
    platform.waha.version = OLD_VERSION
    path = f"settings/numbers/{shop.channel_id}"
    _, headers = await console_member(platform.db, shop)
    session.status = "FAILED"
    assert (await platform.http.post(f"/console/{path}/reconnect", headers=headers)).is_success
    text = await page(platform, shop, path)
    assert "Connected to" in text
    assert "This WAHA is too old" in text
    key = await a_key(platform.db, shop)
    start = f"/v1/whatsapp/sessions/{shop.channel_id}/start"
    assert "too old" in (await platform.http.post(start, headers=key)).json()["warning"]
    waha = WahaSettings(waha_server_url=platform.waha.url, waha_api_key=platform.waha.api_key)
    assert "too old" in (await check_waha(waha, [platform.waha.host])).message

    session.status = "STOPPED"
    assert await watch(platform, shop, 2) == []
    [(_, told)] = await doctor(platform)
    assert "too old" in told

    await platform.db.execute("UPDATE channels SET session = 'second'")
    assert "too old" in (await platform.http.post(start, headers=key)).json()["detail"]
    assert "does not answer" not in await page(platform, shop, path)


@pytest.mark.parametrize(
    ("queue", "kind", "minutes", "expected"),
    [
        ("crm_tasks", "conversation.turn", 2, []),
        ("crm_tasks", "inbox.waha", 4, ["replies_stalled"]),
        ("wa_messages", "send", 4, ["replies_stalled"]),
        ("wa_messages", "send", -60, []),  # paced, or waiting for a retry
        ("ai_tasks", "job.run", 20, []),
        ("ai_tasks", "job.run", 40, ["tasks_stalled"]),
    ],
)
async def test_overdue_tasks(platform, shop, queue, kind, minutes, expected):
    await platform.db.execute(
        "INSERT INTO queue_messages (id, tenant_id, queue, kind, key, available_at) VALUES"
        " (gen_random_uuid(), $1, $2, $3, 'a', platform_now() - make_interval(mins => $4))",
        *(shop.id, queue, kind, minutes),
    )
    assert await found(platform) == expected


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ("copied_at = NULL", ["no_copy"]),
        ("copied_at = copied_at - interval '47 hours'", []),
        ("copied_at = copied_at - interval '49 hours'", ["copy_failed"]),
        (
            "failure = 'read back', failing_since = copied_at - interval '50 minutes'",
            ["copy_retrying"],
        ),
        ("failure = 'read back', failing_since = copied_at - interval '1 hour'", ["copy_failed"]),
        (
            "checked_at = copied_at - interval '3 hours', copied_at = copied_at - interval '1 day'",
            ["copy_failed"],
        ),
    ],
)
async def test_the_copy_off_the_server(platform, shop, change, expected):
    await platform.db.execute(f"UPDATE off_server_backup SET {change}")
    assert await found(platform) == expected
    assert "read back" not in await page(platform, shop, "health")


async def test_little_disk_warns_the_owner_on_every_page(platform, shop, monkeypatch, tmp_path):
    disk = SimpleNamespace(total=40 * GB, free=6 * GB)
    monkeypatch.setattr("shutil.disk_usage", lambda path: path.stat() and disk)
    configure(platform, monkeypatch, "http", media_dir=tmp_path / "not-made-yet")
    owner = await a_browser(platform, shop, "owner")
    agent = await a_browser(platform, shop)
    assert await found(platform) == []
    disk.total = 10 * GB
    disk.free = 3 * GB
    assert await found(platform) == []

    disk.total = 40 * GB
    await platform.check_health()
    assert (owner.titles, agent.titles) == (["Disk server hampir penuh"], [])
    assert "nearly full" in await page(platform, shop, "orders")
    assert "nearly full" not in await page(platform, shop, "health", "agent")
    [(state, told)] = await doctor(platform, tmp_path)
    assert (state, "3000 MB are free" in told) == (State.NOTE, True)


async def test_the_owner_is_told_what_xendit_costs_and_needs(platform, shop):
    owner = await a_browser(platform, shop, "owner")
    text = await page(platform, shop, "settings/payment-methods")
    for fact in ("Recommended for a small shop", "(KTP)", "At least US$50", "registered business"):
        assert fact in text

    url = "/v1/crm/payment-accounts"
    key = await a_key(platform.db, shop)
    xendit = {"provider": "xendit", "name": "Toko", "is_default": True}
    live = {"is_production": True, "secret_key": "xnd_production_x"}
    assert (await platform.http.post(url, headers=key, json=xendit | live)).is_success
    assert await found(platform) == []

    await platform.db.execute("UPDATE payment_accounts SET needs_setup = tenant_id = $1", shop.id)
    await platform.check_health()
    assert owner.titles == ["Pengaturan Xendit Anda perlu diubah"]
    assert "switch on Payment Sessions" in await page(platform, shop, "settings/payment-methods")
    assert "payment-methods#accounts" in await page(platform, shop, "health")


async def test_wahas_age_counts_from_the_version_that_it_reports(platform, shop, monkeypatch):
    key = SecretStr(platform.waha.api_key)
    configure(platform, monkeypatch, "waha", waha_server_url=platform.waha.url, waha_api_key=key)

    for version, hours, expected in (
        (platform.waha.version, 1, []),
        ("nightly", 1, []),
        (OLD_VERSION, 0, []),
        (OLD_VERSION, 1, ["old_waha"]),
    ):
        monkeypatch.setattr(platform.waha, "version", version)
        await platform.pass_time(hours=hours)
        assert await found(platform) == expected
    assert [state for state, _ in await doctor(platform)] == [State.NOTE]

    for fault in (Status(401), Status(500), Reset()):
        platform.waha.fault("/api/server/version", fault)
        await platform.pass_time(hours=1)
        assert await found(platform) == []
    await platform.pass_time(hours=-6)  # or the sessions of later tests have expired


async def test_advice_is_for_home_and_settings_of_a_live_shop(platform, shop, monkeypatch):
    monkeypatch.setattr("shared.health.checks.RELEASE_DATE", utc_now().date() - timedelta(days=125))
    await platform.db.execute("UPDATE off_server_backup SET copied_at = NULL")
    pairing = await a_shop(platform.db, kind="waha")
    await set_state(platform, pairing, "unknown")
    await set_state(platform, pairing, "scan_qr_code")
    assert await found(platform) == ["no_copy", "old_release"]

    for path in ("home", "settings", "status?shown_on=/console/home"):
        text = await page(platform, shop, path)
        assert ("no backup outside" in text, "four months" in text) == (True, False)
    text = await page(platform, shop, "health")
    assert ("four months" in text, 'id="health"' in text) == (True, False)
    for hidden in ((shop, "settings/numbers"), (shop, "home", "agent"), (pairing, "home")):
        assert 'id="health"' not in await page(platform, *hidden)


async def test_a_shop_is_not_asked_for_a_bucket_if_the_operator_makes_the_backups(platform, shop):
    await platform.db.execute("DELETE FROM off_server_backup")
    owner = await a_browser(platform, shop, "owner")
    await platform.check_health()
    assert "No problems found" in await page(platform, shop, "health")
    assert (owner.titles, await found(platform)) == ([], ["no_copy"])

    await platform.db.execute(
        "INSERT INTO backup_schedule (due_at) VALUES (platform_now() + interval '1 day')"
    )
    await platform.check_health()
    assert "no backup outside" in await page(platform, shop, "home")
    assert owner.titles == ["Belum ada backup di luar server"]


async def test_doctor_notes_a_missing_temporary_privilege(platform):
    name = await platform.db.fetchval("SELECT current_database()")
    assert (await check_database(platform.db.url)).state is State.OK
    await platform.db.execute(f'REVOKE TEMPORARY ON DATABASE "{name}" FROM PUBLIC')
    try:
        assert "GRANT TEMPORARY" in (await check_database(platform.db.url)).message
    finally:
        await platform.db.execute(f'GRANT TEMPORARY ON DATABASE "{name}" TO PUBLIC')


@pytest.mark.parametrize(
    "kind",
    [each for each in ProblemKind if not (each.is_about_model or each.startswith("service_"))],
)
def test_each_problem_has_its_wording_in_both_languages(kind):
    english, indonesian = (Problem(kind, "No. 1").wording(each) for each in ("en", "id"))
    assert all(
        one and other and one != other for one, other in zip(english, indonesian, strict=True)
    )
    has_name = kind.is_about_number or kind.startswith(("phone_", "session_"))
    assert ("No. 1" in english.title) == ("No. 1" in indonesian.title) == has_name


async def test_a_restore_is_a_problem_until_it_is_reviewed(platform, shop):
    owner = await a_browser(platform, shop, "owner")
    agent = await a_browser(platform, shop)
    await platform.db.execute(
        "UPDATE tenants SET restore_missing_since = now(), restored_at = now() WHERE id = $1",
        shop.id,
    )
    assert await found(platform) == [ProblemKind.RESTORE_UNREVIEWED]
    await platform.pass_time(minutes=2)
    await stop_worker(platform, "")
    await platform.health.check()

    assert (owner.titles, agent.titles) == (["Toko dipulihkan dari backup"], [])
    assert 'href="/console/restore"' in await page(platform, shop, "health")
    [(state, told)] = await doctor(platform)
    assert state is State.NOTE
    assert f"shops end-review {shop.slug}" in told

    _, headers = await console_member(platform.db, shop)
    await platform.http.post("/console/restore/end-review", headers=headers)
    assert "No problems found" in await page(platform, shop, "health")
    assert await found(platform) == []
