"""Setup of an installation's demo shop and its stored credentials."""

import secrets
from contextlib import suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from uuid import UUID

from pydantic import SecretStr
from sqlalchemy import select, text

from ai_platform.demo.shop import kopi_braga
from ai_platform.embedded import credentials as stored
from ai_platform.embedded.credentials import DemoCredentials
from ai_platform.embedded.data_dir import DataDir
from shared.kernel.errors import NotFound
from shared.kernel.ids import ChannelId, TenantId
from shared.persistence.database import Database
from shared.persistence.tables import tenants
from shared.persistence.unit_of_work import Transaction
from shared.security import api_keys
from shared.security.crypto import KeyRing

_IS_REVOKED = text("SELECT revoked_at IS NOT NULL FROM api_keys WHERE prefix = :prefix")


async def ensure_demo_shop(
    data_dir: DataDir,
    database: Database,
    keys: KeyRing,
    pepper: SecretStr,
    *,
    login: bool,
    history: bool = False,
) -> DemoCredentials:
    """Create the demo shop if it is missing, and store its credentials in the data directory.

    With ``login`` it has a working API key and console login; without it, neither works. With
    ``history``, a shop that this call creates gets generated customers, chats and orders.

    Raises:
        DecryptionFailed: the shop was created under another MASTER_KEY.
    """
    known = stored.load_demo(data_dir)
    if known is not None and await _is_complete(known, database, data_dir.media, login=login):
        return known
    # imported late, so that a warm start skips these slow imports
    from ai_platform.demo.history.write import write_history
    from ai_platform.demo.load import DemoLoader

    loader = DemoLoader.over(database, keys, pepper, data_dir.media)
    is_new = not await loader.exists(kopi_braga())
    demo = await loader.load(kopi_braga(), known=known, login=login)
    stored.save_demo(data_dir, demo)
    if history and is_new:
        tenant_id, channel_id = TenantId(UUID(demo.tenant_id)), ChannelId(UUID(demo.channel_id))
        await write_history(database, tenant_id, channel_id)
    return demo


async def close_demo_login(data_dir: DataDir, database: Database) -> bool:
    """Invalidate the demo key and password of an earlier start; return whether there were any."""
    demo = stored.load_demo(data_dir)
    if demo is None or (demo.api_key is None and demo.password is None):
        return False
    # imported late, because most starts do not need these slow imports
    from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
    from gateway.application.services.auth.passwords import Passwords
    from gateway.application.services.auth.staff import StaffService
    from gateway.infrastructure.persistence.api_keys import SqlApiKeyStore
    from gateway.infrastructure.persistence.staff import SqlAccounts

    tenant_id = TenantId(UUID(demo.tenant_id))
    staff = StaffService(partial(SqlUnitOfWork, database), SqlAccounts(database), Passwords())
    with suppress(NotFound):  # revoked by hand, or the database is new
        await SqlApiKeyStore(database).revoke(tenant_id, api_keys.split(demo.api_key or "") or "")
    if demo.email:
        with suppress(NotFound):
            await staff.set_password(demo.email, secrets.token_urlsafe(32), tenant_id)
    stored.save_demo(data_dir, replace(demo, api_key=None, password=None))
    return True


async def _is_complete(
    demo: DemoCredentials, database: Database, media: Path, *, login: bool
) -> bool:
    has_login = demo.api_key is not None and demo.password is not None
    if demo.catalogue != kopi_braga().fingerprint or has_login is not login or not media.exists():
        return False
    tenant_id = TenantId(UUID(demo.tenant_id))
    async with Transaction(database, tenant_id) as tx:
        found = await tx.connection.execute(select(tenants.c.id).where(tenants.c.id == tenant_id))
        prefix = api_keys.split(demo.api_key or "")
        is_revoked = await tx.connection.scalar(_IS_REVOKED, {"prefix": prefix})
        return found.one_or_none() is not None and not is_revoked
