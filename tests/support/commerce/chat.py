"""A shop with a channel and a scripted agent, whose worker a test runs step by step."""

import asyncio
import hashlib
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path
from typing import Any
from uuid import UUID

import pytest_asyncio

from commerce_agent.application.ports.channels import (
    ChannelServer,
    FileGone,
    FileReference,
    SessionState,
)
from commerce_agent.application.services.conversations.ai_modes import AiModeService
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.bootstrap import Container, assemble
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.cache.memory import MemoryCache
from shared.config.settings import (
    ConversationSettings,
    HttpSettings,
    PlatformSettings,
    SecuritySettings,
)
from shared.kernel.errors import DomainError
from shared.kernel.ids import ChannelId, ConversationId, TenantId, new_id
from shared.kernel.tasks import Claim, ClaimLost, Queue
from shared.messaging.platform import QueueRuntime, open_queue_runtime
from shared.messaging.port import Postpone
from shared.security.crypto import KeyRing
from tests.support import rows
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.fakes.memory_provider import MemoryGateways
from tests.support.fakes.scripted_agent import ScriptedAgent
from tests.support.fakes.waha_webhooks import CUSTOMER, Webhook, Webhooks, file
from tests.support.servers.postgres import TestDatabase


@dataclass
class FakeServer:
    """What a channel's server would say."""

    lids: dict[str, str] = field(default_factory=dict)
    asked: list[str] = field(default_factory=list)
    error: DomainError | None = None
    status: str = "working"

    async def state(self) -> SessionState:
        return SessionState(status=self.status)

    async def address_of_lid(self, lid: str) -> str | None:
        self.asked.append(lid)
        if self.error is not None:
            raise self.error
        return self.lids.get(lid)

    async def chats_since(self, since: datetime) -> list[str]:
        return []

    async def messages_since(self, chat: str, since: datetime) -> list[dict[str, Any]]:
        return []


@dataclass
class FakeServers:
    """Every channel has the same server."""

    server: FakeServer = field(default_factory=FakeServer)

    @asynccontextmanager
    async def open(self, tenant: Tenant, channel: Channel) -> AsyncIterator[ChannelServer | None]:
        yield self.server


class NoFiles:
    """A server that has forgotten every file."""

    async def fetch(self, tenant: Tenant, channel: Channel, wanted: FileReference) -> bytes:
        raise FileGone


@dataclass
class ChatEnv:
    """One worker's view of a platform with one shop (``tenant``, ``channel``)."""

    db: TestDatabase
    work: QueueRuntime
    container: Container
    agent: ScriptedAgent
    server: FakeServer
    cache: MemoryCache
    tenant: TenantId
    channel: ChannelId
    hooks: Webhooks = field(default_factory=partial(Webhooks, push_name=None))

    @property
    def people(self) -> ConversationService:
        return self.container.conversations

    @property
    def modes(self) -> AiModeService:
        return AiModeService(self.people.uow, self.people.announcements)

    async def set_mode(self, mode: str, *, allows_demo_model: bool = True, **more: bool) -> None:
        await self.modes.set_number_mode(
            self.tenant,
            self.channel,
            AiMode(mode),
            allows_demo_model=allows_demo_model,
            actor="rina",
            **more,
        )

    async def deliver(
        self,
        *webhooks: Webhook,
        tenant: TenantId | None = None,
        channel: ChannelId | None = None,
        headers: str = "{}",
    ) -> list[UUID]:
        """Put deliveries into the inbox, as the gateway does."""
        ids: list[UUID] = []
        for webhook in webhooks:
            row = await self.db.fetchval(
                "INSERT INTO inbox_events (id, tenant_id, source, endpoint_id, body, body_sha256,"
                " headers) VALUES ($1, $2, 'waha', $3, $4, $5, $6)"
                " ON CONFLICT DO NOTHING RETURNING id",
                new_id(),
                tenant or self.tenant,
                channel or self.channel,
                webhook.body,
                hashlib.sha256(webhook.body).digest(),
                headers,
            )
            if isinstance(row, UUID):
                ids.append(row)
                await self.enqueue("inbox.waha", str(row), tenant=tenant)
        return ids

    async def enqueue(
        self,
        kind: str,
        key: str,
        *,
        tenant: TenantId | None = None,
    ) -> None:
        await self.db.execute(
            "SELECT enqueue_task($1, $2, 'crm_tasks', $3, $4, '{}', NULL, NULL, 0, NULL, 0)",
            new_id(),
            tenant or self.tenant,
            kind,
            key,
        )

    async def claim(self, kind: str) -> Claim:
        """Lease the row of this kind that is due first; others are left where they were."""
        aside: list[Claim] = []
        try:
            while claims := await self.work.queue.claim(Queue.CRM_TASKS, 1, wait=timedelta(0)):
                if claims[0].kind == kind:
                    return claims[0]
                aside += claims
        finally:
            for claim in aside:
                await self.work.queue.release(claim)
        raise AssertionError(f"no {kind} is due")

    async def do(self, claim: Claim) -> str:
        """Handle a claim and end it as the consume loop would."""
        try:
            await self.container.routes[claim.kind].handle(claim)
        except ClaimLost:
            return "lost"
        except Postpone as postponed:
            await self.work.queue.release(claim, delay=postponed.delay)
            return "postponed"
        return "done"

    async def drain(self) -> list[str]:
        """Do all that is due until nothing is; what each was and how it ended."""
        done: list[str] = []
        while claims := await self.work.queue.claim(Queue.CRM_TASKS, 5, wait=timedelta(0)):
            done += [f"{claim.kind} {await self.do(claim)}" for claim in claims]
        return done

    async def hears(self, *texts: str, chat: str = CUSTOMER) -> list[Webhook]:
        """A customer writes and it is stored; the turn is not run."""
        webhooks = [self.hooks.message(text, chat=chat) for text in texts]
        await self.deliver(*webhooks)
        for _ in webhooks:
            assert await self.do(await self.claim("inbox.waha")) == "done"
        return webhooks

    async def gets_photo(self, caption: str = "") -> None:
        """A customer sends a photo, which is downloaded and compared; the turn is not run."""
        await self.deliver(self.hooks.message(caption, media=file()))
        for kind in ("inbox.waha", "message.file", "message.match"):
            if await self.count("queue_messages", f"kind = '{kind}'"):
                assert await self.do(await self.claim(kind)) == "done"

    async def conversation(self, chat: str = CUSTOMER) -> Any:
        found = await self.db.fetch("SELECT * FROM conversations WHERE address = $1", chat)
        assert len(found) == 1
        return found[0]

    async def conversation_id(self, chat: str = CUSTOMER) -> ConversationId:
        return ConversationId((await self.conversation(chat))["id"])

    async def bubbles(self, *kinds: str) -> list[str]:
        """The text of what was committed to be sent and not withdrawn, in order."""
        found = await self.db.fetch(
            "SELECT body FROM sends WHERE state <> 'cancelled'"
            " AND (cardinality($1::text[]) = 0 OR kind = ANY($1)) ORDER BY conversation_id, seq",
            list(kinds),
        )
        return [row["body"] for row in found]

    async def all_sent(self) -> None:
        """What the messenger does with everything in line."""
        await self.db.execute(
            "UPDATE sends SET state = 'sent', claim_no = 1, ended_at = platform_now()"
            " WHERE state = 'pending'"
        )
        await self.db.execute("DELETE FROM queue_messages WHERE queue = 'wa_messages'")

    async def claim_send(self, send_id: object) -> str:
        """What the messenger's claim says of a bubble."""
        found = await self.db.fetch("SELECT outcome FROM claim_send($1)", send_id)
        return str(found[0]["outcome"])

    async def answered(self) -> dict[str, str | None]:
        """How each customer's message came to rest, by its text."""
        found = await self.db.fetch(
            "SELECT body, answered_how FROM messages WHERE direction = 'in' AND kind = 'message'"
        )
        return {row["body"]: row["answered_how"] for row in found}

    async def count(self, table: str, where: str = "true") -> int:
        number = await self.db.fetchval(f"SELECT count(*) FROM {table} WHERE {where}")
        assert isinstance(number, int)
        return number

    def thinking(self, claim: Claim) -> asyncio.Task[str]:
        """Begin to handle a claim beside the test."""
        return asyncio.create_task(self.do(claim))


