"""Detecting whether the database has changed since a backup."""

import hashlib
from typing import Final

from ai_platform.backup.dump import open_snapshot, saved_tables
from shared.persistence.connect import quote_name

_BOOKKEEPING_TABLES: Final = frozenset(
    {
        *("backup_requests", "backup_schedule", "installation", "missing_media"),
        *("off_server_backup", "heartbeats", "login_failures", "queue_messages"),
        "service_failures",
    }
)
_BOOKKEEPING_COLUMNS: Final = {
    "alert_senders": {"health_alerts", "outages"},
    "api_keys": {"last_used_at"},
    "bank_readings": {"read_at", "complete_until"},
    "bank_feeds": {"accounts", "poll_at", "polled_at"},
    "channels": {"history_watermark", "state_as_of", "version"},
    "login_sessions": {"seen_at"},
    "memberships": {"seen_at"},
    "model_health": {"check_at"},
}
"""An idle shop changes these too. Whatever is not listed counts as a change."""


async def data_checksum(owner_url: str) -> str:
    """Return a checksum of the rows that a backup saves, without the platform's bookkeeping."""
    digest = hashlib.sha256()
    async with open_snapshot(owner_url) as connection:
        for table in await saved_tables(connection):
            if table["name"] not in _BOOKKEEPING_TABLES:
                total = await connection.fetchval(_sum_of_rows(table["name"], table["columns"]))
                digest.update(f"{table['name']} {total}\n".encode())
    return digest.hexdigest()


def _sum_of_rows(table: str, columns: list[str]) -> str:
    """Build a query whose result does not depend on the order of the rows."""
    ignored = _BOOKKEEPING_COLUMNS.get(table, set())
    row = ", ".join(quote_name(column) for column in columns if column not in ignored)
    return f"SELECT sum(hashtextextended(ROW({row})::text, 0)) FROM {quote_name(table)}"  # noqa: S608
