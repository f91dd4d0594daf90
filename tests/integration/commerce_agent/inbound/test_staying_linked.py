"""A number with a mode goes online once a night, and never stays online."""

import asyncio
from dataclasses import replace
from datetime import time, timedelta
from zoneinfo import ZoneInfo

import pytest
import pytest_asyncio

from commerce_agent.application.services.channels import presence
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.health.checks import read_health
from shared.kernel.clock import utc_now
from tests.support.commerce.chat import open_chat_env
from tests.support.fakes.fake_waha import Delay, FakeWaha, Hang, Status

ONCE = ["online", "offline"]


class Number:
    def __init__(self, env, waha):
        self.env = env
        self.waha = waha
        self.session = waha.sessions["default"]
        today = utc_now().astimezone(ZoneInfo("Asia/Jakarta"))
        self._midnight = today.replace(hour=0, minute=0, second=0) + timedelta(days=1)

    async def check(self, hour):
        """Check the session so many hours after the first midnight. Return the presences sent."""
        before = len(self.waha.calls)
        await self.env.db.freeze(self._midnight + timedelta(hours=hour))
        await self.env.container.sweeper.check_sessions()
        await self.env.drain()
        return [
            call.json["presence"] for call in self.waha.calls[before:] if "presence" in call.json
        ]

    async def problems(self):
        health = await read_health(self.env.work.database, None)
        return [each.kind for each in health.of_shop((), self.env.tenant) if "phone" in each.kind]


@pytest_asyncio.fixture(loop_scope="session")
async def number(test_database, monkeypatch):
    monkeypatch.setattr(presence, "_ONLINE_SECONDS", 0)
    monkeypatch.setattr(presence, "_CALL_TIMEOUT_SECONDS", 1)
    async with FakeWaha(engine="GOWS") as waha, open_chat_env(test_database, waha=waha) as env:
        await env.db.execute("UPDATE channels SET state = 'working', ai_mode = 'assist'")
        await set_quiet_hours(env, 21, 8)
        yield Number(env, waha)


async def set_quiet_hours(env, begins, ends):
    async with SqlUnitOfWork(env.work.database, env.tenant) as uow:
        tenant = await uow.tenants.get(env.tenant)
        hours = replace(tenant.selling.quiet_hours, begins=time(begins), ends=time(ends))
        tenant.selling = replace(tenant.selling, quiet_hours=hours)
        await uow.commit()


async def test_it_goes_online_once_each_night(number):
    await set_quiet_hours(number.env, 0, 0)
    hours = (12, 21.5, 22, 27.5, 27.9, 33, 45.5, 51.5)
    sent = {hour: await number.check(hour) for hour in hours}
    assert {hour: calls for hour, calls in sent.items() if calls} == dict.fromkeys(
        [27.5, 51.5], ONCE
    )


async def test_it_waits_for_its_shops_offset(number, monkeypatch):
    monkeypatch.setattr(presence, "shop_offset", lambda tenant, span: span / 2)
    assert [await number.check(hour) for hour in (21.2, 21.3)] == [[], ONCE]


async def test_a_number_without_a_mode_is_left_alone(number):
    await number.env.db.execute("UPDATE channels SET ai_mode = NULL")
    assert await number.check(22) == []


async def test_a_server_that_is_off_at_night_goes_online_by_day(number):
    assert [await number.check(hour) for hour in (12, 60, 85, 86)] == [[], [], ONCE, []]


@pytest.mark.parametrize("is_active", [pytest.param(True, marks=pytest.mark.quick), False])
async def test_after_a_crash_the_next_check_goes_offline(number, monkeypatch, is_active):
    async def die_online(self):
        await self.server.set_presence(is_online=True)
        raise asyncio.CancelledError

    with monkeypatch.context() as patch:
        patch.setattr(presence.SessionPresence, "show", die_online)
        with pytest.raises(asyncio.CancelledError):
            await number.check(22)
    assert number.session.presence == "online"
    await number.env.db.execute("DELETE FROM queue_messages")
    await number.env.db.execute("UPDATE channels SET active = $1", is_active)

    assert await number.check(22.02) == ["offline"], "her phone stays silent"
    assert await number.check(22.04) == []


async def test_an_unanswered_online_is_ended_twice_and_tried_again(number):
    number.waha.fault("/presence", Hang(done=True))
    assert [await number.check(hour) for hour in (22, 22.1, 22.2, 23, 24)] == [
        ONCE,
        ["offline"],
        [],
        ONCE,
        [],
    ]


async def test_going_offline_is_retried_through_an_outage_and_reported(number):
    number.waha.fault("/presence", Delay(0), Hang(), Status(503))
    await number.check(22)
    assert await number.problems() == []
    await number.check(22.2)
    assert await number.problems() == ["phone_silenced"]
    number.session.connected = False
    await number.check(23)

    number.session.connected = True
    assert await number.check(36) == ["offline"]
    assert (number.session.presence, await number.problems()) == ("offline", [])
    assert await number.env.count("dead_letters") == 0


async def test_failing_to_go_online_for_days_is_reported(number):
    for hour, expected in ((22, []), (95, ["phone_link_expiring"])):
        number.waha.fault("/presence", Status(500))
        await number.check(hour)
        await number.check(hour + 0.1)
        assert await number.problems() == expected
    assert (await number.check(108), await number.problems()) == (ONCE, [])
