"""Erases the raw webhooks of a contact."""

from collections.abc import Mapping, Set
from datetime import datetime
from typing import Any, Final

from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.services.inbound.privacy import OWN_CHAT
from shared.channels.events import ChannelEvent, IgnoredEvent
from shared.channels.json_fields import Unreadable, read_json
from shared.channels.webhooks import SOURCES, parse_webhook
from shared.waha.identity import OwnAddresses

_BATCH_SIZE: Final = 500
_IS_SHOP: Final = text(
    "SELECT EXISTS (SELECT FROM channels"
    " WHERE tenant_id = :tenant AND substr(phone, 2) = ANY(:numbers))"
)
_MENTIONS: Final = """
    SELECT id FROM inbox_events WHERE tenant_id = :tenant AND ({which})
      AND EXISTS (SELECT FROM unnest(CAST(:numbers AS text[])) AS n
                  WHERE position(convert_to(n, 'UTF8') IN body) > 0)
"""
# One that is about to be processed is a new message; one that was given up would stay for ever.
_IS_FINISHED: Final = """
    state <> 'received' OR CAST(id AS text) IN (
        SELECT key FROM dead_letters WHERE tenant_id = :tenant AND redriven_at IS NULL)
"""
_IS_IN_PERIOD: Final = """
    state IN ('stored', 'ignored') AND body <> '' AND processed_at BETWEEN :since AND :until
    OR state = 'parked'
"""
_BODIES: Final = text(
    "SELECT id, source, body FROM inbox_events WHERE tenant_id = :tenant AND id = ANY(:ids)"
)
# The hash is preserved, so a redelivered webhook is still recognised as a duplicate.
_CLEAR: Final = text(
    f"""
    WITH cleared AS (
        UPDATE inbox_events
        SET body = '', headers = '{{}}', processed_at = coalesce(processed_at, platform_now()),
            state = CASE state WHEN 'received' THEN 'ignored' ELSE state END
        WHERE tenant_id = :tenant AND ({_IS_FINISHED}) AND id = ANY(CAST(:ids AS uuid[]) || ARRAY(
            SELECT inbox_id FROM messages
            WHERE tenant_id = :tenant AND conversation_id = ANY(:conversations)))
        RETURNING id
    )
    DELETE FROM dead_letters
    WHERE tenant_id = :tenant AND key IN (SELECT CAST(id AS text) FROM cleared)
    """  # noqa: S608 - constants
)


async def erase_webhooks(
    connection: AsyncConnection,
    params: Mapping[str, Any],
    *,
    period: tuple[datetime, datetime] | None = None,
) -> None:
    """Erase the webhooks of a contact's messages, and those that mention the contact.

    ``params`` come from `erasure_params`. ``period`` limits the search among processed webhooks.
    """
    since, until = period or (None, None)
    search = text(_MENTIONS.format(which=_IS_IN_PERIOD if period else _IS_FINISHED))
    mentions = await connection.scalars(search, {**params, "since": since, "until": until})
    is_shop = bool(await connection.scalar(_IS_SHOP, params))
    numbers = set(params["numbers"])

    ids = []
    for batch in mentions.partitions(_BATCH_SIZE):
        rows = await connection.execute(_BODIES, {**params, "ids": list(batch)})
        ids += [
            row.id for row in rows if _is_theirs(row.source, row.body, numbers, is_shop=is_shop)
        ]
    await connection.execute(_CLEAR, {**params, "ids": ids})


def _is_theirs(source: str, body: bytes, numbers: Set[str], *, is_shop: bool) -> bool:
    """Check a webhook that mentions a contact. All mention the shop, so there the chat decides."""
    try:
        # Only the envelope tells the shop's hidden address.
        receivers = OwnAddresses.read(read_json(body)).addresses
        is_shop = is_shop or any(_is_among(address, numbers) for address in receivers)
        if is_shop and source in SOURCES:
            return any(_is_own_chat(event, numbers) for event in parse_webhook(source, body))
    except Unreadable:
        pass
    return not is_shop


def _is_own_chat(event: ChannelEvent, numbers: Set[str]) -> bool:
    if isinstance(event, IgnoredEvent):
        return event.reason == OWN_CHAT
    chat = getattr(event, "chat", "")
    # A deletion or a receipt in the own chat is parsed without a chat, and may repeat its text.
    return chat is None or _is_among(chat, numbers)


def _is_among(address: str, numbers: Set[str]) -> bool:
    return address.partition("@")[0] in numbers
