"""Setup of an installation's demo shops and their stored credentials."""

import secrets
from contextlib import suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from uuid import UUID

from pydantic import SecretStr
from sqlalchemy import select, text

from ai_platform.demo.shop import DemoShop, demo_shops
from ai_platform.embedded import credentials as stored
from ai_platform.embedded.credentials import DemoCredentials
from ai_platform.embedded.data_dir import DataDir
from shared.kernel.audit_actor import ActorKind, AuditActor, acting_as
from shared.kernel.errors import NotFound
from shared.kernel.ids import ChannelId, TenantId
from shared.persistence.database import Database
from shared.persistence.tables import tenants
from shared.persistence.unit_of_work import Transaction
from shared.security import api_keys
from shared.security.crypto import KeyRing
lazy from ai_platform.demo.history.write import write_history
lazy from ai_platform.demo.load import DemoLoader
lazy from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
lazy from gateway.application.services.auth.passwords import Passwords
lazy from gateway.application.services.auth.staff import StaffService
lazy from gateway.infrastructure.persistence.api_keys import SqlApiKeyStore
lazy from gateway.infrastructure.persistence.staff import SqlAccounts

_IS_REVOKED = text("SELECT revoked_at IS NOT NULL FROM api_keys WHERE prefix = :prefix")
_PUBLISHED = text("SELECT slug FROM tenants WHERE id = :tenant AND storefront_enabled")


async def ensure_demo_shop(
    data_dir: DataDir,
    database: Database,
    keys: KeyRing,
    pepper: SecretStr,
    *,
    login: bool,
    history: bool = False,
) -> DemoCredentials:
    """Create the missing demo shops, store their credentials, and return the coffee shop's.

    With ``login`` each has a working API key, and one console login opens them all; without it,
    none of these works. With ``history``, a coffee shop that this call creates gets generated
    customers, chats and orders.

    Raises:
        DecryptionFailed: a shop was created under another MASTER_KEY.
    """
    first: DemoCredentials | None = None
    for shop in demo_shops().values():
        demo = stored.load_demo(data_dir, shop.slug)
        if demo is None or not (
            (first is None or demo.password == first.password)
            and await _is_complete(shop, demo, database, data_dir.media, login=login)
        ):
            loader = DemoLoader.over(database, keys, pepper, data_dir.media)
            # an installation can be older than this shop, and have a real one under its slug
            if first is not None and await loader.is_foreign(shop, demo):
                continue
            gets_history = history and first is None and not await loader.exists(shop)
            demo = await loader.load(shop, known=demo, login=login, first=first)
            stored.save_demo(data_dir, demo)
            if gets_history:
                tenant_id = TenantId(UUID(demo.tenant_id))
                with acting_as(AuditActor(kind=ActorKind.SYSTEM)):  # not the operator's orders
                    await write_history(database, tenant_id, ChannelId(UUID(demo.channel_id)))
        first = first or demo
    assert first is not None
    return first


async def published_catalogues(data_dir: DataDir, database: Database) -> list[str]:
    """Return the slugs of the demo shops whose public catalogue is on."""
    slugs: list[str] = []
    for demo in stored.load_demos(data_dir):
        tenant_id = TenantId(UUID(demo.tenant_id))
        async with Transaction(database, tenant_id) as tx:
            slugs += await tx.connection.scalars(_PUBLISHED, {"tenant": tenant_id})
    return slugs


async def close_demo_login(data_dir: DataDir, database: Database) -> bool:
    """Invalidate the demo keys and password of an earlier start; return whether there were any."""
    known = stored.load_demos(data_dir)
    still_open = [demo for demo in known if demo.api_key is not None or demo.password is not None]
    for demo in still_open:
        await _close_login(demo, database)
        stored.save_demo(data_dir, replace(demo, api_key=None, password=None))
    return bool(still_open)


async def _close_login(demo: DemoCredentials, database: Database) -> None:
    tenant_id = TenantId(UUID(demo.tenant_id))
    staff = StaffService(partial(SqlUnitOfWork, database), SqlAccounts(database), Passwords())
    with suppress(NotFound):  # revoked by hand, or the database is new
        await SqlApiKeyStore(database).revoke(tenant_id, api_keys.split(demo.api_key or "") or "")
    if demo.email:
        with suppress(NotFound):
            await staff.set_password(demo.email, secrets.token_urlsafe(32), tenant_id)


async def _is_complete(
    shop: DemoShop, demo: DemoCredentials, database: Database, media: Path, *, login: bool
) -> bool:
    has_login = demo.api_key is not None and demo.password is not None
    if demo.catalogue != shop.fingerprint or has_login is not login or not media.exists():
        return False
    tenant_id = TenantId(UUID(demo.tenant_id))
    async with Transaction(database, tenant_id) as tx:
        found = await tx.connection.execute(select(tenants.c.id).where(tenants.c.id == tenant_id))
        prefix = api_keys.split(demo.api_key or "")
        is_revoked = await tx.connection.scalar(_IS_REVOKED, {"prefix": prefix})
        return found.one_or_none() is not None and not is_revoked
