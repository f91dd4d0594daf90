"""Erase a customer's personal data, while anonymised orders remain for accounting."""

from collections.abc import Sequence
from datetime import datetime
from typing import Final

from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.tasks import FORGET_TASK
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.order_status import IN_PROGRESS_STATUSES
from commerce_agent.infrastructure.persistence.customers.erased_addresses import record_erasure
from commerce_agent.infrastructure.persistence.knowledge.repository import SqlKnowledgeRepository
from commerce_agent.infrastructure.persistence.reports.totals import remove_facts
from shared.alerts import WHATSAPP_ALERT_TASK
from shared.jobs import ERASED_TEXT, STAFF_ASSISTANT_TEMPLATE
from shared.kernel.ids import ConversationId, TenantId
from shared.media.kinds import is_private
from shared.persistence.metadata import sql_list
from shared.persistence.tables import ACTIVITY

HAS_OPEN_ORDER_SQL: Final = f"""
    EXISTS (SELECT FROM orders WHERE tenant_id = :tenant AND customer_id = :customer
            AND (status IN ({sql_list(IN_PROGRESS_STATUSES)}) OR proof_at IS NOT NULL))
    OR EXISTS (SELECT FROM unmatched_proofs WHERE tenant_id = :tenant
               AND customer_id = :customer AND dismissed_at IS NULL AND NOT is_test)
    OR EXISTS (SELECT FROM returns r JOIN orders o ON o.tenant_id = :tenant AND o.id = order_id
               WHERE r.tenant_id = :tenant AND o.customer_id = :customer
                 AND r.status IN ('requested', 'approved', 'received'))
"""  # noqa: S608 - constants
_BUSY: Final = text(
    f"""
    SELECT {HAS_OPEN_ORDER_SQL}
        OR EXISTS (SELECT FROM shipments s
                   JOIN orders o ON o.tenant_id = :tenant AND o.id = s.order_id
                   WHERE s.tenant_id = :tenant AND o.customer_id = :customer
                   AND s.check_at IS NOT NULL)
        OR EXISTS (SELECT FROM sends WHERE tenant_id = :tenant
                   AND conversation_id = ANY(:conversations)
                   AND state IN ('pending', 'sending', 'unknown'))
    """  # noqa: S608 - constants
)
_FILES: Final = text(
    """
    SELECT content->'file'->>'path' AS path FROM messages
    WHERE tenant_id = :tenant AND conversation_id = ANY(:conversations)
      AND content->'file'->>'path' IS NOT NULL
    UNION
    SELECT media->>'path' FROM sends
    WHERE tenant_id = :tenant AND conversation_id = ANY(:conversations)
      AND media->>'path' IS NOT NULL
    UNION
    SELECT path FROM payment_proofs WHERE tenant_id = :tenant AND order_id IN (
        SELECT id FROM orders WHERE tenant_id = :tenant AND customer_id = :customer)
    UNION
    SELECT path FROM unmatched_proofs WHERE tenant_id = :tenant AND customer_id = :customer
    ORDER BY path
    """
)
# Includes former numbers, unless another customer has them now.
_NUMBERS: Final = text(
    """
    SELECT split_part(address, '@', 1) FROM (
        SELECT unnest(CAST(:addresses AS text[]))
        UNION SELECT unnest(former_addresses || (substr(phone, 2) || '@c.us')) FROM customers
        WHERE tenant_id = :tenant AND id = :customer
        UNION SELECT address FROM conversations
        WHERE tenant_id = :tenant AND id = ANY(:conversations)
        UNION SELECT sender FROM messages
        WHERE tenant_id = :tenant AND conversation_id = ANY(:conversations) AND direction = 'in'
    ) known (address) WHERE address <> '' AND address NOT IN (
        SELECT address FROM customer_aliases WHERE tenant_id = :tenant AND customer_id <> :customer)
    """
)
# The hash is preserved, so a redelivered webhook is still recognised as a duplicate. One that is
# about to be processed is a new message; one whose task was given up would stay for ever.
_CLEAR_WEBHOOK_BODIES: Final = """
    WITH cleared AS (
        UPDATE inbox_events
        SET body = '', headers = '{}', processed_at = coalesce(processed_at, platform_now()),
            state = CASE state WHEN 'received' THEN 'ignored' ELSE state END
        WHERE tenant_id = :tenant
          AND (state <> 'received' OR CAST(id AS text) IN (
               SELECT key FROM dead_letters WHERE tenant_id = :tenant AND redriven_at IS NULL))
          AND (id IN (SELECT inbox_id FROM messages WHERE tenant_id = :tenant
                      AND conversation_id = ANY(:conversations))
               OR EXISTS (SELECT FROM unnest(CAST(:numbers AS text[])) AS n
                          WHERE position(convert_to(n, 'UTF8') IN body) > 0))
        RETURNING id
    )
    DELETE FROM dead_letters
    WHERE tenant_id = :tenant AND key IN (SELECT CAST(id AS text) FROM cleared)
"""
_CLEAR_FREE_TEXT: Final = """
    WITH bought AS (
        UPDATE orders SET delivery = NULL, note = '', tracking = '', version = version + 1,
            requested = NULL, terms = NULL,
            called_off = jsonb_set(called_off, '{reason}', '""', false),
            write_offs = (SELECT coalesce(jsonb_agg(each || '{"reason": ""}'), '[]')
                          FROM jsonb_array_elements(write_offs) each),
            adjustments = jsonb_set(jsonb_set(adjustments, '{discount,reason}', '"-"', false),
                                    '{shipping_fee,reason}', '"-"', false)
        WHERE tenant_id = :tenant AND customer_id = :customer
        RETURNING id
    ), noted AS (
        UPDATE order_lines SET note = '', name = CASE WHEN custom_id IS NULL THEN name ELSE '-' END
        WHERE tenant_id = :tenant AND order_id IN (TABLE bought)
          AND (note <> '' OR custom_id IS NOT NULL)
    ), returned AS (
        UPDATE returns SET answer = '', close_reason = '', photo_ids = '{}', version = version + 1,
            lines = (SELECT jsonb_agg(each || '{"note": ""}' || CASE WHEN EXISTS (
                         SELECT FROM order_lines l
                         WHERE l.tenant_id = :tenant AND l.order_id = returns.order_id
                           AND l.custom_id = CAST(each ->> 'line_id' AS uuid)
                     ) THEN jsonb '{"name": "-"}' ELSE '{}' END)
                     FROM jsonb_array_elements(lines) each)
        WHERE tenant_id = :tenant AND order_id IN (TABLE bought)
    ), spent AS (
        UPDATE expenses SET note = ''
        WHERE tenant_id = :tenant AND order_id IN (TABLE bought) AND note <> ''
    ), sent AS (
        UPDATE shipments SET waybill = '', routing_code = '', detail = '', version = version + 1
        WHERE tenant_id = :tenant AND order_id IN (TABLE bought)
    ), paid AS (
        UPDATE payments
        SET note = '', refund_reason = '', reversal_reason = '', version = version + 1
        WHERE tenant_id = :tenant AND order_id IN (TABLE bought)
        RETURNING id
    ), transferred AS (
        UPDATE bank_lines SET text = '', version = version + 1
        WHERE tenant_id = :tenant AND id IN (
            SELECT line_id FROM bank_line_links WHERE tenant_id = :tenant AND entry_id IN (
                TABLE paid UNION ALL
                SELECT CAST(refund ->> 'id' AS uuid)
                FROM payments, jsonb_array_elements(payouts) refund
                WHERE tenant_id = :tenant AND id IN (TABLE paid)))
    ), theirs AS (
        UPDATE tickets SET subject = 'Forgotten', description = '', checklist = '[]',
                           system_text = NULL,
                           customer_id = NULL, conversation_id = NULL, version = version + 1
        WHERE tenant_id = :tenant
          AND (customer_id = :customer OR conversation_id = ANY(:conversations)
               OR order_id IN (TABLE bought) OR payment_id IN (TABLE paid))
        RETURNING id
    ), given_up AS (  -- these can still be redriven
        UPDATE dead_letters SET detail = ''
        WHERE tenant_id = :tenant AND EXISTS (
            SELECT FROM (TABLE bought UNION ALL TABLE paid UNION ALL TABLE theirs) subject
            WHERE strpos(key, CAST(subject.id AS text)) > 0)
    )
    SELECT forget_words(ARRAY(TABLE theirs), ARRAY(TABLE bought)),
           erase_history(:conversations, ARRAY(TABLE bought)),
           erase_provider_responses(ARRAY(TABLE paid))
"""
# The gateway erases these jobs' texts unless it crashes. An old one may name a merged conversation.
_CLEAR_ASSISTANT_JOBS: Final = f"""
    UPDATE jobs SET prompt = '{ERASED_TEXT}',
                    result = CASE WHEN result IS NOT NULL THEN '{ERASED_TEXT}' END
    WHERE tenant_id = :tenant AND template_name = '{STAFF_ASSISTANT_TEMPLATE}'
      AND '{ERASED_TEXT}' <> ANY(ARRAY[prompt, result])
      AND (metadata->>'conversation_id' = ANY(:keys) OR deadline_at < platform_now())
"""  # noqa: S608 - constants
_IN_CONVERSATIONS: Final = "conversation_id = ANY(:conversations)"
# An alert by WhatsApp names the customer, and ends in a link to their conversation or order.
_IS_THEIR_TASK: Final = f"""
    (key = ANY(:keys) OR ordering_key = ANY(:keys)
     OR key IN (SELECT CAST(id AS text) FROM messages
                WHERE tenant_id = :tenant AND {_IN_CONVERSATIONS})
     OR kind = '{WHATSAPP_ALERT_TASK}' AND EXISTS (
         SELECT FROM unnest(CAST(:conversations AS uuid[]) || ARRAY(
             SELECT id FROM orders WHERE tenant_id = :tenant AND customer_id = :customer)) subject
         WHERE strpos(payload->>'text', CAST(subject AS text)) > 0))
"""  # noqa: S608 - constants


