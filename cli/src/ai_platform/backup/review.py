"""The start of a restore's review: what protects customers from a database that missed a period."""

from datetime import datetime
from typing import Final

import asyncpg

from shared.channels.hearing_sql import hold_back_sql
from shared.health.restores import HAS_OPEN_REVIEW_SQL

# ruff: noqa: S608 - the statements are built from constants

_MARK_SHOPS: Final = f"""
    UPDATE tenants
    SET restore_missing_since = least(
            $1, CASE WHEN {HAS_OPEN_REVIEW_SQL} THEN restore_missing_since END),
        restored_at = platform_now(), restore_reviewed_at = NULL, restore_reviewed_by = NULL,
        version = version + 1
    """
# WhatsApp's history brings back the STOPs, also for a number that was never read before
_READ_HISTORY: Final = "UPDATE channels SET history_watermark = least(history_watermark, $1)"
_END_SIGN_INS: Final = """
    DELETE FROM login_sessions; DELETE FROM password_links; DELETE FROM setup_links
    """


def _counter_ahead(*, started_at: str, seconds_per_number: int) -> str:
    """Build the new value of the counter ``n.last``, for a backup of the time ``$1``.

    A fixed step would give the same numbers again when a backup is restored twice. The counter
    therefore goes to where it would be had a number been taken at this pace since it started.
    The second term is for a shop that has been faster than that.
    """

    def numbers_since(moment: str) -> str:
        return f"greatest(extract(epoch FROM platform_now() - {moment}), 0) / {seconds_per_number}"

    since_backup = numbers_since(f"greatest($1, {started_at})")
    return f"100 + greatest({numbers_since(started_at)}, coalesce(n.last, 0) + {since_backup})"


_MONTH: Final = "to_char(platform_now() AT TIME ZONE t.timezone, 'YYMM')"
_MONTH_START: Final = "date_trunc('month', platform_now(), t.timezone)"
# earlier months give out no more numbers; at this pace a month needs six digits
_SKIP_ORDER_NUMBERS: Final = f"""
    INSERT INTO order_numbers (tenant_id, month, last)
    SELECT t.id, {_MONTH}, {_counter_ahead(started_at=_MONTH_START, seconds_per_number=3)}
    FROM tenants t LEFT JOIN order_numbers n ON n.tenant_id = t.id AND n.month = {_MONTH}
    ON CONFLICT (tenant_id, month) DO UPDATE SET last = excluded.last
    """
_SKIP_TICKET_NUMBERS: Final = f"""
    INSERT INTO ticket_numbers (tenant_id, last)
    SELECT t.id, {_counter_ahead(started_at="t.created_at", seconds_per_number=60)}
    FROM tenants t LEFT JOIN ticket_numbers n ON n.tenant_id = t.id
    ON CONFLICT (tenant_id) DO UPDATE SET last = excluded.last
    """


async def begin_review(connection: asyncpg.Connection, *, missing_since: datetime) -> None:
    """Mark every shop as not yet reviewed, move its numbers ahead, and end all sign-ins.

    ``missing_since`` is the last moment that the database knows in full. A review that is still
    open keeps its earlier one. Run it in the restore's transaction, as the owner.
    """
    for statement in (_MARK_SHOPS, _READ_HISTORY, _SKIP_ORDER_NUMBERS, _SKIP_TICKET_NUMBERS):
        await connection.execute(statement, missing_since)
    await connection.execute(hold_back_sql("$1"), missing_since)
    await connection.execute(_END_SIGN_INS)
