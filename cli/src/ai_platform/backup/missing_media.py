"""The media files that a row names and the media store lacks."""

from collections.abc import Collection
from contextlib import suppress
from typing import Final

import asyncpg

from shared.media.folder import ListedMediaStore
from shared.media.shop import may_read
from shared.persistence.connect import connect

_NAMED_FILES: Final = (
    "SELECT tenant_id, content #>> '{file,path}' FROM messages WHERE content ? 'file'",
    # a send also names images that have been replaced since, and were deleted then
    "SELECT tenant_id, media ->> 'path' FROM sends WHERE media ->> 'path' LIKE '%/chats/%'",
    "SELECT tenant_id, path FROM payment_proofs",
    "SELECT tenant_id, path FROM unmatched_proofs",
    "SELECT tenant_id, unnest(file_paths) FROM jobs WHERE file_paths IS NOT NULL",
    "SELECT tenant_id, jsonb_array_elements_text(images) FROM products",
    "SELECT tenant_id, image FROM knowledge_entries",
    "SELECT tenant_id, image FROM quick_replies",
    "SELECT tenant_id, poster FROM broadcasts",
    "SELECT id, payment_settings ->> 'qris_image' FROM tenants",
    "SELECT id, storefront ->> 'logo' FROM tenants",
)
_RECORD: Final = """
    WITH found AS (DELETE FROM missing_media WHERE path <> ALL($1::text[]))
    INSERT INTO missing_media (path, noticed_at) SELECT unnest($1::text[]), platform_now()
    ON CONFLICT DO NOTHING
    """
_OLDER_SCHEMA: Final = (asyncpg.UndefinedTableError, asyncpg.UndefinedColumnError)
"""The backup before a migration reads the schema of an earlier release."""


async def list_media(
    owner_url: str, store: ListedMediaStore | None
) -> tuple[dict[str, int], set[str]]:
    """Return the size of each stored file, and the paths of the missing ones."""
    named = await _named_files(owner_url)
    sizes = await store.list_sizes() if store else {}
    missing = named - sizes.keys()
    if missing:  # a row may have been deleted with its file during the listing
        missing &= await _named_files(owner_url)
    return sizes, missing


async def record_missing(owner_url: str, paths: Collection[str]) -> None:
    """Store which files are missing now, for the health check."""
    connection = await connect(owner_url)
    try:
        with suppress(*_OLDER_SCHEMA):
            await connection.execute(_RECORD, list(paths))
    finally:
        await connection.close()


async def _named_files(owner_url: str) -> set[str]:
    rows = []
    connection = await connect(owner_url)
    try:
        await connection.execute("SET statement_timeout = 0")
        for query in _NAMED_FILES:
            with suppress(*_OLDER_SCHEMA):
                rows += await connection.fetch(query)
    finally:
        connection.terminate()
    return {path for tenant_id, path in rows if path and may_read(tenant_id, path)}
