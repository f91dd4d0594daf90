"""Export of one shop as a ZIP archive: a JSON Lines file per table, and its media."""

import json
import re
from dataclasses import dataclass
from typing import IO, Any, Final
from zipfile import ZIP_DEFLATED, ZIP_STORED, ZipFile

import asyncpg

from ai_platform.errors import CommandFailed
from ai_platform.shop_data.schema import Shop, shop_tables
from shared.media.folder import ListedMediaStore
from shared.persistence.connect import quote_name
from shared.persistence.database import actor_setting
from shared.persistence.migrate import MIGRATION_LOCK
from shared.version import VERSION

SKIPPED_TABLES: Final = frozenset(
    {
        *("login_sessions", "password_links", "push_subscriptions", "second_factors"),
        *("queue_messages", "dead_letters", "idempotency_keys"),
    }
)
"""Credentials, and work in progress whose payloads may hold some."""

_SECRET_NAME: Final = re.compile(r"(^|_)(ciphertext|hash|password|secret|token|headers)$")
"""Binary columns are left out too: they hold keys, digests, raw webhooks and uploads."""
_COLUMNS: Final = """
    SELECT attname FROM pg_attribute
    WHERE attrelid = $1::text::regclass AND attnum > 0 AND NOT attisdropped
      AND atttypid NOT IN ('bytea'::regtype, 'bytea[]'::regtype)
    ORDER BY attnum
    """


@dataclass(frozen=True, slots=True, kw_only=True)
class Exported:
    rows: int
    files: int


async def export_shop(
    connection: asyncpg.Connection, shop: Shop, media: ListedMediaStore | None, output: IO[bytes]
) -> Exported:
    """Write the shop's rows, from one snapshot, and its media. Secrets are left out.

    Raises:
        CommandFailed: the shop is partly deleted.
    """
    if shop.is_being_deleted:
        raise CommandFailed(f"{shop.slug} is being deleted, so its data is no longer complete")
    await _record_export(connection, shop)
    with ZipFile(output, "w", ZIP_DEFLATED) as archive:
        manifest = await _write_tables(connection, shop, archive)
        files = 0 if media is None else await _write_media(media, shop, archive)
        archive.writestr("manifest.json", json.dumps(manifest | {"files": files}, indent=2))
    return Exported(rows=sum(manifest["rows"].values()), files=files)


async def _record_export(connection: asyncpg.Connection, shop: Shop) -> None:
    async with connection.transaction():
        if actor := actor_setting():
            await connection.execute(actor)
        await connection.execute(
            "SELECT audit_write($1, 'shop_data.exported', NULL, '', '{}')", shop.id
        )


async def _write_tables(
    connection: asyncpg.Connection, shop: Shop, archive: ZipFile
) -> dict[str, Any]:
    async with connection.transaction(isolation="repeatable_read", readonly=True):
        await connection.execute(
            "SET LOCAL TimeZone = UTC; SET LOCAL idle_in_transaction_session_timeout = 0;"
            f" SELECT pg_advisory_xact_lock_shared({MIGRATION_LOCK})"
        )
        tables = {"tenants", *await shop_tables(connection)} - SKIPPED_TABLES
        return {
            "shop": shop.slug,
            "exported_at": (await connection.fetchval("SELECT now()")).isoformat(),
            "platform_version": VERSION,
            "rows": {
                table: await _write_table(connection, shop, table, archive)
                for table in sorted(tables)
            },
        }


async def _write_table(
    connection: asyncpg.Connection, shop: Shop, table: str, archive: ZipFile
) -> int:
    names = [row["attname"] for row in await connection.fetch(_COLUMNS, quote_name(table))]
    columns = ", ".join(quote_name(name) for name in names if not _SECRET_NAME.search(name))
    query = (
        f"SELECT row_to_json(exported)::text FROM (SELECT {columns} FROM {quote_name(table)}"  # noqa: S608 - quoted
        f" WHERE {'id' if table == 'tenants' else 'tenant_id'} = $1) exported"
    )
    count = 0
    with archive.open(f"tables/{table}.jsonl", "w", force_zip64=True) as member:
        async for (line,) in connection.cursor(query, shop.id, prefetch=500):
            row = json.loads(line, object_hook=_without_ciphertexts)
            member.write(json.dumps(row, ensure_ascii=False).encode() + b"\n")
            count += 1
    return count


def _without_ciphertexts(fields: dict[str, Any]) -> dict[str, Any]:
    """Drop encrypted values inside JSON columns, such as the courier account's key."""
    return {name: value for name, value in fields.items() if not name.endswith("ciphertext")}


async def _write_media(media: ListedMediaStore, shop: Shop, archive: ZipFile) -> int:
    count = 0
    for path in await media.list_sizes(str(shop.id)):
        if (data := await media.find(path)) is not None:
            archive.writestr(f"media/{path}", data, ZIP_STORED)
            count += 1
    return count
