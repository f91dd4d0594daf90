"""A gateway in this process, and the shops, keys and members that call it."""

import asyncio
import base64
import hashlib
import hmac
import os
import secrets
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from functools import cache
from typing import Any
from unittest.mock import patch
from uuid import UUID, uuid4

import httpx2
from asgi_lifespan import LifespanManager
from pydantic import SecretStr

from commerce_agent.domain.value_objects.tenants.role import MemberPreset
from gateway.main import create_api, create_app, serve
from shared.config.settings import HttpSettings, PlatformSettings, SecuritySettings
from shared.kernel.ids import ChannelId, TenantId, new_id
from shared.kernel.json_codec import encode_json
from shared.security import api_keys
from shared.security.crypto import KeyRing, read_secret_key
from shared.security.signatures import hmac_sha512
from tests.support.images import qr_file
from tests.support.rows import FREE_DELIVERY
from tests.support.servers.ports import is_listening
from tests.support.servers.postgres import TestDatabase
from tests.support.waiting import TIMEOUT_SECONDS, until

MASTER_KEY = SecretStr(base64.b64encode(os.urandom(32)).decode())

PEPPER = SecretStr(base64.b64encode(os.urandom(32)).decode())

KEYS = KeyRing(MASTER_KEY)

NO_PASSWORD = "$argon2id$v=19$m=8,t=1,p=1$c2FsdHNhbHQ$aGFzaGhhc2g"


def settings_for(database: TestDatabase, **http: object) -> PlatformSettings:
    return PlatformSettings(
        database=database.settings,
        security=SecuritySettings(master_key=MASTER_KEY, api_key_pepper=PEPPER),
        http=HttpSettings(**({"simulator_enabled": True} | http)),
    )


@dataclass(frozen=True)
class Shop:
    """A tenant with one channel, as the tests' own SQL makes it."""

    id: TenantId
    slug: str
    channel_id: ChannelId
    secret: str
    wrapped_key: bytes = field(repr=False)

    @property
    def webhook(self) -> str:
        return f"/v1/crm/webhook/whatsapp/{self.id}"

    def signed(self, body: bytes) -> dict[str, str]:
        return {"x-webhook-hmac": hmac_sha512(self.secret, body)}


async def a_shop(
    database: TestDatabase,
    slug: str | None = None,
    *,
    kind: str = "simulator",
    secret: str = "rahasia",
    previous: str | None = None,
) -> Shop:
    slug = slug or f"toko-{uuid4().hex[:10]}"
    tenant_id = TenantId(new_id())
    channel_id = ChannelId(new_id())
    wrapped = KEYS.new_wrapped_key(tenant_id)
    await database.execute(
        "INSERT INTO tenants (id, slug, name, wrapped_key, selling) VALUES ($1, $2, $3, $4, $5)",
        tenant_id,
        slug,
        f"Toko {slug}",
        wrapped,
        FREE_DELIVERY,
    )
    shop = Shop(tenant_id, slug, channel_id, secret, wrapped)
    await a_channel(database, shop, kind=kind, secret=secret, previous=previous)
    return shop


async def a_channel(
    database: TestDatabase,
    shop: Shop,
    *,
    channel_id: ChannelId | None = None,
    kind: str = "simulator",
    secret: str = "rahasia",
    previous: str | None = None,
) -> ChannelId:
    cipher = KEYS.tenant(shop.id, shop.wrapped_key)
    row = channel_id or shop.channel_id
    await database.execute(
        "INSERT INTO channels (tenant_id, id, kind, name, session, base_url, state,"
        " webhook_secret_ciphertext, previous_webhook_secret_ciphertext)"
        " VALUES ($1, $2, $3, $4, 'default', 'http://127.0.0.1:9', 'working', $5, $6)",
        shop.id,
        row,
        kind,
        f"nomor {row}",
        cipher.encrypt(secret, table="channels", column="webhook_secret_ciphertext", row=row),
        cipher.encrypt(
            previous, table="channels", column="previous_webhook_secret_ciphertext", row=row
        )
        if previous
        else None,
    )
    return row


_api = cache(create_api)


def _reuse_api(lifespan):
    """Replace `create_api`, whose routes are slow to build. All state comes from the lifespan."""
    _api().router.lifespan_context = lifespan
    return _api()


@asynccontextmanager
async def running(
    settings: PlatformSettings,
    *,
    client: tuple[str, int] = ("127.0.0.1", 5000),
    new_routes: bool = False,
    watches_workers: bool = False,
) -> AsyncIterator[httpx2.AsyncClient]:
    """The application with its lifespan, asked in process from ``client``'s address.

    A test that has added routes passes ``new_routes``, because they are otherwise built once.
    """
    with patch("gateway.main.create_api", create_api if new_routes else _reuse_api):
        app = create_app(settings, watches_workers=watches_workers)
    async with LifespanManager(app) as manager:
        transport = httpx2.ASGITransport(app=manager.app, client=client)
        async with httpx2.AsyncClient(
            transport=transport, base_url="http://localhost:8000"
        ) as http:
            yield http


