"""No outage and no unused number fills WAHA's memory, and nothing that it can keep is lost."""

import asyncio
from dataclasses import dataclass
from datetime import timedelta
from functools import partial

import pytest
import pytest_asyncio
from pydantic import SecretStr

from ai_platform.commands import shops
from ai_platform.shop_data.deletion import delete_shop, unlink_phones
from ai_platform.shop_data.schema import get_shop, owner_connection
from commerce_agent.application.services.channels.channel_service import ChannelService
from commerce_agent.application.services.tenants import TenantService
from commerce_agent.domain.entities.channels.server_address import hosted_session_prefix
from commerce_agent.infrastructure.persistence.channels.downtime import DowntimeCheck
from commerce_agent.infrastructure.persistence.tenants.repository import SqlTenantRegistry
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.health.checks import read_health
from shared.kernel.clock import utc_now
from shared.security.crypto import KeyRing
from shared.waha.deleted_shops import unlink_deleted_shops
from shared.waha.session_config import EVENTS, WebhookTarget, new_config
from tests.support import rows
from tests.support.fakes.fake_waha import API_KEY, FakeWaha, Reset, Status
from tests.support.fakes.waha_webhooks import CUSTOMER, SECRET, Webhooks
from tests.support.faults.whole_path import WholePath, open_path

MINUTE = 60
OTHER_PROGRAM = {"url": "https://crm.example.test/hook", "events": ["message"]}


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def opened_path(postgres):
    async with postgres.borrow() as database, FakeWaha() as waha:
        server = {"waha_server_url": waha.url, "waha_api_key": API_KEY}
        async with open_path(database, waha, waha_settings=server) as opened:
            yield opened


@pytest.fixture
def engine():
    return "GOWS"


@dataclass
class Number:
    """A number on the platform's WAHA server, whose webhooks go through `WebhookSender`."""

    path: WholePath
    name: str
    hooks: Webhooks
    is_platform_down: bool = False

    @property
    def session(self):
        return self.path.waha.sessions[self.name]

    @property
    def channels(self):
        uow = partial(SqlUnitOfWork, self.path.work.database)
        return ChannelService(uow, KeyRing(rows.MASTER_KEY), utc_now)

    @property
    def shops(self):
        database = self.path.work.database
        uow = partial(SqlUnitOfWork, database)
        return TenantService(uow, SqlTenantRegistry(database), KeyRing(rows.MASTER_KEY), utc_now)

    def customer_writes(self, text):
        webhook = self.hooks.message(text, at=self.path.now)
        self.path.waha.happens(webhook)
        return webhook.native_id

    async def wait(self, seconds=0):
        await self.path.waha.sender.run(self._receive, seconds)
        await self.path.jump(seconds)
        while not self.is_platform_down and await self.path.settle():
            await self.path.waha.sender.run(self._receive)

    async def check(self):
        """Do what the worker does every minute."""
        await self.path.agent.sweeper.check_sessions()
        await self.wait(MINUTE)

    async def switch(self, *, on):
        shop = self.path.shop
        await self.channels.update(shop.id, shop.channel, active=on)
        await self.wait()

    async def assert_clean(self):
        """Audit after the check that a late `STARTING` puts off, for which no worker waits here."""
        await self.wait(MINUTE)
        await self.path.assert_clean()

    async def problems(self):
        health = await read_health(self.path.work.database, None)
        kinds = {each.kind.value for each in health.of_all_shops()}
        return {kind for kind in kinds if kind.startswith("session_")}

    async def state(self):
        return await self.path.db.fetchval("SELECT state FROM channels")

    async def _receive(self, url, webhook):
        if self.is_platform_down or url == OTHER_PROGRAM["url"]:
            return 502
        return (await self.path.deliver(webhook)).status_code


@pytest_asyncio.fixture(loop_scope="session")
async def number(path):
    name = hosted_session_prefix(path.shop.id) + "1"
    await path.db.execute("UPDATE channels SET session = $1", name)
    target = WebhookTarget(f"http://gateway:8000{path.shop.webhook}", SecretStr(SECRET))
    path.waha.sessions[name].config = new_config(target)
    number = Number(path, name, Webhooks(engine="GOWS", session=name, push_name=None))
    await number.check()
    await path.agent.sweeper.look_after_channels()
    await number.wait()
    await number.wait(MINUTE)
    return number


async def texts(path):
    found = await path.fetch("SELECT body FROM messages WHERE direction = 'in'")
    return sorted(row["body"] for row in found)


async def test_an_outage_leaves_nothing_in_waha_after_three_minutes(number, path):
    number.is_platform_down = True
    for count in range(20):
        number.customer_writes(f"pesan {count}")

    await number.wait(MINUTE)
    assert path.waha.sender.held_attempts == 20 * 5
    await number.wait(2 * MINUTE)
    assert path.waha.sender.waiting == []


async def test_a_short_outage_is_covered_by_retries_alone(number, path):
    path.waha.history_status = 501
    number.is_platform_down = True
    number.customer_writes("halo")
    await number.wait(100)
    number.is_platform_down = False
    await number.wait(MINUTE)

    assert path.said() == ["Jawaban untuk: halo"]


