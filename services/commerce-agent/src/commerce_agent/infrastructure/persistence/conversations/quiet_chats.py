"""Forgets an assisted chat that has gone quiet without any trade (``conversation.forget``).

The sweep finds a chat by its ``forget_check_at``. A check erases the chat, or sets the next time.
"""

# ruff: noqa: S608 - the statements are built from constants

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, Final
from uuid import UUID

from sqlalchemy import Row, select, text, update
from sqlalchemy.dialects.postgresql import JSONB

from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.ports.inbound import OUT_OF_ORDER_RETENTION
from commerce_agent.application.services.customers.erasure import FORGET_AFTER
from commerce_agent.application.services.inbound.broadcast_lists import hold_broadcast
from commerce_agent.application.tasks import removal_task
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.ticket import INCOMPLETE_TICKET
from commerce_agent.domain.events.customer_events import CustomerForgotten
from commerce_agent.infrastructure.persistence.conversations.quiet_chat_erasure import (
    erase_quiet_chat,
)
from commerce_agent.infrastructure.persistence.customers.erasure import HAS_OPEN_ORDER_SQL
from commerce_agent.infrastructure.persistence.reports.totals import FORCE_REPLAN, anonymise_facts
from commerce_agent.infrastructure.persistence.tables import (
    conversations,
    customer_aliases,
    customers,
)
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.channels.events import BROADCAST_LIST
from shared.kernel.ids import ConversationId
from shared.kernel.tasks import Claim
from shared.persistence.database import Database

_RECHECK_AFTER: Final = timedelta(days=1)

_IN_CHAT: Final = "tenant_id = :tenant AND conversation_id = :chat"
_OF_CONTACT: Final = "tenant_id = :tenant AND customer_id = :customer"

# The ticket of an incomplete reading names its chat only in its key.
_HAS_TRADE: Final = f"""
    EXISTS (SELECT FROM orders WHERE {_OF_CONTACT})
    OR EXISTS (SELECT FROM proposals WHERE {_IN_CHAT} AND kind <> 'reply')
    OR EXISTS (SELECT FROM tickets WHERE {_IN_CHAT})
    OR EXISTS (SELECT FROM tickets WHERE {_OF_CONTACT})
    OR EXISTS (SELECT FROM tickets WHERE tenant_id = :tenant AND source_key = ANY(ARRAY(
        SELECT '{INCOMPLETE_TICKET}' || c.id || to_char(day, ' YYYY-MM-DD')
        FROM generate_series(c.created_at - interval '1 day', platform_now(), '1 day') day)))
"""
_HAS_OPEN_WORK: Final = f"""
    c.reading_due_at IS NOT NULL OR c.backlog_since IS NOT NULL OR c.status = 'snoozed'
    OR {HAS_OPEN_ORDER_SQL}
    OR EXISTS (SELECT FROM follow_ups WHERE {_IN_CHAT} AND state IN ('waiting', 'scheduled'))
    OR EXISTS (SELECT FROM sends WHERE {_IN_CHAT} AND state IN ('pending', 'sending', 'unknown'))
"""
# A broadcast from the console counts its results from its sends.
_HAS_STAFF_ENTRIES: Final = f"""
    EXISTS (SELECT FROM notes WHERE {_IN_CHAT})
    OR EXISTS (SELECT FROM conversation_labels
               WHERE {_IN_CHAT} AND applied_by = 'person' AND removed_at IS NULL)
    OR EXISTS (SELECT FROM reply_corrections WHERE {_IN_CHAT})
    OR EXISTS (SELECT FROM ai_tests WHERE {_IN_CHAT} AND NOT is_deleted)
    OR EXISTS (SELECT FROM sends WHERE {_IN_CHAT} AND kind = 'broadcast')
"""
_KEEPS_CONTACT: Final = f"""
    NOT p.is_from_chat OR p.opted_out OR p.blocked OR p.stays_readable
    OR num_nonnulls(p.note, p.address, p.language, p.ai_mode, p.private_until,
                    p.marketing_consent_at, p.marketing_withdrawn_at) > 0
    OR EXISTS (SELECT FROM price_list_customers WHERE {_OF_CONTACT})
    OR EXISTS (SELECT FROM broadcast_recipients WHERE {_OF_CONTACT})
    OR EXISTS (SELECT FROM conversations WHERE {_OF_CONTACT} AND id <> :chat)
"""
_FACTS: Final = text(
    f"""
    SELECT {_HAS_TRADE} AS has_trade, {_HAS_OPEN_WORK} OR {_HAS_STAFF_ENTRIES} AS is_needed,
           {_KEEPS_CONTACT} AS keeps_contact,
           least(c.created_at, m.first_at) - interval '1 day' AS since,
           greatest(c.created_at, c.last_message_at, m.last_at,
                    (SELECT max(created_at) FROM sends WHERE {_IN_CHAT})) AS active_at
    FROM conversations c, customers p, (
        SELECT min(received_at) AS first_at, max(greatest(received_at, edited_at)) AS last_at
        FROM messages WHERE {_IN_CHAT}
          AND NOT (direction = 'out' AND content ? '{BROADCAST_LIST}')) m
    WHERE c.tenant_id = :tenant AND c.id = :chat AND p.tenant_id = :tenant AND p.id = :customer
    """
)
_RECENT_BROADCASTS: Final = text(
    f"""
    SELECT jsonb_build_object(
        'native_id', native_id, 'own', true, 'sender', sender, 'at', sent_at,
        'content_type', content_type, 'text', body, 'content', content) AS body
    FROM messages WHERE {_IN_CHAT} AND received_at > :since AND revoked_at IS NULL
      AND direction = 'out' AND content ? '{BROADCAST_LIST}'
    """
).columns(body=JSONB)


