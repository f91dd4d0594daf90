"""Erase a customer's personal data, while anonymised orders remain for accounting."""

from collections.abc import Sequence
from typing import Final

from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.value_objects.ids import CustomerId
from shared.jobs import ERASED_TEXT, STAFF_ASSISTANT_TEMPLATE
from shared.kernel.ids import ConversationId, TenantId
from shared.media.kinds import is_private

_BUSY: Final = text(
    """
    SELECT EXISTS (SELECT FROM orders WHERE tenant_id = :tenant AND customer_id = :customer
                   AND (status IN ('confirmed', 'paid', 'processing', 'shipped')
                        OR proof_at IS NOT NULL))
        OR EXISTS (SELECT FROM sends WHERE tenant_id = :tenant
                   AND conversation_id = ANY(:conversations)
                   AND state IN ('pending', 'sending', 'unknown'))
    """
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
    ORDER BY path
    """
)
# The hash is preserved, so a redelivered webhook is still recognised as a duplicate.
_CLEAR_WEBHOOK_BODIES: Final = """
    UPDATE inbox_events SET body = '' WHERE tenant_id = :tenant AND state <> 'received'
      AND (id IN (SELECT inbox_id FROM messages WHERE tenant_id = :tenant
                  AND conversation_id = ANY(:conversations))
           OR EXISTS (SELECT FROM unnest(CAST(:numbers AS text[])) AS n
                      WHERE position(convert_to(n, 'UTF8') IN body) > 0))
"""
_CLEAR_FREE_TEXT: Final = """
    WITH theirs AS (
        UPDATE tickets SET subject = 'Forgotten', description = '', checklist = '[]',
                           system_text = NULL,
                           customer_id = NULL, conversation_id = NULL, version = version + 1
        WHERE tenant_id = :tenant
          AND (customer_id = :customer OR conversation_id = ANY(:conversations))
        RETURNING id
    ), bought AS (
        UPDATE orders SET delivery = NULL, note = '', tracking = '', version = version + 1,
            adjustments = jsonb_set(jsonb_set(adjustments, '{discount,reason}', '"-"', false),
                                    '{shipping_fee,reason}', '"-"', false)
        WHERE tenant_id = :tenant AND customer_id = :customer
        RETURNING id
    ), noted AS (
        UPDATE order_lines SET note = ''
        WHERE tenant_id = :tenant AND order_id IN (SELECT id FROM bought) AND note <> ''
    ), paid AS (
        UPDATE payments SET note = '', reversal_reason = '', version = version + 1
        WHERE tenant_id = :tenant AND order_id IN (SELECT id FROM bought) AND account_id IS NULL
    )
    SELECT forget_words(ARRAY(SELECT id FROM theirs), ARRAY(SELECT id FROM bought))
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
_DELETE_ROWS: Final = tuple(
    f"DELETE FROM {table} WHERE tenant_id = :tenant AND {which}"  # noqa: S608 - our own names
    for table, which in (
        (
            "turn_steps",
            "turn_id IN (SELECT id FROM turns WHERE tenant_id = :tenant"
            " AND conversation_id = ANY(:conversations))",
        ),
        (
            "payment_proofs",
            "order_id IN (SELECT id FROM orders WHERE tenant_id = :tenant"
            " AND customer_id = :customer)",
        ),
        ("turns", _IN_CONVERSATIONS),
        ("notes", _IN_CONVERSATIONS),
        ("drafts", _IN_CONVERSATIONS),
        ("participants", _IN_CONVERSATIONS),
        ("conversation_labels", _IN_CONVERSATIONS),
        ("messages", _IN_CONVERSATIONS),
        ("sends", _IN_CONVERSATIONS),
        ("queue_messages", "key = ANY(:keys)"),
        ("dead_letters", "key = ANY(:keys)"),
        ("conversations", "id = ANY(:conversations)"),
        ("import_runs", "kind = 'customers'"),  # any uploaded contact list may name them
        ("simulator_messages", "address = ANY(:addresses)"),
        ("simulator_customers", "address = ANY(:addresses)"),
        ("voucher_misses", "customer_id = :customer"),
        ("broadcast_recipients", "customer_id = :customer"),
        ("customer_aliases", "customer_id = :customer"),
    )
)
_ANONYMISE_CUSTOMER: Final = """
    UPDATE customers SET name = NULL, phone = NULL, address = NULL, language = NULL, note = NULL,
                         marketing_consent_source = NULL, marketing_consent_at = NULL,
                         marketing_withdrawn_at = NULL,
                         version = version + 1
    WHERE tenant_id = :tenant AND id = :customer
"""
_DELETE_CUSTOMER: Final = """
    DELETE FROM customers WHERE tenant_id = :tenant AND id = :customer
      AND NOT EXISTS (SELECT FROM orders WHERE tenant_id = :tenant AND customer_id = :customer)
"""
_ERASE_STATEMENTS: Final = [
    text(each)
    for each in (
        _CLEAR_WEBHOOK_BODIES,
        _CLEAR_FREE_TEXT,
        _CLEAR_ASSISTANT_JOBS,
        *_DELETE_ROWS,
        _ANONYMISE_CUSTOMER,
        _DELETE_CUSTOMER,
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
    params = {
        "tenant": tenant_id,
        "customer": customer_id,
        "conversations": list(conversations),
        "keys": [str(each) for each in conversations],
        "addresses": list(addresses),
        "numbers": [address.partition("@")[0] for address in addresses],
    }
    if (await connection.execute(_BUSY, params)).scalar_one():
        return None
    files = (await connection.execute(_FILES, params)).scalars().all()
    for statement in _ERASE_STATEMENTS:
        await connection.execute(statement, params)
    return [path for path in files if is_private(path)]