async def test_a_session_of_an_earlier_release_gets_few_retries_once(number, path):
    [webhook] = number.session.config["webhooks"]
    webhook["retries"] = {"policy": "constant", "delaySeconds": 5, "attempts": 360}
    webhook["events"] = ["*", "engine.event"]
    number.session.config["webhooks"].append(OTHER_PROGRAM)
    path.waha.calls.clear()
    for _ in range(3):
        await number.wait(30 * MINUTE)
        await number.check()

    ours, theirs = number.session.config["webhooks"]
    assert (ours["retries"]["attempts"], ours["events"]) == (5, [*EVENTS, "engine.event"])
    assert theirs == OTHER_PROGRAM
    assert [call.method for call in path.waha.calls].count("PUT") == 1


@pytest.mark.parametrize("stores_edits", [True, False])
async def test_an_outage_with_a_restart_of_waha_is_repaired_at_once(number, path, stores_edits):
    path.waha.stores_edits = stores_edits
    risol = number.customer_writes("risol 2 kotak")
    await number.wait(4 * MINUTE)
    await path.agent.sweeper.look_after_channels()
    await number.wait(6 * MINUTE)

    number.is_platform_down = True
    path.waha.happens(number.hooks.edited(risol, "risol 20 kotak", at=path.now))
    number.customer_writes("untuk besok")
    await number.wait(MINUTE)
    path.waha.restart()
    await number.wait(10 * MINUTE)
    assert path.waha.sender.waiting == []

    number.is_platform_down = False
    await path.db.execute(
        "DELETE FROM heartbeats; INSERT INTO heartbeats VALUES ('heard', now() - interval '11 min')"
    )
    await DowntimeCheck(path.work.database).hold_numbers_back()
    await number.wait()
    expected = ["risol 2 kotak", *["risol 20 kotak"] * stores_edits, "untuk besok"]
    assert await texts(path) == expected
    assert await path.count("messages", f"reply_to = '{risol}'") == stores_edits

    said = path.said()
    await path.agent.sweeper.look_after_channels()
    await number.wait(5 * MINUTE)
    assert (await texts(path), path.said()) == (expected, said)
    await path.db.execute("DELETE FROM heartbeats")
    await number.assert_clean()


async def test_a_restart_of_waha_alone_has_the_history_read(number, path):
    number.customer_writes("halo")
    path.waha.restart()
    await number.wait(MINUTE)

    assert path.said() == ["Jawaban untuk: halo"]


async def test_an_old_status_that_arrives_late_changes_nothing(number, path):
    number.is_platform_down = True
    path.waha.set_status(number.name, "STARTING")
    await number.wait(2)
    number.is_platform_down = False
    path.waha.set_status(number.name, "WORKING")
    await number.wait()
    assert len(path.waha.sender.waiting) == 1
    await number.wait(MINUTE)

    assert await number.state() == "working"
    assert await path.count("domain_events", "name = 'channel.state_changed'") == 0


async def test_a_number_is_switched_off_and_on_again(number, path):
    await number.switch(on=False)
    assert (number.session.status, await number.state()) == ("STOPPED", "stopped")

    number.customer_writes("masih buka?")
    await number.wait(3 * MINUTE)
    path.waha.calls.clear()
    await number.check()
    assert (path.waha.sender.waiting, path.waha.calls) == ([], [])

    await number.switch(on=True)
    await number.wait(MINUTE)
    assert (number.session.status, await number.state()) == ("WORKING", "working")
    assert path.said() == ["Jawaban untuk: masih buka?"]
    await number.assert_clean()


async def test_a_stop_that_fails_is_shown_and_tried_again(number, path):
    path.waha.fault("/stop", Status(500), Reset())
    await number.switch(on=False)
    await number.check()
    assert (number.session.status, await number.problems()) == ("WORKING", {"session_not_stopped"})

    await number.check()
    assert (number.session.status, await number.problems()) == ("STOPPED", set())


async def test_a_stop_whose_answer_is_lost_does_not_keep_the_number_off(number, path):
    path.waha.fault("/stop", Reset(done=True))
    await number.switch(on=False)
    await number.switch(on=True)
    await number.wait(15)

    assert number.session.status == "WORKING"


async def test_a_suspended_shop_stops_its_session_until_it_is_resumed(number, path):
    await number.shops.suspend(path.shop.id)
    await number.check()
    assert number.session.status == "STOPPED"

    number.customer_writes("halo")
    await number.shops.resume(path.shop.id)
    await number.check()
    await number.wait(MINUTE)
    assert (number.session.status, path.said()) == ("WORKING", ["Jawaban untuk: halo"])


async def test_a_resumed_session_has_time_to_connect(number, path):
    await number.shops.suspend(path.shop.id)
    await number.check()
    await number.wait(60 * MINUTE)
    number.session.after_restart = "STARTING"
    await number.shops.resume(path.shop.id)
    await number.wait()
    await number.check()

    assert path.waha.paths("start", "restart") == ["start"]


