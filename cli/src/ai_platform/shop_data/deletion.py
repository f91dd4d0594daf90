"""Deletion of a suspended shop, in short transactions, while the platform keeps running.

One long transaction would hold back every shop's events, which are read in commit order. The
shop's own row goes last, so an interrupted deletion can be run again.
"""

import asyncio
from datetime import timedelta
from typing import Final

import asyncpg

from ai_platform.backup.keys import Keys
from ai_platform.errors import CommandFailed
from ai_platform.shop_data.schema import Shop, shop_tables
from ai_platform.targets import key_ring
from commerce_agent.application.services.channels.secrets import API_KEY
from commerce_agent.domain.entities.channels.server_address import hosted_session_prefix
from gateway.application.services.defaults import SESSION as DEFAULT_SESSION
from shared.config.settings import PlatformSettings
from shared.kernel.ids import TenantId
from shared.media.folder import ListedMediaStore
from shared.persistence.connect import quote_name
from shared.waha.deleted_shops import try_unlink

_BATCH_SIZE: Final = 1000
_MAX_PASSES: Final = 20
_SETTLE: Final = timedelta(seconds=12)
"""Gateways accept a deleted channel's webhooks for ten more seconds, from their caches."""
_CONFLICTS: Final = (asyncpg.ForeignKeyViolationError, asyncpg.DeadlockDetectedError)

_MARK: Final = """
    UPDATE tenants
    SET deleting_since = coalesce(deleting_since, platform_now()), version = version + 1
    WHERE id = $1 AND status = 'suspended' RETURNING id
    """
# The operator's key will be used, so a session must be one that the platform gave this shop.
_NOTE_SESSIONS: Final = """
    INSERT INTO sessions_to_unlink (session, shop_id, shop_slug)
    SELECT session, tenant_id, $2 FROM channels WHERE tenant_id = $1 AND kind = 'waha'
      AND (starts_with(session, $3)
           OR session = $4 AND base_url = $5 AND (deleted_at IS NULL OR shut_down_at IS NULL))
    ON CONFLICT DO NOTHING
    """
_OWN_SESSIONS: Final = """
    SELECT c.*, wrapped_key FROM channels c JOIN tenants t ON t.id = c.tenant_id
    WHERE t.id = $1 AND t.status = 'suspended' AND kind = 'waha' AND NOT starts_with(session, $2)
      AND (deleted_at IS NULL OR shut_down_at IS NULL)
    """
_SESSIONS: Final = "SELECT session FROM sessions_to_unlink WHERE shop_id = $1"
_FORGET_SESSION: Final = "DELETE FROM sessions_to_unlink WHERE session = $1"
_CLOSE_CHANNELS: Final = "UPDATE channels SET active = false WHERE tenant_id = $1 AND active"
_DELETE_USERS: Final = """
    DELETE FROM users u WHERE id IN (SELECT id FROM memberships WHERE tenant_id = $1)
      AND NOT EXISTS (SELECT FROM memberships m JOIN tenants t ON t.id = m.tenant_id
                      WHERE m.id = u.id AND t.deleting_since IS NULL)
    """
# A trigger checks at each commit that an order's lines add up, so both go in one statement.
_DELETE_ORDERS: Final = f"""
    WITH batch AS (
        SELECT ARRAY(SELECT id FROM orders WHERE tenant_id = $1 LIMIT {_BATCH_SIZE}) AS ids
    ), lines AS (
        DELETE FROM order_lines USING batch WHERE tenant_id = $1 AND order_id = ANY(ids)
    )
    DELETE FROM orders USING batch WHERE tenant_id = $1 AND id = ANY(ids)
    """  # noqa: S608 - a constant


def require_suspended(shop: Shop) -> None:
    """Raises `CommandFailed` for an active shop."""
    if not shop.is_suspended:
        raise CommandFailed(
            f"Only a suspended shop can be deleted. Run: ai-platform shops suspend {shop.slug}"
        )


