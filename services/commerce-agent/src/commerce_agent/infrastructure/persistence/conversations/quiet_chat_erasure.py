"""Deletes the rows of a quiet chat. It runs daily, so it reads only by the chat's id or period."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Final

from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.infrastructure.persistence.customers.erased_addresses import record_erasure
from commerce_agent.infrastructure.persistence.customers.erasure import (
    CLEAR_ASSISTANT_JOBS,
    DELETE_CHAT_ROWS,
    ERASE_CONTACT,
    erasure_params,
    private_files,
)
from commerce_agent.infrastructure.persistence.customers.webhook_erasure import erase_webhooks
from shared.persistence.tables import ACTIVITY

_LATE_EVENTS: Final = timedelta(days=3)
"""The time after the last message in which its receipts and its deletion are looked for."""
_CLEAR_CHAT_EVENTS: Final = f"""
    SELECT erase_history(:conversations, '{{}}') WHERE EXISTS (
        SELECT FROM turns WHERE tenant_id = :tenant AND conversation_id = ANY(:conversations)
        UNION ALL
        SELECT FROM domain_events WHERE conversation_key = ANY(:keys) AND {ACTIVITY}
          AND name IN ('conversation.handed_over', 'conversation.returned'))
"""  # noqa: S608 - constants
# The audit compares the budget's usage with the journals.
_KEEP_USAGE: Final = """
    INSERT INTO removed_job_usage AS u (tenant_id, tokens, cost_nanos)
    SELECT tenant_id, coalesce(sum((body ->> 'tokens_in')::bigint), 0)
                      + coalesce(sum((body ->> 'tokens_out')::bigint), 0),
           coalesce(sum((body ->> 'cost_nanos')::bigint), 0)
    FROM turn_steps WHERE tenant_id = :tenant AND kind = 'model' AND turn_id = ANY(ARRAY(
        SELECT id FROM turns WHERE conversation_id = ANY(:conversations)))
    GROUP BY tenant_id
    ON CONFLICT (tenant_id) DO UPDATE
    SET tokens = u.tokens + excluded.tokens, cost_nanos = u.cost_nanos + excluded.cost_nanos
"""
_QUIET_CHAT_STATEMENTS: Final = (
    _CLEAR_CHAT_EVENTS,
    f"{CLEAR_ASSISTANT_JOBS} AND created_at >= :since",
    _KEEP_USAGE,
    *DELETE_CHAT_ROWS,
)


async def erase_quiet_chat(
    connection: AsyncConnection,
    chat: Conversation,
    customer: Customer,
    *,
    since: datetime,
    until: datetime,
    with_contact: bool,
) -> Sequence[str]:
    """Delete a locked chat of a customer without orders, and return the paths of its files.

    Its messages arrived between ``since`` and ``until``.
    """
    params = await erasure_params(
        connection, chat.tenant_id, customer.id, [chat.id], customer.addresses
    )
    files = await private_files(connection, params)
    await record_erasure(connection, chat.tenant_id, params["numbers"], until=until)
    await erase_webhooks(connection, params, period=(since, until + _LATE_EVENTS))

    of_contact = ERASE_CONTACT if with_contact else ()
    for statement in (*_QUIET_CHAT_STATEMENTS, *of_contact):
        await connection.execute(text(statement), params | {"since": since})
    return files
