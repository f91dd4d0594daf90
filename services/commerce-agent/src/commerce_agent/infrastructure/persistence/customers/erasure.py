"""Erase a customer's personal data, while anonymised orders remain for accounting."""

from collections.abc import Sequence
from typing import Any, Final

from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.tasks import FORGET_TASK
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.order_status import IN_PROGRESS_STATUSES
from commerce_agent.infrastructure.persistence.bank_lines.tables import ERASE_TEXT
from commerce_agent.infrastructure.persistence.customers.erased_addresses import record_erasure
from commerce_agent.infrastructure.persistence.customers.webhook_erasure import erase_webhooks
from commerce_agent.infrastructure.persistence.knowledge.repository import SqlKnowledgeRepository
from commerce_agent.infrastructure.persistence.reports.totals import remove_facts
from shared.alerts import WHATSAPP_ALERT_TASK
from shared.jobs import ERASED_TEXT, STAFF_ASSISTANT_TEMPLATE
from shared.kernel.ids import ConversationId, TenantId
from shared.media.kinds import is_private
from shared.persistence.metadata import sql_list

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
_CLEAR_FREE_TEXT: Final = """
    WITH bought AS (
        UPDATE orders SET delivery = NULL, note = '', tracking = '', version = version + 1,
            requested = NULL, terms = NULL, open_lines = NULL,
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
    ), supplied AS (
        UPDATE supplier_entries SET supplier = '', note = ''
        WHERE tenant_id = :tenant AND supplier_id = :customer
    ), sent AS (
        UPDATE shipments SET waybill = '', routing_code = '', detail = '', version = version + 1
        WHERE tenant_id = :tenant AND order_id IN (TABLE bought)
    ), paid AS (
        UPDATE payments
        SET note = '', refund_reason = '', reversal_reason = '', version = version + 1
        WHERE tenant_id = :tenant AND order_id IN (TABLE bought)
        RETURNING id
    ), transferred AS (
        UPDATE bank_lines SET @erase_text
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
""".replace("@erase_text", ERASE_TEXT)
# The gateway erases these jobs' texts unless it crashes. An old one may name a merged conversation.
CLEAR_ASSISTANT_JOBS: Final = f"""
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


DELETE_CHAT_ROWS: Final = _deletions(
    (
        "turn_steps",
        "turn_id IN (SELECT id FROM turns WHERE tenant_id = :tenant"
        " AND conversation_id = ANY(:conversations))",
    ),
    (
        "payment_proofs",
        "order_id IN (SELECT id FROM orders WHERE tenant_id = :tenant AND customer_id = :customer)",
    ),
    (
        "order_versions",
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
ERASE_CONTACT: Final = (*_DELETE_CONTACT_ROWS, _ANONYMISE_CUSTOMER, _DELETE_CUSTOMER, _AUDIT)
_ERASE_STATEMENTS: Final = [
    text(each)
    for each in (
        _CLEAR_FREE_TEXT,
        CLEAR_ASSISTANT_JOBS,
        _CLEAR_CONSOLE_RESPONSES,
        *DELETE_CHAT_ROWS,
        *_DELETE_MENTIONS,
        *ERASE_CONTACT,
    )
]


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
    params = await erasure_params(connection, tenant_id, customer_id, conversations, addresses)
    if (await connection.execute(_BUSY, params)).scalar_one():
        return None
    files = await private_files(connection, params)
    await record_erasure(connection, tenant_id, params["numbers"])
    await erase_webhooks(connection, params)
    for chat in conversations:
        await SqlKnowledgeRepository(connection, tenant_id).erase_quotes(chat)
    for statement in _ERASE_STATEMENTS:
        await connection.execute(statement, params)
    await remove_facts(connection, tenant_id, conversations)  # they quote searches
    return files


async def private_files(connection: AsyncConnection, params: dict[str, Any]) -> list[str]:
    """List the paths of a customer's attachments and proofs."""
    files = await connection.scalars(_FILES, params)
    return [path for path in files if is_private(path)]


async def erasure_params(
    connection: AsyncConnection,
    tenant_id: TenantId,
    customer_id: CustomerId,
    conversations: Sequence[ConversationId],
    addresses: Sequence[str],
) -> dict[str, Any]:
    """Build the parameters that the statements of an erasure share."""
    params: dict[str, Any] = {
        "tenant": tenant_id,
        "customer": customer_id,
        "conversations": list(conversations),
        "keys": [str(each) for each in conversations],
        "addresses": list(addresses),
    }
    numbers = await connection.scalars(_NUMBERS, params)
    return params | {"numbers": numbers.all()}
