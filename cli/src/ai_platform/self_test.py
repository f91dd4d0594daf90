"""One simulated chat through the running gateway, queues, commerce agent and messenger.

It has a shop of its own, without members, which is deleted afterwards.
"""

import asyncio
from contextlib import suppress
from datetime import timedelta
from functools import partial
from typing import Final

import asyncpg
import httpx2

from ai_platform.errors import CommandFailed
from ai_platform.shop_data.deletion import delete_shop
from ai_platform.shop_data.schema import get_shop, owner_connection
from ai_platform.targets import Target
from commerce_agent.application.services.channels.channel_service import ChannelService
from commerce_agent.application.services.tenants import TenantService
from commerce_agent.infrastructure.persistence.tenants.repository import SqlTenantRegistry
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from gateway.application.ports.simulated_phone import ReplyState, SimulatedShop
from gateway.application.public_urls import WAHA_WEBHOOK_PREFIX
from gateway.application.services.whatsapp.simulator_payloads import MessageContent, message_event
from gateway.infrastructure.persistence.simulated_phones import SqlSimulatedPhones
from shared.channels.capabilities import ChannelKind
from shared.kernel.clock import utc_now
from shared.kernel.demo import SELF_TEST_SHOP
from shared.persistence.database import Database
from shared.security.crypto import KeyRing
from shared.security.signatures import hmac_sha512

_ADDRESS: Final = "99981200000000@c.us"
"""No country has the code 999."""
_NAME: Final = "Self-test"
_MESSAGE_ID: Final = "3EB0000000000000000001"
_GREETING: Final = "Halo"
"""Causes no search, which could call a paid embedding model."""
_POLL_SECONDS: Final = 0.25
_SETTLE: Final = timedelta(seconds=2)
"""For tasks that are running. Nobody else knows the shop's webhook."""
_LOCK: Final = 0x73656C6674657374
_SUSPEND: Final = """
    UPDATE tenants t SET status = 'suspended', version = version + 1
    WHERE slug = $1 AND NOT EXISTS (SELECT FROM memberships WHERE tenant_id = t.id) RETURNING id
    """


async def play_chat(target: Target, gateway_url: str, timeout: timedelta) -> None:
    """Write to a temporary shop, and wait until the AI's reply has been sent.

    Raises:
        CommandFailed: the chat was not answered. The message names the step that failed.
    """
    if target.migration_url is None:
        raise CommandFailed("Set DATABASE_MIGRATION_URL: only that role can delete the test's shop")
    async with owner_connection(target.migration_url) as owner, target.open() as database:
        await owner.execute("SELECT pg_advisory_lock($1)", _LOCK)
        await _delete_test_shop(owner)  # of a run that was killed
        try:
            secret = await _create_test_shop(database, target.key_ring())
            await _chat(SqlSimulatedPhones(database), gateway_url, secret, timeout)
        finally:
            await _delete_test_shop(owner)


async def _create_test_shop(database: Database, keys: KeyRing) -> str:
    """Create the shop with a simulated number, and return the secret of its webhook."""
    uow = partial(SqlUnitOfWork, database)
    tenants = TenantService(uow, SqlTenantRegistry(database), keys, utc_now)
    tenant = await tenants.create(slug=SELF_TEST_SHOP, name=_NAME, llm_config_name="offline")
    _, secret = await ChannelService(uow, keys, utc_now).create(
        tenant.id, kind=ChannelKind.SIMULATOR, name="Simulator", session="simulator", is_test=True
    )
    return secret


async def _delete_test_shop(owner: asyncpg.Connection) -> None:
    if await owner.fetchval(_SUSPEND, SELF_TEST_SHOP):
        await delete_shop(owner, await get_shop(owner, SELF_TEST_SHOP), None, settle=_SETTLE)


async def _chat(
    phones: SqlSimulatedPhones, gateway_url: str, secret: str, timeout: timedelta
) -> None:
    shop = await phones.find_shop(SELF_TEST_SHOP)
    if shop is None or not shop.offline:
        raise CommandFailed("The model called offline was changed or switched off. Put it back")
    await phones.add_customer(shop, _ADDRESS, _NAME)
    await phones.put(shop, _ADDRESS, _MESSAGE_ID, _GREETING, {"type": "text"})
    await _post_webhook(shop, gateway_url, secret)

    reply = ReplyState(state="waiting")
    with suppress(TimeoutError):
        async with asyncio.timeout(timeout.total_seconds()):
            while not reply.complete:
                await asyncio.sleep(_POLL_SECONDS)
                reply = await phones.answer(shop, _ADDRESS, _MESSAGE_ID) or reply
    if failure := _find_failure(reply):
        raise CommandFailed(f"The simulated chat was not answered: {failure}")


async def _post_webhook(shop: SimulatedShop, gateway_url: str, secret: str) -> None:
    event = message_event(
        MessageContent(body=_GREETING),
        shop=shop,
        address=_ADDRESS,
        name=_NAME,
        native_id=_MESSAGE_ID,
        event_id=_MESSAGE_ID,
        at=utc_now(),
    )
    url = f"{gateway_url.rstrip('/')}{WAHA_WEBHOOK_PREFIX}{shop.tenant_id}/{shop.channel_id}"
    headers = {"content-type": "application/json", "x-webhook-hmac": hmac_sha512(secret, event)}
    try:
        async with httpx2.AsyncClient(trust_env=False, timeout=30) as client:
            # A gateway that has just started, or is busy, responds 503. WAHA retries too.
            for pause in (1, 2, 4, 8, 0):
                response = await client.post(url, content=event, headers=headers)
                if response.status_code != httpx2.codes.SERVICE_UNAVAILABLE:
                    break
                await asyncio.sleep(pause)
    except (httpx2.HTTPError, httpx2.InvalidURL) as error:
        raise CommandFailed(f"The gateway at {gateway_url} cannot be reached: {error}") from error
    if not response.is_success:
        raise CommandFailed(
            f"The gateway refused the message with HTTP {response.status_code}: "
            f"{response.text[:200]}"
        )


def _find_failure(reply: ReplyState) -> str | None:
    if reply.state == "waiting":
        return "the commerce agent wrote no reply in time. See its log"
    if reply.state != "answered" or not reply.bubbles:
        return (
            f"the turn ended as {reply.state}, without the AI's reply. See the commerce agent's log"
        )
    if unsent := [part.state for part in reply.bubbles if part.state != "sent"]:
        return f"the messenger did not send the reply ({unsent[0]}). See its log"
    return None