async def test_a_session_that_another_program_listens_to_goes_on(number, path):
    number.session.config["webhooks"].append(OTHER_PROGRAM)
    await number.channels.delete(path.shop.id, path.shop.channel)
    await number.check()

    assert (number.session.status, path.waha.unlinked) == ("WORKING", [])


async def test_a_session_on_the_shops_own_server_is_stopped_and_then_unlinked(path):
    number = Number(path, "default", path.shop.hooks)
    await number.channels.update(path.shop.id, path.shop.channel, active=False)
    await number.check()
    assert number.session.status == "STOPPED"

    await number.channels.delete(path.shop.id, path.shop.channel)
    await number.check()
    assert path.waha.unlinked == ["default"]


async def test_a_deleted_number_is_unlinked_and_its_chats_stay(number, path):
    number.customer_writes("halo")
    await number.wait()
    await number.switch(on=False)
    await number.channels.delete(path.shop.id, path.shop.channel)
    await number.check()

    assert path.waha.unlinked == [number.name]
    assert await number.channels.list(path.shop.id) == ()
    assert await path.conversation(CUSTOMER)
    await number.assert_clean()


async def test_a_shop_that_is_deleted_while_waha_is_away_is_unlinked_later(
    number, path, monkeypatch
):
    for name, value in {"WAHA_SERVER_URL": path.waha.url, "WAHA_API_KEY": API_KEY}.items():
        monkeypatch.setenv(name, value)
    await number.shops.suspend(path.shop.id)
    await number.check()
    path.waha.fault(number.name, Reset(), Reset(), Reset(), Reset())

    async with owner_connection(path.db.owner_url) as owner:
        shop = await get_shop(owner, str(path.shop.id))
        await delete_shop(owner, shop, None, settle=timedelta(0))
        assert not await unlink_phones(owner, shop)
    await unlink_deleted_shops(path.work.database, path.settings)
    assert (path.waha.unlinked, await number.problems()) == ([], {"session_not_unlinked"})

    for _ in range(3):
        await unlink_deleted_shops(path.work.database, path.settings)
    assert (path.waha.unlinked, await number.problems()) == ([number.name], set())
    assert number.name in path.waha.unknown_sessions


async def test_deleting_a_shop_unlinks_its_own_server_and_names_what_is_left(
    path, monkeypatch, capsys, tmp_path
):
    env = {"DATABASE_MIGRATION_URL": path.db.owner_url, "XDG_DATA_HOME": str(tmp_path)}
    env |= {"MASTER_KEY": rows.MASTER_KEY.get_secret_value(), "OUTBOUND_ALLOW_HOSTS": "127.0.0.1"}
    for name, value in env.items():
        monkeypatch.setenv(name, value)
    monkeypatch.setitem(delete_shop.__kwdefaults__, "settle", timedelta(0))
    await rows.a_channel(path.db, path.shop.id, name="Away", base_url=path.waha.url, session="away")
    path.waha.fault("away", Reset())
    await Number(path, "default", path.shop.hooks).shops.suspend(path.shop.id)

    slug = await path.db.fetchval("SELECT slug FROM tenants")
    await asyncio.to_thread(shops.delete, slug, confirm=slug)

    assert path.waha.unlinked == ["default"]
    assert "has not unlinked: Away." in capsys.readouterr().out
    assert await path.db.fetchval("SELECT count(*) FROM tenants") == 0


@pytest.mark.parametrize(
    ("event", "lockout", "advice"),
    [
        ({"event": "events.TemporaryBan", "data": {"Expire": 86400e9}}, "banned", "by itself"),
        ({"event": "events.ClientOutdated", "data": {}}, "outdated", "newest WAHA"),
    ],
)
async def test_a_ban_and_an_outdated_engine_get_their_own_advice(
    number, path, event, lockout, advice
):
    number.session.connected = False
    number.session.after_restart = "STARTING"
    path.waha.happens(number.hooks.event("engine.event", event, at=path.now))
    for _ in range(12):
        await number.check()

    health = await read_health(path.work.database, None)
    [action] = [
        each.wording("en").action
        for each in health.by_shop()[path.shop.id]
        if "number" in each.kind
    ]
    assert "Do not unlink" in action
    assert advice in action
    assert await path.db.fetchval("SELECT lockout FROM channels") == lockout
    assert bool(path.waha.paths("restart")) == (lockout == "outdated")

    number.session.connected = True
    path.waha.set_status(number.name, "WORKING")
    await number.check()
    assert await path.db.fetchval("SELECT lockout FROM channels") is None


async def test_a_ban_ends_at_its_time_also_if_the_session_stays_down(number, path):
    number.session.after_restart = number.session.status = "FAILED"
    ban = {"event": "events.TemporaryBan", "data": {"Expire": 3600e9}}
    path.waha.happens(number.hooks.event("engine.event", ban, at=path.now))
    await number.wait()
    assert await path.db.fetchval("SELECT lockout FROM channels") == "banned"

    await number.wait(60 * MINUTE)
    await number.check()
    assert await path.db.fetchval("SELECT lockout FROM channels") is None
    assert path.waha.paths("restart")