def chat_settings(**changes: Any) -> ConversationSettings:
    """Bubbles are not waited for unless a test says so."""
    defaults = {"message_buffer_initial_delay": 0, "message_buffer_max_delay": 0}
    return ConversationSettings(**(defaults | changes))


@asynccontextmanager
async def open_chat_env(
    db: TestDatabase,
    *,
    waha: FakeWaha | None = None,
    media_dir: Path | None = None,
    **chat: Any,
) -> AsyncIterator[ChatEnv]:
    """A shop in this database; ``chat`` changes the conversation settings. With ``waha`` the
    channel's server is asked over HTTP."""
    settings = PlatformSettings(
        database=db.settings,
        security=SecuritySettings(
            master_key=rows.MASTER_KEY, outbound_allow_hosts=(waha.host,) if waha else ()
        ),
        conversation=chat_settings(**chat),
        http=HttpSettings(media_dir=media_dir),
    )
    tenant = await rows.a_tenant(db)
    channel = await rows.a_channel(db, tenant, base_url=waha.url if waha else None)
    async with open_queue_runtime(settings) as work:
        cache = MemoryCache()
        agent = ScriptedAgent()
        servers = FakeServers()
        yield ChatEnv(
            db=db,
            work=work,
            container=worker(settings, work, cache, agent, None if waha else servers),
            agent=agent,
            server=servers.server,
            cache=cache,
            tenant=tenant,
            channel=channel,
        )


def worker(
    settings: PlatformSettings,
    work: QueueRuntime,
    cache: MemoryCache,
    agent: ScriptedAgent,
    servers: FakeServers | None,
) -> Container:
    """One worker process's objects over the same database and cache."""
    conversations = ConversationService(
        partial(SqlUnitOfWork, work.database), CacheChangeNotifier(cache)
    )
    keys = KeyRing(rows.MASTER_KEY)
    gateways = MemoryGateways({})
    files = NoFiles() if servers else None
    return assemble(
        settings, work, keys, cache, conversations, agent, gateways, servers, files=files
    )


@pytest_asyncio.fixture(loop_scope="session")
async def chat_env(test_database: TestDatabase) -> AsyncIterator[ChatEnv]:
    async with open_chat_env(test_database) as opened:
        yield opened


@dataclass
class WahaChatEnv:
    """A shop whose channel is a WAHA server over HTTP, with a folder for files."""

    chat_env: ChatEnv
    waha: FakeWaha
    folder: Path

    async def kept(self) -> Any:
        """What the message says of its file."""
        content = await self.chat_env.db.fetchval("SELECT content FROM messages")
        return json.loads(str(content)).get("file")

    def files(self) -> list[Path]:
        return [path for path in self.folder.rglob("*") if path.is_file()]


@pytest_asyncio.fixture(loop_scope="session")
async def waha_env(test_database: TestDatabase, tmp_path: Path) -> AsyncIterator[WahaChatEnv]:
    async with (
        FakeWaha(api_key=rows.WAHA_API_KEY) as waha,
        open_chat_env(test_database, waha=waha, media_dir=tmp_path) as chat_env,
    ):
        yield WahaChatEnv(chat_env, waha, tmp_path)