async def delete_shop(
    connection: asyncpg.Connection,
    shop: Shop,
    media: ListedMediaStore | None,
    *,
    settle: timedelta = _SETTLE,
) -> None:
    """Delete the shop's rows, queued work and media, and the logins of no other shop.

    Its sessions on the platform's WAHA server are noted for `unlink_phones`.

    Raises:
        CommandFailed: the shop is not suspended, or rows keep arriving.
    """
    if await connection.fetchval(_MARK, shop.id) is None:
        raise CommandFailed(f"{shop.slug} is not suspended, so nothing was deleted")
    await _note_sessions(connection, shop)
    await connection.execute(_CLOSE_CHANNELS, shop.id)
    await connection.execute(_DELETE_USERS, shop.id)
    # the queue first, so that workers stop; an order's lines go with it
    tables = ["queue_messages", *await shop_tables(connection)]
    tables.remove("order_lines")
    await _empty_tables(connection, shop, tables)
    await asyncio.sleep(settle.total_seconds())
    if media is not None:
        for path in await media.list_sizes(str(shop.id)):
            await media.remove(path)
    await _empty_tables(connection, shop, tables)
    await connection.execute("DELETE FROM tenants WHERE id = $1", shop.id)


async def unlink_own_phones(connection: asyncpg.Connection, shop: Shop, keys: Keys) -> list[str]:
    """Try once, while the shop still has its servers' keys. Return the numbers that stay linked."""
    settings = PlatformSettings.from_environment()
    shop_id = TenantId(shop.id)
    linked = []
    for row in await connection.fetch(_OWN_SESSIONS, shop_id, hosted_session_prefix(shop_id)):
        key = None
        if row[API_KEY]:
            ring = key_ring(keys.master_key, keys.previous_master_key)
            cipher = ring.tenant(shop_id, row["wrapped_key"])
            key = cipher.decrypt(row[API_KEY], table="channels", column=API_KEY, row=row["id"])
        if not await try_unlink(settings, row["session"], shop_id, own=(row["base_url"], key)):
            linked.append(row["name"])
    return linked


async def unlink_phones(connection: asyncpg.Connection, shop: Shop) -> bool:
    """Try once to unlink a deleted shop's phones. The commerce agent retries what is left."""
    settings = PlatformSettings.from_environment()
    is_done = True
    for row in await connection.fetch(_SESSIONS, shop.id):
        if await try_unlink(settings, row["session"], TenantId(shop.id)):
            await connection.execute(_FORGET_SESSION, row["session"])
        else:
            is_done = False
    return is_done


async def _note_sessions(connection: asyncpg.Connection, shop: Shop) -> None:
    settings = PlatformSettings.from_environment()
    prefix = hosted_session_prefix(TenantId(shop.id))
    default = DEFAULT_SESSION if shop.slug == settings.security.default_tenant else None
    await connection.execute(
        _NOTE_SESSIONS, shop.id, shop.slug, prefix, default, settings.waha.waha_server_url
    )


async def _empty_tables(connection: asyncpg.Connection, shop: Shop, tables: list[str]) -> None:
    """Repeat until a pass finds nothing: triggers and running tasks add rows meanwhile."""
    conflict = ""
    for _ in range(_MAX_PASSES):
        try:
            deleted = [await _empty_table(connection, shop, table) for table in tables]
        except _CONFLICTS as error:
            conflict = f" ({error.message})"
            continue
        if not any(deleted):
            return
    raise CommandFailed(f"Rows of {shop.slug} remain{conflict}. Run this command again")


async def _empty_table(connection: asyncpg.Connection, shop: Shop, table: str) -> int:
    statement = _DELETE_ORDERS if table == "orders" else _delete_batch(quote_name(table))
    total = 0
    while deleted := int((await connection.execute(statement, shop.id)).split()[-1]):
        total += deleted
    return total


def _delete_batch(table: str) -> str:
    batch = f"SELECT ctid FROM {table} WHERE tenant_id = $1 LIMIT {_BATCH_SIZE}"  # noqa: S608 - quoted
    return f"DELETE FROM {table} WHERE ctid = ANY(ARRAY({batch}))"  # noqa: S608 - quoted