def _deletions(*rows: tuple[str, str]) -> list[str]:
    return [
        f"DELETE FROM {table} WHERE tenant_id = :tenant AND {which}"  # noqa: S608 - our own names
        for table, which in rows
    ]


_DELETE_CHAT_ROWS: Final = _deletions(
    (
        "turn_steps",
        "turn_id IN (SELECT id FROM turns WHERE tenant_id = :tenant"
        " AND conversation_id = ANY(:conversations))",
    ),
    (
        "payment_proofs",
        "order_id IN (SELECT id FROM orders WHERE tenant_id = :tenant AND customer_id = :customer)",
    ),
    ("unmatched_proofs", "customer_id = :customer"),
    (
        "queue_messages",
        f"{_IS_THEIR_TASK} AND kind <> '{FORGET_TASK}'",
    ),  # which may be running this
    ("dead_letters", _IS_THEIR_TASK),
    ("turns", _IN_CONVERSATIONS),
    ("notes", _IN_CONVERSATIONS),
    ("drafts", _IN_CONVERSATIONS),
    ("participants", _IN_CONVERSATIONS),
    ("conversation_labels", _IN_CONVERSATIONS),
    ("messages", _IN_CONVERSATIONS),
    ("sends", _IN_CONVERSATIONS),
    ("conversations", "id = ANY(:conversations)"),
)
_DELETE_MENTIONS: Final = _deletions(
    (
        "early_events",
        "EXISTS (SELECT FROM jsonb_object_keys(body) chat"
        " WHERE split_part(chat, '@', 1) = ANY(:numbers))",
    ),
    ("import_runs", "kind = 'customers'"),  # any uploaded contact list may name them
    ("simulator_messages", "split_part(address, '@', 1) = ANY(:numbers)"),
    ("simulator_customers", "split_part(address, '@', 1) = ANY(:numbers)"),
)
_DELETE_CONTACT_ROWS: Final = _deletions(
    ("price_list_customers", "customer_id = :customer"),
    ("voucher_misses", "customer_id = :customer"),
    ("broadcast_recipients", "customer_id = :customer"),
    ("customer_aliases", "customer_id = :customer"),
)
# Any stored response of the console may name them. The key stays, so a retry still does not act.
_CLEAR_CONSOLE_RESPONSES: Final = """
    UPDATE idempotency_keys SET status = NULL, body = NULL
    WHERE tenant_id = :tenant AND route = 'console'
"""
_ANONYMISE_CUSTOMER: Final = """
    UPDATE customers SET name = NULL, phone = NULL, address = NULL, language = NULL, note = NULL,
                         marketing_consent_source = NULL, marketing_consent_at = NULL,
                         marketing_withdrawn_at = NULL, former_addresses = NULL, moved_at = NULL,
                         written_language = NULL, ai_mode = NULL, private_since = NULL,
                         private_until = NULL, version = version + 1
    WHERE tenant_id = :tenant AND id = :customer
"""
_DELETE_CUSTOMER: Final = """
    DELETE FROM customers WHERE tenant_id = :tenant AND id = :customer
      AND NOT EXISTS (SELECT FROM orders WHERE tenant_id = :tenant AND customer_id = :customer)
"""
_AUDIT: Final = "SELECT audit_write(:tenant, 'customer.erased', :customer, '', '{}')"
_ERASE_STATEMENTS: Final = [
    text(each)
    for each in (
        _CLEAR_WEBHOOK_BODIES,
        _CLEAR_FREE_TEXT,
        _CLEAR_ASSISTANT_JOBS,
        _CLEAR_CONSOLE_RESPONSES,
        *_DELETE_CHAT_ROWS,
        *_DELETE_MENTIONS,
        *_DELETE_CONTACT_ROWS,
        _ANONYMISE_CUSTOMER,
        _DELETE_CUSTOMER,
        _AUDIT,
    )
]

