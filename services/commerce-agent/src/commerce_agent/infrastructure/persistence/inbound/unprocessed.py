"""The customers' messages that are still only webhooks, so that staff can answer them by phone."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, Final

from sqlalchemy import DateTime, and_, case, func, or_, select, text, tuple_

from commerce_agent.application.services.conversations.masking import mask_event
from commerce_agent.domain.services.inbound.alias_rules import needs_look_up
from commerce_agent.infrastructure.persistence.base.visibility import VisibilityFilter
from commerce_agent.infrastructure.persistence.customers.private_contacts import (
    SqlPrivateContactStore,
)
from commerce_agent.infrastructure.persistence.tables import (
    conversations,
    customer_aliases,
    customers,
    messages,
)
from shared.channels.addresses import phone_of
from shared.channels.capabilities import ChannelKind
from shared.channels.events import MessageEvent
from shared.channels.json_fields import Unreadable
from shared.channels.webhooks import SOURCES, parse_webhook
from shared.messaging.status import STALLED_AFTER
from shared.persistence.tables import channels, inbox_events
from shared.persistence.unit_of_work import Transaction

MAX_SHOWN: Final = 50
_EVENT: Final = inbox_events.c
_NOW: Final = select(func.platform_now(type_=DateTime(timezone=True))).scalar_subquery()
# The states are literals, so that a cached plan can use their partial indexes. A parked webhook is
# never processed, so it is shown for a day.
LATEST_WEBHOOKS: Final = (
    select(_EVENT.source, _EVENT.body, _EVENT.endpoint_id, _EVENT.received_at)
    .where(
        _EVENT.source.in_(SOURCES),
        or_(
            and_(text("state = 'received'"), _EVENT.received_at < _NOW - STALLED_AFTER),
            and_(text("state = 'parked'"), _EVENT.received_at > _NOW - timedelta(days=1)),
        ),
    )
    .order_by(_EVENT.received_at.desc())
    .limit(500)
)


@dataclass(frozen=True, slots=True)
class UnprocessedMessage:
    event: MessageEvent
    received_at: datetime
    name: str | None
    phone: str | None
    """``None`` if WhatsApp hides the number, or the customer is simulated."""


async def unprocessed_messages(
    tx: Transaction, visibility: VisibilityFilter
) -> list[UnprocessedMessage]:
    """Return the latest ones, newest first. A new chat is shown only to those who see all chats."""
    execute = tx.connection.execute
    tenant = tx.tenant_id
    if not (webhooks := (await execute(LATEST_WEBHOOKS.filter_by(tenant_id=tenant))).all()):
        return []
    numbers = select(*channels.c["id", "session", "kind"]).filter_by(
        tenant_id=tenant, is_test=False
    )
    found = dict(_incoming(webhooks, (await execute(numbers)).all()))
    key = tuple_(messages.c.channel_id, messages.c.native_id)
    stored = select(*key.clauses).filter_by(tenant_id=tenant, direction="in", kind="message")
    for row in await execute(stored.where(key.in_(list(found)))):  # another delivery was processed
        del found[row.channel_id, row.native_id]
    chats = await _chats(tx, visibility, [event for event, _, _ in found.values()])
    private = await SqlPrivateContactStore(tx.connection, tx.tenant_id).addresses()
    shown = []
    for event, channel, received_at in found.values():
        chat = chats.get((channel.id, event.chat)) or chats.get((channel.id, event.alternate))
        is_unidentified = needs_look_up(event.chat, event.alternate) and not (chat and chat.phone)
        if private and (is_unidentified or private & {event.chat, event.alternate}):
            continue
        if (chat.is_visible and not chat.blocked) if chat else visibility.allows_new_chats:
            phone = phone_of(event.chat) or phone_of(event.alternate or "") or (chat and chat.phone)
            phone = None if channel.kind == ChannelKind.SIMULATOR else phone
            name = (chat and chat.name) or event.push_name
            shown.append(UnprocessedMessage(mask_event(event), received_at, name, phone))
    return shown[:MAX_SHOWN]


def _incoming(webhooks: Sequence[Any], numbers: Sequence[Any]) -> Iterator[tuple[Any, Any]]:
    """Yield each customer message with its channel and time, keyed by channel and native id."""
    for source, body, endpoint_id, received_at in webhooks:
        # sessions on different servers may share a name, so the endpoint's own channel wins
        named = {each.session: each for each in sorted(numbers, key=lambda c: c.id == endpoint_id)}
        with suppress(Unreadable):
            for event in reversed(parse_webhook(source, body)):
                channel = named.get(event.session)
                if channel and isinstance(event, MessageEvent) and not event.from_me:
                    yield (channel.id, event.native_id), (event, channel, received_at)


async def _chats(
    tx: Transaction, visibility: VisibilityFilter, events: Sequence[MessageEvent]
) -> dict[tuple[Any, str | None], Any]:
    """Return the senders' conversations by channel and address."""
    addresses = {address for event in events for address in (event.chat, event.alternate)}
    query = (
        select(conversations.c.channel_id, customer_aliases.c.address)
        .add_columns(*customers.c["name", "phone", "blocked"])
        .add_columns(case((visibility.allows(conversations), True)).label("is_visible"))
        .select_from(customer_aliases.join(customers).join(conversations))
        .where(customers.c.tenant_id == tx.tenant_id, customer_aliases.c.address.in_(addresses))
    )
    return {(row.channel_id, row.address): row for row in await tx.connection.execute(query)}
