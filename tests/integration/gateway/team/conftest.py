"""A gateway, a commerce agent and a messenger in this process, with a local SMTP server."""

import asyncio
from contextlib import AsyncExitStack
from dataclasses import dataclass, field
from datetime import timedelta
from email import message_from_bytes, policy
from typing import Any
from unittest.mock import patch

import pytest_asyncio
from aiosmtpd.smtp import SMTP

from commerce_agent import bootstrap
from gateway.infrastructure.health_monitor import HealthMonitor
from messenger.bootstrap import make_routes
from shared.cache.memory import MemoryCache
from shared.config.settings import EmailSettings
from shared.kernel.errors import DomainError
from shared.kernel.tasks import Queue
from shared.messaging.platform import open_queue_runtime
from shared.security.outbound import safe_transport
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.fakes.receiver import Receiver
from tests.support.fakes.scripted_agent import ScriptedAgent
from tests.support.gateway.app import running, settings_for

KINDS = ("alert.", "email.", "inbox.")
_EVENTS_BEHIND = """
    SELECT EXISTS (SELECT FROM alert_senders s JOIN domain_events e USING (tenant_id)
                   WHERE (e.tx, e.id) > (s.seen_tx, s.seen_id))
"""


@dataclass
class Mailbox:
    messages: list = field(default_factory=list)
    refusals: list = field(default_factory=list)

    async def handle_DATA(self, server, session, envelope):
        if self.refusals:
            return self.refusals.pop(0)
        self.messages.append(message_from_bytes(envelope.content, policy=policy.default))
        return "250 OK"


@dataclass
class Platform:
    db: Any
    http: Any
    agent: bootstrap.Container
    routes: dict
    mailbox: Mailbox
    push: Receiver
    waha: FakeWaha
    health: HealthMonitor
    seconds_ahead: float = 0

    async def pass_time(self, **duration):
        self.seconds_ahead += timedelta(**duration).total_seconds()
        await self.db.jump(self.seconds_ahead)

    async def check_health(self):
        """Run the gateway's check, and again when a new problem has lasted long enough to alert."""
        await self.health.check()
        await self.pass_time(minutes=2)
        await self.health.check()

    async def work(self):
        """Run the inbox, alert and e-mail tasks. Return the errors; their tasks wait an hour."""
        errors = []
        queue = self.agent.work.queue
        while True:
            await self.agent.sweeper.dispatch_alerts()
            claims = [
                claim
                for name in (Queue.CRM_TASKS, Queue.WA_MESSAGES)
                for claim in await queue.claim(name, 50, wait=timedelta(0))
            ]
            for claim in claims:
                try:
                    if claim.kind.startswith(KINDS):
                        await self.routes[claim.kind].handle(claim)
                        continue
                except DomainError as error:
                    errors.append(error.code)
                await queue.release(claim, delay=timedelta(hours=1))
            if not claims:
                if not await self.db.fetchval(_EVENTS_BEHIND):
                    return errors
                await asyncio.sleep(0.05)

    async def retry(self):
        await self.db.execute("UPDATE queue_messages SET available_at = now()")
        return await self.work()


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def platform(gateway_db):
    async with AsyncExitStack() as stack:
        enter = stack.enter_async_context
        mailbox = Mailbox()
        smtp = await asyncio.get_running_loop().create_server(
            lambda: SMTP(mailbox, hostname="localhost"), "127.0.0.1", 0
        )
        stack.callback(smtp.close)
        push = await enter(Receiver())
        waha = await enter(FakeWaha())
        base = settings_for(gateway_db)
        allowed = {"outbound_allow_hosts": (f"127.0.0.1:{push.port}", waha.host)}
        email = EmailSettings(
            smtp_host="127.0.0.1",
            smtp_port=smtp.sockets[0].getsockname()[1],
            smtp_from="Toko <halo@example.com>",
        )
        settings = base.model_copy(
            update={"security": base.security.model_copy(update=allowed), "email": email}
        )
        work = await enter(open_queue_runtime(settings))
        agent = await enter(bootstrap.build(settings, work, ScriptedAgent()))
        transport = await enter(safe_transport(settings.outbound_hosts))
        routes = {**agent.routes, **make_routes(settings, work.database, MemoryCache(), transport)}
        monitors = []

        def keep(*arguments):
            monitors.append(HealthMonitor(*arguments))
            return monitors[-1]

        with patch("gateway.bootstrap.HealthMonitor", keep):
            http = await enter(running(settings))
        yield Platform(gateway_db, http, agent, routes, mailbox, push, waha, *monitors)