# Quiet chats are erased every day, so these read only the chat's own period, or use its id.
_CLEAR_CHAT_WEBHOOKS: Final = """
    UPDATE inbox_events SET body = '', headers = '{}' WHERE tenant_id = :tenant AND id = ANY(ARRAY(
        SELECT inbox_id FROM messages
        WHERE tenant_id = :tenant AND conversation_id = ANY(:conversations)
        UNION
        SELECT id FROM inbox_events
        WHERE tenant_id = :tenant
          AND (state IN ('stored', 'ignored') AND body <> '' AND processed_at >= :since
               OR state = 'parked')
          AND EXISTS (SELECT FROM unnest(CAST(:numbers AS text[])) AS n
                      WHERE position(convert_to(n, 'UTF8') IN body) > 0)))
"""
_CLEAR_CHAT_EVENTS: Final = f"""
    SELECT erase_history(:conversations, '{{}}') WHERE EXISTS (
        SELECT FROM turns WHERE tenant_id = :tenant AND {_IN_CONVERSATIONS}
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
    _CLEAR_CHAT_WEBHOOKS,
    _CLEAR_CHAT_EVENTS,
    f"{_CLEAR_ASSISTANT_JOBS} AND created_at >= :since",
    _KEEP_USAGE,
    *_DELETE_CHAT_ROWS,
)


async def erase_customer_data(
    connection: AsyncConnection,
    tenant_id: TenantId,
    customer_id: CustomerId,
    *,
    conversations: Sequence[ConversationId],
    addresses: Sequence[str],
) -> Sequence[str] | None:
    """Delete a customer's conversations, and the customer too unless orders refer to them.

    The conversations must be locked.

    Returns:
        The paths of the chat attachments, or ``None`` if an open order or send blocked the erasure.
    """
    params = _params(tenant_id, customer_id, conversations, addresses)
    if (await connection.execute(_BUSY, params)).scalar_one():
        return None
    files = (await connection.execute(_FILES, params)).scalars().all()
    numbers = (await connection.execute(_NUMBERS, params)).scalars().all()
    params["numbers"] = numbers
    await record_erasure(connection, tenant_id, numbers)
    for chat in conversations:
        await SqlKnowledgeRepository(connection, tenant_id).erase_quotes(chat)
    for statement in _ERASE_STATEMENTS:
        await connection.execute(statement, params)
    await remove_facts(connection, tenant_id, conversations)  # they quote searches
    return [path for path in files if is_private(path)]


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
    params = _params(chat.tenant_id, customer.id, [chat.id], customer.addresses)
    files = (await connection.execute(_FILES, params)).scalars().all()
    numbers = (await connection.execute(_NUMBERS, params)).scalars().all()
    params |= {"numbers": numbers, "since": since}
    await record_erasure(connection, chat.tenant_id, numbers, until=until)

    of_contact = (*_DELETE_CONTACT_ROWS, _DELETE_CUSTOMER, _AUDIT) if with_contact else ()
    for statement in (*_QUIET_CHAT_STATEMENTS, *of_contact):
        await connection.execute(text(statement), params)
    return [path for path in files if is_private(path)]


def _params(
    tenant_id: TenantId,
    customer_id: CustomerId,
    conversations: Sequence[ConversationId],
    addresses: Sequence[str],
) -> dict[str, object]:
    return {
        "tenant": tenant_id,
        "customer": customer_id,
        "conversations": list(conversations),
        "keys": [str(each) for each in conversations],
        "addresses": list(addresses),
    }