async def a_key(database: TestDatabase, shop: Shop | None, *scopes: str) -> dict[str, str]:
    """The headers of a new API key; without a shop it is an operator's."""
    minted = api_keys.mint(PEPPER)
    await database.execute(
        "INSERT INTO api_keys (id, tenant_id, name, prefix, digest, scopes)"
        " VALUES ($1, $2, 'Test Kit', $3, $4, $5)",
        new_id(),
        shop.id if shop else None,
        minted.prefix,
        minted.digest,
        list(scopes or (("*",) if shop else ("platform",))),
    )
    return {"authorization": f"Bearer {minted.plaintext}"}


def an_event(text: str = "halo", **payload: object) -> bytes:
    return encode_json(
        {
            "id": "evt_01",
            "event": "message",
            "session": "default",
            "payload": {"id": "false_62811@c.us_3EB0AA", "from": "62811@c.us", "body": text}
            | payload,
        }
    )


def is_problem(answer: httpx2.Response, status: int, code: str) -> dict[str, Any]:
    """Make sure of a refusal's whole form; returns it."""
    assert answer.status_code == status, answer.text
    assert answer.headers["content-type"] == "application/problem+json"
    body: dict[str, Any] = answer.json()
    assert (body["status"], body["code"]) == (status, code)
    assert body["type"] == "about:blank"
    assert body["title"]
    assert body["detail"]
    assert body["request_id"] == answer.headers["x-request-id"]
    return body


async def a_member(
    database: TestDatabase,
    shop: Shop,
    role: str = "agent",
    *,
    name: str = "Ani",
    team: str = "",
    sees: str = "all",
    preset: str | None = None,
) -> tuple[UUID, dict[str, str]]:
    """Somebody who works in the shop and has signed in: their id, and the headers of a request.
    That they were seen is noted by nobody, so that what a request changes can be compared. The
    session counts as confirmed, because the member has no password to confirm it with."""
    member = new_id()
    email = f"{member}@example.com"
    await database.execute(
        "INSERT INTO users (id, email, password_hash) VALUES ($1, $2, $3)",
        member,
        email,
        NO_PASSWORD,
    )
    await database.execute(
        "INSERT INTO memberships (tenant_id, id, name, email, role, team, sees, preset, rights)"
        " VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)",
        *(shop.id, member, name, email, role, team, sees, preset),
        list(MemberPreset(preset).default_rights) if preset else [],
    )
    token = secrets.token_urlsafe(32)
    key = read_secret_key(PEPPER, "API_KEY_PEPPER")
    await database.execute(
        "INSERT INTO login_sessions (digest, user_id, tenant_id, ends_at, seen_at, confirmed_until)"
        " VALUES ($1, $2, $3, now() + interval '1 day', now() + interval '1 hour', 'infinity')",
        hmac.new(key, f"session {token}".encode(), hashlib.sha256).digest(),
        member,
        shop.id,
    )
    return member, {"authorization": f"Bearer {token}"}


@asynccontextmanager
async def serving(settings: PlatformSettings) -> AsyncIterator[tuple[httpx2.AsyncClient, Any]]:
    """The server in this loop; yields a client and the event that stops it."""
    stop = asyncio.Event()
    task = asyncio.create_task(serve(settings, stop))
    url = f"http://127.0.0.1:{settings.http.http_port}"
    try:
        async with httpx2.AsyncClient(
            base_url=url, trust_env=False, timeout=TIMEOUT_SECONDS
        ) as http:
            await until(lambda: task.done() or is_listening(settings.http.http_port))
            if not task.done():
                await http.get("/health")
            yield http, stop
    finally:
        stop.set()
        await task


async def a_customer(database: TestDatabase, shop: Shop, name: str, phone: str) -> str:
    row = await database.fetchval(
        "INSERT INTO customers (tenant_id, id, name, phone)"
        " VALUES ($1, gen_random_uuid(), $2, $3) RETURNING id::text",
        shop.id,
        name,
        phone,
    )
    return str(row)


async def a_conversation(database: TestDatabase, shop: Shop) -> str:
    customer = await a_customer(database, shop, "Citra", "+6281298765432")
    row = await database.fetchval(
        "INSERT INTO conversations (tenant_id, id, channel_id, customer_id, address)"
        " VALUES ($1, gen_random_uuid(), $2, $3, '6281298765432@c.us') RETURNING id::text",
        shop.id,
        shop.channel_id,
        customer,
    )
    return str(row)


JPEG = qr_file("RGB JPEG")