@dataclass(frozen=True, slots=True)
class QuietChatEraser:
    """Handles ``conversation.forget``."""

    database: Database
    announcements: ChangeNotifier

    async def handle(self, claim: Claim) -> None:
        """Check one chat. If a merge gets in between, the sweep finds it again."""
        chat_id = ConversationId(UUID(claim.key))
        async with SqlUnitOfWork(self.database, claim.tenant_id) as uow:
            chat = await _lock(uow, chat_id)
            is_erased = chat is not None and await _check(uow, chat)
            await uow.commit_task(claim)
        if is_erased:
            await self.announcements.conversation_changed(claim.tenant_id, chat_id)


async def _lock(uow: SqlUnitOfWork, chat_id: ConversationId) -> Conversation | None:
    """Lock a chat in the intake's order. A message that arrives now waits, and starts a new one."""
    connection = uow.tx.connection
    tenant_id = uow.tx.tenant_id
    owner = select(conversations.c.customer_id).filter_by(tenant_id=tenant_id, id=chat_id)
    owner_id = await connection.scalar(owner)
    if owner_id is None:
        return None
    aliases = select(customer_aliases.c.address).filter_by(
        tenant_id=tenant_id, customer_id=owner_id
    )
    await uow.customers.find_by_addresses(await connection.scalars(aliases))

    # FOR UPDATE also waits for new rows that refer to these, such as a note or an order.
    if await connection.scalar(owner.with_for_update()) != owner_id:
        return None
    contact = select(customers.c.id).filter_by(tenant_id=tenant_id, id=owner_id)
    await connection.execute(contact.with_for_update())
    return await uow.conversations.get(chat_id)


async def _check(uow: SqlUnitOfWork, chat: Conversation) -> bool:
    """Erase a locked chat or plan its next check. Returns whether it was erased."""
    tenant = await uow.tenants.get(chat.tenant_id)
    if not (tenant.forgets_quiet_chats and chat.is_assisted):
        return False
    connection = uow.tx.connection
    for setting in FORCE_REPLAN.split(";"):
        await connection.execute(text(setting))
    values = {"tenant": tenant.id, "chat": chat.id, "customer": chat.customer_id}
    facts = (await connection.execute(_FACTS, values)).one()
    now = await uow.now()

    check_at: datetime | None
    if facts.has_trade:
        check_at = None
    elif facts.active_at + FORGET_AFTER > now:
        check_at = facts.active_at + FORGET_AFTER
    elif facts.is_needed or await uow.inbox.unsettled_of(chat.customer_id):
        check_at = now + _RECHECK_AFTER
    else:
        await anonymise_facts(connection, tenant.id, chat.id, timezone=tenant.timezone)
        await _erase(uow, chat, facts, at=now)
        return True

    row = update(conversations).filter_by(tenant_id=tenant.id, id=chat.id)
    await connection.execute(row.values(forget_check_at=check_at))
    return False


async def _erase(uow: SqlUnitOfWork, chat: Conversation, facts: Row[Any], *, at: datetime) -> None:
    customer = await uow.customers.get(chat.customer_id)
    recent = {"tenant": chat.tenant_id, "chat": chat.id, "since": at - OUT_OF_ORDER_RETENTION}
    # These may still be answered. Waiting instead would keep a weekly list's chats for ever.
    for body in await uow.tx.connection.scalars(_RECENT_BROADCASTS, recent):
        await hold_broadcast(uow, chat.channel_id, customer.addresses, body)

    files = await erase_quiet_chat(
        uow.tx.connection,
        chat,
        customer,
        since=facts.since,
        until=facts.active_at,
        with_contact=not facts.keeps_contact,
    )
    for path in files:
        await uow.tx.enqueue(removal_task(path))
    if not facts.keeps_contact:
        uow.tx.record(
            CustomerForgotten(tenant_id=chat.tenant_id, occurred_at=at, customer_id=customer.id)
        )
